package bot_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// adminButtons has the first words of the callback data of the buttons for administrators.
var adminButtons = []string{
	"people", "person", "keepperson", "joinyes", "joinno", "allowperson", "removeperson", "offer", "offerfolder", "offerview", "offeradd", "offerend",
}

// adminData returns the callback data of one of these buttons for a request.
func adminData(word string, request int32) string {
	return word + ":" + id(request) + strings.Repeat(":1", len(bot.Buttons()[word])-1)
}

// annAndBob allows Ann and Bob. Ann is the administrator, because she is the first.
func annAndBob(o *options) { o.Allowed = []int64{ann, bob} }

func twoAdmins(o *options) { o.Allowed, o.Admins = []int64{ann, bob}, []int64{ann, bob} }

// request returns the stored join request of a person; its State is "" if there is none.
func (h *testBot) request(of int64) teleplay.JoinRequest {
	h.t.Helper()
	all, err := h.db.JoinRequests(h.t.Context())
	h.noError(err)
	for _, r := range all {
		if r.Person.ID == of {
			return r
		}
	}
	return teleplay.JoinRequest{}
}

// tap presses the button whose text begins with label. It returns the message as the bot has edited
// it.
func (h *testBot) tap(from int64, m teleplay.Outgoing, label string) teleplay.Outgoing {
	h.t.Helper()
	for _, b := range slices.Concat(m.Buttons...) {
		if strings.HasPrefix(b.Text, label) {
			_, edit := h.press(from, b.Data)
			return edit
		}
	}
	h.t.Fatalf("the message %q has no button %q", m.Text, label)
	return m
}

// isServed reports whether the bot answers a person's /help.
func (h *testBot) isServed(who int64) bool {
	before := len(h.telegram.texts(who))
	h.receive(teleplay.Update{From: person(who), Message: int32(h.pts + 1), Text: "/help"})
	return len(h.telegram.texts(who)) > before
}

func (h *testBot) wantText(m teleplay.Outgoing, parts ...string) {
	h.t.Helper()
	for _, part := range parts {
		if !strings.Contains(m.Text, part) {
			h.t.Errorf("the bot's message is %q, want %q in it", m.Text, part)
		}
	}
}

// An administrator allows a stranger, removes the person, and allows the person again. The person
// is told each time, and keeps the files.
func TestAllowAndRemove(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.wantText(h.say(ann, "/people"), "Nobody has asked", "AUTH_USERS: 777000001, 777000002")
		h.wantText(h.say(carol, "/start"), "passed on your request", "777000003")
		question := h.telegram.last(t, ann).m
		h.wantText(question, "Carol wants to join", "777000003")
		if h.isServed(carol) || len(h.telegram.texts(bob)) != 0 {
			t.Fatal("the bot serves a person who is still waiting, or has asked a user who is no administrator")
		}
		h.wantText(h.tap(ann, question, "Allow"), "Carol may use the library")
		h.wantText(h.telegram.last(t, carol).m, "You may now use this library", "Hello Carol")
		h.receive(teleplay.Update{From: person(carol), Message: 100, Media: film()})

		h.stop()
		h.run()
		h.waitIdle()
		if _, edit := h.press(carol, "show_files"); len(buttonData(edit)) == 0 {
			t.Errorf("after a restart, the allowed person's press got %q, want a list with her file", edit.Text)
		}
		list := h.say(ann, "/people")
		h.wantText(list, "1. allowed: Carol")
		h.wantText(h.tap(ann, h.tap(ann, list, "1. Carol"), "Remove"), "Carol may not use the library")
		h.wantText(h.telegram.last(t, carol).m, "you may not use this library")
		if answer, _ := h.press(carol, "show_files"); answer != "no answer" || h.isServed(carol) {
			t.Error("the bot still serves a removed person")
		}

		list = h.say(ann, "/people")
		h.wantText(list, "1. refused: Carol")
		h.tap(ann, h.tap(ann, list, "1. Carol"), "Allow")
		if !h.isServed(carol) || len(h.files(carol)) != 1 {
			t.Errorf("the person who was allowed again is not served, or has %d files instead of 1", len(h.files(carol)))
		}
	}, annAndBob)
}

// The administrator gets one question although responses of the database and of Telegram are lost,
// the bot restarts before it could send the question, and the stranger asks again, also after a No.
func TestAdministratorIsAskedOnce(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		var lost atomic.Bool
		dbtest.After(t, h.db, "add join request", func(context.Context) error {
			if lost.Swap(true) {
				return nil
			}
			return teleplay.ErrUnavailable
		})
		h.telegram.chatErrors = map[int64]error{ann: teleplay.ErrUnavailable}
		u := h.receive(teleplay.Update{From: person(carol), Message: 1, Text: "/start 482913"})
		h.stop()
		h.telegram.chatErrors, h.telegram.loseResponse["send"] = nil, []error{teleplay.ErrUnavailable}
		h.run()
		h.receive(u)
		if texts := h.telegram.texts(carol); len(texts) != 1 {
			t.Errorf("the stranger got the answers %q to one /start, want one", texts)
		}
		h.wantText(h.say(carol, "/start"), "passed on your request")
		h.tap(ann, h.telegram.last(t, ann).m, "No")
		h.wantText(h.telegram.last(t, carol).m, "you may not use this library")
		h.wantText(h.say(carol, "/start"), "you may not use this library")
		if texts := h.telegram.texts(ann); len(texts) != 1 {
			t.Errorf("the administrator got the messages %q, want one question", texts)
		}
	}, annAndBob)
}

func TestFirstAnswerCounts(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.say(carol, "/start")
		anns, bobs := h.telegram.last(t, ann).m, h.telegram.last(t, bob).m
		h.tap(bob, bobs, "No")
		h.wantText(h.telegram.last(t, ann).m, "Carol may not use the library", "Decided by Bob")
		h.wantText(h.tap(ann, anns, "Allow"), "Nothing was changed", "Carol may not use the library", "Decided by Bob")
		if got := []int{len(h.telegram.texts(ann)), len(h.telegram.texts(bob)), len(h.telegram.texts(carol))}; h.isServed(carol) ||
			!slices.Equal(got, []int{2, 1, 2}) {
			t.Errorf("the second answer has counted, or Ann, Bob and Carol got %v messages instead of 2, 1 and 2", got)
		}
	}, twoAdmins)
}

// Presses of the buttons for administrators by anybody else change and show nothing, whatever the
// state of the request is.
func TestOnlyAdministratorsDecide(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.say(carol, "/start")
		h.wantText(h.say(bob, "/people"), "Only administrators")
		if m := h.say(bob, "/start"); strings.Contains(m.Text, "to join") {
			t.Errorf("a user who is no administrator is told about requests: %q", m.Text)
		}
		for _, next := range []string{"joinyes", "removeperson", "allowperson"} {
			before := h.request(carol)
			for _, word := range adminButtons {
				for _, who := range []int64{bob, carol} {
					if answer, edit := h.press(who, adminData(word, before.ID)); edit.Text != "" ||
						(answer != unknownButtonText && answer != "no answer") || h.request(carol) != before {
						t.Fatalf("user %d pressed %s for a request in the state %s, and got the answer %q, the message %q and the request %+v",
							who, word, before.State, answer, edit.Text, h.request(carol))
					}
				}
			}
			if h.press(ann, next+":"+id(before.ID)); h.request(carol).State == before.State {
				t.Fatalf("the administrator's press of %s changed nothing", next)
			}
		}
		for _, word := range adminButtons[1:] {
			if answer, _ := h.press(ann, adminData(word, unusedID)); !strings.Contains(answer, "no longer exists") {
				t.Errorf("button %s for an unknown request got the answer %q", word, answer)
			}
		}
	}, annAndBob)
}

// In a flood of strangers the administrator gets ten questions, few strangers get an answer, and a
// user's command is answered at once.
func TestFloodOfStrangers(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		const first, strangers = int64(5000), 40
		h.idleTime = time.Millisecond
		for i := range int64(strangers) {
			h.receive(teleplay.Update{From: person(first + i), Message: 1, Text: "/start"})
		}
		h.say(bob, "/help")
		h.idleTime = 0
		h.waitIdle()
		if asked, all := len(h.telegram.texts(ann)), h.telegram.count("send"); asked != 10 || all != 10+20+1 {
			t.Errorf("the bot sent %d messages, %d of them to the administrator; want 10 to the administrator, 20 to strangers and 1 to the user", all, asked)
		}
		h.wantText(h.telegram.last(t, ann).m, "I accept no further requests")
		h.wantText(h.say(carol, "/start"), "too many people are waiting")
		h.tap(ann, h.telegram.last(t, ann).m, "No")
		h.wantText(h.say(carol, "/start"), "passed on your request")
		h.wantText(h.telegram.last(t, ann).m, "Carol wants to join")
	}, annAndBob, func(o *options) { o.ReplyInterval = time.Second })
}

// Telegram lets the bot write only to people who have written to it. An administrator who has not
// done so blocks no other message, and is told about waiting people at the first /start.
func TestAdministratorWhoNeverStartedTheBot(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.chatErrors = map[int64]error{ann: teleplay.Fail(teleplay.ErrDenied, "blocked", "")}
		h.say(carol, "/start")
		h.wantText(h.telegram.last(t, bob).m, "Carol wants to join")
		if jobs, err := h.db.Jobs(t.Context()); err != nil || jobs.Replies != 0 {
			t.Errorf("the bot still has to send %d replies (error %v), want 0", jobs.Replies, err)
		}
		h.stop()
		h.telegram.chatErrors = nil
		h.run()
		h.wantText(h.say(ann, "/start"), "You have 1 request to join", "/people")
		if h.tap(ann, h.tap(ann, h.say(ann, "/people"), "1. Carol"), "Allow"); !h.isServed(carol) {
			t.Error("the person whom the administrator has allowed with /people is not served")
		}
	}, twoAdmins)
}

// A stranger's name cannot add lines, links or commands to the bot's messages.
func TestStrangersNameStaysText(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		from := teleplay.Person{ID: carol, Username: "carol_x", FirstName: "Logged in: 😀\u202e\n@mum\u2028/web", LastName: "t.me/x"}
		const name = "Logged in: 😀 @mum /web t.me/x"
		h.receive(teleplay.Update{From: from, Message: 1, Text: "/start"})
		question := h.telegram.last(t, ann).m
		h.wantText(question, name+" wants to join.\n@carol_x\nTelegram id 777000003\n")
		list := h.say(ann, "/people")
		answer, decided := h.press(ann, "joinno:"+id(h.request(carol).ID))
		if answer != "" {
			t.Errorf("the press of No got the answer %q, want none", answer)
		}
		_, late := h.press(ann, "joinyes:"+id(h.request(carol).ID))
		for _, m := range []teleplay.Outgoing{question, list, decided, late} {
			var code []string
			for _, e := range m.Entities {
				code = append(code, e.Kind+" "+string(utf16.Decode(utf16.Encode([]rune(m.Text))[e.Offset:][:e.Length])))
			}
			if len(code) < 2 || code[0] != "code "+name || code[1] != "code @carol_x" {
				t.Errorf("the message %q has the formatted parts %q, want the name and the username as code", m.Text, code)
			}
		}
		h.receive(teleplay.Update{From: teleplay.Person{ID: carol + 1, FirstName: "\u2800\u200b"}, Message: 1, Text: "/start"})
		h.wantText(h.telegram.last(t, ann).m, "A person without a name wants to join.\nno username\n")
	}, annAndBob)
}

// A page of /people fits into one message, even if all names are as long as Telegram allows.
func TestPeopleHasPages(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for i := range int64(21) {
			p := teleplay.Person{ID: 1<<52 - i, Username: strings.Repeat("u", 32), FirstName: strings.Repeat("😀", 64), LastName: strings.Repeat("😀", 64)}
			h.noError(h.db.AddJoinRequest(t.Context(), teleplay.Update{From: p, Message: 1}, nil))
		}
		list := h.say(ann, "/people")
		h.wantText(list, "\n20. waiting", fmt.Sprint("AUTH_USERS: ", ann))
		if last := h.tap(ann, list, "More"); !strings.Contains(last.Text, "\n21. waiting") || len(last.Buttons) != 2 {
			t.Errorf("the second page is %q with %d rows of buttons, want person 21 and the button Back", last.Text, len(last.Buttons))
		}
	}, annAndBob)
}

// With AUTH_USERS=* nobody is asked and everybody is served, whatever is stored.
func TestEverybodyIsAllowedInAnOpenLibrary(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.say(carol, "/start")
		h.tap(ann, h.telegram.last(t, ann).m, "No")
		h.stop()
		h.options.Allowed, h.options.Admins = []int64{teleplay.Everybody}, []int64{ann}
		h.run()
		h.wantText(h.say(carol, "/start"), "Hello Carol")
		h.wantText(h.say(carol+1, "/start"), "Hello")
		if texts := h.telegram.texts(ann); len(texts) != 1 {
			t.Errorf("the administrator got the messages %q, want only the question from before the restart", texts)
		}
		h.wantText(h.say(ann, "/people"), "AUTH_USERS is *")
		_, edit := h.press(ann, "allowperson:"+id(h.request(carol).ID))
		h.wantText(edit, "AUTH_USERS is *")
	}, annAndBob)
}

// The bot ignores the presses of strangers, so it must know a new member before it sends the buttons of the welcome.
func TestButtonsOfTheWelcomeWorkAtOnce(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		late := dbtest.FailWhile(t, h.db, "list join requests")
		h.say(carol, "/start")
		dbtest.Before(t, h.db, "decide join request", func(context.Context) error { late.Store(true); return nil })
		h.tap(ann, h.telegram.last(t, ann).m, "Allow")
		h.wantText(h.telegram.last(t, carol).m, "I have passed on your request")

		late.Store(false)
		h.waitIdle()
		h.wantText(h.tap(carol, h.telegram.last(t, carol).m, "My files"), "Your library is empty")
	}, annAndBob)
}

func TestOnlyAdministratorsAreWelcomedWithUploads(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.wantText(h.say(ann, "/start"), "Send me a film")
		h.say(carol, "/start")
		h.tap(ann, h.telegram.last(t, ann).m, "Allow")
		for _, m := range []teleplay.Outgoing{h.telegram.last(t, carol).m, h.say(carol, "/start")} {
			h.wantText(m, "Open the library to watch")
			if strings.Contains(m.Text, "file") || strings.Contains(m.Text, "/saveto") || strings.Contains(m.Text, "channel") {
				t.Errorf("a member's welcome is about adding files: %q", m.Text)
			}
		}
	}, annAndBob)
}
