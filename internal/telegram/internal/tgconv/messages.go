// Package tgconv converts messages, files and people between the types of gotd's package tg and those of TelePlay.
// It sends no requests.
package tgconv

import (
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// UpdateOf converts a person's message to an Update, but does not set its Mark.
func UpdateOf(m *tg.Message, from teleplay.Person) teleplay.Update {
	u := teleplay.Update{
		From: from, Message: int32(m.ID), Date: time.Unix(int64(m.Date), 0).UTC(),
		Text: m.Message, Media: MediaOf(m), Album: m.GroupedID, Locked: m.Noforwards,
	}
	if r, ok := m.ReplyTo.(*tg.MessageReplyHeader); ok {
		u.ReplyTo = int32(r.ReplyToMsgID)
	}
	return u
}

// PersonOf converts a user. Of several usernames it takes the first active one.
func PersonOf(u *tg.User) teleplay.Person {
	name := u.Username
	for _, n := range u.Usernames {
		if name == "" && n.Active {
			name = n.Username
		}
	}
	return teleplay.Person{ID: u.ID, Username: name, FirstName: u.FirstName, LastName: u.LastName, Language: u.LangCode}
}

// SortedMessages returns the messages of a list in the order of their ids, without deleted ones and
// service messages.
func SortedMessages(list []tg.MessageClass) (messages []*tg.Message) {
	for _, m := range list {
		if m, ok := m.(*tg.Message); ok {
			messages = append(messages, m)
		}
	}
	slices.SortFunc(messages, func(a, b *tg.Message) int { return a.ID - b.ID })
	return messages
}

// Entities converts the formatting of a text to Telegram's types. It leaves out unknown kinds.
func Entities(list []teleplay.Entity) []tg.MessageEntityClass {
	var out []tg.MessageEntityClass
	for _, e := range list {
		switch e.Kind {
		case "bold":
			out = append(out, &tg.MessageEntityBold{Offset: e.Offset, Length: e.Length})
		case "italic":
			out = append(out, &tg.MessageEntityItalic{Offset: e.Offset, Length: e.Length})
		case "code":
			out = append(out, &tg.MessageEntityCode{Offset: e.Offset, Length: e.Length})
		}
	}
	return out
}

// Buttons converts the buttons under a message to Telegram's type. Without buttons it returns nil.
func Buttons(rows [][]teleplay.Button) tg.ReplyMarkupClass {
	if len(rows) == 0 {
		return nil
	}
	m := &tg.ReplyInlineMarkup{}
	for _, row := range rows {
		var r tg.KeyboardInlineButtonRow
		for _, b := range row {
			var action tg.InlineButtonTypeClass = &tg.InlineButtonTypeCallback{Data: []byte(b.Data)}
			if b.App {
				action = &tg.InlineButtonTypeWebView{URL: b.URL}
			} else if b.URL != "" {
				action = &tg.InlineButtonTypeURL{URL: b.URL}
			}
			r.Buttons = append(r.Buttons, tg.KeyboardInlineButton{Text: b.Text, Type: action})
		}
		m.Rows = append(m.Rows, r)
	}
	return m
}

// FormattingOf returns the formatting and the links in the first length UTF-16 code units of a caption. It leaves
// out what Telegram finds by itself, such as hashtags, and what it may refuse from a bot, such as custom emoji.
func FormattingOf(m *tg.Message, length int) (list []tg.MessageEntityClass) {
	for _, e := range m.Entities {
		switch e.(type) {
		case *tg.MessageEntityBold, *tg.MessageEntityItalic, *tg.MessageEntityUnderline, *tg.MessageEntityStrike, *tg.MessageEntitySpoiler,
			*tg.MessageEntityCode, *tg.MessageEntityPre, *tg.MessageEntityBlockquote, *tg.MessageEntityTextURL:
			if e.GetOffset()+e.GetLength() <= length {
				list = append(list, e)
			}
		}
	}
	return list
}
