package ring

import (
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/teleplay/teleplay/internal/sleep"
)

// droppingList drops its first update, as memberlist does if a refutation takes a higher incarnation number meanwhile.
type droppingList struct {
	members *memberTable
	own     memberlist.Node
	updates int
}

func (l *droppingList) LocalNode() *memberlist.Node { return &l.own }

func (l *droppingList) UpdateNode(time.Duration) error {
	if l.updates++; l.updates > 1 {
		l.own.Meta = l.members.ownMeta()
	}
	return nil
}

// Without its new weight, the other nodes would never give a restarted node its extents.
func TestDroppedMetaIsSentAgain(t *testing.T) {
	r := &Ring{members: newMemberTable("self", meta{weight: 3}, time.Time{}), metaChanged: make(chan struct{}, 1)}
	list := &droppingList{members: r.members}
	for sleep.Wake(r.metaChanged); len(r.metaChanged) > 0 && list.updates < 10; {
		<-r.metaChanged
		r.sendMeta(list)
	}
	if list.updates != 2 {
		t.Errorf("the meta was sent %d times, want 2", list.updates)
	}
}
