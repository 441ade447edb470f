package fake

import (
	"math"
	"net/http"
)

// maxItems is how many items one control API call can post to a channel.
const maxItems = 1000

// changeInChannel returns an action that passes the channel's id from the request's path and the query parameter silent to f.
func changeInChannel(f func(r *http.Request, id int64, option changeOption) (any, error)) action {
	return withID("channel", func(r *http.Request, id int64) (any, error) {
		q, option := parseQuery(r), announced
		if silent := q.flag("silent"); silent != nil && *silent {
			option = silently
		}
		if q.err != nil {
			return nil, q.err
		}
		return f(r, id, option)
	})
}

// channelRoutes adds the control API calls that create and delete a channel, change its settings, and
// list, post, edit and delete its messages.
func (s *Server) channelRoutes(mux *http.ServeMux) {
	const channel = "/v1/channels/{channel}"
	mux.Handle("POST /v1/channels", s.created(withBody(s.world.addChannel)))
	mux.Handle("PATCH "+channel, s.ok(withIDAndPatch("channel", s.world.changeChannel)))
	mux.Handle("DELETE "+channel, s.ok(changeInChannel(func(_ *http.Request, id int64, _ changeOption) (any, error) {
		return empty{}, s.world.deleteChannel(id)
	})))
	mux.Handle("PUT "+channel+"/block", s.ok(changeInChannel(func(r *http.Request, id int64, _ changeOption) (any, error) {
		b, err := decodeBody[channelBlock](r)
		if err != nil {
			return nil, err
		}
		return empty{}, s.world.blockChannel(id, b)
	})))
	mux.Handle("DELETE "+channel+"/block", s.ok(changeInChannel(func(_ *http.Request, id int64, _ changeOption) (any, error) {
		return empty{}, s.world.setBlock(id, channelBlock{})
	})))
	mux.Handle("GET "+channel+"/messages", s.ok(withID("channel", func(r *http.Request, id int64) (any, error) {
		q := parseQuery(r)
		after, limit := q.number("after", 0, 0, math.MaxInt32), q.limit()
		if err := q.check(); err != nil {
			return nil, err
		}
		return s.world.posts(id, int32(after), limit)
	})))
	mux.Handle("POST "+channel+"/messages", s.created(changeInChannel(func(r *http.Request, id int64, option changeOption) (any, error) {
		list, err := decodeBody[struct {
			Items []item `json:"items"`
		}](r)
		if err != nil {
			return nil, err
		}
		if len(list.Items) == 0 || len(list.Items) > maxItems {
			return nil, invalid("the field items must have 1 to %d entries", maxItems)
		}
		made, err := s.world.post(id, list.Items, option)
		return jsonObject{"messages": made}, err
	})))
	mux.Handle("PATCH "+channel+"/messages/{message}", s.ok(changeInChannel(func(r *http.Request, id int64, option changeOption) (any, error) {
		message, err := pathMessageID(r)
		if err != nil {
			return nil, err
		}
		change, err := decodeBody[postPatch](r)
		if err != nil {
			return nil, err
		}
		return s.world.editPost(id, message, change, option)
	})))
	mux.Handle("DELETE "+channel+"/messages/{message}", s.ok(changeInChannel(func(r *http.Request, id int64, option changeOption) (any, error) {
		message, err := pathMessageID(r)
		if err != nil {
			return nil, err
		}
		return empty{}, s.world.deletePost(id, message, option)
	})))
}
