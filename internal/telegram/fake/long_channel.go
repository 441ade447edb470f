package fake

import (
	"math"
	"net/http"
)

// readablePosts is how many of the newest ids of the channel getMessages can read. It returns older posts as
// empty messages. Telegram documents no number; this one is what its users report.
const readablePosts = 1_000_000

// isTooOld reports whether a message is a post that bots can no longer read.
func (w *world) isTooOld(boxID int64, id int32) bool {
	return w.isChannel(boxID) && id <= w.db.boxes.rows[boxID].Last-readablePosts
}

// skipRoute adds the control API call that makes the channel long.
func (s *Server) skipRoute(mux *http.ServeMux) {
	mux.Handle("POST /v1/channels/{channel}/skip", s.ok(func(r *http.Request) (any, error) {
		id, err := pathID(r, "channel")
		if err != nil {
			return nil, err
		}
		in, err := decodeBody[struct {
			LastID int32 `json:"last_id"`
		}](r)
		if err != nil {
			return nil, err
		}
		return empty{}, s.world.skipPosts(id, in.LastID)
	}))
}

// skipPosts uses up the channel's ids up to last, as if there had been so many posts.
func (w *world) skipPosts(id int64, last int32) error {
	return w.change(func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		b := w.db.boxes.rows[id]
		if last <= b.Last || last > math.MaxInt32/2 {
			return invalid("the field last_id must be from %d to %d", b.Last+1, math.MaxInt32/2)
		}
		b.PTS += int(last - b.Last)
		b.Last, b.Floor = last, b.PTS
		w.db.boxes.put(id, b)
		return nil
	})
}
