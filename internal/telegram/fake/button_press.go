package fake

import (
	"context"
	"encoding/binary"
	"maps"
	"net/url"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// queryLife is how long a bot can answer a pressed button.
const queryLife = 30 * time.Second

// callbackQuery is what a bot gets when a user presses one of its buttons. The bot can answer it
// only once, and only before the time in the field until.
type callbackQuery struct {
	id, user, bot int64
	message       int32
	data          []byte
	until         time.Time
	answer        *pressAnswer
}

// press presses a button under a bot's message as the user. The bot gets a callback query, and
// press waits up to p.Wait for the bot's answer. For a button that opens a URL or a web app, press
// only returns the URL.
func (w *world) press(ctx context.Context, userID, botID int64, p press) (pressView, error) {
	var q *callbackQuery
	var v pressView
	err := w.change(func() error {
		m, err := w.messageInChat(userID, botID, p.Message)
		if err != nil {
			return err
		}
		b, ok := p.findButton(m.Buttons)
		if !ok {
			return notFound("button")
		}
		if v.URL = b.URL + b.WebApp; v.URL == "" {
			q = w.sendCallbackQuery(userID, botID, m.ID, b.callbackData())
		}
		return nil
	})
	if err != nil || q == nil {
		return v, err
	}
	w.waitUntil(ctx, time.Duration(p.Wait), func() bool {
		v = pressView{Query: q.id, Answered: new(bool), Answer: q.answer}
		*v.Answered = q.answer != nil
		return q.answer != nil
	})
	return v, nil
}

// sendCallbackQuery tells the bot that the user has pressed a button under the message with the
// given id.
func (w *world) sendCallbackQuery(userID, botID int64, id int32, data []byte) *callbackQuery {
	maps.DeleteFunc(w.callbackQueries, func(_ int64, old *callbackQuery) bool { return !w.now().Before(old.until) })
	q := &callbackQuery{
		id:   int64(binary.LittleEndian.Uint64(w.secret("query", 0, w.next("query")))>>1) | 1<<61,
		user: userID, bot: botID, message: id, data: data, until: w.now().Add(queryLife),
	}
	w.callbackQueries[q.id] = q
	instance := int64(binary.LittleEndian.Uint64(w.secret("chat instance", botID, userID)))
	w.outbox = append(w.outbox, queuedUpdate{accounts: w.updateRecipients(botID), make: func(account int64) tg.UpdatesClass {
		return w.updates(account, &tg.UpdateBotCallbackQuery{
			QueryID: q.id, UserID: userID, Peer: &tg.PeerUser{UserID: userID}, MsgID: int(id), ChatInstance: instance, Data: data,
		})
	}})
	return q
}

// answerCallbackQuery stores the bot's answer to a callback query. It fails if the query is not one
// of the bot, has an answer already or has expired.
func (w *world) answerCallbackQuery(botID, id int64, a answerView) error {
	return w.change(func() error {
		q := w.callbackQueries[id]
		if q == nil || q.bot != botID || !w.now().Before(q.until) || q.answer != nil {
			return refuse(400, "QUERY_ID_INVALID")
		}
		q.answer = &pressAnswer{Text: a.Text, Alert: a.Alert, URL: a.URL, CacheTime: a.CacheTime}
		a.Query, a.Message, a.Date = id, q.message, jsonTime{w.now()}
		if a.Data = string(q.data); !utf8.ValidString(a.Data) {
			a.Data = ""
		}
		w.db.answers.put(revKey{q.bot, q.user, w.nextRev(q.bot, q.user)}, a)
		return nil
	})
}

// findButton returns the button under a message that the request p names by its data, text or
// position.
func (p press) findButton(rows [][]button) (button, bool) {
	for y, row := range rows {
		for x, b := range row {
			switch {
			case p.Data != nil && *p.Data == string(b.callbackData()) && b.URL+b.WebApp == "",
				p.Data == nil && p.Text != nil && *p.Text == b.Text,
				p.Data == nil && p.Text == nil && p.Row != nil && p.Column != nil && *p.Row == y && *p.Column == x:
				return b, true
			}
		}
	}
	return button{}, false
}

func (b button) callbackData() []byte {
	if len(b.DataBase64) > 0 {
		return b.DataBase64
	}
	return []byte(b.Data)
}

func (w *world) setBotCallbackAnswer(c *call, r *tg.MessagesSetBotCallbackAnswerRequest) (bin.Encoder, error) {
	if utf16Length(r.Message) > 200 {
		return nil, refuse(400, "MESSAGE_TOO_LONG")
	}
	if r.URL != "" {
		w.mu.Lock()
		own := w.startsBot(c.account, r.URL)
		w.mu.Unlock()
		if !own {
			return nil, refuse(400, "URL_INVALID")
		}
	}
	err := w.answerCallbackQuery(c.account, r.QueryID, answerView{Text: r.Message, Alert: r.Alert, URL: r.URL, CacheTime: r.CacheTime})
	if err != nil {
		return nil, err
	}
	return &tg.BoolTrue{}, nil
}

// startsBot reports whether a URL opens the chat with the bot itself, with a start parameter. The
// answer to a callback query may contain no other URL, because the fake Telegram has no games. The
// caller must hold w.mu.
func (w *world) startsBot(account int64, text string) bool {
	u, err := url.Parse(text)
	if err != nil || u.User != nil {
		return false
	}
	name, start := strings.TrimPrefix(u.Path, "/"), u.Query()["start"]
	switch {
	case (u.Scheme == "https" || u.Scheme == "http") && (u.Host == "t.me" || u.Host == "telegram.me"):
	case u.Scheme == "tg" && u.Host == "resolve" && name == "":
		name = u.Query().Get("domain")
	default:
		return false
	}
	return strings.EqualFold(name, w.db.bots.rows[account].Username) && len(start) == 1 && consistsOf(start[0], 64, letters+digits+"-_")
}
