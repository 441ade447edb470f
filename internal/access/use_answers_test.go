package access

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// follower is a node in a synctest bubble. Its leader gives the same answer for all uses.
type follower struct {
	*Checker
	t         *testing.T
	end       atomic.Value // a teleplay.AccessEnd
	delay     atomic.Int64 // of each answer about uses
	questions atomic.Int32
	ticket    string // for viewedFilm, made at the start
}

var viewedFilm = teleplay.File{ID: 1, Message: 2, Size: 3, Share: 4}

func withFollower(t *testing.T, test func(*follower)) {
	synctest.Test(t, func(t *testing.T) {
		f := &follower{t: t}
		f.end.Store(teleplay.AccessEnd(""))
		settings := Settings{Secret: []byte("a secret"), Users: []int64{7}}
		f.Checker = New(Options{Settings: settings, Now: time.Now, Log: slog.New(slog.DiscardHandler), CallLeader: f.call})
		f.Load(t.Context())
		f.ticket = f.makeTicket()
		test(f)
	})
}

func (f *follower) call(ctx context.Context, name string, body []byte, response any) error {
	if people, ok := response.(*teleplay.People); ok {
		*people = f.ownPeople()
	}
	if name != "uses" {
		return nil
	}
	f.questions.Add(1)
	select {
	case <-time.After(time.Duration(f.delay.Load())):
	case <-ctx.Done():
		return ctx.Err()
	}
	var uses []use
	err := json.Unmarshal(body, &uses)
	for range uses {
		ends := response.(*[]teleplay.AccessEnd)
		*ends = append(*ends, f.end.Load().(teleplay.AccessEnd))
	}
	return err
}

func (f *follower) makeTicket() string {
	sealed, _, err := f.NewTicket(Viewer{User: teleplay.User{ID: 1, TelegramID: 7}}, viewedFilm, 0)
	check.OK(f.t, err)
	return sealed
}

func TestNodeThatKnowsNoPeopleRefusesNobody(t *testing.T) {
	var people *teleplay.People // nil = the leader does not answer
	call := func(_ context.Context, name string, _ []byte, response any) error {
		if name == "people" && people == nil {
			return ErrNoLeader
		} else if name == "people" {
			*response.(*teleplay.People) = *people
		}
		return nil
	}
	now := func() time.Time { return time.Unix(1e9, 0) }
	f := &follower{t: t, Checker: New(Options{Settings: Settings{Secret: []byte("a secret")}, Now: now, Log: slog.New(slog.DiscardHandler), CallLeader: call})}
	f.Load(t.Context())
	if _, err := f.ByTicket(t.Context(), f.makeTicket(), viewedFilm.ID); !errors.Is(err, ErrNotLoaded) {
		t.Errorf("before the list of people: error %v", err)
	}
	people = &teleplay.People{}
	check.OK(t, f.refreshLists(t.Context()))
	people = &teleplay.People{Joined: []int64{7}, Chosen: 7}
	check.Must(f.ByTicket(t.Context(), f.makeTicket(), viewedFilm.ID))(t)
}

// run starts the background work, which ends with the test.
func (f *follower) run() {
	var running sync.WaitGroup
	running.Go(func() { f.Run(f.t.Context()) })
	f.t.Cleanup(running.Wait)
}

// seek makes a request with the ticket, and checks its error and how long it has waited.
func (f *follower) seek(want error, wait time.Duration) Viewer {
	f.t.Helper()
	start := time.Now()
	v, err := f.ByTicket(f.t.Context(), f.ticket, viewedFilm.ID)
	if !errors.Is(err, want) || time.Since(start) != wait {
		f.t.Errorf("the request has the error %v after %v, want %v after %v", err, time.Since(start), want, wait)
	}
	return v
}

func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func TestYoungTicketsAndAnswersNeedNoQuestion(t *testing.T) {
	withFollower(t, func(f *follower) {
		for questions := range int32(3) {
			f.seek(nil, 0)
			pass(59 * time.Second)
			f.seek(nil, 0)
			check.Equal(f.t, f.questions.Load(), questions)
			pass(time.Second)
		}
	})
}

func TestNoSeekWaitsForTheLeader(t *testing.T) {
	withFollower(t, func(f *follower) {
		f.delay.Store(int64(300 * time.Millisecond))
		f.run()
		for _, pause := range []time.Duration{0, 61 * time.Second, 50 * time.Minute, 50 * time.Minute} {
			pass(pause)
			f.seek(nil, 0)
		}
		pass(renewedFor + time.Minute)
		f.questions.Store(0)
		pass(time.Minute)
		check.Equal(f.t, f.questions.Load(), int32(0))
	})
}

func TestRequestsShareOneQuestion(t *testing.T) {
	withFollower(t, func(f *follower) {
		f.delay.Store(int64(time.Millisecond))
		f.end.Store(teleplay.EndDeleted)
		pass(time.Minute)
		var requests sync.WaitGroup
		for range 50 {
			requests.Go(func() { f.seek(useErrors[teleplay.EndDeleted], time.Millisecond) })
		}
		requests.Wait()
		check.Equal(f.t, f.questions.Load(), int32(1))
	})
}

// The access ends just after the ticket was made, whenever the player first uses it.
func TestStreamEndsWithinAMinute(t *testing.T) {
	for _, firstUse := range []time.Duration{0, 21 * time.Second, 39 * time.Second, 59 * time.Second} {
		withFollower(t, func(f *follower) {
			f.run()
			pass(15 * time.Second)
			f.ticket = f.makeTicket()
			f.end.Store(teleplay.EndNotShared)
			pass(firstUse)
			var stopped atomic.Bool
			check.Must(f.Watch(f.seek(nil, 0), func() { stopped.Store(true) }, viewedFilm))(f.t)
			pass(time.Minute - firstUse)
			check.Equal(f.t, stopped.Load(), true)
			f.seek(ErrNotShared, 0)
			f.end.Store(teleplay.AccessEnd(""))
			f.seek(nil, 0)
		})
	}
}

func TestSilentLeaderRefusesNothingAndDelaysOneRequest(t *testing.T) {
	withFollower(t, func(f *follower) {
		f.delay.Store(int64(24 * time.Hour))
		pass(time.Hour)
		check.Must(f.Watch(f.seek(nil, accessTimeout), func() { t.Error("the stream was stopped") }, viewedFilm))(f.t)
		f.run()
		for range 100 {
			pass(7 * time.Second)
			f.seek(nil, 0)
		}
	})
}

func TestWhatTheLeaderHasSaidOutlastsItsSilence(t *testing.T) {
	for name, learn := range map[string]func(*follower){
		"an answer":       func(f *follower) { f.end.Store(teleplay.EndNotShared); f.seek(ErrNotShared, 0) },
		"the ended share": func(f *follower) { f.ended.add(-viewedFilm.Share) },
	} {
		t.Run(name, func(t *testing.T) {
			withFollower(t, func(f *follower) {
				pass(time.Minute)
				learn(f)
				f.delay.Store(int64(24 * time.Hour))
				pass(time.Hour)
				f.seek(ErrNotShared, accessTimeout)
				f.ticket = f.makeTicket() // the leader has allowed the file again
				f.seek(nil, 0)
			})
		})
	}
}

func TestRememberedAnswersAreBounded(t *testing.T) {
	withFollower(t, func(f *follower) {
		for id := range int32(2 * maxAnswers) {
			check.OK(f.t, f.checkUse(f.t.Context(), use{Watcher: 1, File: id}, time.Now(), 0, false))
		}
		check.OK(f.t, f.Refresh(f.t.Context()))
		check.Equal(f.t, len(f.answers.byUse.All()), maxAnswers)
		check.Equal(f.t, f.questions.Load(), int32(maxAnswers/maxUsesPerCall+1))
	})
}
