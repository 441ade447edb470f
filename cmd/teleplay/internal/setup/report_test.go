package setup

import "testing"

func TestOnlyFirstBrowserGetsTheReport(t *testing.T) {
	p := newTestPage()
	first, second := newBrowser(t, p), newBrowser(t, p)
	first.want("/api/setup/report", "", 403, "code_needed")
	first.want("/api/setup/open", `{"key":"key"}`, 200, "")
	first.want("/api/setup/answer", `{"step":1}`, 422, "not right")
	second.want("/api/setup/report", "", 403, "setup_taken")
	p.Wizard.mu.Lock() // as during a step that waits for Telegram
	defer p.Wizard.mu.Unlock()
	first.want("/api/setup/report", "", 200, "the set-up  fault  step 1")
}
