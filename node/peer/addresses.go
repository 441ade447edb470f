package peer

import (
	"encoding/json"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// postBook has the posts that a node has located. Its methods must not wait.
type postBook interface {
	Find(posts.Key) teleplay.Segment // the zero value = unknown
	Add(...teleplay.Segment)
}

// setAddress says in a request for chunks where their post is and which document it has, so that the other node need not ask the leader.
func (w *Wire) setAddress(req *fasthttp.Request, key posts.Key) {
	if w.o.Posts == nil {
		return
	}
	if post := w.o.Posts.Find(key); !post.Address.IsZero() {
		text, _ := json.Marshal(post) // numbers cannot fail
		req.Header.SetBytesV(headerPost, text)
	} else if post.Document != 0 {
		setID(req, headerDocument, post.Document)
	}
}

// learnAddress remembers what setAddress has sent. It returns false if that is no address of the post with this key.
func (w *Wire) learnAddress(req *fasthttp.Request, key posts.Key) bool {
	if w.o.Posts == nil {
		return true
	}
	text := req.Header.Peek(headerPost)
	if len(text) == 0 {
		if document := parseID(req, headerDocument); document != 0 && document != w.o.Posts.Find(key).Document {
			w.o.Posts.Add(teleplay.Segment{Message: key.Number, Document: document})
		}
		return true
	}
	var post teleplay.Segment
	if json.Unmarshal(text, &post) != nil || post.Key() != key || post.Address.IsZero() {
		return false
	}
	w.o.Posts.Add(post)
	return true
}
