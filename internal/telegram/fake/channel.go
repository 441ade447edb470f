package fake

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// The kinds of channels. Telegram's API calls a supergroup a channel too.
const (
	kindChannel    = "channel"
	kindSupergroup = "supergroup"
)

// channel has the settings of a channel. Owner and Kind are empty for the storage channel.
type channel struct {
	Owner     int64  `json:"owner,omitempty"`
	Kind      string `json:"kind,omitempty"`
	Title     string `json:"title"`
	Protected bool   `json:"protected"` // messages of the channel cannot be forwarded
	Date      int64  `json:"date"`
	Username  string `json:"username,omitempty"` // the name by which everybody finds a public channel; "" = the channel is private
	// AutoDelete is how long a new message stays in the channel; 0 = forever. A change does not
	// affect messages that were posted before.
	AutoDelete jsonDuration `json:"auto_delete,omitempty"`
	Pinned     []int32      `json:"pinned,omitempty"`  // ids of the posts that are pinned or once were
	Deleted    bool         `json:"deleted,omitempty"` // the channel has no members, and only its id stays known
	Block      channelBlock `json:"block,omitzero"`
}

func (c channel) view(id int64) channelView {
	return channelView{
		ID: id, Peer: -1000000000000 - id, Title: c.Title, Owner: c.Owner, Kind: c.Kind,
		Username: c.Username, Protected: c.Protected, AutoDelete: c.AutoDelete,
	}
}

func (w *world) isSupergroup(id int64) bool { return w.db.channels.rows[id].Kind == kindSupergroup }

// channelRequest is the body of POST /channels.
type channelRequest struct {
	Title     string `json:"title"`
	Owner     int64  `json:"owner"` // 0 = the owner of the storage channel
	Kind      string `json:"kind"`
	Protected bool   `json:"protected"`
}

// addChannel creates a channel whose only member is its owner.
func (w *world) addChannel(r channelRequest) (view channelView, err error) {
	err = w.change(func() error {
		c := channel{
			Title: r.Title, Owner: cmp.Or(r.Owner, w.owner(channelID)), Kind: cmp.Or(r.Kind, kindChannel),
			Protected: r.Protected, Date: w.now().Unix(),
		}
		switch {
		case c.Title == "":
			return invalid("the channel's title must not be empty")
		case c.Kind != kindChannel && c.Kind != kindSupergroup:
			return invalid("the channel's kind must be channel or supergroup, not %q", c.Kind)
		case w.db.users.rows[c.Owner].ID == 0:
			return notFound("user")
		}
		id := int64(channelID)
		for w.idTaken(id) {
			id = channelID + w.next("channel")
		}
		w.db.channels.put(id, c)
		w.db.boxes.put(id, messageBox{PTS: 1})
		view = c.view(id)
		return nil
	})
	return view, err
}

// hasChannel reports whether a channel exists and is not deleted.
func (w *world) hasChannel(id int64) bool { return w.isChannel(id) && !w.db.channels.rows[id].Deleted }

// deleteChannel deletes a channel. The bots get no update, because Telegram promises none.
func (w *world) deleteChannel(id int64) error {
	return w.change(func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		c := w.db.channels.rows[id]
		c.Deleted = true
		w.db.channels.put(id, c)
		return nil
	})
}

func (w *world) channels() []channelView {
	w.mu.Lock()
	defer w.mu.Unlock()
	list := []channelView{}
	for _, id := range slices.SortedFunc(maps.Keys(w.db.channels.rows), cmp.Compare) {
		if w.hasChannel(id) {
			list = append(list, w.db.channels.rows[id].view(id))
		}
	}
	return list
}

// channelPatch has the fields of the channel that PATCH /channels/{id} can change.
type channelPatch struct {
	Title      string       `json:"title"`
	Protected  bool         `json:"protected"`
	AutoDelete jsonDuration `json:"auto_delete"`
	Username   string       `json:"username"`
}

// changeChannel changes the channel's settings by a JSON object, in which null stands for the
// default value.
func (w *world) changeChannel(id int64, patch []byte) (channelView, error) {
	var c channel
	err := w.change(func() error {
		var ok bool
		if c, ok = w.db.channels.rows[id]; !ok || c.Deleted {
			return notFound("channel")
		}
		p, err := merge(channelPatch{c.Title, c.Protected, c.AutoDelete, c.Username}, channelPatch{Title: channelTitle}, patch)
		if err != nil {
			return err
		}
		if p.Title == "" {
			return invalid("the channel's title must not be empty")
		}
		if p.AutoDelete < 0 || time.Duration(p.AutoDelete)%time.Second != 0 {
			return invalid("the channel's auto_delete must be 0s or a positive duration of whole seconds")
		}
		c.Title, c.Protected, c.AutoDelete, c.Username = p.Title, p.Protected, p.AutoDelete, p.Username
		w.db.channels.put(id, c)
		return nil
	})
	return c.view(id), err
}

// posts returns up to limit messages of the channel, oldest first. It returns only messages whose
// id is higher than the parameter after.
func (w *world) posts(id int64, after int32, limit int) (channelPage, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.hasChannel(id) {
		return channelPage{}, notFound("channel")
	}
	p := channelPage{Messages: []postView{}, LastID: w.db.boxes.rows[id].Last}
	for n := max(after, 0) + 1; n <= p.LastID && len(p.Messages) < limit; n++ {
		if m, ok := w.find(id, n); ok {
			p.Messages = append(p.Messages, w.postView(m))
		}
	}
	return p, nil
}

func (w *world) postView(m chatMessage) postView {
	return postView{messageView: w.view(m), PostedBy: m.From, Random: m.Random, ForwardHeader: m.Origin != nil, Pinned: m.Pinned, PinOf: m.PinOf}
}

// post sends files, albums or texts to a channel as the channel's owner. If one of them is invalid, none is sent.
func (w *world) post(id int64, items []item, options ...changeOption) ([]postView, error) {
	if len(items) == 0 || len(items) > 1000 {
		return nil, invalid("one call can post 1 to 1000 items, not %d", len(items))
	}
	check := func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		return nil
	}
	drafts, err := w.prepareDrafts(check, func() ([]draft, error) { return w.postDrafts(items) })
	if err != nil {
		return nil, err
	}
	var list []postView
	err = w.change(func() error {
		if err := check(); err != nil {
			return err
		}
		for _, m := range w.storeDrafts(drafts) {
			list = append(list, w.postView(w.add(id, m, 0)))
		}
		return nil
	}, options...)
	return list, err
}

// deletePost deletes a message of the channel as the channel's owner.
func (w *world) deletePost(id int64, m int32, options ...changeOption) error {
	return w.change(func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		if w.remove(id, []int32{m}, 0) == 0 {
			return notFound("message")
		}
		return nil
	}, options...)
}
