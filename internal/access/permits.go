package access

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// permit is what allows a request to continue. When any part of it ends, the request is stopped.
// The expiry of a token or ticket is not such an end, because a film may last longer.
type permit struct {
	user    teleplay.User
	tokenID int32 // as in Viewer; 0 = the request continues when its login session ends
	uses    []use
	stop    func()
}

// Watch calls stop when a viewer may no longer read one of the files, maybe more than once, until remove is
// called. It fails if the viewer's login has ended already. The caller has just checked the files.
func (c *Checker) Watch(v Viewer, stop func(), files ...teleplay.File) (remove func(), err error) {
	p := &permit{user: v.User, tokenID: v.tokenID(), stop: stop}
	for _, f := range files {
		u := v.use(f)
		p.uses = append(p.uses, u)
		c.answers.need(u, c.o.Now())
	}
	remove = c.watched.add(p)
	if err := c.checkPermit(p); err != nil { // this check must follow add, because stopRefused stops only the requests that are registered
		remove()
		return nil, err
	}
	return remove, nil
}

// CheckAgain fails if a viewer may no longer read a file that was checked a while ago. IsUseEnded is true for its errors.
func (c *Checker) CheckAgain(ctx context.Context, v Viewer, f teleplay.File) error {
	return c.checkUse(ctx, v.use(f), time.Time{}, f.Share, true)
}

// HasJustRead reports whether a viewer has recently read a file on any node, and was not refused since. Only the leader knows that.
func (c *Checker) HasJustRead(v Viewer, file int32) bool {
	s := &c.answers
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.byUse.Get(v.use(teleplay.File{ID: file}))
	return a != nil && a.end == "" && min(c.o.Now().Sub(a.needed), c.o.Now().Sub(a.asked)) < renewedFor
}

// WatchUser calls stop when a user is no longer allowed, until remove is called.
func (c *Checker) WatchUser(u teleplay.User, stop func()) (remove func()) {
	return c.watched.add(&permit{user: u, stop: stop})
}

// checkPermit returns an error if the access lists say that a permit has ended. They do not cover
// its uses; see use_answers.go.
func (c *Checker) checkPermit(p *permit) error {
	switch {
	case c.hasLostAccess(p.user):
		return errUserNotAllowed
	case c.ended.has(p.tokenID):
		return ErrSessionEnded
	}
	return nil
}

// stopRefused stops each watched request that checkPermit refuses.
func (c *Checker) stopRefused() {
	c.watched.stop(func(p *permit) bool { return c.checkPermit(p) != nil })
}

// permits has the permits of the open requests.
type permits struct{ open sync.Map } // the keys are of the type *permit

func (w *permits) add(p *permit) (remove func()) {
	w.open.Store(p, nil)
	return func() { w.open.Delete(p) }
}

func (w *permits) uses() (uses []use) {
	for p := range w.open.Range {
		uses = append(uses, p.(*permit).uses...)
	}
	return uses
}

func (w *permits) stop(hasEnded func(*permit) bool) {
	for p := range w.open.Range {
		if p := p.(*permit); hasEnded(p) {
			p.stop()
		}
	}
}
