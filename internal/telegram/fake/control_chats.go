package fake

import (
	"cmp"
	"math"
	"net/http"
	"time"
)

// defaultPressWait is how long a request that presses a button waits for the bot's answer if the
// request names no time.
const defaultPressWait = 10 * time.Second

// chatRoutes adds the control API calls by which a test chats with a bot as a user.
func (s *Server) chatRoutes(mux *http.ServeMux) {
	const chat = "/v1/users/{user}/chats/{bot}"
	mux.Handle("GET "+chat, s.ok(withChat(s.readChat)))
	mux.Handle("PATCH "+chat, s.ok(withChat(s.patchChat)))
	mux.Handle("POST "+chat+"/messages", s.created(withChat(s.sendChatMessage)))
	mux.Handle("PATCH "+chat+"/messages/{message}", s.ok(withChat(s.editChatMessage)))
	mux.Handle("DELETE "+chat+"/messages/{message}", s.ok(withChat(s.deleteChatMessage)))
	mux.Handle("POST "+chat+"/press", s.ok(withChat(s.pressButton)))
}

// withChat returns an action that reads the ids of the user and the bot of a private chat from the
// request's path and passes them to f.
func withChat(f func(r *http.Request, user, bot int64) (any, error)) action {
	return withID("user", func(r *http.Request, user int64) (any, error) {
		bot, err := pathID(r, "bot")
		if err != nil {
			return nil, err
		}
		return f(r, user, bot)
	})
}

func (s *Server) readChat(r *http.Request, user, bot int64) (any, error) {
	q := parseQuery(r)
	after, wait := q.number("after_rev", 0, 0, math.MaxInt64), q.wait()
	if err := q.check(); err != nil {
		return nil, err
	}
	return s.world.chat(r.Context(), user, bot, after, wait)
}

func (s *Server) patchChat(r *http.Request, user, bot int64) (any, error) {
	type state struct {
		Blocked *bool `json:"blocked"`
	}
	want, err := decodeBody[state](r)
	if err != nil {
		return nil, err
	}
	blocked := want.Blocked != nil && *want.Blocked // if the field blocked is null or missing, the user unblocks the bot
	if err := s.world.block(user, bot, blocked); err != nil {
		return nil, err
	}
	return state{&blocked}, nil
}

func (s *Server) sendChatMessage(r *http.Request, user, bot int64) (any, error) {
	l, err := decodeBody[userMessage](r)
	if err != nil {
		return nil, err
	}
	return s.world.sendToBot(user, bot, l)
}

func (s *Server) editChatMessage(r *http.Request, user, bot int64) (any, error) {
	id, err := pathMessageID(r)
	if err != nil {
		return nil, err
	}
	change, err := decodeBody[struct {
		Text *string `json:"text"`
	}](r)
	if err != nil {
		return nil, err
	}
	if change.Text == nil {
		return nil, invalid("the field text is missing")
	}
	return s.world.editUserMessage(user, bot, id, *change.Text)
}

func (s *Server) deleteChatMessage(r *http.Request, user, bot int64) (any, error) {
	id, err := pathMessageID(r)
	if err != nil {
		return nil, err
	}
	return empty{}, s.world.deleteFromChat(user, bot, id)
}

func (s *Server) pressButton(r *http.Request, user, bot int64) (any, error) {
	p, err := decodeBody[press](r)
	if err != nil {
		return nil, err
	}
	if p.Message == 0 {
		return nil, invalid("the field message_id is missing")
	}
	if (p.Row == nil) != (p.Column == nil) {
		return nil, invalid("the fields row and column must be given together")
	}
	named := countTrue(p.Text != nil, p.Data != nil, p.Row != nil)
	if named != 1 {
		return nil, invalid("name the button to press by exactly one of these: text, data, or row and column")
	}
	if wait := time.Duration(p.Wait); wait < 0 || wait > maxWait {
		return nil, invalid("the field wait must be a duration up to 60s")
	}
	p.Wait = cmp.Or(p.Wait, jsonDuration(defaultPressWait))
	return s.world.press(r.Context(), user, bot, p)
}
