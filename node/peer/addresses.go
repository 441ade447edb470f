package peer

import (
	"encoding/json"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// postBook has the posts that a node has located. Its methods must not wait.
type postBook interface {
	Find(posts.Key) teleplay.Segment // the zero value = unknown
	Add(...teleplay.Segment)
}

// setAddress says in a request for chunks where their post is, so that the other node need not ask the leader.
func (w *Wire) setAddress(req *fasthttp.Request, key posts.Key) {
	if w.o.Posts == nil {
		return
	}
	if post := w.o.Posts.Find(key); !post.Address.IsZero() {
		text, _ := json.Marshal(post) // numbers cannot fail
		req.Header.SetBytesV(headerPost, text)
	}
}

// learnAddress remembers what setAddress has sent. It returns false if that is no address of the post with this key.
func (w *Wire) learnAddress(req *fasthttp.Request, key posts.Key) bool {
	text := req.Header.Peek(headerPost)
	if len(text) == 0 || w.o.Posts == nil {
		return true
	}
	var post teleplay.Segment
	if json.Unmarshal(text, &post) != nil || post.Key() != key || post.Address.IsZero() {
		return false
	}
	w.o.Posts.Add(post)
	return true
}
