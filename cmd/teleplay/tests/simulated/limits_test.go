package simulated_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func (p settingsPage) wantLimits(want ...string) {
	p.t.Helper()
	var got []string
	for _, name := range []string{"FILL_RATE", "FILL_PER_DAY", "UPLOAD_RATE", "NIGHT_HOURS"} {
		got = append(got, p.rows(name)[0].Value)
	}
	check.Equal(p.t, got, want)
}

func TestLimitsNeedNoRestartAndBelongToTheLibrary(t *testing.T) {
	withCollection(t, func(c *collection) {
		token, _ := c.logIn(0)
		p := settingsPage{c.simulatedNode, token}
		p.wantLimits("0", "0", "0", "2-6")
		p.wantRefused(setting.Change{Name: "FILL_RATE", Value: "0"}, "at least 0.2 Mbit/s")
		p.wantRefused(setting.Change{Name: "FILL_RATE"}, "or no limit")
		p.wantRefused(setting.Change{Name: "UPLOAD_RATE", Value: "25000"}, "at least 0.3 Mbit/s")
		p.wantRefused(setting.Change{Name: "NIGHT_HOURS", Value: "3-3"}, "two different")
		member, _ := c.logIn(1)
		status, _ := p.request(member, "POST", settingsPath, setting.Change{Name: "FILL_RATE", Value: "1MiB"})
		check.Equal(t, status, 404)
		for name, value := range map[string]string{"FILL_RATE": "25000", "FILL_PER_DAY": "1GiB", "UPLOAD_RATE": "37500", "NIGHT_HOURS": "23-5"} {
			var outcome setting.Outcome
			p.call(token, "POST", settingsPath, setting.Change{Name: name, Value: value}, &outcome)
			check.Equal(t, outcome.State, setting.Done)
		}
		p.wantLimits("25000", "1073741824", "37500", "23-5")
		p.change(setting.Change{Name: "FILL_PER_DAY", Off: true})

		p.stop()
		p.start("FILL_RATE=1MiB")
		p.wantLimits("1048576", "0", "37500", "23-5")
		proctest.WantText(t, p.rows("FILL_RATE")[0].Fixed, "in the environment")
		p.wantRefused(setting.Change{Name: "FILL_RATE", Off: true}, "in the environment")

		key, _ := c.saveBackup()
		p.stop()
		c.restore(key)
		p.start()
		p.wait(time.Minute)
		p.token, _ = c.logIn(0)
		p.wantLimits("25000", "0", "37500", "23-5")
	})
}
