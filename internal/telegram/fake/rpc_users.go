package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// userID returns the id of the user or bot that a bot names by an InputUser. The access hash may be
// 0 for the bot itself and for users who have written to it. For all others it must be the right
// one.
func (w *world) userID(account int64, u tg.InputUserClass) (int64, error) {
	switch u := u.(type) {
	case *tg.InputUserSelf:
		return account, nil
	case *tg.InputUser:
		met := u.UserID == account || w.db.chats.rows[chatKey{account, u.UserID}].Started
		if w.tlUser(account, u.UserID) != nil && ((u.AccessHash == 0 && met) || u.AccessHash == w.accessHash(account, "user", u.UserID)) {
			return u.UserID, nil
		}
	}
	return 0, refuse(400, "USER_ID_INVALID")
}

func (w *world) getUsers(c *call, r *tg.UsersGetUsersRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	t := &tg.UserClassVector{}
	for _, u := range r.ID {
		id, err := w.userID(c.account, u)
		if err != nil {
			continue // the response leaves out users that the bot cannot access
		}
		t.Elems = append(t.Elems, w.tlUser(c.account, id))
	}
	return t, nil
}

func (w *world) getFullUser(c *call, r *tg.UsersGetFullUserRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	id, err := w.userID(c.account, r.ID)
	if err != nil {
		return nil, err
	}
	full := tg.UserFull{ID: id}
	if b, ok := w.db.bots.rows[id]; ok {
		info := tg.BotInfo{}
		info.SetUserID(id)
		info.SetMenuButton(&tg.BotMenuButtonDefault{})
		if b.Description != "" {
			info.SetDescription(b.Description)
		}
		if len(b.Commands) > 0 {
			info.SetCommands(tlCommands(b.Commands))
		}
		full.SetBotInfo(info)
		if b.About != "" {
			full.SetAbout(b.About)
		}
	}
	return &tg.UsersUserFull{FullUser: full, Chats: []tg.ChatClass{}, Users: []tg.UserClass{w.tlUser(c.account, id)}}, nil
}
