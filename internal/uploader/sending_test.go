package uploader_test

import (
	"errors"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var errRefused = errors.New("connection refused")

// This is a model of the line on a simulated clock. "make bench" measures the real speed.
func TestPiecesKeepTheLineBusy(t *testing.T) {
	needs.RaceDetector(t)
	for _, c := range []struct {
		speed float64
		size  int
		idle  time.Duration
	}{
		{200e6 / 8, 64 << 20, 250 * time.Millisecond},
		{0.5e6 / 8, 12 << 20, 100 * time.Millisecond},
	} {
		test(t, func(f *fixture) {
			f.speed, f.rtt = c.speed, 100*time.Millisecond
			f.write("a", c.size/2)
			f.write("b", c.size/2)
			if idle := f.run(0) - time.Duration(float64(c.size)/c.speed*float64(time.Second)); idle > c.idle {
				t.Errorf("a line of %.0f bytes/s was idle for %v, want at most %v", c.speed, idle, c.idle)
			}
			f.wantLibrary("a", "b")
			f.wantReceived(int64(c.size))
		})
	}
}

func TestLargeFilesGoOneAfterAnother(t *testing.T) {
	test(t, func(f *fixture) {
		f.speed = part
		f.write("a", 20*part)
		f.write("b", 20*part)
		_, wait := f.start()
		pass(25 * time.Second)
		f.locked(func() {
			if len(f.library) != 1 {
				t.Errorf("the library has %d files when 25 of 40 parts are sent, want 1", len(f.library))
			}
		})
		wait(0, "1 of 2 files, ", " s left")
	})
}

func TestSmallFilesGoAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	test(t, func(f *fixture) {
		f.rtt = time.Second
		for _, name := range "abcdefgh" {
			f.write(string(name), 1)
		}
		if took := f.run(0); took != 2*time.Second {
			t.Errorf("8 files took %v, want two round trips", took)
		}
	})
}

func TestLimitIsForAllFiles(t *testing.T) {
	needs.RaceDetector(t)
	for limit, want := range map[string]time.Duration{"1MB/s": 6 * time.Second, "10 KB/s": 614 * time.Second} {
		test(t, func(f *fixture) {
			f.command.Limit = limit
			f.write("a", 3<<20)
			f.write("b", 3<<20)
			if took := f.run(0); took < want*98/100 || took > want {
				t.Errorf("6 MB at %s took %v, want %v", limit, took, want)
			}
			f.wantReceived(6 << 20)
		})
	}
}

func TestRetryAfterIsObeyed(t *testing.T) {
	for _, route := range []string{"/check", "POST /api/uploads$", "/pieces/0", "/finish"} {
		test(t, func(f *fixture) {
			f.write("a", 2*part)
			var tries []time.Time
			f.before = func(r *http.Request) (*http.Response, error) {
				if r.Header.Get("Authorization") == "" || !strings.Contains(r.Method+" "+r.URL.Path+"$", route) {
					return nil, nil
				}
				if tries = append(tries, time.Now()); len(tries) < 3 {
					return refuse(503, "Telegram is busy.", "Retry-After", "3600"), nil
				}
				return nil, nil
			}
			f.run(0, "Waiting for 1 h 0 min: Telegram is busy.")
			if len(tries) != 3 || tries[2].Sub(tries[0]) != 2*time.Hour {
				t.Errorf("%s was tried at %v, want three times, an hour apart", route, tries)
			}
			f.wantReceived(2 * part)
		})
	}
}

// failBetween makes the server unreachable for a time.
func (f *fixture) failBetween(from, until time.Duration) {
	began := time.Now()
	f.before = func(*http.Request) (*http.Response, error) {
		if now := time.Since(began); from <= now && now < until {
			return nil, errRefused
		}
		return nil, nil
	}
}

func TestOutages(t *testing.T) {
	needs.RaceDetector(t)
	files := func(f *fixture) {
		f.speed = part
		for _, name := range "abcdef" {
			f.write(string(name), 3*part)
		}
	}
	t.Run("short", func(t *testing.T) {
		test(t, func(f *fixture) {
			files(f)
			f.failBetween(time.Second, 10*time.Minute)
			f.run(0, "Sent: 6 files")
			f.wantReceived(18 * part)
			if n := strings.Count(f.out.String(), "connection refused"); n != 1 {
				t.Errorf("the outage was named %d times:\n%s", n, &f.out)
			}
		})
	})
	t.Run("endless", func(t *testing.T) {
		test(t, func(f *fixture) {
			files(f)
			f.failBetween(time.Second, 24*time.Hour)
			if took := f.run(1, "Not finished: 6 files", "no progress for 15 minutes", "run the same command again"); took > 16*time.Minute {
				t.Errorf("the command gave up after %v", took)
			}
		})
	})
	t.Run("long, with --watch", func(t *testing.T) {
		test(t, func(f *fixture) {
			files(f)
			f.command.Watch = true
			f.failBetween(time.Second, 2*time.Hour)
			stop, wait := f.start()
			pass(2*time.Hour + time.Minute)
			stop()
			wait(0, "Sent: 6 files")
		})
	})
}

func TestPieceWithoutAnswerIsSentAgain(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("a", 10*part)
		var hung atomic.Bool
		f.before = func(r *http.Request) (*http.Response, error) {
			if r.Method == "PUT" && !hung.Swap(true) {
				<-r.Context().Done()
				return nil, r.Context().Err()
			}
			return nil, nil
		}
		f.run(0, "nothing happened for 3m0s")
		f.wantLibrary("a")
		f.wantReceived(10 * part)
	})
}

func TestProxyThatRefusesLargePieces(t *testing.T) {
	for _, closes := range []bool{false, true} {
		test(t, func(f *fixture) {
			f.speed = 10 << 20
			f.write("a", 40*part)
			var refused atomic.Int32
			f.before = func(r *http.Request) (*http.Response, error) {
				if r.ContentLength <= 1<<20 {
					return nil, nil
				} else if refused.Add(1); closes {
					return nil, errors.New("connection reset")
				}
				return reply(413, "<html>"), nil
			}
			f.run(0)
			f.wantLibrary("a")
			if n := refused.Load(); n == 0 || n > 4 {
				t.Errorf("%d pieces were refused, want 1 to 4", n)
			}
		})
	}
}

func TestServerLosesBytes(t *testing.T) {
	for name, c := range map[string]struct {
		lose     func(s *server)
		received int64
	}{
		"a part":     {func(s *server) { s.uploads[0].parts[2] = nil }, 7 * part},
		"the upload": {func(s *server) { s.uploads[0] = nil }, 12 * part},
	} {
		t.Run(name, func(t *testing.T) {
			test(t, func(f *fixture) {
				f.write("a", 6*part)
				lose := sync.OnceFunc(func() { c.lose(f.server) })
				f.before = func(r *http.Request) (*http.Response, error) {
					if isFinish(r) {
						f.locked(lose)
					}
					return nil, nil
				}
				f.run(0)
				f.wantLibrary("a")
				f.wantReceived(c.received)
			})
		})
	}
}

func TestFileThatAlwaysFailsEnds(t *testing.T) {
	for message, answer := range map[string]func(*fixture) *http.Response{
		"An internal error.": func(*fixture) *http.Response { return refuse(500, "An internal error.") },
		"It may not post.":   func(*fixture) *http.Response { return refuse(403, "It may not post.") },
		"its parts expire": func(f *fixture) *http.Response {
			for _, u := range f.uploads {
				clear(u.parts[1:])
			}
			return nil
		},
	} {
		test(t, func(f *fixture) {
			f.write("a", 2*part)
			f.write("b", 1)
			f.before = func(r *http.Request) (res *http.Response, _ error) {
				if isFinish(r) {
					f.locked(func() { res = answer(f) })
				}
				return res, nil
			}
			f.run(1, f.path("a")+": "+message)
			f.wantLibrary("b")
		})
	}
}

func TestRefusedTokenEndsTheRun(t *testing.T) {
	test(t, func(f *fixture) {
		for _, name := range "abcdef" {
			f.write(string(name), 1)
		}
		f.before = func(r *http.Request) (*http.Response, error) {
			if r.Method == "PUT" {
				return refuse(401, "Log in first."), nil
			}
			return nil, nil
		}
		f.run(1, "Not finished: 6 files", "refuses TELEPLAY_TOKEN")
	})
}
