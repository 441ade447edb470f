package simulated_test

import (
	"database/sql"
	"fmt"
	"slices"
	"time"
)

// These actions are about the posts that people make themselves, and about attaching their channels.

// lifeChannel is a channel that an adult administers.
type lifeChannel struct {
	id, peer   int64 // its id for the fake's control API, and for the node
	owner      *adult
	posts      []*lifePost
	attached   expected[bool]
	attachment int32 // 0 = it is not attached
	folder     int32
	readable   bool // it is attached, and its owner may still add to its folder
	deleted    bool
	blocked    bool // by Telegram
	silent     bool // Telegram loses its updates
	long       bool // it has thousands of deleted posts, so a scan takes a while
}

// lifePost is a post with a film, a piece of one, or a poster.
type lifePost struct {
	sentMessage
	channel *lifeChannel
	content *content
	whole   *content // the film of which it was posted as a piece, or nil
	caption string
	deleted bool
	hadFile bool // since its channel was attached; people may have deleted that file
}

// followTime is how long the node has for a change that Telegram reports, and silentTime for one that it does not.
const followTime, silentTime = 5 * time.Second, 70 * time.Second

func (c *lifeChannel) messages() string { return fmt.Sprintf("/channels/%d/messages", c.id) }
func (p *lifePost) path() string        { return fmt.Sprint(p.channel.messages(), "/", p.ID) }
func (p *lifePost) String() string      { return fmt.Sprintf("post %d of channel %d", p.ID, p.channel.id) }

func (c *lifeChannel) isLost() bool { return c.deleted || c.blocked }

// isClosed reports whether the node cannot or may not read the channel.
func (c *lifeChannel) isClosed() bool { return c.isLost() || (c.attachment != 0 && !c.readable) }

// scanTime is how long the node has to read all channels.
func (h *household) scanTime() time.Duration {
	return followTime + time.Duration(len(where(h.channels, func(c *lifeChannel) bool { return c.long })))*30*time.Second
}

// addChannels gives each adult a channel with the bot.
func (h *household) addChannels() {
	for _, a := range h.adults {
		h.channels = append(h.channels, h.newChannel(a, fmt.Sprint("Cinema ", a.person)))
	}
}

func (h *household) newChannel(a *adult, title string) *lifeChannel {
	var made struct {
		ID   int64
		Peer int64 `json:"peer_id"`
	}
	h.control("POST", "/channels", map[string]any{"title": title, "owner": h.info.Users[a.person].ID}, &made)
	h.control("PUT", fmt.Sprintf("/channels/%d/members/%d?silent=true", made.ID, h.info.Bots[0].ID), map[string]any{"role": "admin"}, nil)
	return &lifeChannel{id: made.ID, peer: made.Peer, owner: a}
}

// readChannels compares the attachments with what people expect. One may end with its folder.
func (h *household) readChannels() {
	for _, c := range h.channels {
		before := c.attachment
		c.attachment = 0
		if h.inside(c.folder, 0) == nowhere && before != 0 {
			c.attached.allow(false)
			for _, f := range where(h.files, func(f *lifeFile) bool { return f.post != nil && f.post.channel == c && f.trashed && !f.atHome }) {
				f.spot.allow(nowhere)
			}
		}
		h.eachRow(fmt.Sprint(`SELECT id, coalesce(folder_id, 0) FROM attached_channels WHERE channel = `, c.peer), func(rows *sql.Rows) {
			h.must(rows.Scan(&c.attachment, &c.folder))
		})
		c.attached.compare(h, fmt.Sprint("the attachment of channel ", c.id), c.attachment != 0)
		h.expectedOf(c.folder).ofChannel = c
		folder := h.folders[c.folder]
		c.readable = c.attachment != 0 && !c.isLost() && (folder.user == c.owner.user || (!folder.trashed && h.seesFolder(c.owner, c.folder)))
		if before != 0 && c.attachment == 0 {
			h.forgetChannel(c)
		}
	}
}

// forgetChannel lets the deleted files of a channel return, with their ages, when it is attached again.
func (h *household) forgetChannel(c *lifeChannel) {
	for _, p := range c.posts {
		p.hadFile = false
	}
}

func (h *household) filesOf(p *lifePost) []*lifeFile {
	return where(h.files, func(f *lifeFile) bool { return f.exists && f.post == p })
}

func attachChannel(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.attachment == 0 && !c.isLost() }))
	if ok {
		h.attach(a, c)
	}
	return ok
}

func (h *household) attach(a *adult, c *lifeChannel) {
	for len(c.posts) < 2 {
		h.addPost(c)
	}
	if h.oneIn(4) {
		h.addPieces(c, "")
	}
	if !c.long && h.oneIn(3) {
		c.long = true
		h.control("POST", fmt.Sprintf("/channels/%d/skip", c.id), map[string]any{"last_id": 2000}, nil)
		h.addPost(c)
	}
	parent, _ := h.pickFolder(func(f lifeFolder) bool { return f.user == a.user && !f.trashed && f.parent == 0 })
	h.say(a, "attaches channel %d in %v", c.id, parent)
	if status, _ := h.request(h.adults[1-a.person].token, "POST", "/api/channels", map[string]any{"channel_id": c.peer}); status != 403 {
		h.t.Errorf("the other adult attaches it with the status %d, want 403", status)
	}
	h.call(a.token, "POST", "/api/channels", map[string]any{"channel_id": c.peer, "parent_id": parent.id}, nil)
	if c.attached.set(true); c.long {
		h.meanwhile(inScan)
	}
	h.wait(h.scanTime())
}

func detachChannel(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.attachment != 0 }))
	if ok {
		h.detach(a, c)
	}
	return ok
}

func (h *household) detach(a *adult, c *lifeChannel) {
	h.say(a, "detaches channel %d", c.id)
	files := where(h.files, func(f *lifeFile) bool { return f.exists && f.post != nil && f.post.channel == c })
	h.doubtLinks(func(l *lifeLink) bool { return slices.Contains(files, l.file) })
	h.call(a.token, "DELETE", fmt.Sprint("/api/channels/", c.attachment), nil, nil)
	c.attached.set(false)
	var recovered int32
	h.eachRow(fmt.Sprint(`SELECT id FROM folders WHERE name = 'Recovered' AND parent_id IS NULL AND deleted_at IS NULL AND user_id = `, a.user),
		func(rows *sql.Rows) { h.must(rows.Scan(&recovered)) })
	for _, f := range files {
		if f.user == a.user && !f.trashed {
			f.spot.set(lifeSpot{user: a.user, folder: recovered})
		}
		switch f.unchecked = false; {
		case f.isLastCopy(), f.atHome && f.user != a.user:
		case f.inTelegram() && (f.user == a.user || !h.mayBeKept()):
			f.spot.set(nowhere)
		default: // it stays if a cache has all of it
			f.spot.allow(nowhere)
		}
	}
}

// changeChannel makes a call of the fake, sometimes without an update, and gives the node the time to follow.
func (h *household) changeChannel(c *lifeChannel, method, path string, body, into any) {
	wait := followTime
	if c.readable && (method == "DELETE" || c.silent || h.oneIn(8)) { // Telegram reports only some deletions
		h.say(c.owner, "does so without an update")
		path, wait = path+"?silent=true", silentTime
	}
	h.control(method, path, body, into)
	if c.readable {
		h.wait(wait)
	}
}

// newMedia gives a post a new content, and returns it for the fake.
func (h *household) newMedia(p *lifePost) map[string]any {
	p.content = h.newVideo(nil, 30_000)
	p.content.postedIn = p
	return h.documentOf(p.content, fmt.Sprint(len(p.content.bytes), ".mkv"))
}

func (h *household) newCaption(p *lifePost) string {
	n := h.next()
	p.caption = fmt.Sprintf("🎬 Title: Meadow%c%c\n📅 Year: 2001", 'a'+n/26%26, 'a'+n%26)
	return p.caption
}

func (h *household) addPost(c *lifeChannel) {
	if h.oneIn(3) {
		h.addPoster(c)
	}
	p := &lifePost{channel: c}
	h.say(c.owner, "posts a film in channel %d", c.id)
	h.newCaption(p)
	h.post(p, h.newMedia(p))
}

func postFilm(h *household, a *adult) bool {
	c, _ := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && !c.isLost() }))
	h.addPost(c)
	return true
}

// postWhileDifferencesFail promises that new posts arrive while Telegram refuses a channel's differences, also after a lost update.
func postWhileDifferencesFail(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.readable }))
	if !ok {
		return false
	}
	h.say(a, "finds that the differences of channel %d fail for a while", c.id)
	repair := h.breakDifferences(c.peer)
	c.silent = true
	h.addPost(c)
	c.silent = false
	h.addPost(c)
	h.wait(h.scanTime())
	h.observe()
	eachPostIsOneFile(h)
	repair()
	h.wait(silentTime + h.scanTime()) // a scan may follow
	return true
}

// peoplesPostsStayUntouched: the node neither changes nor deletes them, and posts only in the storage channel.
func peoplesPostsStayUntouched(h *household) {
	for i, c := range h.channels {
		if c.isLost() {
			continue
		}
		captions := h.textsOf(c)
		posts := where(c.posts, func(p *lifePost) bool { return !p.deleted })
		for _, p := range where(posts, func(p *lifePost) bool { return captions[p.sentMessage] != p.caption }) {
			h.t.Errorf("the node has changed or deleted %v", p)
		}
		if i > 0 && len(captions) > len(posts) {
			h.t.Errorf("the node has posted in channel %d", c.id)
		}
	}
}

// eachPostIsOneFile: no post is in the library twice, and the files of an attached channel follow their posts.
func eachPostIsOneFile(h *household) {
	for _, p := range h.channels[0].posts {
		for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists && slices.Contains(f.postIDs(), p.ID) }) {
			h.t.Errorf("the node takes %v for its own, as %v", p, f)
		}
	}
	for _, c := range h.channels {
		for _, p := range c.posts {
			switch files := where(h.filesOf(p), func(f *lifeFile) bool { return f.content == p.content || !f.missing }); { // kept bytes outlive an edit
			case p.whole != nil:
			case len(files) > 1:
				h.t.Errorf("%v has the files %v", p, files)
			case !c.readable:
			case len(files) == 0:
				if !p.deleted && !p.hadFile {
					h.t.Errorf("%v is not in the library", p)
				}
			case files[0].missing != p.deleted, !p.deleted && files[0].content != p.content:
				h.t.Errorf("%v has not followed %v, which is deleted: %v", files[0], p, p.deleted)
			}
		}
	}
}
