package bot_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/server/botparts"
)

func TestBotWithOnlyTheRequiredOptions(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		for _, command := range []string{"/start", "/channels", "/trash", "film"} {
			h.say(ann, command)
		}
		if files := h.files(ann); len(files) != 1 {
			t.Errorf("the library has the files %v, want the film", files)
		}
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
	}, func(o *options) {
		o.released = true
		o.Parts = botparts.Parts{Feed: o.Feed, Talk: o.Talk, Storage: o.Storage, Library: o.Library, Share: o.Share, WebBase: o.WebBase}
	})
}

func TestBotDoesNotRunWithoutAllParts(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		parts := h.options.Parts
		parts.Rescue, parts.AnswerCodeToWatch = nil, nil
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		err := bot.New(bot.Options{Parts: parts}).Run(ctx)
		if want := "botparts.Parts lacks Rescue, AnswerCodeToWatch"; err == nil || err.Error() != want {
			t.Errorf("got the error %v, want %s", err, want)
		}
	})
}
