package server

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

// restart has the settings with which a node starts again within Run.
type restart struct {
	mu   sync.Mutex
	next *config.Settings // nil = it does not
}

func (r *restart) settings() *config.Settings {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.next
}

// restartWith lets the node start again with the settings from prepare. During another restart it returns errStarting.
func (c *cluster) restartWith(prepare func() (config.Settings, error)) error {
	c.restart.mu.Lock()
	defer c.restart.mu.Unlock()
	if c.restart.next != nil || c.trial.isOn() {
		return errStarting
	}
	next, err := prepare()
	if err != nil {
		return err
	}
	c.restart.next = &next
	c.stop(apiparts.ErrRestart)
	return nil
}

// trialTime is how long a node may need to work again with a new value.
const trialTime = 2 * time.Minute

// trial is a restart with a new value that is only in memory. The value is saved, and sent to other nodes, when the node
// works with it. So any failure before that, also a crash, leaves the old value in force. One trial serves all starts within Run.
type trial struct {
	log          *slog.Logger
	leaderValues leaderValues // the same for a follower, whose new values the leader has already saved

	mu       sync.Mutex
	record   setting.Record
	former   *config.Settings  // nil = no value is on trial
	values   map[string]string // the texts to save: that of the record's setting, and of those that go with it
	mustLead bool              // the node works only when it leads again
	deadline *time.Timer       // nil unless the node has started with the new value
}

func (t *trial) isOn() bool { return t.lastChange().State == setting.Restarting }

func (t *trial) lastChange() setting.Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.record
}

// SaveError tells the operator that config.Save has failed.
func SaveError(err error) error {
	return conflict(fmt.Sprintf("The settings cannot be saved: %v. Check that the disk has free space.", err))
}

// begin fails if the file of the settings cannot be written, so that no film pauses in vain.
func (t *trial) begin(former *config.Settings, values map[string]string, r setting.Record, mustLead bool) error {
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

// run calls start, which is runOnce. If the node does not work with a value on trial, run returns the former settings.
func (t *trial) run(outer context.Context, start func(context.Context) (*config.Settings, error)) (*config.Settings, error) {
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

// pass saves the value on trial, if there is one. The node calls it when its parts are open, and when it leads. It must stop after an error.
func (t *trial) pass(s *config.Settings, leads bool) error {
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
func (t *trial) end(state setting.State, problem string) {
	t.record.State, t.record.Problem = state, problem
	_ = t.record.Save(string(t.former.DataDir)) // without it, the next process finds the state from the settings
	t.former, t.values, t.deadline = nil, nil, nil
}
