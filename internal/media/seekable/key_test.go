package seekable

import (
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestAReplacedPieceChangesTheKey(t *testing.T) {
	joined := func(tag uint16) Key {
		return KeyOf(teleplay.File{}.WithSegments([]teleplay.Segment{{Message: 1, Size: 5}, {Message: -2, Size: 5, Address: posts.Address{Tag: tag}}}))
	}
	if first := joined(1); first != joined(1) || first == joined(2) {
		t.Errorf("the keys are %v and %v", first, joined(2))
	}
}
