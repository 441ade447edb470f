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

// Trial restarts a node with a changed setting, and rolls the change back if the node fails. The new value is saved and sent to other nodes only
// once the node runs successfully with it. Until then it exists only in memory, so a failure or a crash brings back the old value. A process uses
// one Trial for all its restarts.
type Trial struct {
	log          *slog.Logger
	leaderValues leaderValues // on a follower, rolls back values that came from the leader

	mu       sync.Mutex
	record   setting.Record
	former   *config.Settings  // the settings to roll back to; nil = no value is on trial
	values   map[string]string // new values by setting name: the changed setting and those that change with it; Pass saves them
	mustLead bool              // true = the new value is saved only once this node has become the leader again after the restart
	deadline *time.Timer       // stops the node if it does not work with the new value within trialTime; nil unless it has restarted with that value
}

// NewTrial creates the Trial of a process, and loads the outcome of the last change from the data directory.
func NewTrial(s *config.Settings, log *slog.Logger) *Trial {
	return &Trial{log: log, record: setting.LoadRecord(string(s.DataDir), s.Vars)}
}

// IsOn reports whether the node is trying out a changed setting, which is not yet saved or rolled back.
func (t *Trial) IsOn() bool { return t.lastChange().State == setting.Restarting }

func (t *Trial) lastChange() setting.Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.record
}

// SaveError wraps an error from config.Save in a message that tells the operator what to do.
func SaveError(err error) error {
	return conflict(fmt.Sprintf("The settings cannot be saved: %v. Check that the disk has free space.", err))
}

// begin records that the node is about to restart to try out the given values. The "former" argument has the settings to roll back to. begin fails if the
// settings file is not writable, so that the node does not restart and interrupt playback for values that it cannot save.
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

// Run runs the node once by calling start(), and returns the settings with which to restart it, or nil for no restart. Normally these are the settings that
// start() has returned. If the node fails with newly changed settings, its own or the leader's, Run returns the previous settings instead.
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

// runWithDeadline runs the node by calling start(), and normally returns that call's results.
// While a changed setting is being tried out, the node must confirm it by calling Pass within trialTime.
// If the node fails first or misses that deadline, runWithDeadline stops it and returns the settings from before the change.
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
	if t.deadline == nil || outer.Err() != nil || (err == nil && ctx.Err() == nil) {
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

// Pass confirms that the node works with the changed setting that is being tried out, and saves the new value. It does nothing if no setting is
// being tried out. The node calls Pass when it has started, and again when it becomes the leader. If Pass fails, the node must stop.
func (t *Trial) Pass(s *config.Settings, leads bool) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.deadline == nil || (t.mustLead && !leads) {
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
