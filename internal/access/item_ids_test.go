package access_test

import (
	"encoding/hex"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func keysOf(secret, previous string) access.Keyring {
	return access.New(access.Options{Settings: access.Settings{Secret: []byte(secret), PreviousSecret: []byte(previous)}}).Keys()
}

func TestItemIDs(t *testing.T) {
	keys, next, other := keysOf("a secret", ""), keysOf("the next secret", "a secret"), keysOf("the next secret", "")
	r := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		it := access.Item{Kind: access.ItemKind(r.Uint32()), Object: int32(r.Uint32()), Part: uint16(r.Uint32())}
		id := keys.ItemID(r.Int32(), it)
		for _, sent := range []string{id, strings.ToUpper(id), id[:8] + "-" + id[8:12] + "-" + id[12:16] + "-" + id[16:20] + "-" + id[20:]} {
			if got, ok := next.ParseItemID(sent); !ok || got != it {
				t.Fatalf("%s names %+v (%v), want %+v", sent, got, ok, it)
			}
		}
		changed, _ := hex.DecodeString(id)
		changed[r.IntN(16)] ^= 1 << r.IntN(8)
		for _, wrong := range []string{hex.EncodeToString(changed), id[:31], id + "0", id + "----", "g" + id[1:], "", other.ItemID(1, it)} {
			if _, ok := keys.ParseItemID(wrong); ok {
				t.Fatalf("%q is accepted", wrong)
			}
		}
	}
	// Apps store ids, so their format must not change.
	if id := keys.ItemID(1, access.Item{Kind: 2, Object: 3, Part: 4}); id != "46e18f656bfc6b839af82198823584ce" {
		t.Errorf("the id is %s", id)
	}
}

func FuzzParseItemID(f *testing.F) {
	keys := keysOf("a secret", "")
	valid := keys.ItemID(1, access.Item{Kind: access.ItemFile, Object: 7})
	f.Add(valid)
	f.Add("00000000-0000-0000-0000-000000000000")
	f.Fuzz(func(t *testing.T, id string) {
		if _, ok := keys.ParseItemID(id); ok && !strings.EqualFold(strings.ReplaceAll(id, "-", ""), valid) {
			t.Errorf("%q is accepted", id)
		}
	})
}

func BenchmarkItemID(b *testing.B) {
	keys := keysOf("a secret", "")
	b.ReportAllocs()
	for b.Loop() {
		keys.ItemID(1, access.Item{Kind: access.ItemFile, Object: 7})
	}
}

func TestIDOpensOnlyWhatItsDeviceHasOpened(t *testing.T) {
	l, ctx := newLeader(t), t.Context()
	writes := dbtest.Count(t, l.db, "store opened files")
	login, phone := l.logIn(tv), l.logIn(access.AppDevice{ID: "phone"})
	film := l.fileID(login, 7)
	byFile := func(id string, others ...string) error { return errorOf(l.Apps.ByFileID(ctx, id, others...)) }
	guest, err := l.Apps.ByPictureID(ctx, film)
	l.ok(err)
	l.want(teleplay.ErrDenied, l.Apps.NoteOpened(ctx, guest, 7))
	l.want(teleplay.ErrDenied, byFile(film))

	l.ok(l.Apps.NoteOpened(ctx, login.Viewer, 7))
	l.start(3)
	l.ok(byFile(film, l.fileID(login, 8)))
	noDevice := l.fileID(access.AppLogin{}, 7)
	l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByPictureID(ctx, noDevice)))
	l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByPictureID(ctx, strings.Repeat("0", 32))))
	for _, id := range []string{
		l.fileID(login, 8), l.fileID(phone, 7), noDevice, l.checker.Keys().ItemID(login.Viewer.Device, access.Item{Kind: 2, Object: 7}), "",
	} {
		l.want(teleplay.ErrDenied, byFile(id))
	}
	for _, other := range []string{l.fileID(phone, 7), noDevice, "7"} {
		l.want(access.ErrUnauthenticated, byFile(film, other))
	}

	for _, step := range []struct {
		after  time.Duration
		writes int32
	}{{59 * time.Minute, 1}, {time.Minute, 2}} {
		l.advance(step.after)
		if l.ok(l.Apps.NoteOpened(ctx, login.Viewer, 7)); writes.Load() != step.writes {
			t.Errorf("the opened file was written %d times, want %d", writes.Load(), step.writes)
		}
	}
	l.advance(24*time.Hour - time.Millisecond)
	l.ok(byFile(film))
	l.advance(time.Millisecond)
	l.want(teleplay.ErrDenied, byFile(film))

	l.ok(l.Apps.NoteOpened(ctx, login.Viewer, 7))
	again := l.logIn(tv)
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByToken(ctx, login.Token)))
	l.ok(errorOf(l.Apps.ByPictureID(ctx, film)))
	l.want(teleplay.ErrDenied, byFile(film))
	l.ok(l.Apps.NoteOpened(ctx, again.Viewer, 7))
	l.ok(byFile(film))

	l.ok(l.LogOut(ctx, again.Viewer))
	l.ok(l.Apps.NoteOpened(ctx, l.logIn(tv).Viewer, 7))
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByPictureID(ctx, film)))
	l.want(access.ErrSessionEnded, byFile(film))
}
