package workstore_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// chooser gives the work of a file the same word as its plot and as its poster.
type chooser struct {
	*catalogtest.Catalog
	t *testing.T
}

// add adds a file that user A has sent.
func (c chooser) add(name string) teleplay.File { return c.addFrom(c.A, name, 0) }

func (c chooser) addFrom(sender int32, name string, folder int32) teleplay.File {
	u := c.NextUpload(c.A, name)
	u.Chat, u.File.Folder = check.Must(c.User(c.t.Context(), sender))(c.t).TelegramID, folder
	return check.Must(c.AddFile(c.t.Context(), u))(c.t)
}

func (c chooser) choose(f teleplay.File, word string) { choose(c.t, c.Catalog, f, word, word) }

func (c chooser) rename(f teleplay.File, name string) {
	c.RenameTo(c.t, f, name)
	c.Describe(c.t, nil)
}

func (c chooser) merge(f, into teleplay.File) {
	c.Correct(c.t, works.Correction{Work: c.WorkID(c.t, into)}, f)
	c.Describe(c.t, nil)
}

func (c chooser) undo(files ...teleplay.File) {
	c.Correct(c.t, works.Correction{Automatic: true}, files...)
}

func (c chooser) purge(f teleplay.File) {
	check.OK(c.t, c.PurgeFile(c.t.Context(), c.A, f.ID))
	c.Describe(c.t, nil)
}

func (c chooser) wantNow(user int32, f teleplay.File, word string) {
	c.t.Helper()
	w := c.WorkOfFile(c.t, user, f.ID)
	poster, _ := c.WorkDetails.Picture(c.t.Context(), user, w.ID, details.Poster)
	check.Equal(c.t, []string{w.Plot, string(poster.Bytes)}, []string{word, word})
}

func (c chooser) want(f teleplay.File, word string) {
	c.t.Helper()
	c.Describe(c.t, nil)
	c.wantNow(c.A, f, word)
}

// In each story, the film of diary has the choice "diary", and that of toon has none. User B sees only toon.
var choiceStories = map[string]func(c chooser, diary, toon teleplay.File){
	"no film and back": func(c chooser, diary, _ teleplay.File) {
		c.Correct(c.t, works.Correction{NoWork: true}, diary)
		c.RestoreItself(c.t)
		c.rename(diary, "Journal (2018).mkv")
		c.undo(diary)
		c.want(diary, "diary")
	},
	"deleted before a better version arrives": func(c chooser, diary, _ teleplay.File) {
		c.rename(diary, "Journal (2018).mkv")
		c.purge(diary)
		c.want(c.add("Journal (1970).mkv"), "")
		c.want(c.add("Diary (2019).mkv"), "")
		others := c.AddAt(c.t, c.B, "Journal (2018).mkv")
		c.want(c.add("Journal.2018.1080p.mkv"), "diary")
		c.wantNow(c.B, others, "")
	},
	"a member adds a file with the name": func(c chooser, diary, toon teleplay.File) {
		c.purge(diary)
		added := c.addFrom(c.B, "Diary (2019).mkv", toon.Folder)
		c.want(added, "")
		c.want(c.add("Diary (2019) 720p.mkv"), "diary")
		c.wantNow(c.B, added, "")
	},
	"removed choice": func(c chooser, diary, _ teleplay.File) {
		c.choose(diary, "")
		c.purge(diary)
		c.want(c.add("Diary (2019).mkv"), "")
	},
	"merged and back": func(c chooser, diary, toon teleplay.File) {
		c.merge(diary, toon)
		c.want(toon, "diary")
		c.undo(diary)
		c.wantNow(c.B, toon, "")
		c.want(toon, "")
		c.want(diary, "diary")
	},
	"merged, and then no film": func(c chooser, diary, toon teleplay.File) {
		c.merge(diary, toon)
		c.Correct(c.t, works.Correction{NoWork: true}, diary)
		c.want(toon, "")
	},
	"merged and deleted": func(c chooser, diary, toon teleplay.File) {
		c.merge(diary, toon)
		c.purge(diary)
		c.want(toon, "")
		c.want(c.add("Diary (2019).mkv"), "diary")
	},
	"merged both ways": func(c chooser, diary, toon teleplay.File) {
		c.choose(toon, "toon")
		c.merge(diary, toon)
		c.want(toon, "toon")
		c.undo(diary)
		c.merge(toon, diary)
		c.want(toon, "diary")
		c.undo(toon)
		c.want(toon, "toon")
		c.want(diary, "diary")
	},
	"chosen while merged": func(c chooser, diary, toon teleplay.File) {
		c.rename(diary, "Toon (2001) 720p.mkv")
		c.choose(toon, "toon")
		c.rename(diary, "Journal (2018).mkv")
		c.want(toon, "toon")
		c.want(diary, "diary")
	},
	"the larger film is merged": func(c chooser, diary, toon teleplay.File) {
		second := c.add("Diary (2019) 480p.mkv")
		c.want(second, "diary")
		c.RenameTo(c.t, second, "Toon (2001) 480p.mkv")
		c.rename(diary, "Toon (2001) 720p.mkv")
		c.rename(diary, "Diary (2019).mkv")
		c.rename(second, "Diary (2019) 480p.mkv")
		c.want(toon, "")
		c.want(diary, "diary")
	},
	"renamed file by file": func(c chooser, diary, _ teleplay.File) {
		second := c.add("Diary (2019) 480p.mkv")
		c.want(second, "diary")
		c.rename(diary, "Journal (2018).mkv")
		c.want(diary, "")
		c.rename(second, "Journal (2018) 480p.mkv")
		c.purge(second)
		c.want(diary, "diary")
	},
	"match": func(c chooser, diary, toon teleplay.File) {
		isChosen := func(f teleplay.File) bool {
			return c.StoredNumber(c.t, `SELECT count(*) FROM works WHERE id = $1 AND chosen_match <> $2`, c.WorkID(c.t, f), string(lookup.Automatic)) > 0
		}
		check.OK(c.t, c.Lookups.SetMatch(c.t.Context(), c.A, c.WorkID(c.t, diary), "tmdb:7"))
		c.merge(diary, toon)
		check.Equal(c.t, isChosen(toon), true)
		c.undo(diary)
		check.Equal(c.t, []bool{isChosen(diary), isChosen(toon)}, []bool{true, false})
	},
}

func TestChoicesFollowTheirFiles(t *testing.T) {
	t.Parallel()
	for name, story := range choiceStories {
		t.Run(name, func(t *testing.T) {
			catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
				c := chooser{tc, t}
				diary, toon := c.add("Diary (2019).mkv"), tc.AddAt(t, tc.A, "Shared/Toon (2001).mkv")
				tc.Share(t, tc.A, toon.Folder, teleplay.Share{})
				c.choose(diary, "diary")
				story(c, diary, toon)
			})
		})
	}
}

func TestChoicesWaitForADetachedChannel(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		const name = "Tide (2001).mkv"
		c, channel := chooser{tc, t}, tc.AttachChannel(t)
		channel.Post(catalogtest.ChannelPost(1, name, 1<<20))
		c.choose(channel.Want(name)[0], "tide")
		channel.Detach()
		c.Describe(t, nil)
		channel = tc.AttachChannel(t)
		channel.Post(catalogtest.ChannelPost(1, name, 1<<20))
		c.want(channel.Want(name)[0], "tide")
	})
}
