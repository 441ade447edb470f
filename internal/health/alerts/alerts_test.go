package alerts_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Each step of a story has a duration, what the leader sees meanwhile, and after "=" its messages. "a" is a node that
// answers, "a2" the same machine with a new id, "a:disk" one with an alarm, and "-a" one that has left on purpose.
var stories = map[string]string{
	"a dead node":           "1m a b; 4m a; 1m a = +b; 30h a; 4m a b; 1m a b = -b; 1h a b",
	"a short absence":       "1m a b; 4m a; 1m a b; 4m a; 1h a b",
	"other leaders":         "1m a b c; 5m a b = +c; 1h restart a b; 5m restart a b c = -c; 1h restart a b c",
	"a power cut":           "1m a b; 5m restart a = +b",
	"several at a time":     "1m a b c; 1m a b; 9m a:disk = +a:disk +b +c; 1m a b; 9m a b c = -a:disk -b -c",
	"an alarm on all nodes": "5m a:views b:views c = +a,b:views; 1h a:views b:views c:views; 5m a b c = -a,b,c:views",
	"a laptop":              "1m a b; 8h a = +b; 16h a b = -b" + strings.Repeat("; 10h restart a; 14h a b", 9) + "; 19h a; 2h a = +b",
	"a node that flaps":     "1m a b; 6m a = +b; 6m a b = -b" + strings.Repeat("; 20m a; 6m a b", 20) + "; 193h a b; 5m a = +b",
	"a drained node":        "1m a b; 10m a -b; 1h restart a; 1m a b; 5m a = +b",
	"a removed dead node":   "1m a b; 5m a = +b; 1h a -b",
	"a new installation":    "1m a b; 2m a; 1h a b2",
	"a dead node's alarm":   "5m a b:disk = +b:disk; 1h a = +b; 1h a b:disk = -b",
	"a restarted alarm":     "1h a b:disk = +b:disk; 10m a -b; 1h a b:disk",
	"a removed alarm":       "5m a b:disk = +b:disk; 200h a -b; 5m a:disk = +a:disk",
	"no internet":           "1m a b; 4m a; 9h offline a:backup; 4m a:backup; 1h a b",
	"a sleeping leader":     "1m a b; 4m a; 1h asleep a; 4m a; 1h a b",
	"told by another part":  "1m a:lost; 5m a = -a:lost; 1m a:lost; 1h a",
	"a hidden alarm":        "5m a:backup = +a:backup; 1h partial a; 5m a = -a:backup",
	"a failing catalog":     "9m failing a:disk; 1m a:disk = +a:disk",
	"an unconfirmed commit": "9m unconfirmed a:disk = +a:disk; 9m a:disk",
}

type leader struct {
	mu       sync.Mutex
	sees     string
	stored   []byte
	messages []string
}

func (l *leader) look(ctx context.Context) (alerts.Look, bool) {
	l.mu.Lock()
	sees := l.sees
	l.mu.Unlock()
	if strings.Contains(sees, "asleep") {
		sleep.For(ctx, time.Hour)
	}
	look := alerts.Look{Answering: map[string]string{}, Partial: strings.Contains(sees, "partial")}
	for word := range strings.FieldsSeq(sees) {
		id, alarm, hasAlarm := strings.Cut(word, ":")
		if id[0] == '-' {
			look.Left = append(look.Left, id[1:])
		} else if len(id) <= 2 {
			look.Answering[id] = id[:1]
		}
		if hasAlarm {
			look.Problems = append(look.Problems, alerts.Problem{Key: alarm, Node: id, Text: alarm, Told: alarm == "lost"})
		}
	}
	return look, !strings.Contains(sees, "offline")
}

func (l *leader) load(context.Context) (s alerts.State, err error) {
	err = json.Unmarshal(l.stored, &s)
	return s, err
}

func (l *leader) save(_ context.Context, s alerts.State, news alerts.News) (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if strings.Contains(l.sees, "failing") {
		return errors.New("not stored")
	}
	var words []string
	for sign, items := range [][]alerts.Item{news.Begun, news.Ended} {
		for _, i := range items {
			words = append(words, strings.TrimSuffix(fmt.Sprintf("%c%s:%s", "+-"[sign], strings.Join(i.Nodes, ","), i.Text), ":"+alerts.SilentText))
		}
	}
	if !news.IsEmpty() {
		l.messages = append(l.messages, strings.Join(words, " "))
	}
	if l.stored, err = json.Marshal(s); strings.Contains(l.sees, "unconfirmed") {
		return errors.New("no answer")
	}
	return err
}

func (l *leader) start(t *testing.T) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	go alerts.Run(ctx, alerts.Options{Look: l.look, Load: l.load, Save: l.save, Log: slog.New(slog.DiscardHandler)})
	return cancel
}

func TestStories(t *testing.T) {
	for name, story := range stories {
		t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { play(t, story) }) })
	}
}

func play(t *testing.T, story string) {
	l := &leader{stored: []byte("{}")}
	stop := l.start(t)
	for i, step := range strings.Split(story, "; ") {
		sees, want, _ := strings.Cut(step, " = ")
		length, sees, _ := strings.Cut(sees, " ")
		l.mu.Lock()
		l.sees, l.messages = sees, nil
		l.mu.Unlock()
		if strings.Contains(sees, "restart") {
			stop()
			stop = l.start(t)
		}
		sleep.For(t.Context(), check.Must(time.ParseDuration(length))(t))
		synctest.Wait()
		if got := strings.Join(l.messages, " | "); got != want {
			t.Fatalf("step %d, %q, has the messages %q", i, step, got)
		}
	}
}
