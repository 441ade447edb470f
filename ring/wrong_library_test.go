package ring

import (
	"testing"

	"github.com/teleplay/teleplay"
)

func TestNodeOfAnotherLibraryGetsNoChunks(t *testing.T) {
	identity, err := TemporaryIdentity()
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Options{Identity: identity, MayLead: true})
	if err != nil {
		t.Fatal(err)
	}
	r.SetWeight(3)
	for _, wrong := range []bool{true, false} {
		r.SetWrongLibrary(wrong)
		r.rebuild()
		if m, _ := decodeMeta(identity.ID(), r.members.byID[identity.ID()].meta.encode()); m.wrongLibrary != wrong || (m.weight == 0) != wrong {
			t.Errorf("with wrong = %t the node announces %+v", wrong, m)
		}
		id := teleplay.ChunkID{Message: 1}
		if owner, list := r.Snapshot().Owners(id).Owner, r.Downloaders(id); (owner == "") != wrong || (len(list) == 0) != wrong {
			t.Errorf("with wrong = %t the owner is %q, and the downloaders are %v", wrong, owner, list)
		}
	}
}
