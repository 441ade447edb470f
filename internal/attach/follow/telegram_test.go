package follow_test

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// telegram is an attach.Telegram in memory. Like a bot after a restart, it remembers no flood wait for its caller.
type telegram struct {
	mu       sync.Mutex
	channels map[int64]*channel
	listener func(attach.Event)
	calls    []request
	flood    time.Duration // the next request gets this wait
	down     bool          // true = no request gets an answer
}

type request struct {
	method string
	at     time.Time
}

type channel struct {
	attach.Description
	tg     *telegram
	id     int64
	admins []int64
	noBot  bool
	silent bool
	broken map[string]error // by method
	posts  map[int32]teleplay.Update
	lastID int32
	log    []int32 // the post that each pts has changed
	oldest int32   // Changes from an earlier pts are too long
}

func (tg *telegram) set(change func()) {
	tg.mu.Lock()
	defer tg.mu.Unlock()
	change()
}

// times returns when a method was called; "" = any.
func (tg *telegram) times(method string) (at []time.Time) {
	tg.set(func() {
		for _, r := range tg.calls {
			if method == "" || r.method == method {
				at = append(at, r.at)
			}
		}
	})
	return at
}

func (tg *telegram) answer(ctx context.Context, method string, id int64, f func(*channel)) (err error) {
	var down bool
	tg.set(func() {
		tg.calls, down = append(tg.calls, request{method, time.Now()}), tg.down
		switch c := tg.channels[id]; {
		case down:
		case tg.flood > 0:
			err, tg.flood = &teleplay.Error{Kind: teleplay.ErrUnavailable, FloodWait: true, Retry: tg.flood}, 0
		case c == nil || c.noBot:
			err = attach.ErrNoAccess
		case c.broken[method] != nil:
			err = c.broken[method]
		default:
			f(c)
		}
	})
	if down {
		<-ctx.Done()
		return ctx.Err()
	}
	return err
}

func (tg *telegram) PausePosts(time.Duration) {}

func (tg *telegram) NextTurn() attach.Turn { return attach.Turn{IDs: attach.MaxIDs} }

func (tg *telegram) AwaitTurn(context.Context, int) {}

func (tg *telegram) Glance(ctx context.Context, id int64) (d attach.Description, pts int32, err error) {
	err = tg.answer(ctx, "Glance", id, func(c *channel) { d, pts = c.Description, int32(len(c.log)) })
	return d, pts, err
}

func (tg *telegram) SetStorageLoss(attach.Loss) {}

func (tg *telegram) Listen(f func(attach.Event)) { tg.listener = f }

func (tg *telegram) Describe(ctx context.Context, id int64) (d attach.Description, err error) {
	err = tg.answer(ctx, "Describe", id, func(c *channel) { d = c.Description })
	return d, err
}

func (tg *telegram) IsAdmin(ctx context.Context, id, person int64) (is bool, err error) {
	err = tg.answer(ctx, "IsAdmin", id, func(c *channel) { is = slices.Contains(c.admins, person) })
	return is, err
}

func (tg *telegram) Posts(ctx context.Context, id int64, ids []int32) (posts []teleplay.Post, pts int32, err error) {
	err = tg.answer(ctx, "Posts", id, func(c *channel) { posts, pts = c.read(ids[:min(len(ids), 200)]).Posts, int32(len(c.log)) })
	return posts, pts, err
}

func (tg *telegram) Changes(ctx context.Context, id int64, pts int32) (changes attach.Changes, err error) {
	err = tg.answer(ctx, "Changes", id, func(c *channel) {
		if pts < c.oldest {
			changes = attach.Changes{PTS: pts, TooLong: true}
			return
		}
		end := min(int(pts)+100, len(c.log))
		changes = c.read(c.log[pts:end])
		changes.PTS, changes.More = int32(end), end < len(c.log)
	})
	return changes, err
}

func (c *channel) read(ids []int32) (changes attach.Changes) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		if u, exists := c.posts[id]; exists {
			changes.Posts = append(changes.Posts, teleplay.Post{Update: u})
		} else {
			changes.Deleted = append(changes.Deleted, id)
		}
	}
	return changes
}

var postDate = time.Date(1999, 1, 1, 0, 0, 0, 0, time.UTC)

// post returns the id of the last post.
func (c *channel) post(updates ...teleplay.Update) int32 {
	for _, u := range updates {
		c.lastID++
		c.edit(c.lastID, u)
	}
	return c.lastID
}

func (c *channel) edit(id int32, u teleplay.Update) {
	u.Message, u.Date = id, postDate
	c.change(func() { c.posts[id], c.log = u, append(c.log, id) })
}

func (c *channel) delete(id int32) {
	c.change(func() {
		delete(c.posts, id)
		c.log = append(c.log, id)
	})
}

// skipTo leaves a gap up to an id.
func (c *channel) skipTo(id int32) {
	for c.lastID < id {
		c.lastID++
		c.delete(c.lastID)
	}
}

func (c *channel) change(f func()) {
	e := attach.Event{Channel: c.id}
	c.tg.set(func() {
		before := len(c.log)
		if f(); len(c.log) > before {
			e.Push = &attach.Push{After: int32(before), Changes: c.read(c.log[before:])}
			e.Push.PTS = int32(len(c.log))
		}
	})
	if !c.silent {
		c.tg.listener(e)
	}
}

// fail lets only this method fail; nil = none.
func (c *channel) fail(method string, err error) {
	c.tg.set(func() { c.broken = map[string]error{method: err} })
}

func (c *channel) addBot(person int64) {
	c.tg.listener(attach.Event{Channel: c.id, Title: c.Title, AddedBy: teleplay.Person{ID: person}})
}

// file returns a post whose document has its size as its id.
func file(name string, size int64, caption string) teleplay.Update {
	return teleplay.Update{Text: caption, Media: &teleplay.Media{Kind: teleplay.MediaDocument, FileName: name, Document: size, Size: size}}
}

func film(name string) teleplay.Update { return file(name, 1<<30, "") }
