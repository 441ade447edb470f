package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// withDeletions returns a stopped library with backups, a file in its trash, and a post that waits for its deletion.
func withDeletions(t *testing.T) (*library, *fileChannel) {
	l, c := libraryWithCopies(t)
	l.addFiles(1)
	check(t, l.TrashFile(t.Context(), l.owner(), l.fileOf(1001)))
	check(t, l.PurgeFile(t.Context(), l.owner(), l.fileOf(1002)))
	return l, c
}

func (l *library) owner() int32 {
	user, err := l.UserByTelegram(l.t.Context(), admin)
	check(l.t, err)
	return user.ID
}

func (l *library) fileOf(post int32) (id int32) {
	check(l.t, l.Reader.QueryRow(`SELECT id FROM files WHERE channel_message_id = $1`, post).Scan(&id))
	return id
}

// copyDatabase returns a library with a copy of the database file.
func (l *library) copyDatabase() *library {
	path := filepath.Join(l.t.TempDir(), "teleplay.db")
	source, err := sql.Open("sqlite", l.Name())
	check(l.t, err)
	_, err = source.Exec(`VACUUM INTO $1`, path)
	check(l.t, errors.Join(err, source.Close()))
	db, err := catalog.Open(l.t.Context(), catalog.Options{URL: "sqlite:///" + path})
	check(l.t, err)
	l.t.Cleanup(func() { db.Close() })
	return &library{DB: db, t: l.t, channel: l.channel}
}

// runOnce leads for a few minutes, and returns the last status.
func (l *library) runOnce() Status {
	k, stop := l.lead()
	defer stop()
	pass(3*checkInterval + time.Second)
	return k.Status()
}

// wantHeld checks the deletions of withDeletions after a run. doubt is the expected alarm; "" = none, and nothing is held.
func (l *library) wantHeld(s Status, doubt string) {
	l.t.Helper()
	held, err := l.RestoredTrashFiles(l.t.Context())
	check(l.t, err)
	pending, err := l.ChannelDeletes(l.t.Context(), 10)
	check(l.t, err)
	want := "alarm false, notices 0, held 0, pending 1"
	if doubt != "" {
		want = "alarm true, notices 1, held 1, pending 0"
	}
	got := fmt.Sprintf("alarm %v, notices %d, held %d, pending %d", s.Doubt != "", l.notices(heldText), held, len(pending))
	if got != want || !strings.HasPrefix(s.Doubt, doubt) || s.Failed {
		l.t.Errorf("%s with the status %+v, want %s", got, s, want)
	}
}

func (c *fileChannel) editList(t *testing.T, pattern, replacement string) {
	id, _ := c.PinnedPost(t.Context())
	_, err := c.change(id, func(p *teleplay.Post) { p.Text = regexp.MustCompile(pattern).ReplaceAllString(p.Text, replacement) })
	check(t, err)
}

func TestALaterGenerationStopsTheOldLeader(t *testing.T) {
	for _, newKey := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			old, c := withDeletions(t)
			running, _ := old.leadOn(c)
			pass(4*checkInterval + time.Second)
			check(t, running.CheckBeforeDeleting(t.Context()))

			restored := c.restore(t, KeyOf(old.state()))
			check(t, restored.BeginGeneration(t.Context(), 0, time.Now(), false))
			if newKey {
				check(t, restored.ReplaceKey(t.Context(), old.state().Secret, nextKey.Secret, KeyOf(old.state()).library()))
			}
			k, _ := restored.leadOn(c)
			pass(time.Second)
			if !running.Status().Alone || running.CheckBeforeDeleting(t.Context()) == nil {
				t.Error("the old leader may delete posts until it reads the list by itself")
			}
			pass(10 * checkInterval)
			if s := running.Status(); s.Alone || s.Cause != ErrSuperseded.Error() {
				t.Errorf("the old leader has the status %+v", s)
			}
			if err := NewScheduler(running.o).Run(t.Context()); !errors.Is(err, ErrSuperseded) {
				t.Errorf("after a restart the old leader ends with %v", err)
			}
			if s := k.Status(); !s.Alone || s.Doubt != "" || k.CheckBeforeDeleting(t.Context()) != nil {
				t.Errorf("the restored leader has the status %+v", s)
			}
			old.wantHeld(Status{}, "")
		})
	}
}

func TestAChangedListDeposesNobody(t *testing.T) {
	for name, change := range map[string]func(*testing.T, *fileChannel){
		"a later generation": func(t *testing.T, c *fileChannel) { c.editList(t, `Generation: 0`, "Generation: 9000000000000000") },
		"no line":            func(t *testing.T, c *fileChannel) { c.editList(t, `\nGeneration: .*`, "") },
		"another run":        func(t *testing.T, c *fileChannel) { c.editList(t, `Run: `, "Run: A") },
		"no list":            func(t *testing.T, c *fileChannel) { id, _ := c.PinnedPost(t.Context()); delete(c.posts, id) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, c := withDeletions(t)
				change(t, c)
				l.wantHeld(l.runOnce(), unsealedText)
				if s := l.runOnce(); s.Doubt != "" || !s.Alone {
					t.Errorf("the list was not written again: the next leader has the status %+v", s)
				}
			})
		})
	}
}

// The other database has changed its recovery key before the upgrade, so its MAC has another key.
func TestAWrongLineHoldsTheDeletionsOfAnUpgradedDatabase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := withDeletions(t)
		c.editList(t, `Generation: .*`, "Generation: 0 0 abcdef")
		_, err := l.Writer.Exec(`UPDATE backups SET runs = '[]'`)
		check(t, err)
		l.wantHeld(l.runOnce(), unsealedText)
	})
}

func TestRestartsAndUpgradesHoldNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := withDeletions(t)
		c.editList(t, `\nGeneration: .*`, "")
		_, err := l.Writer.Exec(`UPDATE backups SET runs = '[]'`)
		check(t, err)
		for range 12 {
			l.wantHeld(l.runOnce(), "")
		}
		copied := l.copyDatabase()
		copied.wantHeld(copied.runOnce(), "")
	})
}

func TestAnEarlierDatabaseHoldsItsDeletions(t *testing.T) {
	for _, whileRunning := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			l, _ := withDeletions(t)
			earlier := l.copyDatabase()
			_, stop := l.lead()
			if pass(time.Second); whileRunning {
				earlier = l.copyDatabase()
				_, _, err := l.Restore(t.Context(), l.owner(), []int32{l.fileOf(1001)}, nil)
				check(t, err)
				pass(checkInterval)
			}
			stop()
			k, _ := earlier.lead()
			pass(3 * checkInterval)
			earlier.wantHeld(k.Status(), outdatedText)
			if pass(doubtTime); k.Status().Doubt != "" || !k.Status().Alone {
				t.Errorf("after a day the status is %+v", k.Status())
			}
		})
	}
}

func TestAnEarlierDatabaseMakesNoBackupForADay(t *testing.T) {
	for _, asked := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			l, c := libraryWithCopies(t)
			earlier := l.copyDatabase()
			_, stop := l.leadOn(c)
			pass(25 * time.Hour)
			stop()
			began := time.Now()
			k, _ := earlier.leadOn(c)
			if asked {
				k.CopyNow()
			}
			for _, want := range []bool{asked, true} {
				pass(doubtTime - time.Hour)
				inChannel, atHome := !earlier.state().Made.Before(began), len(homecopy.In(k.o.DataDir).All()) > 0
				if inChannel != want || atHome != want {
					t.Errorf("asked: %v; after %v the channel has a backup: %v, and the node: %v", asked, time.Since(began), inChannel, atHome)
				}
			}
		})
	}
}

func TestAnEmptiedChannelGetsABackupAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := libraryWithCopies(t)
		_, stop := l.leadOn(c)
		pass(25 * time.Hour)
		stop()
		began, state := time.Now(), l.state()
		copies, err := readCopies(t.Context(), c, state.Copies, KeyOf(state))
		check(t, err)
		delete(c.posts, state.List)
		delete(c.posts, copies[0].Message)
		k, _ := l.leadOn(c)
		pass(time.Hour)
		if !strings.HasPrefix(k.Status().Doubt, unsealedText) || l.state().Made.Before(began) {
			t.Errorf("an hour after the list and the newest backup were deleted, the last backup is of %v: %+v", l.state().Made, k.Status())
		}
	})
}

// silentChannel is a channel whose posts cannot always be read.
type silentChannel struct {
	*fileChannel
	answers atomic.Bool
}

func (c *silentChannel) Posts(ctx context.Context, ids []int32) ([]teleplay.Post, error) {
	if !c.answers.Load() {
		return nil, teleplay.ErrUnavailable
	}
	return c.fileChannel.Posts(ctx, ids)
}

func TestOnlyARecentReadingCountsAsKnowingTheList(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, posts := libraryWithCopies(t)
		c := &silentChannel{fileChannel: posts}
		k, _ := l.leadOn(c)
		for _, answers := range []bool{false, true, false, true} {
			c.answers.Store(answers)
			if pass(3*checkInterval + time.Second); k.KnowsList() != answers {
				t.Errorf("the channel answers: %v, but the leader knows the list: %v", answers, !answers)
			}
		}
	})
}

func TestSealedLineIsReadBack(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		own := teleplay.Lineage{Generation: random.Uint64(), Changes: random.Int64(), ListKey: []byte("key")}
		l := list{leader: run{id: "run"}, sealed: sealedLine(own, "run")}
		if got, sealed := l.lineage(own.ListKey); !sealed || got.Generation != own.Generation || got.Changes != own.Changes {
			t.Fatalf("%q is read as %+v", l.sealed, got)
		}
		changed := []byte(l.sealed)
		changed[random.IntN(len(changed))] ^= byte(1 + random.IntN(255))
		l.sealed = string(changed)
		if _, sealed := l.lineage(own.ListKey); sealed {
			t.Fatalf("the changed line %q is accepted", changed)
		}
	}
}

func FuzzSealedLine(f *testing.F) {
	f.Add(sealedLine(teleplay.Lineage{Generation: 7, ListKey: []byte("another key")}, "run"))
	f.Fuzz(func(t *testing.T, line string) {
		if got, sealed := (list{leader: run{id: "run"}, sealed: line}).lineage([]byte("key")); sealed || got.Generation != 0 {
			t.Errorf("%q is accepted without the key", line)
		}
	})
}
