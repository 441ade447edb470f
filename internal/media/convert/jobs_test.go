package convert

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

func TestStartNeedsOneProcessAndOneFragment(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		p, started := n.player("tv", 1, copied), time.Now()
		p.Time, p.Query = 2001, "ticket=t"
		response, playlist, err := p.get(t.Context(), Playlist, 0)
		if playlist != "0.m4s?ticket=t&output=5.1" || response.Number != 500 || response.Start != 2000 ||
			response.Segments != filmFragments || response.Node != "nas" || err != nil {
			t.Fatalf("got %q, %+v, %v", playlist, response, err)
		}
		if _, init, err := p.get(t.Context(), Init, 0); init != "init" || err != nil {
			t.Fatalf("got %q, %v", init, err)
		}
		if response, _, err = p.get(t.Context(), Fragment, AtTime); response.Number != 500 || err != nil || time.Since(started) != time.Second {
			t.Errorf("got fragment %d and %v after %v, want 500 as soon as the process has made it", response.Number, err, time.Since(started))
		}
		time.Sleep(time.Minute)
		if n.want(1, 500); n.lastMade() != 500 {
			t.Errorf("the process has gone on to fragment %d", n.lastMade())
		}
		p.wantError(filmFragments, errNoFragment)
		p.wantError(-2, errNoFragment)
	})
}

func TestRunStaysABoundedTimeAhead(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		p := n.player("tv", 1, copied).open(0)
		for _, step := range []struct{ first, last, want int }{{0, 2, 4}, {3, 50, 58}, {700, 700, 700}, {701, 999, 999}} {
			p.play(step.first, step.last)
			if time.Sleep(time.Minute); n.lastMade() != step.want {
				t.Errorf("after fragment %d the process has paused after %d, want %d", step.last, n.lastMade(), step.want)
			}
		}
		n.want(0, 0, 700)
	})
}

func TestViewersShareFragmentsAndProcesses(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		a, b, far := n.player("a", 1, copied).open(0), n.player("b", 1, copied).open(0), n.player("far", 1, copied).open(30)
		for i := range 10 {
			a.play(i, i)
			far.play(30+i, 30+i)
			b.play(i/2, i/2)
		}
		n.want(2, 0, 30)
		a.play(10, 45) // it reaches what the other process has made
		n.want(1, 0, 30)
		n.Leave("a")
		n.Leave("far")
		b.play(5, 60)
		n.want(1, 0, 30)
		if s := n.Status(); len(s.Jobs) != 1 || s.Jobs[0] != (JobStatus{1, "copy-stereo0", false, 1, 1}) ||
			s.DiskBytes != n.bytesOnDisk() || s.Counts.Runs != 2 {
			t.Errorf("the status is %+v", s)
		}
	})
}

func TestQuickSeeksLeaveOneProcess(t *testing.T) {
	needs.RaceDetector(t)
	for _, givesUp := range []bool{true, false} { // a proxy may not pass on that the player has given up
		onOneNode(t, func(t *testing.T, n *testNode) {
			p := n.player("tv", 1, converted).open(0)
			var earlier []<-chan error
			for i := range 50 {
				result, giveUp := p.ask(10 + 10*i)
				if earlier = append(earlier, result); givesUp {
					giveUp()
				}
			}
			p.play(900, 903)
			for _, result := range earlier {
				if err := <-result; err == nil || (!givesUp && !HasCode(err, ErrBusy)) {
					t.Errorf("an abandoned request has ended with %v", err)
				}
			}
			if n.want(1); n.most != 1 || n.made[0] != 900 {
				t.Errorf("up to %d processes have made the fragments %v", n.most, n.made)
			}
		})
	}
}

func TestLateRequestOfAnAbandonedSeekDoesNotWin(t *testing.T) {
	needs.RaceDetector(t)
	onOneNode(t, func(t *testing.T, n *testNode) {
		p := n.player("tv", 1, converted).open(0)
		p.play(0, 0)

		wanted, _ := p.ask(100)
		p.play(0, 0) // for a fragment that is there
		if err := <-wanted; err != nil {
			t.Fatal(err)
		}
		n.want(1, 0, 100)

		overtaken := time.Now() // on its way from another node
		time.Sleep(time.Millisecond)
		wanted, _ = p.ask(200)
		r := p.Request
		r.Kind, r.Number = Fragment, 150
		if _, err := n.answer(t.Context(), r, overtaken); !HasCode(err, errAbandoned) || <-wanted != nil {
			t.Fatalf("the overtaken request has ended with %v", err)
		}
		n.want(1, 0, 100, 200)

		wanted, _ = p.ask(300)
		_, giveUp := p.ask(250) // only its end shows that it is the older one
		if giveUp(); <-wanted != nil || n.lastMade() != 300 || n.most != 1 {
			t.Errorf("up to %d processes have made the fragments %v", n.most, n.made)
		}
	})
}

func TestJobEndsWithItsLastViewer(t *testing.T) {
	needs.RaceDetector(t)
	onOneNode(t, func(t *testing.T, n *testNode) {
		wantNothing := func() {
			t.Helper()
			if n.want(0); len(n.Status().Jobs) > 0 || n.bytesOnDisk() > 0 || n.Status().DiskBytes != 0 {
				t.Fatalf("%d bytes are left, and %+v", n.bytesOnDisk(), n.Status())
			}
		}
		p := n.player("tv", 1, copied).open(0)
		p.play(0, 5)
		waiting, _ := p.ask(100)
		time.Sleep(2 * exitTime)
		if n.Leave("tv"); n.running != 0 || <-waiting == nil {
			t.Errorf("after Leave %d processes run, or a request has succeeded", n.running)
		}
		wantNothing()

		p.play(7, 7) // it was on its way
		time.Sleep(firstIdleTime)
		wantNothing()

		p.open(0).play(0, 5)
		time.Sleep(idleTime - time.Second)
		n.want(1)
		time.Sleep(time.Second)
		wantNothing()

		p.play(6, 8) // the pause has ended
		n.Close()
		wantNothing()
		p.wantError(9, errStopping)
	})
}

func TestAnotherVersionReplacesThePlayersJob(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		p := n.player("tv", 1, converted).open(0)
		p.play(0, 3)
		p.Version.Height = 480
		p.open(2).play(2, 3)
		n.want(1, 0, 2)
	})
}

func TestStartMayOvertakeTheStopOfTheLastFilm(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.player("first", 1, converted).open(0).play(0, 3)
		time.AfterFunc(stopWait/2, func() { n.Leave("first") })
		n.player("second", 2, converted).open(7).play(7, 8)
		n.want(1, 0, 7)
	})
}

func TestOvertakenRequestDoesNotKeepAJob(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.player("other", 1, copied).play(50, 50)
		p := n.player("tv", 1, copied)
		p.play(0, 0)
		p.Kind, p.Number = Fragment, 50
		response, err := n.answer(t.Context(), p.Request, time.Now().Add(-time.Minute))
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		time.Sleep(idleTime)
		n.want(0)
	})
}

func TestLimits(t *testing.T) {
	type who struct {
		user  int32
		guest bool
	}
	ada, guest := who{1, false}, who{1, true}
	var many []who
	for user := range int32(maxCopies + 1) {
		many = append(many, who{user, false})
	}
	for name, c := range map[string]struct {
		pictures bool
		viewers  []who // the last one is refused
		want     *teleplay.Error
	}{
		"pictures":             {true, []who{ada, {2, false}, ada}, ErrBusy},
		"pictures for a guest": {true, []who{ada, ada, guest}, ErrBusy},
		"copies":               {false, many, ErrBusy},
		"one person":           {false, []who{ada, guest, ada, ada, ada, ada}, errPersonBusy},
		"guests of one person": {false, []who{guest, ada, {2, true}, guest, guest}, errGuestsBusy},
		"all guests":           {true, []who{guest, {2, true}}, errGuestsBusy},
	} {
		t.Run(name, func(t *testing.T) {
			onOneNode(t, func(t *testing.T, n *testNode) {
				var players []*player
				for i, v := range c.viewers {
					p := n.player(fmt.Sprint(i), int32(i), copied)
					if p.User, p.Guest = v.user, v.guest; c.pictures {
						p.Version = converted
					}
					if players = append(players, p); i < len(c.viewers)-1 {
						p.open(0)
					}
				}
				last := players[len(players)-1]
				last.wantError(0, c.want)
				players[0].play(500, 500) // a seek needs no further place
				if s := n.Status(); len(s.Jobs) != len(players)-1 || s.Counts.Refused != 1 {
					t.Errorf("the status is %+v", s)
				}
				time.Sleep(quietTime) // all have paused
				last.play(0, 1)
				n.want(len(players) - 1)
			}, func(_ *testNode, o *Options) { o.Pictures = new(2) })
		})
	}
}

func TestViewerFarAwayDoesNotTakeTheOnlyProcess(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		p, far := n.player("tv", 1, converted).open(0), n.player("far", 1, converted)
		for i := range 20 {
			p.play(i, i)
			far.wantError(500, ErrBusy)
			time.Sleep(4 * time.Second)
		}
		far.play(3, 25)
		n.want(1, 0)
	})
}

func TestViewersOfOnePersonAreBounded(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		for i := range 3 * maxViewers {
			n.player(fmt.Sprint(i), 1, copied).play(0, 0)
		}
		if jobs := n.Status().Jobs; jobs[0].Viewers != maxViewers {
			t.Errorf("got %+v", jobs)
		}
	})
}

func TestFailuresGetClearErrors(t *testing.T) {
	flood := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram has asked the bots to wait.")
	gap := texts.New("The sound has a gap.")
	for fault, want := range map[error]*teleplay.Error{
		fmt.Errorf("%w: /secret/path", ffmpeg.ErrDamaged): ErrDamaged,
		wording.Fail(hls.ErrNoVersion, "", gap):           wording.Reword(ErrFailed, gap),
		ffmpeg.ErrNoOutput:                                errStalled,
		errors.New("signal: killed"):                      ErrFailed,
		fmt.Errorf("read file: %w", flood):                flood,
	} {
		onOneNode(t, func(t *testing.T, n *testNode) {
			n.failAt(3, fault)
			p := n.player("tv", 1, copied).open(0)
			p.play(0, 2)
			p.wantError(3, want)
			time.Sleep(time.Minute)
			n.want(0, 0, 3) // the first process had made fragments, so one more has tried
			n.failAt(3, nil)
			p.play(3, 5)
		})
	}
}

func diskOf(fragments int64) func(*testNode, *Options) {
	return func(_ *testNode, o *Options) { o.DiskSize = fragments * fragmentSize }
}

func TestDirectoryIsBounded(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		a, b := n.player("a", 1, copied).open(0), n.player("b", 2, copied).open(0)
		for i := range 40 {
			a.play(i, i)
			b.play(i, i)
			if time.Sleep(4*time.Second + time.Millisecond); n.bytesOnDisk() > 8*fragmentSize {
				t.Fatalf("the directory has %d bytes", n.bytesOnDisk())
			}
		}
		n.want(2, 0, 0) // no fragment was removed before it was played
		a.play(0, 1)
		os.RemoveAll(n.o.Dir)
		a.play(0, 5)
	}, diskOf(8))
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.player("a", 1, copied).wantError(0, errTooLarge)
		n.want(0, 0)
	}, diskOf(0))
}

func TestDirectoryIsEmptiedAtTheStart(t *testing.T) {
	dir := t.TempDir()
	old := filepath.Join(dir, "1.m4s")
	if err := os.WriteFile(old, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	Open(Options{Dir: dir}).Close()
	if _, err := os.Stat(old); !os.IsNotExist(err) {
		t.Errorf("the old fragment is still there: %v", err)
	}
}

func TestFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		needs.MissingRight(t, "this system has no device that is always full")
	}
	onOneNode(t, func(t *testing.T, n *testNode) {
		if err := os.Symlink("/dev/full", filepath.Join(n.o.Dir, "1.m4s")); err != nil {
			t.Fatal(err)
		}
		p := n.player("tv", 1, copied)
		p.wantError(0, errDiskFull)
		p.play(0, 1)
	})
}

// Players seek, give up, pause and leave at random. A request that nothing replaces must get its fragment.
func TestRandomViewers(t *testing.T) {
	needs.RaceDetector(t)
	for seed := range uint64(10) {
		onOneNode(t, func(t *testing.T, n *testNode) {
			var players sync.WaitGroup
			for i := range maxPerPerson {
				players.Go(func() {
					random := rand.New(rand.NewPCG(seed, uint64(i)))
					p, at := n.player(fmt.Sprint(i), int32(i/3), copied), 0
					for range 60 {
						switch random.IntN(10) {
						case 0:
							at = random.IntN(30)
						case 1:
							result, giveUp := p.ask(random.IntN(30))
							giveUp()
							<-result
						case 2:
							time.Sleep(time.Duration(random.Int64N(int64(2 * idleTime))))
						case 3:
							n.Leave(p.Viewer)
						default:
							started := time.Now()
							if _, _, err := p.get(t.Context(), Fragment, at); err != nil || time.Since(started) > 5*time.Second {
								t.Errorf("seed %d: fragment %d took %v, error: %v", seed, at, time.Since(started), err)
							}
							at++
						}
					}
					n.Leave(p.Viewer)
				})
			}
			players.Wait()
			if n.want(0); n.bytesOnDisk() != 0 || n.Status().DiskBytes != 0 {
				t.Errorf("seed %d: %d bytes are left, and %+v", seed, n.bytesOnDisk(), n.Status())
			}
		}, diskOf(20))
	}
}
