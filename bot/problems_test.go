package bot_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestMessageAboutProblems(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		write := h.running.ProblemsMessage
		m := write(alerts.News{
			Begun: []alerts.Item{{Nodes: []string{"/start", "@nas"}, Text: "Wrong bytes came from nas.example. Check it."}},
			Ended: []alerts.Item{{Text: "The disk is full. Free some space."}},
		})
		check.Equal(t, m.Text, "Problem on /start, @nas\nWrong bytes came from nas.example. Check it.\n\nSolved\nThis is over: “The disk is full.”")
		check.Equal(t, m.Buttons[0][0].URL, "https://tv.example/settings/server")
		var code []string
		for _, e := range m.Entities {
			if e.Kind == "code" {
				code = append(code, string(utf16.Decode(utf16.Encode([]rune(m.Text))[e.Offset:][:e.Length])))
			}
		}
		check.Equal(t, code, []string{"/start", "@nas", "nas.example"})
		long := alerts.Item{Nodes: []string{"nas"}, Text: strings.Repeat("word ", 100) + "end"}
		check.Equal(t, write(alerts.News{Begun: []alerts.Item{long}}).Text, "Problem on nas\n"+long.Text)
		if n := len(write(alerts.News{Begun: slices.Repeat([]alerts.Item{long}, 30)}).Text); n > 4096 {
			t.Errorf("30 problems make a message of %d bytes, which Telegram does not take", n)
		}
	})
}
