package simulated_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// catchUpAfter does what teleplay serve does after the node has ended with an error.
func (n *simulatedNode) catchUpAfter(err error) (gaveUp bool) {
	n.t.Helper()
	cause, ok := errors.AsType[backup.BehindError](err)
	if !ok {
		n.t.Fatalf("the outdated node ends with %v", err)
	}
	p := &cli.Program{Stdout: io.Discard, Stderr: io.Discard}
	return check.Must(recovery.CatchUpAfter(n.t.Context(), p, n.connectedSettings(), n.log, cause))(n.t)
}

func (f *forkedLibrary) copyOfData() string {
	copied := f.t.TempDir()
	f.must(os.CopyFS(copied, os.DirFS(f.data)))
	return copied
}

// post sends cookies, and returns the new ones.
func (f *forkedLibrary) post(path, body string, cookies []*http.Cookie) []*http.Cookie {
	req := check.Must(http.NewRequestWithContext(f.t.Context(), "POST", "http://"+simulatedAddress+path, strings.NewReader(body)))(f.t)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Origin", "http://"+simulatedAddress)
	for _, c := range cookies {
		req.AddCookie(c)
	}
	resp := check.Must(f.transport.RoundTrip(req))(f.t)
	defer resp.Body.Close()
	check.Equal(f.t, []any{path, resp.StatusCode}, []any{path, http.StatusOK})
	return resp.Cookies()
}

func TestAnOldLeaderConfirmsNoUploadAfterARestore(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		g.follower.stop()
		old := &repostingNode{simulatedNode: g.simulatedNode}
		token, _ := g.logIn(0)
		password := old.uploadLogin(token)
		g.stop()
		restored := g.thirdMachine()
		restored.env, restored.catchesUp = nil, true
		g.restoreOn(restored)
		g.superseded = new(atomic.Bool)
		g.start()
		status, _ := old.tryUpload(password, old.originals(2000))
		check.Equal(t, status, 0)

		err := restored.tryStart(5 * time.Second)
		if status, output := old.tryUpload(password, old.originals(3000)); status == 0 {
			t.Errorf("the old leader has confirmed an upload: %s", output)
		}
		g.wait(5 * time.Second)
		check.Equal(t, g.superseded.Load(), true)

		restored.catchUpAfter(err)
		restored.must(restored.tryStart(time.Minute))
		token, _ = restored.logIn(0)
		check.Equal(t, (&repostingNode{simulatedNode: restored}).bySize(token)[2000].ID != 0, true)
	})
}

func TestAStopSavesEndedAccess(t *testing.T) {
	for _, isOffline := range []bool{false, true} {
		t.Run(fmt.Sprint("offline ", isOffline), func(t *testing.T) {
			inForkedLibrary(t, func(f *forkedLibrary) {
				f.start()
				token, _ := f.logIn(0)
				f.stop()
				f.offline = isOffline
				f.start()
				f.call(token, "DELETE", fmt.Sprint("/api/auth/app-passwords/", f.livePasswordID()), nil, nil)
				f.stop()
				backups := filepath.Join(f.data, "backups")
				if f.data = t.TempDir(); isOffline {
					f.must(os.CopyFS(filepath.Join(f.data, "backups"), os.DirFS(backups)))
				}
				check.Must(f.restoreHere(f.key, ""))(t)
				check.Equal(t, f.livePasswords(), 0)
			})
		})
	}
}

func TestAnEarlierDatabaseReopensNothingWithoutTheInternet(t *testing.T) {
	for _, knower := range []string{"data directory", "follower"} {
		t.Run(knower, func(t *testing.T) {
			inForkedLibrary(t, func(f *forkedLibrary) {
				if knower == "follower" {
					f.addFollower()
				} else {
					f.start()
				}
				_, key, _ := strings.Cut(f.loginLink(0), "#k=")
				login := f.post("/api/auth/web-link", fmt.Sprintf(`{"key": %q}`, key), nil)
				f.stop()
				earlier := f.copyOfData()
				f.liveOn()
				if knower == "follower" {
					f.data = earlier
				} else {
					f.must(os.Rename(filepath.Join(earlier, config.DefaultDatabase), filepath.Join(f.data, config.DefaultDatabase)))
				}
				f.withoutInternet(func() {
					f.catchUpAfter(f.tryStart(30 * time.Second))
					f.must(f.tryStart(time.Minute))
				})
				check.Equal(t, f.livePasswords(), 0)
				f.post("/api/auth/refresh", "{}", login)
				f.stop()
				f.catchUp()
				f.wantCurrent()
			})
		})
	}
}

func TestAFailedCatchUpSuspendsAccess(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		copied := f.copyOfData()
		f.liveOn()
		f.data = copied
		err := f.tryStart(5 * time.Second)
		f.control("POST", "/faults", map[string]any{"method": "upload.getFile", "count": 0, "do": map[string]any{"drop": true}}, nil)
		f.catchUpAfter(err)
		check.Equal(t, f.livePasswords(), 0)
	})
}

func TestACatchUpWaitsOutAnOutage(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		copied := f.copyOfData()
		f.liveOn()
		f.data = copied
		err := f.tryStart(5 * time.Second)
		f.control("POST", "/faults", map[string]any{"method": "upload.getFile", "count": 0, "do": map[string]any{"drop": true}}, nil)
		time.AfterFunc(8*time.Minute, func() { f.control("DELETE", "/faults", nil, nil) })
		f.catchUpAfter(err)
		f.wantCurrent()
		proctest.WantText(t, f.botTexts(0), "It also has the ended access of the backup")
	})
}

// With PostgreSQL, each node that takes over finds the same database outdated.
func TestADatabaseCatchesUpOnlyOnce(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		copied := f.copyOfData()
		f.liveOn()
		f.data = copied
		err := f.tryStart(5 * time.Second)
		f.catchUpAfter(err)
		token := f.wantCurrent()
		f.stop()
		f.catchUpAfter(err)
		f.start()
		check.Equal(t, len(f.files(token)), 3) // a second catch-up would have ended this login
	})
}
