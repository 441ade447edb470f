package refusal

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
)

const first, second = -1001, -1002

// world has two bots. The Watch runs only during wait, so the fields need no lock.
type world struct {
	*Watch
	t           *testing.T
	answers     map[int64]Answers
	unmoved     []int64
	unsent      bool
	asked, told int
	backups     int
	loss        attach.Loss
	surveyError error
}

func simulate(t *testing.T, storage posts.Storage, test func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, answers: map[int64]Answers{first: {1: Admitted}, second: {1: Admitted}}}
		w.Watch = New(Options{
			Storage: storage, Now: time.Now, DataDir: t.TempDir(), Log: slog.New(slog.DiscardHandler),
			MainBot: func() Answer { return w.answers[storage.Current()][1] },
			Ask:     func(_ context.Context, channel int64) Answers { w.asked++; return w.answers[channel] },
			Unmoved: func(context.Context) ([]int64, error) { return w.unmoved, nil },
			Unsent:  func(context.Context) (bool, error) { return w.unsent, nil },
			Survey:  func(context.Context, int64) (attach.Loss, error) { return w.loss, w.surveyError },
			Explain: func(context.Context, int64) (attach.Loss, error) { return attach.Loss{}, nil },
			BackUp:  func() { w.backups++ },
			Tell:    func(context.Context, string) error { w.told++; return nil },
		})
		test(w)
	})
}

// wait lets the first channel give these answers for a time, and checks the state afterwards.
func (w *world) wait(d time.Duration, main, helper Answer, want string) {
	w.t.Helper()
	w.answers[first] = Answers{1: main, 2: helper}
	ctx, stop := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() { w.Run(ctx) })
	sleep.For(ctx, d+time.Millisecond)
	stop()
	running.Wait()
	got := "held"
	if w.Record().Lost {
		got = "lost"
	} else if w.IsSafe() {
		got = "safe"
	}
	if got != want {
		w.t.Fatalf("the state is %s, want %s: %+v", got, want, w.Record())
	}
}

func TestOnlyTenMinutesOfRefusalsForAllBotsAreALoss(t *testing.T) {
	simulate(t, posts.Storage{First: first}, func(w *world) {
		w.wait(0, Admitted, Admitted, "held")
		w.wait(time.Hour, Admitted, Refused, "safe")
		if w.asked != 0 {
			t.Errorf("a healthy channel got %d requests", w.asked)
		}
		w.Doubt()
		w.wait(0, Admitted, Refused, "held")
		w.wait(time.Hour, Refused, Admitted, "safe")
		w.wait(time.Hour, Silent, Silent, "held")
		w.wait(time.Hour, Refused, Silent, "held")
		w.wait(5*time.Minute, Refused, Refused, "held")
		w.wait(10*time.Minute, Silent, Silent, "held")
		w.Watch = New(w.o)
		w.wait(4*time.Minute+30*time.Second, Refused, Refused, "held")
		w.wait(time.Minute, Refused, Refused, "lost")
		w.Watch = New(w.o)
		w.wait(time.Hour, Refused, Refused, "lost")
		if w.told != 1 || Load(w.o.DataDir, second).Lost {
			t.Errorf("the administrators got %d messages, or the record counts for another channel", w.told)
		}
		w.wait(askInterval, Admitted, Refused, "safe")
		w.Watch = New(w.o)
		w.wait(9*time.Minute, Refused, Refused, "held")
	})
}

func TestAFormerChannelMattersUntilItsFilesHaveMoved(t *testing.T) {
	simulate(t, posts.Storage{First: first, Later: []int64{second}}, func(w *world) {
		w.unmoved = []int64{first}
		w.wait(time.Minute, Admitted, Admitted, "safe")
		w.wait(time.Hour, Refused, Refused, "held")
		w.wait(time.Minute, Silent, Silent, "held")
		if got := w.Refusing(); !slices.Equal(got, []int64{first}) {
			t.Errorf("the channels %v refuse, want the former one", got)
		}
		w.unmoved = nil
		w.wait(askInterval, Refused, Refused, "safe")
		w.asked = 0
		w.wait(time.Hour, Refused, Refused, "safe")
		if w.asked != 0 || len(w.Refusing()) > 0 {
			t.Errorf("after the move the former channel still counts, with %d requests", w.asked)
		}
	})
}

func TestAFileThatWaitsForItsUploadIsHeld(t *testing.T) {
	simulate(t, posts.Storage{First: first}, func(w *world) {
		for _, want := range []string{"safe", "held", "safe"} {
			w.unsent = want == "held"
			w.wait(askInterval, Admitted, Admitted, want)
		}
	})
}

func TestTheFirstRefusalAsksForABackup(t *testing.T) {
	simulate(t, posts.Storage{First: first}, func(w *world) {
		if w.wait(time.Minute, Refused, Refused, "held"); w.backups != 1 {
			t.Errorf("%d backups were asked for, want 1", w.backups)
		}
	})
}

func TestAChannelWithoutItsFilesRefusesUntilASurveyFindsThem(t *testing.T) {
	simulate(t, posts.Storage{First: first}, func(w *world) {
		w.wait(time.Hour, Admitted, Admitted, "safe")
		w.loss = attach.BlockedFor("Spam.")
		w.wait(surveyInterval, Admitted, Admitted, "held")
		w.Watch, w.loss, w.surveyError = New(w.o), attach.Loss{}, context.DeadlineExceeded
		w.wait(time.Hour, Admitted, Admitted, "lost")
		if w.told != 1 || w.Record().Loss.Reason != "Spam." || !slices.Equal(w.Refusing(), []int64{first}) {
			t.Errorf("after %d messages the record is %+v, and %v refuse", w.told, w.Record(), w.Refusing())
		}
		w.surveyError = nil
		w.wait(askInterval, Admitted, Admitted, "safe")
	})
}

func TestCatchUpKnowsEachRefusalAtOnce(t *testing.T) {
	simulate(t, posts.Storage{First: first, Later: []int64{second}}, func(w *world) {
		w.unmoved = []int64{first}
		for i, channel := range []int64{first, second} {
			w.answers[channel] = Answers{1: Refused}
			w.CatchUp(w.t.Context(), channel == second)
			if got := w.Refusing(); len(got) != i+1 {
				t.Errorf("after the refusal of %d, the refusing channels are %v", channel, got)
			}
		}
	})
}
