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
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/settings/setting"
)

// trialTime is how long a node may need to work again with a new value.
const trialTime = 2 * time.Minute

// Trial is a restart with a new value that is only in memory. The value is saved, and sent to other nodes, when the node
// works with it. So any failure before that, also a crash, leaves the old value in force. One trial serves all starts within one process.
type Trial struct {
	log          *slog.Logger
	leaderValues leaderValues // the same for a follower, whose new values the leader has already saved

	mu       sync.Mutex
	record   setting.Record
	former   *config.Settings  // nil = no value is on trial
	values   map[string]string // the texts to save: that of the record's setting, and of those that go with it
	mustLead bool              // the node works only when it leads again
	deadline *time.Timer       // nil unless the node has started with the new value
}

// NewTrial returns the trial of a process that starts with these settings.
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

// SaveError tells the operator that config.Save has failed.
func SaveError(err error) error {
	return conflict(fmt.Sprintf("The settings cannot be saved: %v. Check that the disk has free space.", err))
}

// begin fails if the file of the settings cannot be written, so that no film pauses in vain.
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

// Run calls start, which runs the node and returns the settings for its next start, or nil. If the node does not work with
// new values, its own or the leader's, Run returns the settings with which it worked before.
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

// runWithDeadline stops the node if a value on trial has not passed within trialTime.
func (t *Trial) runWithDeadline(outer context.Context, start func(context.Context) (*config.Settings, error)) (*config.Settings, error) {
	ctx, stop := context.WithCancelCause(outer)
	defer stop(nil)
	t.mu.Lock()
	if t.former != nil {
		t.deadline = time.AfterFunc(trialTime, func() { stop(apiparts.ErrRestart) })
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

// Pass saves the value on trial, if there is one. The node calls it when its parts are open, and when it leads. It must stop after an error.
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

// end records the outcome. The caller holds the lock.
func (t *Trial) end(state setting.State, problem string) {
	t.record.State, t.record.Problem = state, problem
	_ = t.record.Save(string(t.former.DataDir)) // without it, the next process finds the state from the settings
	t.former, t.values, t.deadline = nil, nil, nil
}
