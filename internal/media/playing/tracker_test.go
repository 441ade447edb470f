package playing

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const filmRate = 500_000

var (
	film   = teleplay.File{ID: 7, Size: 3600 * filmRate, Duration: 3600}
	player = Key{Who: Who{User: 1, Session: 2}, File: film.ID}
)

// steadyStream gives the same supply in each sample.
type steadyStream struct{ supply atomic.Pointer[Supply] }

func (s *steadyStream) TakeSupply() Supply { return *cmp.Or(s.supply.Load(), &Supply{}) }

// flow sends a multiple of the film's rate for some seconds.
func (s *steadyStream) flow(seconds, speed float64, waits Cause) {
	s.supply.Store(&Supply{Sent: Sources{Telegram: int64(speed * filmRate * sampleTime.Seconds())}, Waits: waits})
	pass(seconds)
}

func pass(seconds float64) {
	sleep.For(context.Background(), time.Duration(seconds*float64(time.Second)))
	synctest.Wait()
}

// twoNodes also know a node that fails and one that never answers.
type twoNodes struct {
	*Tracker
	steadyStream
	t                  *testing.T
	other              *Tracker
	end                func()
	offline, floodWait atomic.Bool
}

func onTwoNodes(t *testing.T, name, version string, test func(*twoNodes)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			n := &twoNodes{t: t}
			o := Options{
				ID: "a", Name: "nas", Others: func() []string { return []string{"pi", "failing", "dead"} },
				Telegram: func() (bool, bool) { return !n.offline.Load(), n.floodWait.Load() },
				Ask: func(ctx context.Context, node string, q Question) (List, error) {
					switch node {
					case "pi":
						return n.other.Answer(q), nil
					case "dead":
						<-ctx.Done()
					}
					return List{}, teleplay.ErrUnavailable
				},
			}
			n.Tracker = New(o)
			o.ID, o.Name = "b", "pi"
			n.other = New(o)
			go n.Run(t.Context())
			go n.other.Run(t.Context())
			n.end = n.Add(player, film, version, &n.steadyStream)
			test(n)
		})
	})
}

// want compares the states of the plays, followed by the causes and lengths of the stalls.
func (n *twoNodes) want(want string) {
	n.t.Helper()
	var got []string
	list := n.Answer(Question{})
	for _, p := range list.Plays {
		got = append(got, string(p.State))
	}
	for _, s := range list.Stalls {
		got = append(got, fmt.Sprint(s.Cause, " ", s.Seconds))
	}
	check.Equal(n.t, strings.Join(got, ", "), want)
}

func (n *twoNodes) reports(state State, seconds, speed float64, waits Cause) {
	n.Report(player, film, state)
	n.flow(seconds, speed, waits)
}

func TestReportedStallGetsItsCause(t *testing.T) {
	for _, c := range []struct {
		waits, want        Cause
		offline, floodWait bool
	}{
		{waits: "", want: Network}, {waits: "", floodWait: true, want: Network},
		{waits: Telegram, want: Telegram}, {waits: FloodWait, offline: true, want: Telegram},
		{waits: FloodWait, want: FloodWait}, {waits: Telegram, floodWait: true, want: FloodWait},
		{waits: Converter, want: Converter}, {waits: OtherNode, want: OtherNode}, {waits: Disk, want: Disk},
	} {
		onTwoNodes(t, string(c.want), "", func(n *twoNodes) {
			n.offline.Store(c.offline)
			n.floodWait.Store(c.floodWait)
			n.reports(Playing, 5, 0.5, c.waits)
			n.want("playing")
			n.reports(Stalled, 4, 0.5, c.waits)
			n.want(fmt.Sprint("stalled, ", c.want, " 4"))
			check.Equal(n.t, n.Problem(), "Playback has stalled. "+c.want.Text())
			n.reports(Playing, 5, 1, "")
			n.want(fmt.Sprint("playing, ", c.want, " 4"))
			check.Equal(n.t, n.Problem(), "")
		})
	}
}

func TestWhatIsAStall(t *testing.T) {
	onTwoNodes(t, "start, full buffer, pause and seek", "", func(n *twoNodes) {
		n.reports(Loading, 9, 0, Telegram)
		n.reports(Playing, 29, 0, "")
		n.want("playing")
		n.reports(Paused, 80, 0, Telegram)
		n.want("paused")
		n.reports(Loading, 9, 0, Telegram)
		n.want("playing")
		n.reports(Loading, 3, 0, Telegram)
		n.want("stalled, telegram 12")
	})
	onTwoNodes(t, "stuttering is one stall", "", func(n *twoNodes) {
		for _, waits := range []Cause{Telegram, Telegram, Telegram, ""} {
			n.reports(Playing, 3, 0.5, waits)
			n.reports(Stalled, 2, 0.5, waits)
		}
		n.want("stalled, telegram 6, network 2")
	})
	onTwoNodes(t, "the cause changes", "", func(n *twoNodes) {
		n.reports(Stalled, 25, 0, Telegram)
		n.reports(Stalled, 12, 0, FloodWait)
		n.want("stalled, telegram 34.75, flood_wait 2.25")
	})
	onTwoNodes(t, "a failure outlasts its stream", "", func(n *twoNodes) {
		n.supply.Store(&Supply{Waits: FloodWait, Failed: true})
		n.end()
		n.reports(Playing, 20, 0, "")
		n.reports(Stalled, 60, 0, "")
		n.want("flood_wait 29.75")
	})
	onTwoNodes(t, "another app", "", func(n *twoNodes) {
		n.flow(8, 0, Telegram)
		n.flow(60, 1.5, Telegram)
		n.want("playing")
		n.flow(600, 0, "")
		n.want("paused")
		n.flow(59, 0.5, Telegram) // it has read 30 s ahead
		n.want("playing")
		n.flow(5.75, 0.5, Telegram)
		n.want("stalled, telegram 5")
		n.flow(5, 10, "")
		n.end()
		pass(31)
		n.want("telegram 5")
	})
	onTwoNodes(t, "a scan on a slow line", "", func(n *twoNodes) {
		n.flow(20, 0.2, Telegram)
		n.want("")
	})
}

func TestReportSaysWhyARequestIsHeld(t *testing.T) {
	onTwoNodes(t, "a file", "", func(n *twoNodes) {
		for _, step := range []struct {
			seconds, speed float64
			waits, want    Cause
		}{
			{2, 0, Telegram, ""}, {2, 0, Telegram, Telegram}, {9, 0.1, Telegram, ""}, {0.25, 0, FloodWait, FloodWait}, {9, 0, Disk, ""}, {9, 0, "", ""},
		} {
			n.reports(Loading, step.seconds, step.speed, step.waits)
			check.Equal(n.t, n.Report(player, film, Loading), step.want)
		}
		n.supply.Store(&Supply{Waits: FloodWait, Failed: true})
		n.end()
		pass(1)
		check.Equal(n.t, n.Report(player, film, Loading), Cause(""))
	})
	onTwoNodes(t, "a film that another node converts", "720", func(n *twoNodes) {
		var input steadyStream
		n.other.AddInput(film, "720", &input)
		n.reports(Loading, 1, 0, Converter)
		input.flow(6, 0.1, Telegram)
		check.Equal(n.t, n.Report(player, film, Loading), Cause(""))
		input.flow(6, 0, Telegram)
		check.Equal(n.t, n.Report(player, film, Loading), Telegram)
		input.flow(4, 0, FloodWait)
		check.Equal(n.t, n.Report(player, film, Loading), FloodWait)
	})
}

func TestSilentPlayer(t *testing.T) {
	onTwoNodes(t, "has left", "", func(n *twoNodes) {
		n.reports(Stalled, 4, 0, Telegram)
		n.end()
		pass(20)
		check.Equal(n.t, n.Problem(), "")
		pass(20)
		n.want("telegram 4")
	})
	for state, want := range map[State]string{Stalled: "stalled, network 10", Playing: "playing, network 9.25"} {
		onTwoNodes(t, "waits for a fragment that was sent", "720", func(n *twoNodes) {
			n.reports(Stalled, 1, 0, Converter)
			n.end()
			pass(8)
			n.reports(state, 1, 0, "")
			n.want(want)
		})
	}
}

func TestNetworkAfterFloodWaitIsAnotherStall(t *testing.T) {
	onTwoNodes(t, "without a break", "", func(n *twoNodes) {
		n.reports(Stalled, 20, 0, FloodWait)
		n.reports(Stalled, 25, 0.5, "")
		n.want("stalled, flood_wait 29.75, network 15.25")
	})
}

func TestBufferOfAnotherAppIsWhatItReadsAhead(t *testing.T) {
	for speed, want := range map[float64]string{1: "stalled, flood_wait 5.25", 13: "playing"} {
		onTwoNodes(t, want, "", func(n *twoNodes) {
			n.flow(10, speed, "")
			n.flow(300, 1, "")
			n.flow(25, 0, FloodWait)
			n.want(want)
		})
	}
}

func TestLastAnswerReplacesAMissingOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		list, err := List{Plays: make([]Play, 1), Stalls: make([]PastStall, 1), Inputs: make([]Input, 1)}, error(nil)
		tracker := New(Options{
			Others: func() []string { return []string{"pi"} },
			Ask:    func(context.Context, string, Question) (List, error) { return list, err },
		})
		want := tracker.collect(t.Context(), Question{})
		list, err = List{}, context.DeadlineExceeded
		pass(9)
		want.Plays[0].Idle = 9 * time.Second
		check.Equal(t, tracker.collect(t.Context(), Question{}), want)
		pass(2)
		check.Equal(t, tracker.collect(t.Context(), Question{}), List{})
	})
}

func TestConverterThatWaitsForTelegramIsNotBlamed(t *testing.T) {
	onTwoNodes(t, "on another node, for a viewer with other segments", "720-zero", func(n *twoNodes) {
		var input steadyStream
		n.other.AddInput(film, "720", &input)
		input.flow(0, 0.5, Telegram)
		n.reports(Playing, 4, 0, Converter)
		n.reports(Stalled, 4, 0, Converter)
		n.want("stalled, telegram 4")
		plays, _ := n.All(n.t.Context())
		check.Equal(n.t, []any{len(plays), plays[0].Converted, plays[0].Sources}, []any{1, true, Sources{Telegram: 4 * filmRate}})
	})
}

func TestPlayerIsListedOnce(t *testing.T) {
	onTwoNodes(t, "after it has changed its node", "", func(n *twoNodes) {
		n.reports(Playing, 1, 1, "")
		n.end()
		n.other.Add(player, film, "", &n.steadyStream)
		n.flow(12, 2, "")
		began := time.Now()
		plays, _ := n.All(n.t.Context())
		check.Equal(n.t, []any{time.Since(began), len(plays)}, []any{time.Second, 1})
		check.Equal(n.t, plays[0].Status, Status{
			Node: Node{"b", "pi"}, ID: "b-1", State: Playing, Needed: new(int64(filmRate)), Delivered: 2 * filmRate, Sources: Sources{Telegram: 24 * filmRate},
		})
	})
}

func TestMemoryIsBounded(t *testing.T) {
	onTwoNodes(t, "plays and stalls", "", func(n *twoNodes) {
		for i := range int32(1000) {
			key := Key{Who: Who{User: 2 + i%10, Session: i}, File: i}
			n.Add(key, film, "", new(steadyStream))()
			n.Report(key, film, Stalled)
		}
		n.end()
		pass(1)
		list := n.Answer(Question{})
		check.Equal(n.t, []int{len(list.Plays), len(list.Stalls)}, []int{320, 200})
		pass(30)
		check.Equal(n.t, len(n.plays), 0)
	})
}
