package store_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestOnce(t *testing.T) { catalogtest.Run(t, testOnce) }

func testOnce(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	ran := 0
	once := func(user int32, key, request, name string) (string, error) {
		answer, err := tc.Once(ctx, user, key, []byte(request), func(ctx context.Context) ([]byte, error) {
			ran++
			f, err := tc.AddFolder(ctx, user, name, 0)
			if err == nil {
				_, err = tc.Folder(ctx, user, f.ID) // a function that Once runs can read its own changes before they are committed
			}
			return fmt.Append(nil, name, " ", ran), err
		})
		return string(answer), err
	}
	for range 3 {
		check.Equal(t, check.Must(once(tc.A, "k", "r", "Films"))(t), "Films 1")
	}
	check.Equal(t, check.Must(once(tc.B, "k", "other", "Films"))(t), "Films 2")
	_, err := once(tc.A, "k", "other", "More films")
	check.Error(t, err, teleplay.ErrInvalid, "")
	check.Equal(t, ran, 2)

	// A call of Once that fails changes nothing, and its idempotency key can be used again.
	_, err = once(tc.A, "again", "r", "Films")
	check.Error(t, err, teleplay.ErrConflict, "name_taken")
	broken := errors.New("broken")
	_, err = tc.Once(ctx, tc.A, "again", []byte("r"), func(ctx context.Context) ([]byte, error) {
		check.Must(tc.AddFolder(ctx, tc.A, "Music", 0))(t)
		return nil, broken
	})
	if !errors.Is(err, broken) {
		t.Fatal(err)
	}
	check.Equal(t, check.Must(once(tc.A, "again", "r", "Music"))(t), "Music 4")

	// If one step inside Once fails, only that step is undone.
	check.Must(tc.Once(ctx, tc.A, "parts", []byte("r"), func(ctx context.Context) ([]byte, error) {
		_, err := tc.AddFolder(ctx, tc.A, "Films", 0)
		check.Error(t, err, teleplay.ErrConflict, "name_taken")
		_, err = tc.AddFolder(ctx, tc.A, "Series", 0)
		return []byte{}, err
	}))(t)
	check.Equal(t, catalogtest.FolderNames(check.Must(tc.Folders(ctx, tc.A, new(int32)))(t)), []string{"Films", "Music", "Series"})

	// After a day an idempotency key can be used again. SweepCodes deletes answers that are older
	// than a day.
	tc.Clock.Advance(24*time.Hour - time.Second)
	check.Equal(t, check.Must(once(tc.A, "k", "r", "Later"))(t), "Films 1")
	tc.Clock.Advance(2 * time.Second)
	check.Equal(t, check.Must(once(tc.A, "k", "other", "Later"))(t), "Later 5")
	check.OK(t, tc.SweepCodes(ctx))
	var left int
	check.OK(t, tc.OpenRaw(t).QueryRow(`SELECT count(*) FROM answers`).Scan(&left))
	check.Equal(t, left, 1)
}

// The catalog keeps the last 10,000 answers of each user to requests with an idempotency key.
func TestAnswersKept(t *testing.T) { catalogtest.Run(t, testAnswersKept) }

func testAnswersKept(t *testing.T, tc *catalogtest.Catalog) {
	answer := func(key string) string {
		return string(check.Must(tc.Once(t.Context(), tc.A, key, []byte("r"), func(context.Context) ([]byte, error) { return []byte("for " + key), nil }))(t))
	}
	answer("first")
	answer("second")
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE answers SET n = 10000, answer = request WHERE key = 'second'`) // as if this were the user's 10,000th answer
	answer("third")
	check.Equal(t, []string{answer("second"), answer("first")}, []string{"r", "for first"})
	var left int
	check.OK(t, tc.OpenRaw(t).QueryRow(`SELECT count(*) FROM answers WHERE n < 10000`).Scan(&left))
	check.Equal(t, left, 0)
}

// When several calls of Once use the same idempotency key at the same time, only one of them runs
// its function, and all return its answer.
func TestOnceRace(t *testing.T) {
	needs.RaceDetector(t)
	catalogtest.Run(t, testOnceRace)
}

func testOnceRace(t *testing.T, tc *catalogtest.Catalog) {
	var all sync.WaitGroup
	answers := make([]string, 8)
	for i := range answers {
		all.Go(func() {
			b, err := tc.Once(t.Context(), tc.A, "k", []byte("r"), func(ctx context.Context) ([]byte, error) {
				f, err := tc.AddFolder(ctx, tc.A, fmt.Sprint("Films ", i), 0)
				return fmt.Append(nil, f.ID), err
			})
			answers[i] = fmt.Sprint(string(b), err)
		})
	}
	all.Wait()
	folders := check.Must(tc.Folders(t.Context(), tc.A, nil))(t)
	check.Equal(t, len(folders), 1)
	for _, a := range answers {
		check.Equal(t, a, fmt.Sprint(folders[0].ID, "<nil>"))
	}
}

// TestOnceKilled kills a process that creates folders with Once, and then repeats its calls with
// the same idempotency keys. All of them must succeed: if Once created a folder a second time, the
// call would fail, because the name is taken.
func TestOnceKilled(t *testing.T) { catalogtest.Run(t, testOnceKilled) }

func testOnceKilled(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Close())
	self, err := os.Executable()
	check.OK(t, err)
	for round := range 3 {
		child := exec.Command(self, "-test.run=^TestChildAddsFoldersOnce$")
		child.Env = append(os.Environ(), "CATALOG_ONCE_URL="+tc.URL)
		out, err := child.StdoutPipe()
		check.OK(t, err)
		check.OK(t, child.Start())
		lines, said := bufio.NewScanner(out), 0
		for lines.Scan() {
			if _, err := fmt.Sscanf(lines.Text(), "did %d", &said); err != nil {
				t.Fatalf("the child process printed the wrong line %q: %v", lines.Text(), err)
			}
			if said == 20+30*round {
				check.OK(t, child.Process.Kill())
			}
		}
		child.Wait()
		tc.ExpireLease(t)
		db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: tc.URL}))(t)
		u := check.Must(db.UserByTelegram(t.Context(), 1))(t)
		for n := range said + 5 {
			check.Must(folderOnce(t.Context(), db, u.ID, n+1))(t)
		}
		check.Equal(t, len(check.Must(db.Folders(t.Context(), u.ID, nil))(t)), said+5)
		check.OK(t, db.Close())
	}
}

func folderOnce(ctx context.Context, db *catalog.DB, user int32, n int) ([]byte, error) {
	return db.Once(ctx, user, fmt.Sprint(n), []byte("r"), func(ctx context.Context) ([]byte, error) {
		_, err := db.AddFolder(ctx, user, fmt.Sprint("Folder ", n), 0)
		return []byte("done"), err
	})
}

// TestChildAddsFoldersOnce creates folders in the process that testOnceKilled starts and kills.
func TestChildAddsFoldersOnce(t *testing.T) {
	url := os.Getenv("CATALOG_ONCE_URL")
	if url == "" {
		return // this is no test, but a child process of testOnceKilled
	}
	ctx := context.Background()
	db := check.Must(catalog.Open(ctx, catalog.Options{URL: url}))(t)
	u := check.Must(db.SaveUser(ctx, teleplay.Person{ID: 1}))(t)
	for n := 1; n < 10_000; n++ {
		check.Must(folderOnce(ctx, db, u.ID, n))(t)
		fmt.Println("did", n)
	}
}
