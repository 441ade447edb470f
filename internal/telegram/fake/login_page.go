package fake

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"strings"
	"time"
)

// loginWait is how long GET /login waits at most for the bot's message with a link.
const loginWait = 10 * time.Second

// loginRoute adds GET /login, which logs a browser in to TelePlay's web app. It asks the bot for a
// login link as a user would, and redirects the browser to that link. Each visit gets a new link.
func (s *Server) loginRoute(mux *http.ServeMux) {
	mux.HandleFunc("GET /login", func(w http.ResponseWriter, r *http.Request) {
		q := parseQuery(r)
		user, bot := q.number("user", 0, 0, math.MaxInt64), q.number("bot", 0, 0, math.MaxInt64)
		if err := q.check(); err != nil {
			s.sendError(w, r, err)
			return
		}
		to, err := s.world.requestLoginLink(r.Context(), user, bot)
		if status, _, message := describeError(err); err != nil && status == http.StatusServiceUnavailable {
			writeJSON(w, http.StatusGatewayTimeout, errorBody("timeout", message))
			return
		}
		if err != nil {
			s.sendError(w, r, err)
			return
		}
		w.Header().Set("Cache-Control", "no-store") // the redirect must not be cached, because its login link works only once
		w.Header().Set("Referrer-Policy", "no-referrer")
		http.Redirect(w, r, to, http.StatusFound)
	})
}

// requestLoginLink returns the link to which GET /login redirects a browser. As a user would, it
// sends /web to the bot and takes the URL of the button in the bot's message. User 0 means the user
// with the lowest id, and bot 0 the bot with the lowest id.
func (w *world) requestLoginLink(ctx context.Context, userID, botID int64) (string, error) {
	if userID == 0 {
		userID = w.users()[0].ID
	}
	if botID == 0 {
		botID = w.bots()[0].ID
	}
	sent, err := w.sendToBot(userID, botID, userMessage{Text: "/web"})
	if err != nil {
		return "", err
	}
	url, rev := "", sent.Rev
	w.waitUntil(ctx, loginWait, func() bool {
		v, err := w.chatSince(userID, botID, rev)
		if err != nil {
			return true
		}
		rev = v.Rev
		for _, m := range v.Messages {
			if m.ReplyTo != 0 && m.ReplyTo != sent.Messages[0].ID { // the bot may still be answering earlier messages
				continue
			}
			for _, row := range m.Buttons {
				for _, b := range row {
					if link := b.URL + b.WebApp; m.From == botID && url == "" && strings.Contains(link, "#k=") { // the bot also sends other links unasked
						url = link
					}
				}
			}
		}
		return url != ""
	})
	if url == "" {
		return "", fmt.Errorf("the bot sent no button with a login link after /web: %w", errTimeout)
	}
	return url, nil
}
