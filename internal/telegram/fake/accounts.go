package fake

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// user is a user of the fake Telegram. Tests act as the user through the control API.
type user struct {
	ID        int64  `json:"id"`
	FirstName string `json:"first_name"`
	LastName  string `json:"last_name,omitempty"`
	Username  string `json:"username,omitempty"`
	Language  string `json:"language,omitempty"`
}

// command is one entry of a bot's command menu.
type command struct {
	Command     string `json:"command"`
	Description string `json:"description"`
}

type bot struct {
	ID          int64     `json:"id"`
	Token       string    `json:"token"`
	Username    string    `json:"username"`
	DC          int       `json:"dc"`
	ChannelRole string    `json:"channel_role"` // the bot's role in the storage channel: admin, member or none
	Rights      []string  `json:"rights"`       // which of the rights post, edit and delete the bot has as an admin of the storage channel
	Revoked     bool      `json:"revoked"`
	Commands    []command `json:"commands"`
	Name        string    `json:"name,omitempty"`        // the name that users see for the bot; "" = its username
	About       string    `json:"about,omitempty"`       // short text in the bot's profile
	Description string    `json:"description,omitempty"` // text that users see in an empty chat with the bot

	// Menus has the commands for the users of one language, by its two letters. Other users see Commands.
	Menus map[string][]command `json:"menus,omitempty"`
}

// inStorage returns the bot's role and rights in the storage channel.
func (b bot) inStorage() membership { return membership{Role: b.ChannelRole, Rights: b.Rights} }

func (w *world) users() []user {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.SortedFunc(maps.Values(w.db.users.rows), func(a, b user) int { return cmp.Compare(a.ID, b.ID) })
}

func (w *world) bots() []bot {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.sortedBots()
}

func (w *world) sortedBots() []bot {
	return slices.SortedFunc(maps.Values(w.db.bots.rows), func(a, b bot) int { return cmp.Compare(a.ID, b.ID) })
}

// idTaken reports whether a user, a bot or a channel has the id. Their ids must all be different,
// because the server looks up a user, a bot or a channel by the id alone.
func (w *world) idTaken(id int64) bool {
	return w.db.users.rows[id].ID != 0 || w.db.bots.rows[id].ID != 0 || w.isChannel(id)
}

func errIDTaken(id int64) error {
	return teleplay.Fail(teleplay.ErrConflict, "conflict", fmt.Sprintf("the id %d belongs to another user, bot or channel", id))
}

// addUser adds a user. If the user's id is 0, the fake Telegram chooses a free id.
func (w *world) addUser(u user) (user, error) {
	err := w.change(func() error {
		if u.FirstName == "" {
			return invalid("the field first_name is missing")
		}
		if u.ID < 0 {
			return invalid("the user's id %d is negative", u.ID)
		}
		if w.idTaken(u.ID) {
			return errIDTaken(u.ID)
		}
		u = w.newUser(u)
		return nil
	})
	return u, err
}

// userPatch has the fields of a user that PATCH /users/{id} can change.
type userPatch struct {
	Language string `json:"language"`
}

// changeUser changes a user by a JSON object. Bots see the change with the user's next update.
func (w *world) changeUser(id int64, patch []byte) (user, error) {
	var u user
	err := w.change(func() error {
		if u = w.db.users.rows[id]; u.ID == 0 {
			return notFound("user")
		}
		p, err := merge(userPatch{u.Language}, userPatch{}, patch)
		if err != nil {
			return err
		}
		u.Language = p.Language
		w.db.users.put(id, u)
		return nil
	})
	return u, err
}

func (w *world) newUser(u user) user {
	for u.ID == 0 || w.idTaken(u.ID) {
		u.ID = 777000000 + w.next("user")
	}
	w.db.users.put(u.ID, u)
	return u
}

// addBot adds a bot. If the token is empty, the fake Telegram chooses id and token. An empty role
// means admin; nil rights mean all three rights.
func (w *world) addBot(b bot) (bot, error) {
	err := w.change(func() error {
		if b.Token != "" {
			id, secret, _ := strings.Cut(b.Token, ":")
			var err error
			if b.ID, err = strconv.ParseInt(id, 10, 64); err != nil || b.ID <= 0 || id[0] == '+' || !consistsOf(secret, 64, letters+digits+"-_") {
				return invalid("a bot's token must have the form ID:SECRET")
			}
			if w.idTaken(b.ID) {
				return errIDTaken(b.ID)
			}
		}
		if b.DC != 0 && !slices.Contains(w.dcs, b.DC) {
			return invalid("there is no DC %d", b.DC)
		}
		b.ChannelRole = cmp.Or(b.ChannelRole, roleAdmin)
		if b.Rights == nil {
			b.Rights = allRights()
		}
		if err := b.check(); err != nil {
			return err
		}
		b = w.newBot(b)
		return nil
	})
	return b, err
}

func (b bot) check() error { return b.inStorage().check("a bot's channel_role", "a bot's rights") }

func (w *world) newBot(b bot) bot {
	for b.ID == 0 || (b.Token == "" && w.idTaken(b.ID)) {
		b.ID = 7000000 + w.next("bot")
	}
	if b.Token == "" {
		b.Token = fmt.Sprintf("%d:AA%s", b.ID, base64.RawURLEncoding.EncodeToString(w.secret("token", b.ID))[:33])
	}
	if b.Username == "" {
		b.Username = fmt.Sprintf("b%d_bot", b.ID)
	}
	if b.DC == 0 {
		b.DC = w.dcs[0]
	}
	if b.Commands == nil {
		b.Commands = []command{}
	}
	w.db.bots.put(b.ID, b)
	w.db.boxes.put(b.ID, messageBox{PTS: 1})
	return b
}

// botPatch has the fields of a bot that PATCH /bots/{id} can change.
type botPatch struct {
	ChannelRole string   `json:"channel_role"`
	Rights      []string `json:"rights"`
	Revoked     bool     `json:"revoked"`
	DC          int      `json:"dc"`
}

// changeBot changes the role, the rights, the DC or the revocation of a bot by a JSON object, in which null
// stands for the default value. Revoking a bot's token also ends the bot's logins: if the token
// becomes valid again, the bot must log in again.
func (w *world) changeBot(id int64, patch []byte) (bot, error) {
	var b bot
	err := w.change(func() error {
		if b = w.db.bots.rows[id]; b.ID == 0 {
			return notFound("bot")
		}
		defaults := botPatch{roleAdmin, allRights(), false, w.dcs[0]}
		p, err := merge(botPatch{b.ChannelRole, b.Rights, b.Revoked, b.DC}, defaults, patch)
		if err != nil {
			return err
		}
		if !slices.Contains(w.dcs, p.DC) {
			return invalid("a bot's dc must be one of %v, not %d", w.dcs, p.DC)
		}
		before := b
		b.ChannelRole, b.Rights, b.Revoked, b.DC = p.ChannelRole, p.Rights, p.Revoked, p.DC
		if err := b.check(); err != nil {
			return err
		}
		w.db.bots.put(id, b)
		w.addRoleChange(id, roleChange{memberKey: memberKey{channelID, id}, Actor: w.owner(channelID), Before: before.inStorage(), After: b.inStorage()})
		if b.Revoked {
			w.revokeLogins(id)
		}
		return nil
	})
	return b, err
}

// accessHash returns the access hash by which an account names a user, channel or file. It is
// different for each account.
func (w *world) accessHash(account int64, kind string, id int64) int64 {
	return int64(binary.LittleEndian.Uint64(w.secret("access", account, kind, id)))
}

// secret returns 32 bytes that depend only on the server's seed and on parts.
func (w *world) secret(parts ...any) []byte {
	var key [8]byte
	binary.LittleEndian.PutUint64(key[:], w.seed)
	h := hmac.New(sha256.New, key[:])
	for _, p := range parts {
		fmt.Fprintf(h, "%v\x00", p)
	}
	return h.Sum(nil)
}

const (
	letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	digits  = "0123456789"
)

// consistsOf reports whether the text name has at least one and at most limit bytes, and contains
// only characters that also occur in the text letters.
func consistsOf(name string, limit int, letters string) bool {
	return name != "" && len(name) <= limit && strings.Trim(name, letters) == ""
}
