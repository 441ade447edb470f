package fake

import (
	"cmp"
	"maps"
	"slices"
)

// The fake Telegram's names for the roles and rights in a channel.
const (
	roleAdmin   = "admin"
	roleMember  = "member"
	roleNone    = "none"
	rightPost   = "post"
	rightEdit   = "edit"
	rightDelete = "delete"
)

func allRights() []string { return []string{rightPost, rightEdit, rightDelete} }

// memberKey identifies a user or a bot in a channel.
type memberKey struct {
	Channel int64 `json:"channel"`
	Account int64 `json:"account"`
}

// membership is the role of a user or a bot in a channel. The rights count only for an admin.
type membership struct {
	Role   string   `json:"role"`
	Rights []string `json:"rights"`
	// Anonymous hides a user who is an admin from the list of admins.
	Anonymous bool `json:"anonymous,omitempty"`
}

func (m membership) hasRight(right string) bool {
	return m.Role == roleAdmin && slices.Contains(m.Rights, right)
}

func (m membership) equal(other membership) bool {
	return m.Role == other.Role && rightsOf(m) == rightsOf(other)
}

// check returns an error for an unknown role or right. The error names the request's fields.
func (m membership) check(roleField, rightsField string) error {
	if !slices.Contains([]string{roleAdmin, roleMember, roleNone}, m.Role) {
		return invalid("%s must be admin, member or none, not %q", roleField, m.Role)
	}
	for _, r := range m.Rights {
		if !slices.Contains(allRights(), r) {
			return invalid("%s can be post, edit and delete, not %q", rightsField, r)
		}
	}
	return nil
}

// owner returns the id of the user who has created a channel. For the storage channel, this is the user with the lowest id.
func (w *world) owner(channel int64) int64 {
	if owner := w.db.channels.rows[channel].Owner; owner != 0 {
		return owner
	}
	first := int64(0)
	for id := range w.db.users.rows {
		if first == 0 || id < first {
			first = id
		}
	}
	return first
}

// membership returns the role of a user or a bot in a channel. A bot's role in the storage channel is a part of the bot.
func (w *world) membership(channel, account int64) membership {
	if w.db.channels.rows[channel].Deleted {
		return membership{Role: roleNone}
	}
	if b, ok := w.db.bots.rows[account]; ok && channel == channelID {
		return b.inStorage()
	}
	if m, ok := w.db.members.rows[memberKey{channel, account}]; ok {
		return m
	}
	if account == w.owner(channel) {
		return membership{Role: roleAdmin, Rights: allRights()}
	}
	return membership{Role: roleNone}
}

func (w *world) storeMembership(k memberKey, m membership) {
	if b, ok := w.db.bots.rows[k.Account]; ok && k.Channel == channelID {
		b.ChannelRole, b.Rights = m.Role, m.Rights
		w.db.bots.put(b.ID, b)
		return
	}
	w.db.members.put(k, m)
}

// memberView is a member of a channel in responses of the control API.
type memberView struct {
	Account int64 `json:"account"`
	membership
}

// members returns the users and bots that are in a channel, sorted by their ids.
func (w *world) members(channel int64) []memberView {
	accounts := slices.AppendSeq(slices.Collect(maps.Keys(w.db.users.rows)), maps.Keys(w.db.bots.rows))
	slices.Sort(accounts)
	list := []memberView{}
	for _, account := range accounts {
		if m := w.membership(channel, account); m.Role != roleNone {
			list = append(list, memberView{account, m})
		}
	}
	return list
}

func (w *world) listMembers(channel int64) ([]memberView, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.hasChannel(channel) {
		return nil, notFound("channel")
	}
	return w.members(channel), nil
}

// memberRequest is the body of PUT /channels/{id}/members/{account}. An admin with nil rights gets all rights.
type memberRequest struct {
	membership
	Actor int64 `json:"actor"` // id of the user who makes the change; 0 = the channel's owner
}

// setMember adds a user or a bot to a channel, changes its role, or removes it.
func (w *world) setMember(k memberKey, r memberRequest, options ...changeOption) (memberView, error) {
	if r.Rights == nil && r.Role == roleAdmin {
		r.Rights = allRights()
	} else if r.Rights == nil {
		r.Rights = []string{}
	}
	err := w.change(func() error {
		switch {
		case !w.hasChannel(k.Channel):
			return notFound("channel")
		case w.db.users.rows[k.Account].ID == 0 && w.db.bots.rows[k.Account].ID == 0:
			return notFound("user or bot")
		case r.Actor != 0 && w.membership(k.Channel, r.Actor).Role != roleAdmin:
			return refuse(400, "CHAT_ADMIN_REQUIRED")
		}
		if err := r.check("the field role", "the rights"); err != nil {
			return err
		}
		change := roleChange{memberKey: k, Actor: cmp.Or(r.Actor, w.owner(k.Channel)), Before: w.membership(k.Channel, k.Account), After: r.membership}
		w.storeMembership(k, r.membership)
		for _, b := range w.sortedBots() {
			if b.ID == k.Account || w.membership(k.Channel, b.ID).Role == roleAdmin {
				w.addRoleChange(b.ID, change)
			}
		}
		return nil
	}, options...)
	return memberView{k.Account, r.membership}, err
}
