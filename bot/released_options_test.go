package bot_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/bot"
)

func TestBotWithOnlyTheRequiredOptions(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for command, want := range map[string]string{
			"/kept":   "This server cannot keep files at home.",
			"/saveto": "The files that you send me go to the top of your library.",
		} {
			if got := h.say(ann, command); got.Text != want || got.Buttons != nil {
				t.Errorf("the answer to %s is %+v, want only the text %q", command, got, want)
			}
		}
		for _, data := range []string{"join:1:2", "separate:1", "totals:1:2", "saveto:0", "keepfile:1", "loginapp:1:0"} {
			if answer, _ := h.press(ann, data); !strings.HasPrefix(answer, "This button no longer works.") {
				t.Errorf("the answer to the button %s is %q, want a refusal", data, answer)
			}
		}
	}, func(o *bot.Options) {
		*o = bot.Options{Feed: o.Feed, Talk: o.Talk, Storage: o.Storage, Library: o.Library, Share: o.Share, WebBase: o.WebBase}
	})
}
