package bot_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestLoginThatCanOnlyWatch(t *testing.T) {
	const watch, all = teleplay.ScopeWatch, teleplay.ScopeAll
	for name, c := range map[string]struct {
		kind teleplay.CodeKind
		taps []string
		want teleplay.Scope
	}{
		"a number":               {teleplay.DeviceCode, []string{"47 · only watch"}, watch},
		"a typed code":           {teleplay.BareCode, []string{"Yes, only watch"}, watch},
		"the full login":         {teleplay.DeviceCode, []string{"47"}, all},
		"the full login, too":    {teleplay.DeviceCode, []string{"47 · only watch", "47"}, watch},
		"after the full login's": {teleplay.DeviceCode, []string{"47", "47 · only watch"}, watch},
	} {
		t.Run(name, func(t *testing.T) {
			withBot(t, func(t *testing.T, h *testBot) {
				code := h.newDeviceCode(c.kind)
				question, result := h.say(ann, code.Code), teleplay.Outgoing{}
				for _, label := range c.taps {
					result = h.tap(ann, question, label)
				}
				s, err := h.db.SpendCode(t.Context(), code.ID, teleplay.Session{Salt: []byte("s"), Hash: []byte("h"), Expires: time.Now().Add(100 * time.Hour)})
				h.noError(err)
				for _, text := range []string{result.Text, h.say(ann, "/sessions").Text} {
					if s.Scope != c.want || strings.Contains(text, "may only browse, play and download files") != (c.want == watch) {
						t.Errorf("the login has the scope %s, want %s; the bot says %q", s.Scope, c.want, text)
					}
				}
				if c.want == all { // the device has its login, so a late tap changes nothing
					h.wantText(h.tap(ann, question, "47 · only watch"), "It may see and change everything.")
				}
			})
		})
	}
}

func TestOnlyWatchNeedsTheRightNumberAndWidensNothing(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code := h.newDeviceCode(teleplay.DeviceCode)
		h.say(ann, code.Code)
		if answer, _ := h.press(ann, "loginwatch:"+id(code.ID)+":48"); answer != "Refused" || h.codeState(code) != teleplay.CodeRefused {
			t.Errorf("a wrong number got the answer %q, and the code is %s", answer, h.codeState(code))
		}

		code.DeviceHash, code.Scope = []byte("another hash"), teleplay.ScopeUpload
		code, err := h.db.AddCode(t.Context(), code)
		h.noError(err)
		if m := h.say(ann, code.Code); slices.ContainsFunc(buttonData(m), func(d string) bool { return strings.HasPrefix(d, "loginwatch") }) {
			t.Errorf("a program that wants to upload is offered to watch: %v", m.Buttons)
		}
		_, result := h.press(ann, "loginwatch:"+id(code.ID)+":47")
		h.wantText(result, "It may only upload files.")
	})
}
