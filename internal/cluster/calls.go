package cluster

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// A Call is a typed RPC between nodes. The string is the RPC's name. Request and response are sent as JSON, except for None and []byte.
// To add a call, declare it in the file of the feature that uses it, and register its handler in that feature's constructor.
type Call[Request, Response any] string

// None is an empty request or response. A call whose request is None can arrive twice, so its handler must be idempotent.
type None struct{}

// A Registry is where the handler of a call is registered: the Cluster if every node answers the call, LeaderCalls if only the leader does.
type Registry interface {
	register(name string, h peer.CallHandler)
}

// LeaderCalls has the handlers that a node uses only while it leads; see Cluster.SetLeading.
type LeaderCalls map[string]peer.CallHandler

var (
	// ErrStarting is the answer of a node that has not registered the handler for a request yet.
	ErrStarting = wording.Fail(teleplay.ErrUnavailable, "busy", texts.New("This node is starting.")).After(time.Second)
	// ErrNotLeading is the answer of a follower to a call that only the leader handles.
	ErrNotLeading = wording.Fail(teleplay.ErrUnavailable, "no_leader", texts.New("This node does not lead."))
)

// Handle registers the handler of a call, replacing any earlier handler. The handler's "from" argument is the calling node's id, or "" for a local call.
func (name Call[Request, Response]) Handle(r Registry, handle func(ctx context.Context, from string, q Request) (Response, error)) {
	r.register(string(name), func(ctx context.Context, key [32]byte, body []byte) ([]byte, error) {
		request, err := decode[Request](body)
		if err != nil {
			return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body is not a valid request for the call "+string(name)+".")
		}
		from := ""
		if key != [32]byte{} {
			from = string(ring.Fingerprint(key).ID())
		}
		response, err := handle(ctx, from, request)
		if err != nil {
			return nil, err
		}
		return encode(response)
	})
}

// Send sends the call to another node, and returns its response.
func (name Call[Request, Response]) Send(ctx context.Context, c *Cluster, node string, q Request) (Response, error) {
	return name.exchange(q, func(body []byte) ([]byte, error) { return c.Wire.Call(ctx, node, string(name), body) })
}

// AskLeader sends the call to the leader, or handles it locally if this node leads. It fails with ErrNotLeading if no node leads.
func (name Call[Request, Response]) AskLeader(ctx context.Context, c *Cluster, q Request) (response Response, err error) {
	if calls := c.handlers.leader.Load(); calls != nil {
		return name.exchange(q, func(body []byte) ([]byte, error) { return (*calls)[string(name)](ctx, [32]byte{}, body) })
	}
	if leader, ok := c.Leader(); ok && leader != c.Self {
		return name.Send(ctx, c, leader, q)
	}
	return response, ErrNotLeading
}

func (Call[Request, Response]) exchange(q Request, send func([]byte) ([]byte, error)) (response Response, err error) {
	body, err := encode(q)
	if err == nil {
		body, err = send(body)
	}
	if err != nil {
		return response, err
	}
	return decode[Response](body)
}

func encode(v any) ([]byte, error) {
	switch v := v.(type) {
	case None:
		return nil, nil
	case []byte:
		return v, nil
	}
	return json.Marshal(v)
}

func decode[T any](body []byte) (v T, err error) {
	switch into := any(&v).(type) {
	case *None:
	case *[]byte:
		*into = body
	default:
		err = json.Unmarshal(body, into)
	}
	return v, err
}

// callEach runs call() for all these nodes in parallel, and returns when all calls have ended or timed out.
func callEach(ctx context.Context, nodes []string, timeout time.Duration, call func(ctx context.Context, node string)) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, node := range nodes {
		calls.Go(func() { call(ctx, node) })
	}
	calls.Wait()
}
