package bot_test

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// announce lets Ann begin all her files, and then adds new ones. It returns the messages that the next sweep causes.
func (h *testBot) announce(names ...string) []teleplay.Outgoing {
	ctx := h.t.Context()
	for _, f := range h.files(ann) {
		_, err := h.db.SaveProgress(ctx, f.User, f.ID, teleplay.ProgressUpdate{Position: 60})
		h.noError(err)
	}
	time.Sleep(time.Hour)
	h.db.Sweep(ctx)
	for _, name := range names {
		h.sendFilm(ann, name, 20)
	}
	before := len(h.chat(ann))
	time.Sleep(time.Hour)
	h.db.Sweep(ctx)
	h.waitIdle()
	return h.chat(ann)[before:]
}

func TestAnnouncements(t *testing.T) {
	withWorks(t, []string{"Dark S01E01.mkv", "Lost S01E01.mkv"}, func(t *testing.T, h *testBot, _ map[string]teleplay.File) {
		want := func(messages []teleplay.Outgoing, want ...string) {
			t.Helper()
			var got []string
			for _, m := range messages {
				got = append(got, m.Text)
				for _, b := range slices.Concat(m.Buttons...) {
					got = append(got, b.Text)
				}
			}
			check.Equal(t, got, want)
		}
		const off = "Turn off these messages"
		sent := h.announce("Dark S01E02.mkv")
		want(sent, "Dark · 1 new episode", "▶ Play S1 E2", off)
		check.Equal(t, sent[0].Buttons[0][0].URL, "https://tv.example/watch/"+id(h.files(ann)[0].ID))

		h.follow(ann, sent[0], off)
		check.Equal(t, buttonData(h.telegram.last(t, ann).m), []string{"news_on"})
		want(h.announce("Dark S01E03.mkv"))

		h.follow(ann, h.say(ann, "/news"), "Turn on these messages", "I tell you about new episodes")
		want(h.announce("Lost S02E01.mkv", "Dark S01E05.mkv", "Dark S01E04.mkv"),
			"Dark · 2 new episodes\nLost · 1 new episode", "▶ Dark · S1 E4", "▶ Lost · S2 E1", off)
	})
}
