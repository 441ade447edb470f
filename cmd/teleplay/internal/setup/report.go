package setup

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/health/bugreport"
)

// report sends the first browser the report for the developers. It does not wait for a step, which may be waiting for Telegram.
func (p *Page) report(w http.ResponseWriter, r *http.Request) {
	if _, err := p.origin(r); err != nil {
		writeError(w, err)
		return
	}
	process := bugreport.Process{Label: reportLabel, Facts: p.Facts}
	if p.Trace != nil {
		process.Trace = new(p.Trace.Snapshot())
	}
	report := bugreport.Report{Checks: p.Wizard.attempts.list(), Processes: []bugreport.Process{process}}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, report.Text(time.Now())) // fails only if the browser is gone
}

const (
	reportLabel = "the set-up"
	maxAttempts = 100
)

// attempts remembers whether the last answers were accepted.
type attempts struct {
	mu     sync.Mutex
	checks []bugreport.Check
}

// take tests an answer, and remembers the result.
func (t *attempts) take(ctx context.Context, step Step, a Answer) (string, error) {
	result, err := step.Take(ctx, a)
	c := bugreport.Check{By: reportLabel, Name: fmt.Sprint("step ", a.Step), State: "ok", Note: "at " + time.Now().UTC().Format(time.TimeOnly)}
	if err != nil {
		c.State = "fault"
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.checks = append(t.checks[max(0, len(t.checks)+1-maxAttempts):], c)
	return result, err
}

func (t *attempts) list() []bugreport.Check {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.checks)
}
