package keeps_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func machine(id, site, cache string) inventory.Node {
	member := inventory.Member{ID: id, Name: "nas", Site: site, Address: netip.MustParseAddrPort("127.0.0.1:7946")}
	return inventory.Node{Member: member, Cache: cache, Present: true, HasInventory: true}
}

// leadOn does what a leader does at its start. The last of the nodes keeps the files.
func leadOn(t *testing.T, db *catalog.DB, nodes []inventory.Node, files ...teleplay.File) inventory.Memory {
	m := inventory.NewMemory(nodes[0])
	for _, n := range nodes {
		m.SetNode(n)
	}
	for _, f := range files {
		for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
			m.Put(nodes[len(nodes)-1].ID, c.ID, teleplay.ClassKept)
		}
	}
	m.SetNotes(check.Must(db.Keeps.Notes(t.Context()))(t))
	check.OK(t, m.UpdateNotes(func(before, after []inventory.Note) error { return db.Keeps.ReplaceNotes(t.Context(), before, after) }))
	db.Disks = m
	return m
}

var (
	town      = []inventory.Node{machine("a", "town", "A")}
	twoHouses = []inventory.Node{town[0], machine("b", "cabin", "B")}
	elsewhere = []inventory.Node{machine("n", "town", "N")}
)

func TestNotedFilesOutliveEditsAndDetaching(t *testing.T) {
	for name, c := range map[string]struct {
		before, after []inventory.Node
		restores      bool
	}{
		"the house is off":        {twoHouses, town, false},
		"a standby takes over":    {twoHouses, elsewhere, false},
		"a restore":               {twoHouses, elsewhere, true},
		"the disk is not mounted": {[]inventory.Node{machine("", "town", "A")}, []inventory.Node{machine("", "town", "empty")}, false},
	} {
		t.Run(name, func(t *testing.T) {
			catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
				channel := tc.AttachChannel(t)
				channel.Post(catalogtest.ChannelPost(1, "deleted", 5), catalogtest.ChannelPost(2, "edited", 6))
				files := channel.Want("deleted", "edited")
				tc.Keep(t, tc.A, athome.Target{Folder: channel.Folder})
				leadOn(t, tc.DB, c.before, files...)
				if c.restores {
					tc.RestoreItself(t)
				}
				tc.Clock.Advance(400 * 24 * time.Hour)
				s := surround(t, tc)
				leadOn(t, tc.DB, c.after)
				channel.Part, s.deleted = tc.Channels, []int32{files[0].Message}
				channel.Post(catalogtest.ChannelPost(2, "other", 8))
				channel.Detach()
				for _, f := range files {
					channel.WantSame(f, true)
					check.Equal(t, []any{tc.Disks.CopyOf(f), s.releases(f)}, []any{whereabouts.Kept, false})
				}
			})
		})
	}
}

// The cabin has kept the files after the backup, so the restored library has neither a keep nor a note of them.
func TestAfterARestoreEachFileCountsAsKeptUntilAllHaveReported(t *testing.T) {
	for name, reports := range map[string]bool{"the cabin is off": false, "the cabin reports": true} {
		t.Run(name, func(t *testing.T) {
			catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
				channel := tc.AttachChannel(t)
				channel.Post(catalogtest.ChannelPost(1, "deleted", 5), catalogtest.ChannelPost(2, "edited", 6), catalogtest.ChannelPost(3, "cached", 7))
				files := channel.Want("cached", "deleted", "edited")
				leadOn(t, tc.DB, twoHouses)
				tc.RestoreItself(t)
				s, disks := surround(t, tc), leadOn(t, tc.DB, map[bool][]inventory.Node{false: town, true: twoHouses}[reports])
				for c := range files[0].Chunks(teleplay.Range{Length: files[0].Size}) {
					disks.Put("a", c.ID, teleplay.ClassRead)
				}
				channel.Part, s.deleted = tc.Channels, []int32{files[1].Message}
				channel.Post(catalogtest.ChannelPost(2, "other", 8), catalogtest.ChannelPost(3, "another", 9))
				channel.Detach()
				for _, f := range files {
					_, err := tc.File(t.Context(), tc.A, f.ID)
					check.Equal(t, []any{f.Name, err != nil, s.releases(f)}, []any{f.Name, reports, reports})
				}
			})
		})
	}
}

// A scan after a restore finds two old pieces that were posted again, and then another version with the same name.
func TestAnAbsentMachineLeavesNoFilmMixedOfTwoVersions(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		channel := tc.AttachChannel(t)
		leadOn(t, tc.DB, twoHouses)
		tc.RestoreItself(t)
		leadOn(t, tc.DB, town)
		channel.Part = tc.Channels
		piece := func(id int32, name string, size int64) attach.Post {
			p := catalogtest.ChannelPost(id, name, size)
			p.Media.Document, p.File.Document = int64(id), int64(id)
			return p
		}
		channel.Post(piece(1, "a.mkv.003", 500), piece(2, "a.mkv.002", 9000),
			piece(3, "a.mkv.001", 9000), piece(4, "a.mkv.002", 9000), piece(5, "a.mkv.003", 400))
		for i, s := range channel.Want("a.mkv", "a.mkv.002", "a.mkv.003")[0].Segments {
			check.Equal(t, s.Document, int64(3+i))
		}
	})
}

func TestNotesInBackups(t *testing.T) { catalogtest.Run(t, testNotesInBackups) }

func testNotesInBackups(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "attached", 5))
	attached, later, nowhere := c.Want("attached")[0], tc.NewFile(t, tc.B, "later", 0), tc.NewFile(t, tc.A, "nowhere", 0)
	tc.Keep(t, tc.B, athome.Target{File: later.ID})
	check.OK(t, tc.MarkMissing(ctx, []int32{attached.Message, later.Message, nowhere.Message}, nil))
	houses := func(db *catalog.DB) map[string][]string {
		all := map[string][]string{}
		for _, c := range check.Must(db.Keeps.AllLastCopies(ctx))(t) {
			all[c.Name] = c.Houses
		}
		return all
	}
	leadOn(t, tc.DB, twoHouses, attached)
	older := tc.RestoredCopy(t)
	check.Equal(t, houses(older), map[string][]string{"attached": {"cabin"}, "later": nil})
	check.Equal(t, leadOn(t, tc.RestoredCopy(t), town).CopyOf(later), whereabouts.Unknown)

	leadOn(t, tc.DB, twoHouses, later)
	check.Equal(t, houses(tc.DB), map[string][]string{"later": {"cabin"}})
	check.Must(older.CarryOver(ctx, tc.RestoredCopy(t), time.Time{}, map[posts.Key]bool{}))(t)
	check.Equal(t, houses(older), map[string][]string{"attached": {"cabin"}, "later": {"cabin"}})
	check.Equal(t, leadOn(t, older, twoHouses, later).CopyOf(attached), whereabouts.Incomplete)
}

// Nobody can decide about a copy of which nobody knows.
func TestStoppingReleasesOnlyKnownCopies(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		for name, known := range map[string]map[bool]whereabouts.Copy{
			"never heard of": {}, "unknown": {false: whereabouts.Unknown}, "in part": {true: whereabouts.Incomplete}, "kept": {true: whereabouts.Kept},
		} {
			f, s := tc.NewFile(t, tc.A, name, 0), surround(t, tc)
			keep := tc.Keep(t, tc.A, athome.Target{File: f.ID})
			check.OK(t, tc.MarkMissing(t.Context(), []int32{f.Message}, nil))
			for _, c := range known {
				s.copies[f.Message] = c
			}
			check.OK(t, tc.Keeps.Remove(t.Context(), tc.A, keep.ID, false))
			_, want := known[true]
			check.Equal(t, []any{name, s.releases(f)}, []any{name, want})
		}
	})
}

func TestOnlyTheOwnerReleasesALastCopy(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, shared := t.Context(), tc.NewFolder(t, tc.A, "Shared", 0)
		f := tc.NewFile(t, tc.A, "Tape", shared)
		tc.Share(t, tc.A, shared, teleplay.Share{})
		s, keep := surround(t, tc, f), tc.Keep(t, tc.B, athome.Target{Folder: shared}).ID
		check.OK(t, tc.MarkMissing(ctx, []int32{f.Message}, nil))
		for _, asAdmin := range []bool{false, true} { // the member's own keep, and then the owner's
			check.OK(t, tc.Keeps.Remove(ctx, tc.B, keep, asAdmin))
			keeps, notices := s.care()
			check.Equal(t, []any{s.releases(f), len(keeps), notices == 1}, []any{false, 1, !asAdmin})
			keep = keeps[0].ID
		}
		check.OK(t, tc.Keeps.Remove(ctx, tc.A, keep, false))
		check.Equal(t, s.releases(f), true)
	})
}

func TestAnAdministratorReleasesARemovedPersonsCopies(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx := t.Context()
		f, own := tc.NewFile(t, tc.B, "Private", 0), tc.NewFile(t, tc.A, "Own", 0)
		s := surround(t, tc, f, own)
		tc.Keep(t, tc.B, athome.Target{File: f.ID})
		check.OK(t, tc.MarkMissing(ctx, []int32{f.Message, own.Message}, nil))
		check.Error(t, tc.Keeps.Remove(ctx, tc.A, tc.B, true), teleplay.ErrNotFound, "")
		removed := tc.StoredNumber(t, `SELECT telegram_id FROM users WHERE id = $1`, tc.B)
		tc.Allowed = func(account int64) bool { return account != int64(removed) }

		all := check.Must(tc.Keeps.List(ctx, tc.A, true))(t)
		check.Equal(t, []any{len(all), all[0].User.ID, all[0].Name, all[0].Missing}, []any{1, tc.B, "", 1})
		check.Error(t, tc.Keeps.Remove(ctx, tc.A, all[0].ID, false), teleplay.ErrNotFound, "")
		check.Equal(t, s.releases(f), false)
		check.OK(t, tc.Keeps.Remove(ctx, tc.A, all[0].ID, true))
		check.Equal(t, []any{s.releases(f), s.releases(own), len(check.Must(tc.Keeps.List(ctx, tc.A, true))(t))}, []any{true, false, 0})
	})
}

func TestAWrongClockReleasesNoUnknownPost(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		s, unknown, telegram := surround(t, tc), teleplay.File{Message: 9999}, time.Time{}
		tc.TrustedNow = func() time.Time { return telegram }
		check.Equal(t, s.releases(unknown), false)
		telegram = tc.Clock.Now().Add(40 * 24 * time.Hour)
		check.Equal(t, s.releases(unknown), false)
		tc.Clock.Advance(400 * 24 * time.Hour)
		check.Equal(t, s.releases(unknown), false)
	})
}
