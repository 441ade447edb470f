package catalog_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

func (tc *testCatalog) chatLanguage(t *testing.T, chat int64) string {
	t.Helper()
	chosen, telegram, err := tc.Parts().ChatLanguage(t.Context(), chat)
	ok(t, err)
	return chosen + "/" + telegram
}

func testTextLanguages(t *testing.T, tc *testCatalog) {
	ctx, profile := t.Context(), tc.profile(t, tc.a, nil)
	of := func(user int32) string { return must(tc.Parts().TextLanguages.Of(ctx, user))(t) }
	chat := must(tc.User(ctx, tc.a))(t).TelegramID
	must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "de"}))(t)
	ok(t, tc.Parts().TextLanguages.Set(ctx, profile, "ar"))
	equal(t, tc.chatLanguage(t, chat), "/de")
	ok(t, tc.Parts().TextLanguages.Set(ctx, tc.a, "ru"))
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))

	ok(t, tc.Parts().Profiles.Delete(ctx, tc.a, profile))
	wantErr(t, tc.Parts().TextLanguages.Set(ctx, profile, "es"), teleplay.ErrNotFound, "")
	equal(t, of(tc.profile(t, tc.a, nil)), "")
	must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "fr"}))(t)
	equal(t, tc.chatLanguage(t, chat), "ru/fr")
	ok(t, tc.Parts().TextLanguages.Set(ctx, tc.a, ""))

	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(ctx, restored))
	ok(t, tc.Close())
	tc.open(t)
	equal(t, []string{of(tc.a), of(profile), of(tc.b), tc.chatLanguage(t, chat)}, []string{"ru", "ar", "", "ru/de"})
}

func testTelegramLanguages(t *testing.T, tc *testCatalog) {
	ctx, person := t.Context(), teleplay.Person{ID: 1 << 40, FirstName: "Бабушка", Language: "ru"}
	equal(t, tc.chatLanguage(t, person.ID), "/")
	ok(t, tc.AddJoinRequest(ctx, teleplay.Update{From: person, Message: 1}, nil))
	equal(t, tc.chatLanguage(t, person.ID), "/ru")
	must(tc.SaveUser(ctx, person))(t)

	committed := tc.Changed()
	for _, person.Language = range []string{"ru", "", "r\x00u", strings.Repeat("a", 1000)} {
		must(tc.SaveUser(ctx, person))(t)
	}
	select {
	case <-committed:
		t.Error("a message without a new language has caused a commit")
	default:
	}
	person.FirstName, person.Language = "Бабуля", ""
	must(tc.SaveUser(ctx, person))(t)
	equal(t, tc.chatLanguage(t, person.ID), "/ru")
	person.Language = "pt-br"
	must(tc.SaveUser(ctx, person))(t)
	equal(t, tc.chatLanguage(t, person.ID), "/pt-br")
}

func testNoticeLanguages(t *testing.T, tc *testCatalog) {
	ctx, notSent := t.Context(), texts.New("Not saved.")
	want := map[int64][]string{}
	for user, tag := range map[int32]string{tc.a: "ar", tc.b: "ru"} {
		chat, f := must(tc.User(ctx, user))(t).TelegramID, tc.file(t, user, "film", 0)
		must(tc.SaveUser(ctx, teleplay.Person{ID: chat, Language: "ru"}))(t)
		if tag != "ru" {
			ok(t, tc.Parts().TextLanguages.Set(ctx, user, tag))
		}
		ok(t, tc.MarkMissing(ctx, []int32{f.Message}, nil))
		ok(t, tc.Parts().Moves.GiveUp(ctx, f, notSent))
		want[chat] = []string{tag, languages.For(tag).Text(notSent)}
	}
	ok(t, tc.Parts().PostChecks.TellOwners(ctx, 0, 0, 1, func(l *texts.Language, _ []string, _ int) string { return l.Tag() }))
	got := map[int64][]string{}
	for _, r := range must(tc.UnsentReplies(ctx, 100))(t) {
		if r.Reply.Text != "" {
			got[r.Chat] = append(got[r.Chat], r.Reply.Text)
			slices.Sort(got[r.Chat])
		}
	}
	equal(t, got, want)
}
