package doctor

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/bugreport"
)

// reportText returns the report for the developers: that of the running node, if there is one, and the doctor's own findings and calls.
// Only the findings of the live check keep their texts.
func (d *doctor) reportText(ctx context.Context, findings []Finding, live bool) string {
	const label = "the doctor"
	r, situation := d.nodeReport(ctx)
	facts := append(bugreport.SystemFacts(d.version), health.SettingsFact(&d.settings), situation)
	r.Processes = append(r.Processes, bugreport.Process{Label: label, Facts: facts, Trace: new(d.trace.Snapshot())})
	for _, f := range findings {
		c := bugreport.Check{By: label, Name: f.Check, State: string(f.State)}
		if live {
			c.Note = f.Text
		} else if f.State != StateOK {
			c.Note = health.NoteOf(f.Text + " " + f.Cure)
		}
		r.Checks = append(r.Checks, c)
	}
	return r.Text(time.Now())
}

// nodeReport asks the node also if the settings have problems, because the node may have started with others.
func (d *doctor) nodeReport(ctx context.Context) (r bugreport.Report, situation string) {
	if !isInUse(string(d.settings.DataDir)) {
		return r, "no node is running"
	}
	if d.nodeStatus(ctx) == nil {
		return r, "a process uses DATA_DIR, but no node with that directory responds at the address in PRIVATE_BIND"
	}
	if httpcall.JSON(ctx, http.MethodGet, d.metricsURL(health.BugReportPath), "", nil, &r) != nil {
		return bugreport.Report{}, "the running node has sent no report"
	}
	return r, "it has the data directory of node 1"
}

// isInUse does not create the data directory.
func isInUse(dir string) bool {
	if _, err := os.Stat(filepath.Join(dir, config.LockFile)); err != nil {
		return false
	}
	unlock, err := config.LockDataDir(dir)
	if err == nil {
		unlock()
	}
	return errors.As(err, new(config.DirInUseError))
}
