package convert

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// claimWait limits the wait for the nodes' claims, which a frozen node never sends.
	claimWait = 2 * time.Second
	// silentTime is how long a node that has not answered is tried last. By then gossip has found out whether it is dead.
	silentTime = 20 * time.Second
)

// Get answers a request on this node or on another one. Response.Body can be read until ctx ends. It fails if
// its node dies: the rest cannot come from another node, whose bytes may differ.
func (s *Service) Get(ctx context.Context, r Request) (_ Response, failure error) {
	asked := time.Now()
	nodes, err := s.choose(ctx, r)
	if err != nil {
		return Response{}, err
	}
	for _, n := range nodes {
		var response Response
		if n.ID == "" {
			response, err = s.answer(ctx, r, asked)
		} else {
			response, err = s.send(ctx, n.ID, message{Action: actionGet, Request: r, Age: time.Since(asked)})
		}
		switch {
		case HasCode(err, errAbandoned):
			return Response{}, wording.Reword(ErrBusy, wording.OfError(errAbandoned)).After(time.Second)
		case !isNodesFault(err):
			return response, err
		case failure == nil || failure == errSilent || HasCode(err, ErrOutputChanged): // the player can cure this one
			failure = err
		}
	}
	return Response{}, failure
}

// choose returns the nodes that can answer a request, in the order in which to try them. A node that has no room
// or is draining refuses a new job by itself.
// The node that has the job comes first; see converters for the order of the others.
func (s *Service) choose(ctx context.Context, r Request) ([]Node, error) {
	if r.Kind.isPhoto() {
		if nodes := s.photoNodes(); len(nodes) > 0 {
			return nodes, nil
		}
		return nil, errNoVips
	}
	nodes := s.converters(s.o.Site)
	if len(nodes) == 0 {
		return nil, ErrNoConverter
	}
	if nodes = slices.DeleteFunc(nodes, func(n Node) bool { return !n.does(r) }); len(nodes) == 0 {
		return nil, errNoEncoder
	}
	if needsMP3 := r.Version.Song.Codec == "mp3" || r.Version.Sound == playback.MP3; needsMP3 {
		slices.SortStableFunc(nodes, func(a, b Node) int { return trueFirst(a.MP3, b.MP3) })
	}
	var claims map[string]claim
	if r.Kind.hasJob() && len(nodes) > 1 {
		claims = s.claims(ctx, r, nodes)
	}
	silent := s.silent.All()
	slices.SortStableFunc(nodes, func(a, b Node) int {
		return cmp.Or(cmp.Compare(claims[b.ID], claims[a.ID]), trueFirst(!silent[a.ID], !silent[b.ID]), trueFirst(!a.Draining, !b.Draining))
	})
	return nodes, nil
}

// claims asks the nodes at the site of the first one whether they have the job of a request. That takes one round
// trip, and no node needs to remember where the jobs of others are.
func (s *Service) claims(ctx context.Context, r Request, nodes []Node) map[string]claim {
	claims, silent := map[string]claim{"": s.jobs.claim(r)}, s.silent.All()
	if claims[""] == hasViewer {
		return claims
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer time.AfterFunc(claimWait, func() { cancel(errSilent) }).Stop()
	var mu sync.Mutex
	var calls sync.WaitGroup
	for _, n := range nodes {
		if n.ID == "" || n.Site != nodes[0].Site || silent[n.ID] {
			continue
		}
		calls.Go(func() {
			c := s.askClaim(ctx, n.ID, r)
			mu.Lock()
			defer mu.Unlock()
			claims[n.ID] = c
		})
	}
	calls.Wait()
	return claims
}

// Leave removes a viewer from its jobs on all nodes. It returns when the processes that only this viewer has
// needed have ended, or after a few seconds.
func (s *Service) Leave(viewer string) {
	ctx, cancel := context.WithTimeout(context.Background(), leaveWait)
	defer cancel()
	var calls sync.WaitGroup
	defer calls.Wait()
	for _, n := range s.converters(s.o.Site) {
		calls.Go(func() {
			if n.ID == "" {
				s.jobs.leave(ctx, viewer)
			} else if response, err := s.send(ctx, n.ID, message{Action: actionLeave, Request: Request{Viewer: viewer}}); err == nil {
				_ = response.Body.Close()
			}
		})
	}
}
