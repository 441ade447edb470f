package catalog_test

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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

func testOnce(t *testing.T, tc *testCatalog) {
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
		equal(t, must(once(tc.a, "k", "r", "Films"))(t), "Films 1")
	}
	equal(t, must(once(tc.b, "k", "other", "Films"))(t), "Films 2")
	_, err := once(tc.a, "k", "other", "More films")
	wantErr(t, err, teleplay.ErrInvalid, "")
	equal(t, ran, 2)

	// A call of Once that fails changes nothing, and its idempotency key can be used again.
	_, err = once(tc.a, "again", "r", "Films")
	wantErr(t, err, teleplay.ErrConflict, "name_taken")
	broken := errors.New("broken")
	_, err = tc.Once(ctx, tc.a, "again", []byte("r"), func(ctx context.Context) ([]byte, error) {
		must(tc.AddFolder(ctx, tc.a, "Music", 0))(t)
		return nil, broken
	})
	if !errors.Is(err, broken) {
		t.Fatal(err)
	}
	equal(t, must(once(tc.a, "again", "r", "Music"))(t), "Music 4")

	// If one step inside Once fails, only that step is undone.
	must(tc.Once(ctx, tc.a, "parts", []byte("r"), func(ctx context.Context) ([]byte, error) {
		_, err := tc.AddFolder(ctx, tc.a, "Films", 0)
		wantErr(t, err, teleplay.ErrConflict, "name_taken")
		_, err = tc.AddFolder(ctx, tc.a, "Series", 0)
		return []byte{}, err
	}))(t)
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, new(int32)))(t)), []string{"Films", "Music", "Series"})

	// After a day an idempotency key can be used again. SweepCodes deletes answers that are older
	// than a day.
	tc.clock.advance(24*time.Hour - time.Second)
	equal(t, must(once(tc.a, "k", "r", "Later"))(t), "Films 1")
	tc.clock.advance(2 * time.Second)
	equal(t, must(once(tc.a, "k", "other", "Later"))(t), "Later 5")
	ok(t, tc.SweepCodes(ctx))
	var left int
	ok(t, tc.openRaw(t).QueryRow(`SELECT count(*) FROM answers`).Scan(&left))
	equal(t, left, 1)
}

// The catalog keeps the last 10,000 answers of each user to requests with an idempotency key.
func testAnswersKept(t *testing.T, tc *testCatalog) {
	answer := func(key string) string {
		return string(must(tc.Once(t.Context(), tc.a, key, []byte("r"), func(context.Context) ([]byte, error) { return []byte("for " + key), nil }))(t))
	}
	answer("first")
	answer("second")
	execute(t, tc.openRaw(t), `UPDATE answers SET n = 10000, answer = request WHERE key = 'second'`) // as if this were the user's 10,000th answer
	answer("third")
	equal(t, []string{answer("second"), answer("first")}, []string{"r", "for first"})
	var left int
	ok(t, tc.openRaw(t).QueryRow(`SELECT count(*) FROM answers WHERE n < 10000`).Scan(&left))
	equal(t, left, 0)
}

// When several calls of Once use the same idempotency key at the same time, only one of them runs
// its function, and all return its answer.
func testOnceRace(t *testing.T, tc *testCatalog) {
	var all sync.WaitGroup
	answers := make([]string, 8)
	for i := range answers {
		all.Go(func() {
			b, err := tc.Once(t.Context(), tc.a, "k", []byte("r"), func(ctx context.Context) ([]byte, error) {
				f, err := tc.AddFolder(ctx, tc.a, fmt.Sprint("Films ", i), 0)
				return fmt.Append(nil, f.ID), err
			})
			answers[i] = fmt.Sprint(string(b), err)
		})
	}
	all.Wait()
	folders := must(tc.Folders(t.Context(), tc.a, nil))(t)
	equal(t, len(folders), 1)
	for _, a := range answers {
		equal(t, a, fmt.Sprint(folders[0].ID, "<nil>"))
	}
}

// testOnceKilled kills a process that creates folders with Once, and then repeats its calls with
// the same idempotency keys. All of them must succeed: if Once created a folder a second time, the
// call would fail, because the name is taken.
func testOnceKilled(t *testing.T, tc *testCatalog) {
	ok(t, tc.Close())
	self, err := os.Executable()
	ok(t, err)
	for round := range 3 {
		child := exec.Command(self, "-test.run=^TestChildAddsFoldersOnce$")
		child.Env = append(os.Environ(), "CATALOG_ONCE_URL="+tc.url)
		out, err := child.StdoutPipe()
		ok(t, err)
		ok(t, child.Start())
		lines, said := bufio.NewScanner(out), 0
		for lines.Scan() {
			if _, err := fmt.Sscanf(lines.Text(), "did %d", &said); err != nil {
				t.Fatalf("the child process printed the wrong line %q: %v", lines.Text(), err)
			}
			if said == 20+30*round {
				ok(t, child.Process.Kill())
			}
		}
		child.Wait()
		tc.expireLease(t)
		db := must(catalog.Open(t.Context(), catalog.Options{URL: tc.url}))(t)
		u := must(db.UserByTelegram(t.Context(), 1))(t)
		for n := range said + 5 {
			must(folderOnce(t.Context(), db, u.ID, n+1))(t)
		}
		equal(t, len(must(db.Folders(t.Context(), u.ID, nil))(t)), said+5)
		ok(t, db.Close())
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
	db := must(catalog.Open(ctx, catalog.Options{URL: url}))(t)
	u := must(db.SaveUser(ctx, teleplay.Person{ID: 1}))(t)
	for n := 1; n < 10_000; n++ {
		must(folderOnce(ctx, db, u.ID, n))(t)
		fmt.Println("did", n)
	}
}
