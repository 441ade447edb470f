package proctest

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// AllowStranger lets a new Telegram user send /start, and lets the fixture's user allow this person.
// It returns a fixture in which the new person is logged in.
func (f *Fixture) AllowStranger(name string) *Fixture {
	f.T.Helper()
	var user struct{ ID int64 }
	check.OK(f.T, f.Control.Do(f.T.Context(), http.MethodPost, "/users", map[string]any{"first_name": name}, &user))
	person := *f
	person.User = user.ID
	person.SayToBot("/start")
	person.WaitForBot("passed on your request")
	f.PressButton(name+" wants to join", "Allow")
	person.WaitForBot("You may now use this library")
	check.OK(f.T, person.Login(f.T.Context()))
	return &person
}

func (f *Fixture) CallChat(method, path string, in, out any) {
	f.T.Helper()
	check.OK(f.T, f.Control.Do(f.T.Context(), method, fmt.Sprintf("/users/%d/chats/%d%s", f.User, f.Bot, path), in, out))
}

func (f *Fixture) SayToBot(text string) {
	f.T.Helper()
	f.CallChat(http.MethodPost, "/messages", map[string]any{"text": text}, nil)
}

// WaitForBot waits until the user's chat has a message that contains text, and returns its id.
func (f *Fixture) WaitForBot(text string) (id int64) {
	f.T.Helper()
	var chat struct {
		Messages []demo.ChatMessage
		Rev      int64
	}
	wait.Until(f.T, "the bot says: "+text, func() bool {
		f.CallChat(http.MethodGet, fmt.Sprintf("?after_rev=%d&wait=5s", chat.Rev), nil, &chat)
		for _, m := range chat.Messages {
			if strings.Contains(m.Text, text) {
				id = m.ID
			}
		}
		return id != 0
	})
	return id
}

// PressButton waits for a message of the bot that contains text, and presses one of its buttons.
func (f *Fixture) PressButton(text, button string) {
	f.T.Helper()
	f.CallChat(http.MethodPost, "/press", map[string]any{"message_id": f.WaitForBot(text), "text": button}, nil)
}
