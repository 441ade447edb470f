package keep

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var errOutage = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.")

func (s *simulation) refuseWith(refuse func(teleplay.ChunkID) error) {
	s.do(func() { s.refuse = refuse })
}
func (s *simulation) tries() int { return read(s, func() int { return s.counts.tries }) }

// downloadsIn returns how many chunks are downloaded while this time passes.
func (s *simulation) downloadsIn(d time.Duration) int {
	before := len(s.downloaded())
	s.wait(d)
	return len(s.downloaded()) - before
}

func TestTheRateLimitsWishesAndKeptFilesTogether(t *testing.T) {
	for _, rate := range []int64{mib / 2, 3 * mib, 10 * mib} {
		simulate(t, equalNodes(2, 400, 1000), func(s *simulation) {
			s.options.Rate = rate
			s.start()
			s.wait(time.Hour) // a pause saves up nothing
			s.wish(wishFrom(fileOf(1, 100*mib), 0))
			s.keep(fileOf(2, 2000*mib))
			if got, want := s.downloadsIn(100*time.Second), int(100*rate/mib); got < want*97/100 || got > want*101/100+8 {
				t.Errorf("%d chunks were downloaded in 100 s, want %d", got, want)
			}
		})
	}
}

func TestChangedLimitsHoldAtOnce(t *testing.T) {
	simulate(t, equalNodes(1, 400, 2000), func(s *simulation) {
		s.options.Rate = 16 << 10
		s.keep(fileOf(1, 2000*mib))
		s.start()
		s.wait(10 * time.Second)
		s.planner.SetLimits(2*mib, 0)
		if n := s.downloadsIn(50 * time.Second); n < 96 || n > 108 {
			t.Errorf("%d chunks were downloaded in 50 s, want 100", n)
		}
		s.planner.SetLimits(0, 200*mib)
		s.wait(time.Minute)
		s.wantDownloads(200)
		s.planner.SetLimits(0, 0)
		s.wait(5 * time.Minute)
		s.wantKept(1)
	})
}

func TestTheBytesOfADaySurviveARestart(t *testing.T) {
	simulate(t, equalNodes(1, 400, 1000), func(s *simulation) {
		s.options.PerDay, s.options.DayFile = 100*mib, filepath.Join(t.TempDir(), "day")
		if err := os.WriteFile(s.options.DayFile, []byte(`{"date":`), 0o600); err != nil {
			t.Fatal(err)
		}
		now := time.Now()
		s.wait(time.Until(time.Date(now.Year(), now.Month(), now.Day()+1, 23, 30, 0, 0, now.Location())))
		watched, kept := fileOf(1, 40*mib), fileOf(2, 140*mib)
		s.wish(wishFrom(watched, 0))
		s.keep(kept)
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(100)
		s.wantProblem("The limit of 100 MB a day is reached", kept)
		afterCrash := New(s.options)
		if afterCrash.loadDay(); afterCrash.day.today("home") != 100*mib {
			t.Errorf("the file has the count %+v", afterCrash.day)
		}
		s.start()
		s.keep(kept, watched) // the cached film needs no download
		s.wait(28 * time.Minute)
		s.wantKept(1)
		s.wantDownloads(100)
		s.wait(2 * time.Minute)
		s.wantKept(1, 2)
		s.wantDownloads(180)
	})
}

func TestAFloodWaitOnlyPausesFilling(t *testing.T) {
	simulate(t, equalNodes(2, 64, 4000), func(s *simulation) {
		s.keep(fileOf(1, 4000*mib))
		s.start()
		s.wait(10 * time.Second)
		s.refuseWith(func(teleplay.ChunkID) error {
			return &teleplay.Error{Kind: teleplay.ErrUnavailable, Retry: time.Minute, FloodWait: true}
		})
		s.wait(2 * time.Second)
		s.refuseWith(nil)
		if n := s.downloadsIn(55 * time.Second); n > 0 || !s.planner.Stats().Slow {
			t.Errorf("%d chunks were downloaded during the wait", n)
		}
		s.wait(5 * time.Second)
		if n := s.downloadsIn(time.Minute); n < 1200 || s.planner.Stats().Slow {
			t.Errorf("%d chunks were downloaded in a minute after that, want the full rate again", n)
		}
	})
}

func TestAnOutageCausesFewTriesAndFillingResumes(t *testing.T) {
	for _, files := range []int32{1, 400} {
		simulate(t, equalNodes(2, 64, 1000), func(s *simulation) {
			list := filesOf(files, 400*mib/int64(files))
			s.keep(list...)
			s.start()
			s.wait(5 * time.Second)
			s.refuseWith(func(teleplay.ChunkID) error { return errOutage })
			before := s.tries()
			s.wait(time.Hour)
			if n := s.tries() - before; n > 60*2*(minChunks+teleplay.ExtentChunks) {
				t.Errorf("with %d files, an outage of an hour caused %d tries", files, n)
			}
			s.wantProblem("The download from Telegram fails", list...)
			s.refuseWith(nil)
			s.wait(time.Minute)
			s.wantKeptChunks(400)
			s.wantDownloads(400)
		})
	}
}

func TestABadOrDeletedPostBlocksNothingElse(t *testing.T) {
	for problem, err := range map[string]error{
		"was deleted": teleplay.Fail(teleplay.ErrNotFound, "file_missing", "The post is gone."), "fails": errOutage, "at the moment": errors.New("unknown"),
	} {
		simulate(t, equalNodes(2, 400, 5000), func(s *simulation) {
			bad, film := fileOf(1, 4096*mib), fileOf(4, 100*mib)
			s.refuseWith(func(id teleplay.ChunkID) error {
				if id.Message <= 2 {
					return err
				}
				return nil
			})
			s.keep(bad, fileOf(2, 4096*mib), fileOf(3, 200*mib))
			s.wish(wishFrom(bad, 0))
			s.start()
			s.wait(25 * time.Second)
			s.wantKept(3)
			s.wantProblem(problem, bad)
			s.wait(30 * time.Minute)
			if n := s.tries() - 200; n > 350 {
				t.Errorf("two bad posts caused %d tries in half an hour", n)
			}
			s.wish(wishFrom(bad, 0), wishFrom(film, 0))
			s.wait(7 * time.Second)
			s.wantCached(stretchOf(film, 0, 100, Rest))
			s.wantProblem("", fileOf(3, 200*mib))
		})
	}
}

func TestANodeThatRefusesOrdersIsLeftOut(t *testing.T) {
	simulate(t, equalNodes(2, 400, 300), func(s *simulation) {
		s.nodes[1].worker.Close()
		film := fileOf(9, 100*mib)
		s.wish(wishFrom(film, 0))
		s.keep(filesOf(4, 60*mib)...)
		s.start()
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4)
		s.wantDownloads(340)
		s.wantCached(stretchOf(film, 0, 100, Rest))
	})
}

func TestTheNightLeavesHalfOfTheDaysBytesToViewers(t *testing.T) {
	simulate(t, equalNodes(1, 800, 0), func(s *simulation) {
		s.options.PerDay = 200 * mib
		s.do(func() { s.night, s.fetchNight = []Wish{wishFrom(fileOf(1, 300*mib), 0)}, true })
		s.start()
		s.wait(time.Minute)
		s.wantDownloads(100)
		film := fileOf(2, 100*mib)
		s.wish(wishFrom(film, 0))
		s.wait(time.Minute)
		s.wantCached(stretchOf(film, 0, 100, Soon))
		s.wantDownloads(200)
	})
}
