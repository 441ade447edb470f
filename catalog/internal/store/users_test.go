package store_test

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestUsers(t *testing.T) { catalogtest.Run(t, testUsers) }

func testUsers(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	p := teleplay.Person{ID: 5_000_000_000, Username: "ann", FirstName: "Ann", LastName: "Lee"}
	u := check.Must(tc.SaveUser(ctx, p))(t)
	want := teleplay.User{
		ID: u.ID, TelegramID: p.ID, Username: "ann", FirstName: "Ann", LastName: "Lee", Version: 1, Created: tc.Clock.Now(), LastActive: tc.Clock.Now(),
	}
	check.Equal(t, u, want)
	check.Equal(t, check.Must(tc.User(ctx, u.ID))(t), want)
	check.Equal(t, check.Must(tc.UserByTelegram(ctx, p.ID))(t), want)

	tc.Clock.Advance(59 * time.Second)
	changed := tc.Changed()
	check.Equal(t, check.Must(tc.SaveUser(ctx, p))(t), want)
	select {
	case <-changed:
		t.Fatal("a second message in the same minute caused a commit")
	default:
	}
	tc.Clock.Advance(time.Second)
	want.LastActive = tc.Clock.Now()
	check.Equal(t, check.Must(tc.SaveUser(ctx, p))(t), want)
	p.Username, want.Username = "lee", "lee"
	check.Equal(t, check.Must(tc.SaveUser(ctx, p))(t), want)
	check.Equal(t, check.Must(tc.User(ctx, u.ID))(t), want)

	_, err := tc.User(ctx, 1)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.UserByTelegram(ctx, 1)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.Rev(ctx, 1)
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// The random ids of files and other objects have 7 digits until 1 % of these ids are used, then 8
// digits, and so on.
func TestIDRange(t *testing.T) {
	for _, c := range [][3]int64{
		{0, 1e6, 1e7}, {89_999, 1e6, 1e7}, {90_000, 1e7, 1e8}, {899_999, 1e7, 1e8}, {900_000, 1e8, 1e9}, {9_000_000, 1e9, 1<<31 - 1}, {1e9, 1e9, 1<<31 - 1},
	} {
		low, high := store.IDRange(c[0])
		check.Equal(t, [3]int64{c[0], low, high}, c)
	}
}

// If the random source returns the same value twice, the catalog chooses another id for the second
// object.
func TestIDs(t *testing.T) { catalogtest.Run(t, testIDs) }

func testIDs(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Close())
	tc.Options.Rand = &repeatingReader{random: rand.NewChaCha8([32]byte{2})}
	tc.Open(t)
	seen := map[int32]bool{}
	for i := range 8 {
		id := tc.NewFolder(t, tc.A, fmt.Sprint(i), 0)
		if id < 1_000_000 || id > 9_999_999 || seen[id] {
			t.Fatalf("id %d is out of range or was given out before", id)
		}
		seen[id] = true
	}
}

// repeatingReader returns each sequence of random bytes twice, in two reads in a row.
type repeatingReader struct {
	random io.Reader
	again  []byte
}

func (r *repeatingReader) Read(p []byte) (int, error) {
	if r.again != nil {
		n := copy(p, r.again)
		r.again = nil
		return n, nil
	}
	n, err := r.random.Read(p)
	r.again = bytes.Clone(p[:n])
	return n, err
}
