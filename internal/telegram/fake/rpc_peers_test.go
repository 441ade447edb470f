package fake

import (
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func TestResolveUsername(t *testing.T) {
	b := newTestWorld(t, Options{})
	someone := must(b.addUser(user{FirstName: "A", Username: "Anna_B"}))(t)
	for name, want := range map[string]int64{"anna_b": someone.ID, b.bots()[1].Username: otherBot} {
		p := must(do[*tg.ContactsResolvedPeer](b, mainBot, 2, &tg.ContactsResolveUsernameRequest{Username: name}))(t)
		if got := p.Peer.(*tg.PeerUser).UserID; got != want {
			t.Errorf("the username %s belongs to account %d, want %d", name, got, want)
		}
		u := p.Users[0].(*tg.User)
		list := must(do[*tg.UserClassVector](b, mainBot, 2, &tg.UsersGetUsersRequest{ID: []tg.InputUserClass{u.AsInput()}}))(t)
		if len(list.Elems) != 1 || list.Elems[0].GetID() != want {
			t.Errorf("users.getUsers with the access hash from resolving %s returned %v, want the same account", name, list.Elems)
		}
	}
	for name, want := range map[string]string{"nobody": "USERNAME_NOT_OCCUPIED", "": "USERNAME_INVALID", "@anna_b": "USERNAME_INVALID"} {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.ContactsResolveUsernameRequest{Username: name})
		refused(t, err, 400, want)
	}
}
