package logins_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

func chatLanguage(t *testing.T, tc *catalogtest.Catalog, chat int64) string {
	t.Helper()
	chosen, telegram, err := tc.ChatLanguage(t.Context(), chat)
	check.OK(t, err)
	return chosen + "/" + telegram
}

func TestTextLanguages(t *testing.T) { catalogtest.Run(t, testTextLanguages) }

func testTextLanguages(t *testing.T, tc *catalogtest.Catalog) {
	ctx, profile := t.Context(), tc.NewProfile(t, tc.A, nil)
	of := func(user int32) string { return check.Must(tc.TextLanguage(ctx, user))(t) }
	chat := check.Must(tc.User(ctx, tc.A))(t).TelegramID
	check.Must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "de"}))(t)
	check.OK(t, tc.SetTextLanguage(ctx, profile, "ar"))
	check.Equal(t, chatLanguage(t, tc, chat), "/de")
	check.OK(t, tc.SetTextLanguage(ctx, tc.A, "ru"))
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))

	check.OK(t, tc.Profiles.Delete(ctx, tc.A, profile))
	check.Error(t, tc.SetTextLanguage(ctx, profile, "es"), teleplay.ErrNotFound, "")
	check.Equal(t, of(tc.NewProfile(t, tc.A, nil)), "")
	check.Must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "fr"}))(t)
	check.Equal(t, chatLanguage(t, tc, chat), "ru/fr")
	check.OK(t, tc.SetTextLanguage(ctx, tc.A, ""))

	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Overwrite(ctx, restored))
	check.OK(t, tc.Close())
	tc.Open(t)
	check.Equal(t, []string{of(tc.A), of(profile), of(tc.B), chatLanguage(t, tc, chat)}, []string{"ru", "ar", "", "ru/de"})
}

func TestTelegramLanguages(t *testing.T) { catalogtest.Run(t, testTelegramLanguages) }

func testTelegramLanguages(t *testing.T, tc *catalogtest.Catalog) {
	ctx, person := t.Context(), teleplay.Person{ID: 1 << 40, FirstName: "Бабушка", Language: "ru"}
	check.Equal(t, chatLanguage(t, tc, person.ID), "/")
	check.OK(t, tc.AddJoinRequest(ctx, teleplay.Update{From: person, Message: 1}, nil))
	check.Equal(t, chatLanguage(t, tc, person.ID), "/ru")
	check.Must(tc.SaveUser(ctx, person))(t)

	committed := tc.Changed()
	for _, person.Language = range []string{"ru", "", "r\x00u", strings.Repeat("a", 1000)} {
		check.Must(tc.SaveUser(ctx, person))(t)
	}
	select {
	case <-committed:
		t.Error("a message without a new language has caused a commit")
	default:
	}
	person.FirstName, person.Language = "Бабуля", ""
	check.Must(tc.SaveUser(ctx, person))(t)
	check.Equal(t, chatLanguage(t, tc, person.ID), "/ru")
	person.Language = "pt-br"
	check.Must(tc.SaveUser(ctx, person))(t)
	check.Equal(t, chatLanguage(t, tc, person.ID), "/pt-br")
}

func TestNoticeLanguages(t *testing.T) { catalogtest.Run(t, testNoticeLanguages) }

func testNoticeLanguages(t *testing.T, tc *catalogtest.Catalog) {
	ctx, notSent := t.Context(), texts.New("Not saved.")
	want := map[int64][]string{}
	for user, tag := range map[int32]string{tc.A: "ar", tc.B: "ru"} {
		chat, f := check.Must(tc.User(ctx, user))(t).TelegramID, tc.NewFile(t, user, "film", 0)
		check.Must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "ru"}))(t)
		if tag != "ru" {
			check.OK(t, tc.SetTextLanguage(ctx, user, tag))
		}
		check.OK(t, tc.MarkMissing(ctx, []int32{f.Message}, nil))
		check.OK(t, tc.Moves.GiveUp(ctx, f, notSent))
		want[chat] = []string{tag, languages.For(tag).Text(notSent)}
	}
	check.OK(t, tc.PostChecks.TellOwners(ctx, 0, 0, 1, func(l *texts.Language, _ []string, _ int) string { return l.Tag() }))
	got := map[int64][]string{}
	for _, r := range check.Must(tc.UnsentReplies(ctx, 100))(t) {
		if r.Reply.Text != "" {
			got[r.Chat] = append(got[r.Chat], r.Reply.Text)
			slices.Sort(got[r.Chat])
		}
	}
	check.Equal(t, got, want)
}
