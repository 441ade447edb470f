package settings

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/node/api"
)

// trialTime is how long a node may take to start with a new value before the value is rolled back.
const trialTime = 2 * time.Minute

// Trial restarts a node with a changed setting, and rolls the change back if the node fails. The new value stays in memory
// until the node works with it; only then is it saved and sent to other nodes. So after any earlier failure, even a crash,
// the old value applies. A process uses one Trial for all its restarts.
type Trial struct {
	log          *slog.Logger
	leaderValues leaderValues // on a follower, rolls back values that came from the leader

	mu       sync.Mutex
	record   setting.Record
	former   *config.Settings  // the settings to roll back to; nil = no value is on trial
	values   map[string]string // what Pass saves: the changed setting and those that change with it
	mustLead bool              // the trial passes only when this node leads again
	deadline *time.Timer       // nil unless the node has started with the new value
}

// NewTrial creates the Trial of a process, and loads the outcome of the last change from the data directory.
func NewTrial(s *config.Settings, log *slog.Logger) *Trial {
	return &Trial{log: log, record: setting.LoadRecord(string(s.DataDir), s.Vars)}
}

// IsOn reports whether a new value is being tried.
func (t *Trial) IsOn() bool { return t.lastChange().State == setting.Restarting }

func (t *Trial) lastChange() setting.Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.record
}

// SaveError turns an error of config.Save into one for the operator.
func SaveError(err error) error {
	return conflict(fmt.Sprintf("The settings cannot be saved: %v. Check that the disk has free space.", err))
}

// begin starts a trial of values. It first tests that the settings file is writable. Otherwise the node would restart and interrupt
// films for values that it cannot save.
func (t *Trial) begin(former *config.Settings, values map[string]string, r setting.Record, mustLead bool) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := config.Save(former.SavedPath(), nil); err != nil {
		return SaveError(err)
	}
	if err := r.Save(string(former.DataDir)); err != nil {
		return SaveError(err)
	}
	t.record, t.former, t.values, t.mustLead = r, former, values, mustLead
	t.log.Info("this node starts again, because an administrator has changed a setting", "setting", r.Name)
	return nil
}

// Run calls start, which runs the node and returns the settings for its next start, or nil. If the node fails with new
// values, whether its own or the leader's, Run rolls back: it returns the previous settings.
func (t *Trial) Run(ctx context.Context, s *config.Settings, start func(context.Context) (*config.Settings, error)) (*config.Settings, error) {
	next, err := t.runWithDeadline(ctx, start)
	if next == nil && err != nil && ctx.Err() == nil {
		if names := t.leaderValues.giveUp(); len(names) > 0 {
			t.log.Error("this node cannot run with the leader's new settings, so it starts again with the old ones", "settings", names, "err", err)
			return s, nil
		}
	}
	return next, err
}

// runWithDeadline calls start. If a value is on trial and the node fails, or Pass is not called within trialTime, it stops
// the node and returns the previous settings.
func (t *Trial) runWithDeadline(outer context.Context, start func(context.Context) (*config.Settings, error)) (*config.Settings, error) {
	ctx, stop := context.WithCancelCause(outer)
	defer stop(nil)
	t.mu.Lock()
	if t.former != nil {
		t.deadline = time.AfterFunc(trialTime, func() { stop(api.ErrRestart) })
		defer t.deadline.Stop()
	}
	t.mu.Unlock()

	next, err := start(ctx)

	t.mu.Lock()
	defer t.mu.Unlock()
	if t.deadline == nil || outer.Err() != nil || err == nil && ctx.Err() == nil {
		return next, err
	}
	former, problem := t.former, "TelePlay did not start in time with the new value."
	if err != nil {
		problem = "TelePlay could not start with the new value: " + strings.TrimSuffix(err.Error(), ".") + "."
	}
	t.log.Warn("a changed setting has failed, so this node starts again with the old value", "setting", t.record.Name, "err", problem)
	t.end(setting.Failed, problem)
	return former, nil
}

// Pass commits the value on trial, if there is one. The node calls Pass when it has started, and again when it becomes the
// leader. If Pass fails, the node must stop.
func (t *Trial) Pass(s *config.Settings, leads bool) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.deadline == nil || t.mustLead && !leads {
		return nil
	}
	if !t.deadline.Stop() {
		return errors.New("the start took too long")
	}
	if err := config.Save(s.SavedPath(), t.values); err != nil {
		return SaveError(err)
	}
	t.end(setting.Done, "")
	return nil
}

// end finishes the trial and records its outcome. The caller holds t.mu.
func (t *Trial) end(state setting.State, problem string) {
	t.record.State, t.record.Problem = state, problem
	// The error is ignored: at the next start, setting.LoadRecord infers the outcome from whether the new value was saved.
	_ = t.record.Save(string(t.former.DataDir))
	t.former, t.values, t.deadline = nil, nil, nil
}
