package container_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/container"
)

func TestRestOfACutFieldIsNotTheNextField(t *testing.T) {
	f := container.Fields{Rest: []byte{1, 2, 3, 4, 5}}
	f.Bytes(8)
	if next := f.Uint32(); next != 0 || !f.Short {
		t.Errorf("the next field is %d and Short is %v, want 0 and true", next, f.Short)
	}
}
