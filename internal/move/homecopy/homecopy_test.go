package homecopy

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func save(t *testing.T, d Dir, s teleplay.BackupState, made time.Time, size int) Copy {
	t.Helper()
	b := make([]byte, size)
	rand.NewChaCha8([32]byte{}).Read(b)
	check(t, d.Save(io.NewSectionReader(bytes.NewReader(b), 0, int64(size)), made, KeyName(s.Secret), s.FormerKeys))
	return d.Newest(KeyName(s.Secret))
}

func TestFrequentCopiesLeaveOlderOnes(t *testing.T) {
	d, now, random := In(t.TempDir()), time.Date(2026, 3, 1, 3, 0, 0, 0, time.UTC), rand.New(rand.NewPCG(1, 2))
	first := save(t, d, teleplay.BackupState{}, now, 1)
	for _, name := range []string{"mine.backup", first.Name + ".123"} {
		check(t, os.WriteFile(d.Path(name), nil, 0o600))
	}
	for now = now.Add(24 * time.Hour); now.Sub(first.Made) < 30*24*time.Hour; now = now.Add(time.Duration(1+random.IntN(5e7)) * time.Millisecond) {
		if c := save(t, d, teleplay.BackupState{}, now, 1); !c.Made.Equal(now) {
			t.Fatalf("the copy of %v has the name %q", now, c.Name)
		}
		names := d.names()
		if len(names) > 7 || !slices.Contains(names, "mine.backup") || slices.Contains(names, first.Name+".123") ||
			(now.Sub(first.Made) < 14*24*time.Hour && !slices.Contains(names, first.Name)) {
			t.Fatalf("at %v the directory has %q", now, names)
		}
	}
}

func TestFollower(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var state teleplay.BackupState
		damage, pieces := false, 0
		l := &Leader{Dir: In(t.TempDir()), Node: "a", State: func(context.Context) (teleplay.BackupState, error) { return state, nil }}
		f := Follower{Dir: In(t.TempDir()), Node: "b", Log: slog.New(slog.DiscardHandler), Call: func(ctx context.Context, body []byte) ([]byte, error) {
			b, err := l.Handle(ctx, [32]byte{1}, body)
			if bytes.Contains(body, []byte(`"read"`)) {
				if pieces++; damage {
					b[0]++
				}
			}
			return b, err
		}}
		run := func(what string, wantPieces, wantNodes int, want ...Copy) {
			t.Helper()
			ctx, cancel := context.WithTimeout(t.Context(), 11*time.Second)
			defer cancel()
			pieces = 0
			f.Run(ctx)
			if got := f.Dir.All(); !slices.Equal(got, want) || len(f.Dir.names()) != len(want) || pieces != wantPieces || len(l.Nodes(state)) != wantNodes {
				t.Fatalf("%s: the follower has %q after %d pieces, and the nodes are %q", what, f.Dir.names(), pieces, l.Nodes(state))
			}
		}
		first := save(t, l.Dir, state, time.Now(), 2*pieceSize+1)
		check(t, os.WriteFile(string(f.Dir), nil, 0o600))
		run("a disk that takes nothing", 0, 1)
		check(t, os.Remove(string(f.Dir)))
		run("the first copy", 3, 2, first)
		run("a restart", 0, 2, first)

		state.Secret[0] = 1
		run("an empty library", 0, 0, first)
		other := save(t, l.Dir, state, time.Now(), 5)
		run("another library", 1, 2, other, first)

		state.Secret[0], state.FormerKeys = 2, []string{first.Key}
		run("a new key without a copy", 0, 0, other, first)
		changed := save(t, l.Dir, state, time.Now(), 6)
		damage = true
		run("wrong bytes", 3, 1, other, first)
		damage = false
		run("a new key", 1, 2, changed, other)
		if _, err := l.Handle(t.Context(), [32]byte{}, []byte(`{"read":"../teleplay.db"}`)); err != errRequest {
			t.Errorf("a request for another file has the error %v", err)
		}
	})
}

func FuzzParseName(f *testing.F) {
	f.Add("teleplay-20260301-030000.000-0123456789ab-0123456789abcdef.backup")
	f.Fuzz(func(t *testing.T, name string) {
		if c, ok := parseName(name); ok && (filepath.Base(name) != name || name != "teleplay-"+c.Made.Format(timeLayout)+"-"+c.Key+"-"+c.sum+extension) {
			t.Errorf("%q is read as %+v", name, c)
		}
	})
}
