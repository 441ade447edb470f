package bot_test

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

// testLanguages have a few fixed texts, so that these tests do not depend on the real translations.
var testLanguages = map[string]*texts.Language{
	textstest.Tag: textstest.Language(),
	"uk":          texts.NewLanguage(texts.Options{Tag: "uk", Translations: map[string][]string{"The trash is empty.": {"Кошик порожній."}}}),
	"fa": texts.NewLanguage(texts.Options{Tag: "fa", RightToLeft: true, Translations: map[string][]string{
		"{device} with the app {app} wants to log in to your library.": {"{app} 😀 /help ب {device}"},

		"Send me a title, an artist or an album to search for it, or any file to add it to your library.": {"ب /login 482913."},
		"This link logs you in. It works once, within a minute. Don't share it.":                          {"ب"},
		"This button no longer works. Send /help to see what I can do.":                                   {strings.Repeat("ب", 5000)},
	}}),
}

// setTelegramLanguage stores a language as an earlier message would have. Later messages leave it out.
func (h *testBot) setTelegramLanguage(who int64, tag string) teleplay.User {
	p := person(who)
	p.Language = tag
	user, err := h.db.SaveUser(h.t.Context(), p)
	h.noError(err)
	return user
}

func (h *testBot) sayIn(who int64, tag, text string) teleplay.Outgoing {
	p := person(who)
	p.Language = tag
	h.receive(teleplay.Update{From: p, Message: int32(h.pts + 1), Text: text})
	return h.telegram.last(h.t, who).m
}

func TestLanguageIsTheChosenOneOrTelegrams(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		const english, ukrainian = "The trash is empty.", "Кошик порожній."
		h.wantText(h.sayIn(ann, "tlh", "/trash"), english)
		h.wantText(h.sayIn(ann, "uk", "/trash"), ukrainian)
		h.wantText(h.say(bob, "/trash"), english)
		h.stop()
		h.run()
		h.wantText(h.say(ann, "/trash"), ukrainian)
		user := h.setTelegramLanguage(ann, "uk")
		h.noError(h.db.SetTextLanguage(t.Context(), user.ID, "en"))
		h.wantText(h.sayIn(ann, "uk", "/trash"), english)
		h.noError(h.db.SetTextLanguage(t.Context(), user.ID, ""))
		h.wantText(h.say(ann, "/trash"), ukrainian)
	})
}

func TestStrangerIsAnsweredInTheirLanguageAfterARestart(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.setTelegramLanguage(ann, "fa")
		h.receive(teleplay.Update{From: teleplay.Person{ID: carol, FirstName: "ليلى", Language: textstest.Tag}, Message: 1, Text: "/start"})
		question := h.telegram.last(t, ann).m
		h.wantText(question, "ليلى wants to join.\nno username\n")
		h.stop()
		h.run()
		h.tap(ann, question, "Allow")
		h.press(ann, "removeperson:"+id(h.request(carol).ID))
		if said := h.telegram.texts(carol); len(said) != 3 || strings.ContainsAny(strings.Join(said, ""), "aeiou") {
			t.Errorf("the stranger has read %q, want three messages without English", said)
		}
	}, annAndBob)
}

func TestChosenLanguageIsKnownDuringAnOutage(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		user := check.Must(h.db.SaveUser(t.Context(), person(ann)))(t)
		h.noError(h.db.SetTextLanguage(t.Context(), user.ID, textstest.Tag))
		h.sayIn(ann, "uk", "/trash")
		h.outage().Store(true)
		h.sendDocument(ann, 1)
		h.wantText(h.telegram.last(t, ann).m, "⏳ · Ñóţ šáṽéď ýéţ")
	})
}

func TestRightToLeftMessages(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		m := h.sayIn(ann, "fa", h.newAppCode().Code)
		h.wantText(m, "\u200f\u2068see example.com\u2069 😀 \u2068/help\u2069 ب \u2068Living room\u2069\n")
		h.wantParts(m, "see example.com", "Living room", "Yes, log in", "Not me")
		h.wantText(h.say(ann, "/help"), "ب \u2068/login 482913\u2069. If your films", ".\n\n\u200f\u2068/myfiles\u2069 – ")
		h.wantText(h.say(ann, "\u200f\u2068/trash\u2069"), "The trash is empty.")
		if text := h.say(ann, "/web").Text; !regexp.MustCompile(`\nhttp://localhost/auth#k=[\w-]+$`).MatchString(text) {
			t.Errorf("the link in %q is not alone on its line", text)
		}
	}, func(o *options) { o.WebBase = "http://localhost" })
}

func TestLongTranslationKeepsTelegramsLimits(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.setTelegramLanguage(ann, "fa")
		toast, _ := h.press(ann, "unknown")
		if short, long := utf8.RuneCountInString(toast), utf8.RuneCountInString(h.telegram.last(t, ann).m.Text); short != 200 || long != 4096 {
			t.Errorf("the toast has %d characters and the message %d, want 200 and 4096", short, long)
		}
	})
}

func TestMenuIsSetForEachLanguage(t *testing.T) {
	var tags []string
	var times []time.Time
	failures := map[string][]error{"menu": {floodError(3 * time.Minute), teleplay.ErrInvalid}}
	withBot(t, func(t *testing.T, h *testBot) {
		h.waitIdle()
		if want := slices.Concat(languages.Tags()[:1], languages.Tags()); !slices.Equal(tags, want) || times[1].Sub(times[0]) != 3*time.Minute {
			t.Errorf("the bot has sent the menus %v at %v, want %v with a wait of 3 minutes after the first", tags, times, want)
		}
	}, func(o *options) {
		o.SetCommandsIn = func(_ context.Context, tag string, menu []teleplay.Command) error {
			if got, want := menu[len(menu)-1].Description, languages.For(tag).TIn("bot command", "what I can do"); got != want {
				t.Errorf("the menu in %s ends with %q, want %q", tag, got, want)
			}
			tags, times = append(tags, tag), append(times, time.Now())
			return nextError(failures, "menu")
		}
	})
}

func TestRussianCounts(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.setTelegramLanguage(ann, "ru")
		for _, c := range []struct {
			added int
			want  string
		}{{1, "1 файл"}, {1, "2 файла"}, {3, "5 файлов"}, {16, "21 файл"}} {
			h.sendFiles(ann, c.added, 0)
			h.waitIdle()
			if text := h.say(ann, "/folders").Text; !regexp.MustCompile(`\b` + strings.Replace(c.want, " ", `\pZ`, 1) + `(\PL|$)`).MatchString(text) {
				t.Errorf("the bot says %q, want %q in it", text, c.want)
			}
		}
	})
}

func TestNameDoesNotTurnItsLineOrButton(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for _, c := range []struct{ tag, name, word, mark string }{{"uk", "ليلى", "тут", "\u200e"}, {"fa", "Anna", "هنا", "\u200f"}} {
			l := testLanguages[c.tag]
			line := "1. " + l.Isolate(c.name) + " " + c.word
			stored := teleplay.Outgoing{
				Text:     line + "\n" + c.word,
				Entities: []teleplay.Entity{{Kind: "code", Offset: 4, Length: 4}},
				Buttons:  [][]teleplay.Button{{{Text: line}, {Text: c.name}}},
			}
			for range 2 { // a message is prepared again for each attempt
				m := bot.WithDirection(l, stored)
				h.wantText(m, c.mark+stored.Text)
				h.wantParts(m, c.name, c.mark+line, c.name)
			}
		}
	})
}

func TestCommandInArabicIsIsolatedOnce(t *testing.T) {
	l := texts.NewLanguage(texts.Options{Tag: "ar", RightToLeft: true, Translations: map[string][]string{"Send {command}.": {"أرسل {command}."}}})
	for _, command := range []any{"/help", texts.Verbatim("/help")} {
		m := bot.WithDirection(l, teleplay.Outgoing{Text: l.T("Send {command}.", texts.Values{"command": command})})
		if m.Text != "أرسل \u2068/help\u2069." {
			t.Errorf("a command of the type %T gives %q", command, m.Text)
		}
	}
}

func TestPageButtonsFollowTheDirection(t *testing.T) {
	for tag, want := range map[string]string{"en": "list:1", "uk": "list:1", "fa": "list:3"} {
		if left := bot.PageButtons(testLanguages[tag], "list", 2, true)[0][0]; left.Data != want {
			t.Errorf("%s: the left button opens %s, want %s", tag, left.Data, want)
		}
	}
}

func TestTextBelowAPosterIsCut(t *testing.T) {
	m := teleplay.Outgoing{Text: strings.Repeat("🎬", 600), Entities: []teleplay.Entity{{Length: 4}, {Offset: 1020, Length: 8}}}
	if bot.TruncateMessage(m).Text != m.Text {
		t.Error("a message without a poster was cut")
	}
	m.PosterOf = 1
	m = bot.TruncateMessage(m)
	if n := len(utf16.Encode([]rune(m.Text))); n < 1020 || n > 1024 || !utf8.ValidString(m.Text) || len(m.Entities) != 1 {
		t.Errorf("the caption has the length %d and the entities %v", n, m.Entities)
	}
}

func TestNameOfAKeptPartIsTranslated(t *testing.T) {
	f := teleplay.File{ID: 1, Kind: teleplay.Video, Name: "cd2.mkv", Work: &teleplay.FileWork{Role: teleplay.RolePart, Title: "Tide", Year: 2001, Part: 2}}
	k := athome.Keep{Kind: athome.File, Target: athome.Target{File: f.ID}, Name: f.Label(), Files: []teleplay.File{f}}
	if name := bot.KeepName(textstest.Language(), k); !strings.HasPrefix(name, "Tide (2001) · Þáŕţ 2") {
		t.Errorf("the keep is called %q", name)
	}
}
