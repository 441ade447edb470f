package cluster_test

import (
	"net/http"
	"regexp"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// Telegram names the stranger's language only with the first message, and the node restarts before the answer.
func TestRussianStrangerJoins(t *testing.T) {
	t.Parallel()
	const allowed = "AUTH_USERS=777000001"
	f, russian := proctest.NewFixtureUnder(t, ":", []string{allowed}), languages.For("ru")
	call := func(method, path string, in, out any) {
		if err := f.Control.Do(t.Context(), method, path, in, out); err != nil {
			t.Fatal(err)
		}
	}
	person := *f
	person.User = 42
	call(http.MethodPost, "/users", map[string]any{"id": 42, "first_name": "Бабушка", "language": "ru"}, nil)
	person.SayToBot("/start")
	person.WaitForBot("42")
	call(http.MethodPatch, "/users/42", map[string]any{"language": ""}, nil)
	f.Node.Kill()
	f.Start(allowed)
	f.SayToBot("/people")
	f.WaitForBot("1. waiting")
	f.PressButton("Бабушка wants to join", "Allow")
	person.PressButton(russian.T("You may now use this library."), russian.T("My files"))
	person.WaitForBot(russian.T("Your library is empty. Send me a video, music, a photo or any other file."))

	var chat struct{ Messages []demo.ChatMessage }
	person.CallChat(http.MethodGet, "", nil, &chat)
	for _, m := range chat.Messages {
		if regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`).MatchString(m.Text) {
			t.Errorf("the message %q has English words", m.Text)
		}
	}
	wait.Until(t, "Telegram has the Russian menu", func() bool {
		var info struct {
			Bots []struct{ Menus map[string][]teleplay.Command }
		}
		call(http.MethodGet, "/info", nil, &info)
		return slices.Contains(info.Bots[0].Menus["ru"], teleplay.Command{Description: russian.TIn("bot command", "what I can do")})
	})
}
