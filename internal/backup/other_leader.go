package backup

import (
	"cmp"
	"context"
	"strings"
	"time"
)

// Each leader writes its run into the list, and writes it again whenever it finds another one there. The run
// that it finds at its start is that of its predecessor. Any later one comes from a second leader: one with a
// copy of the database, or one of an earlier generation that has not stopped yet.

// run is one term of a leader.
type run struct {
	id    string // random
	since time.Time
}

const (
	// Another leader overwrites a new run within noticeTime.
	noticeTime = 5 * checkInterval / 2
	// The other leader counts as stopped when the list has had no other run for otherLeaderGone.
	otherLeaderGone = 5 * checkInterval
)

// watchLeaders updates the status from a list that was just read, and tells the administrators about a second leader.
func (s *Scheduler) watchLeaders(ctx context.Context, l list, now time.Time) error {
	if s.signedAt.IsZero() || l.Message == 0 {
		return nil
	}
	if l.leader.id == s.own.id {
		if now.Sub(s.signedAt) >= noticeTime && now.Sub(s.otherSeen) >= otherLeaderGone {
			s.notified = false
			s.update(func(status *Status) { status.OtherLeader, status.Yielding, status.Alone = false, false, true })
		}
		return nil
	}
	s.otherSeen = now
	listed, _ := l.lineage(s.lineage.ListKey)
	yielding := listed.Generation == s.lineage.Generation && cmp.Or(l.leader.since.Compare(s.own.since), strings.Compare(l.leader.id, s.own.id)) < 0
	s.update(func(status *Status) { status.OtherLeader, status.Yielding, status.Alone = true, yielding, false })
	if s.notified {
		return nil
	}
	err := s.notify(ctx, OtherLeaderText(s.o.Node, yielding))
	s.notified = err == nil
	return err
}

// OtherLeaderText tells the operator of a node that the library has a second leader.
func OtherLeaderText(node string, yielding bool) string {
	text :=
		"Two machines run this library, each with its own database, so the two will differ. Probably it was restored or copied while the old machine still ran. "
	if yielding {
		text += "The node " + node + " has started later, so it stores no new files. "
	} else {
		text += "The node " + node + " has started first, and continues to store new files. "
	}
	return text + "Stop TelePlay on the machine that you don't need, and restart it on the other one."
}

// notify stores a notice for the administrators.
func (s *Scheduler) notify(ctx context.Context, text string) error {
	admins, err := s.o.Admins(ctx)
	if err != nil {
		return err
	}
	return s.o.Catalog.Notify(ctx, admins, text)
}
