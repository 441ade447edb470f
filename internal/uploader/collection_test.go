package uploader_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/uploader"
)

func TestOnlyNewAndChangedFilesAreSent(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("a.mkv", 3*part+1)
		f.write("Dark/1/b.mkv", 10)
		f.write("c.mkv", 20)
		f.write("Dark/.DS_Store", 5)
		if took := f.run(0, "Sent Films/Dark/1/b.mkv (10 bytes)", "Sent: 3 files, 1.5 MB", "unfinished downloads: 1 file"); took != 0 {
			t.Errorf("a finished collection has waited for %v", took)
		}
		f.wantLibrary("a.mkv", "Dark/1/b.mkv", "c.mkv")

		f.received = 0
		f.write("Dark/1/b.mkv", 11)
		old := f.library["Films/c.mkv"]
		old.deleted = true
		f.library["Films/c.mkv"] = old
		f.run(0, "Replaced Films/Dark/1/b.mkv", "In the library already: 1 file", "deleted in the library: 1 file")
		f.wantReceived(11)

		f.write("Dark/1/b.mkv", 12)
		f.command.KeepBoth, f.command.SendDeleted = true, true
		f.run(0, "Sent Films/Dark/1/b.mkv (12 bytes; the old file stays)", "Sent Films/c.mkv")
		f.wantReceived(11 + 12 + 20)
		if f.trashed != 1 {
			t.Errorf("%d files went to the trash, want 1", f.trashed)
		}
	})
}

func TestFileOfAnotherPersonIsNotCalledReplaced(t *testing.T) {
	for dryRun, verb := range map[bool]string{false: "Sent", true: "Would send"} {
		test(t, func(f *fixture) {
			f.write("a", 2)
			f.library["Films/a"], f.command.DryRun = stored{ofOther: true}, dryRun
			f.run(0, verb+" Films/a (2 bytes; another person's file with this name stays)")
			if strings.Contains(f.out.String(), "Of these") {
				t.Errorf("the summary counts a replaced file:\n%s", &f.out)
			}
		})
	}
}

func TestDryRunOnlyAsks(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("old.mkv", 1)
		f.run(0)
		f.write("old.mkv", 2)
		f.write("new.mkv", 2*part)
		f.setDate("new.mkv", 0)
		f.before = func(r *http.Request) (*http.Response, error) {
			if r.Header.Get("Authorization") != "" && r.Method != "GET" && r.URL.Path != "/api/uploads/check" {
				t.Errorf("a dry run has sent %s %s", r.Method, r.URL)
			}
			return nil, nil
		}
		f.command.DryRun, f.checked = true, 0
		f.run(0, "Would replace Films/old.mkv", "Would send Films/new.mkv", "Would send: 2 files")
		f.command.To = `\Family\New\`
		f.run(0, "Would send Family/New/Films/old.mkv")
		if f.checked != 0 {
			t.Errorf("a dry run has let the server remember %d sources", f.checked)
		}
	})
}

func TestBadFilesAreNamedAndOthersContinue(t *testing.T) {
	test(t, func(f *fixture) {
		f.maxSize = 100
		for name, size := range map[string]int{"a": 1, "empty\x1b[2J": 0, "large": 101, "refused": 1, "vanishes": 1, "z": 100} {
			f.write(name, size)
		}
		f.before = func(r *http.Request) (*http.Response, error) {
			if r.Header.Get("Authorization") != "" && r.URL.Path == "/api/uploads/check" {
				os.Remove(f.path("vanishes"))
			}
			return nil, nil
		}
		f.command.Paths = append(f.command.Paths, f.path("typo"))
		f.run(1, `empty\x1b[2J: it is empty`, "large: it is too large", "refused: This name is not allowed.", "vanishes: it does not exist",
			"typo: it does not exist", "Not sent: 5 files", "teleplay: 5 files could not be sent")
		f.wantLibrary("a", "z")
	})
}

func TestPathThatIsLeftOutIsNamed(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("#recycle/a.mkv", 1)
		f.command.Paths = []string{f.path("#recycle")}
		f.run(0, "Left out: "+f.path("#recycle"))
	})
}

func TestFreshFilesWaitShortly(t *testing.T) {
	for _, date := range []time.Duration{0, 24 * time.Hour} {
		test(t, func(f *fixture) {
			for _, name := range []string{"a", "b"} {
				f.write(name, 1)
				f.setDate(name, date)
			}
			if took := f.run(0); took != 5*time.Second {
				t.Errorf("files with a date in %v were sent after %v, want 5s", date, took)
			}
			f.wantLibrary("a", "b")
		})
	}
}

func TestGrowingFileIsSentWhenItIsComplete(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("done", 1)
		f.write("growing", 1)
		f.setDate("growing", 0)
		_, wait := f.start()
		for i, pause := range []time.Duration{3, 15, 15, 1} {
			pass(pause * time.Second)
			f.wantLibrary("done")
			f.overwrite("growing", int64(100*i))
		}
		wait(0, "Waiting for "+f.path("growing"))
		f.wantLibrary("done", "growing")
		f.wantReceived(1 + 311)
	})
}

func TestFileThatGrowsAfterItWasSentIsSentAgain(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("a download", 1)
		f.write("film", 2*part)
		posted := time.Now().Add(time.Minute) // the film keeps the command running until then
		f.before = func(r *http.Request) (*http.Response, error) {
			if isFinish(r) && time.Now().Before(posted) {
				return refuse(503, "The file waits for its post.", "Retry-After", "60"), nil
			}
			return nil, nil
		}
		_, wait := f.start()
		pass(10 * time.Second)
		f.wantLibrary("a download")
		f.overwrite("a download", 1)
		wait(0, "Replaced Films/a download")
		f.wantLibrary("a download", "film")
	})
}

func TestWatchLearnsThePausesOfAWriter(t *testing.T) {
	test(t, func(f *fixture) {
		f.command.Watch = true
		f.write("log", 1)
		f.setDate("log", 0)
		stop, wait := f.start()
		pass(time.Second) // so that no change is at the moment of a search
		for i := range 30 {
			pass(time.Minute)
			f.overwrite("log", int64(i))
		}
		pass(3 * time.Minute)
		f.wantLibrary("log")

		pass(time.Hour)
		f.overwrite("log", 100)
		pass(30 * time.Second)
		f.wantLibrary("log")
		stop()
		wait(0, "Sent: 3 files")
	})
}

func TestWaitForAWriterEnds(t *testing.T) {
	test(t, func(f *fixture) {
		f.write("log", 1)
		f.setDate("log", 0)
		_, wait := f.start()
		for range 11 * 20 {
			pass(3 * time.Second)
			f.overwrite("log", 0)
		}
		wait(1, "Not sent: "+f.path("log")+": it is still being written")
		f.wantLibrary()
	})
}

// betweenSamples is an offset in a file of 12 parts that its fingerprint does not cover.
const betweenSamples = part

func TestFileThatChangesOnItsWayIsSentAgain(t *testing.T) {
	for name, when := range map[string]func(*http.Request) bool{
		"before a piece":  func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/pieces/4194304") },
		"before its post": func(r *http.Request) bool { return r.Method == "GET" && r.URL.Path == "/api/uploads/1" },
	} {
		t.Run(name, func(t *testing.T) {
			test(t, func(f *fixture) {
				f.speed = part
				f.write("a", 12*part)
				change := sync.OnceFunc(func() { f.overwrite("a", betweenSamples) })
				f.before = func(r *http.Request) (*http.Response, error) {
					if when(r) {
						change()
					}
					return nil, nil
				}
				f.run(0, "Sent: 1 file")
				f.wantLibrary("a")
				if f.uploads[0] != nil {
					t.Error("the upload of the first version was not cancelled")
				}
			})
		})
	}
}

func TestNextRunContinuesOnlyTheSameVersion(t *testing.T) {
	for _, changes := range []bool{false, true} {
		test(t, func(f *fixture) {
			f.speed = part
			f.write("a", 12*part)
			stop, wait := f.start()
			pass(8500 * time.Millisecond)
			stop()
			wait(1, "Sent: 0 files", "Not finished: 1 file", "interrupted")
			want := int64(4 * part)
			if f.received = 0; changes {
				f.overwrite("a", betweenSamples)
				want = 12 * part
			}
			f.run(0)
			f.wantLibrary("a")
			f.wantReceived(want)
		})
	}
}

func TestWatch(t *testing.T) {
	needs.RaceDetector(t)
	test(t, func(f *fixture) {
		f.command.Watch = true
		f.write("old", 1)
		f.write("empty", 0)
		var refusals int
		f.before = func(r *http.Request) (res *http.Response, _ error) {
			f.locked(func() {
				if r.Header.Get("Upload-Length") == "7" && refusals < 3 {
					refusals++
					res = refuse(403, "You may not add files here.")
				}
			})
			return res, nil
		}
		stop, wait := f.start()
		pass(time.Hour + time.Second)
		f.wantLibrary("old")
		f.locked(func() {
			if f.checked != 1 {
				t.Errorf("the server was asked about %d files, want 1", f.checked)
			}
		})

		f.write("New/new", 2)
		f.write("later", 7)
		pass(5 * time.Second)
		f.wantLibrary("old", "New/new")
		f.write("old", 3)
		f.write("empty", 4)
		pass(6 * time.Minute)
		f.wantLibrary("old", "New/new", "empty")
		pass(2 * time.Minute)
		f.wantLibrary("old", "New/new", "empty", "later")
		stop()
		wait(0, "Replaced Films/old", "Sent: 5 files")
		if n := strings.Count(f.out.String(), "Not sent"); n != 2 {
			t.Errorf("two problems were named %d times:\n%s", n, &f.out)
		}
	})
}

func TestFilmWaitsForItsNFOFile(t *testing.T) {
	test(t, func(f *fixture) {
		for _, name := range []string{"Show/S1/1.mkv", "Show/tvshow.nfo", "other.mkv"} {
			f.write(name, 10)
		}
		f.setDate("Show/tvshow.nfo", 0)
		_, wait := f.start()
		pass(time.Second)
		f.wantLibrary("other.mkv")
		wait(0, "Sent Films/Show/tvshow.nfo (10 bytes)\nSent Films/Show/S1/1.mkv")
	})
}

// The server reads only four files back at once, and does not remember who has asked first.
func TestFilesAreReadBackInTurn(t *testing.T) {
	test(t, func(f *fixture) {
		for i := range 208 {
			f.write(fmt.Sprintf("%03d", i), 10)
		}
		f.run(0)
		f.write("000 new", 10)
		f.command.Verify = uploader.VerifyTelegram
		var reading, most int
		f.before = func(r *http.Request) (*http.Response, error) {
			if r.Header.Get("Authorization") == "" || !strings.HasSuffix(r.URL.Path, "/read-back") {
				return nil, nil
			}
			f.locked(func() { reading, most = reading+1, max(most, reading+1) })
			time.Sleep(time.Second)
			f.locked(func() { reading-- })
			return reply(200, map[string]any{"done": true}), nil
		}
		if f.run(0, "Sent: 1 file"); most != 4 {
			t.Errorf("%d files were read back at once, want 4", most)
		}
	})
}
