package telegram

import (
	"strings"

	"github.com/gotd/td/tg"
)

// checkRights reports whether the bot lacks a right in the storage channel. The main bot needs the
// rights to post, edit and delete messages; a helper bot only has to be an administrator.
func (b *botClient) checkRights(channel *tg.Channel, main bool) Checkup {
	rights, admin := channel.GetAdminRights()
	var lacks []string
	for _, r := range []struct {
		has  bool
		name string
	}{{rights.PostMessages, "post"}, {rights.EditMessages, "edit"}, {rights.DeleteMessages, "delete"}} {
		if main && !r.has {
			lacks = append(lacks, r.name)
		}
	}
	c := b.names()
	switch {
	case channel.Creator:
	case !admin:
		c.Problem = "is not an administrator of the storage channel"
		c.Hint = "make the bot an administrator in the channel's settings"
	case len(lacks) > 0:
		c.Problem = "may not " + strings.Join(lacks, " or ") + " messages in the storage channel"
		c.Hint = "give the bot the missing rights in the channel's list of administrators"
	}
	c.LacksRights = c.Problem != ""
	return c
}
