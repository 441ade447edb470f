package bot_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// halfPlanner has room for two files, and has fetched the first 10 MB of each file.
type halfPlanner struct{}

func (halfPlanner) Limit(context.Context, string) (athome.Limit, error) {
	return athome.Limit{Bytes: 40 << 20, Used: 20 << 20}, nil
}

func (halfPlanner) Fit(_ context.Context, _ string, files []teleplay.File) error {
	if len(files) > 2 {
		return teleplay.Fail(teleplay.ErrConflict, "no_room", "This needs 60 MB, but only 40 MB are free.")
	}
	return nil
}

func (halfPlanner) Progress(_ string, files []teleplay.File) (p athome.Progress) {
	for _, f := range files {
		p.Size, p.Stored, p.Left = p.Size+f.Size, p.Stored+min(f.Size, 10<<20), p.Left+time.Duration(f.Size>>20-10)*time.Minute
	}
	return p
}

// follow presses the button of a message that has this text, and returns the new message. That must
// contain each of the texts in want, in its text or in its buttons.
func (h *testBot) follow(who int64, m teleplay.Outgoing, text string, want ...string) teleplay.Outgoing {
	h.t.Helper()
	buttons := slices.Concat(m.Buttons...)
	i := slices.IndexFunc(buttons, func(b teleplay.Button) bool { return b.Text == text })
	if i < 0 {
		h.t.Fatalf("the message %q has no button %q, but %v", m.Text, text, buttons)
	}
	answer, m := h.press(who, buttons[i].Data)
	shown := answer
	if answer == "" {
		shown = m.Text
		for _, b := range slices.Concat(m.Buttons...) {
			shown += "|" + b.Text
		}
	}
	for _, part := range want {
		if !strings.Contains(shown+"|", part) {
			h.t.Fatalf("the button %q leads to %q, which lacks %q", text, shown, part)
		}
	}
	return m
}

// sendFilm sends a file of so many megabytes, and returns the bot's reply.
func (h *testBot) sendFilm(who int64, name string, megabytes int64) teleplay.Outgoing {
	media := film()
	media.FileName, media.Size, media.Document = name, megabytes<<20, int64(100+h.pts)
	h.receive(teleplay.Update{From: person(who), Message: int32(h.pts + 1), Media: media})
	return h.telegram.last(h.t, who).m
}

func TestKeepEpisodesInTheChat(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFilm(bob, "Dark S01E01.mkv", 20)
		h.sendFilm(bob, "Dark S02E01.mkv", 20)
		saved := h.sendFilm(bob, "Dark S02E02.mkv", 20)
		h.follow(bob, saved, "Keep this series", "This needs 60 MB, but only 40 MB are free.|Show the file|What is kept|")
		h.follow(ann, saved, "Keep this series", "There is no such file.")
		h.follow(ann, saved, "Keep season 2", "There is no such file.")
		season := h.follow(bob, saved, "Keep season 2", "Dark, season 2 is kept at home for you: 2 files",
			"20 MB of 40 MB are stored (50%). About 20 minutes left.")
		h.follow(bob, season, "Refresh", "(50%)")
		episode := h.follow(bob, season, "First episode", "Dark S02E01.mkv",
			"You keep season 2 at home. 20 MB of", "|Keep at home|Stop keeping season 2|Keep this series|")
		h.follow(bob, episode, "Keep at home", "Dark · S2 E1 is kept at home for you.")
		h.follow(bob, episode, "Stop keeping season 2", "Dark, season 2 is no longer kept at home for you.")
		h.follow(bob, season, "Stop keeping", "This is no longer kept at home.")
		if kept, err := h.db.Keeps.Files(t.Context()); err != nil || len(kept) != 1 || kept[0].Name != "Dark S02E01.mkv" {
			t.Errorf("the kept files are %v (error %v), want the one episode", kept, err)
		}

		last := h.files(bob)[0]
		_, err := h.db.ChangeFile(t.Context(), last.User, last.ID, teleplay.FileChange{Name: new("Alien.mkv")})
		h.noError(err)
		h.noError(h.db.Regroup(t.Context()))
		h.follow(bob, saved, "Keep season 2", "no longer named as an episode")
	}, annAndBob)
}

func TestListOfKeepsInTheChat(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		if m := h.say(bob, "/kept"); !strings.HasPrefix(m.Text, "You keep nothing at home.") {
			t.Errorf("/kept got the answer %q", m.Text)
		}
		secret := h.follow(bob, h.sendFilm(bob, "Secret.mkv", 10), "Keep at home", "All 10 MB are stored.|Stop keeping|")
		folder := h.follow(ann, h.say(ann, "/newfolder Films"), "Open")
		own := h.follow(ann, folder, "Keep at home", "Films is kept at home for you: 0 files", "There is nothing to store yet.")
		h.follow(ann, own, "Show the folder", "You keep this folder at home.", "|Stop keeping|")

		h.follow(bob, folder, "Keep at home", "There is no such folder.")
		h.follow(bob, own, "Stop keeping", "This is no longer kept at home.")
		h.follow(bob, secret, "What is kept", "use 20 MB of 40 MB.|✅ Secret|")

		// Ann is the administrator.
		other := h.follow(ann, h.say(ann, "/kept"), "✅ A private file (Bob)", "A private file is kept at home for Bob.", "|Stop keeping|What is kept|")
		h.follow(ann, other, "Stop keeping", "is no longer kept at home for Bob.")
		h.follow(bob, secret, "Show the file", "|Keep at home|")
	}, annAndBob)
}

func TestNamesOfPrivateKeeps(t *testing.T) {
	for _, kind := range []athome.Kind{athome.File, athome.Folder, athome.Season, athome.Series, athome.List} {
		if name := bot.KeepName(nil, athome.Keep{Kind: kind}); name != "A private "+string(kind) {
			t.Errorf("a private %s is called %q", kind, name)
		}
	}
}

type fullDisks struct{ whereabouts.Unobserved }

func (fullDisks) CopyOf(teleplay.File) whereabouts.Copy { return whereabouts.Kept }

func TestTheBotWarnsBeforeItReleasesALastCopy(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		kept := h.follow(bob, h.sendFilm(bob, "Alien.mkv", 10), "Keep at home")
		h.noError(h.db.MarkMissing(t.Context(), []int32{h.files(bob)[0].Message}, nil))
		warning := h.follow(bob, kept, "Stop keeping", "they will be lost.|Stop keeping|Cancel|")
		anns := h.follow(ann, h.sendFilm(ann, "Heat.mkv", 10), "Keep at home")
		h.noError(h.db.MarkMissing(t.Context(), []int32{h.files(ann)[0].Message}, nil))
		h.follow(bob, h.follow(ann, anns, "Stop keeping", "they will be lost."), "Stop keeping", "This is no longer kept at home.")
		h.follow(bob, warning, "Cancel", "is kept at home for you")
		h.follow(bob, warning, "Stop keeping", "no longer kept at home")
	}, annAndBob, func(o *options) { o.Catalog.Disks = fullDisks{} })
}

func TestTheBotKeepsOneVersion(t *testing.T) {
	withWorks(t, nil, func(t *testing.T, h *testBot, _ map[string]teleplay.File) {
		h.sendFilm(ann, "Dark S01E01 1080p.mkv", 20)
		h.sendFilm(ann, "Dark S01E01 720p.mkv", 10)
		h.press(ann, "keepseries:"+id(h.files(ann)[0].ID))
		if kept, err := h.db.Keeps.Files(t.Context()); err != nil || len(kept) != 1 || kept[0].Name != "Dark S01E01 1080p.mkv" {
			t.Errorf("the kept files are %v (%v), want only the better version", kept, err)
		}
	})
}
