package shapes

import (
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Apps never see the number of a post, which may be negative.
func TestOnlyAttachedFilesShowTheirMessage(t *testing.T) {
	for _, row := range []struct {
		file teleplay.File
		want int32
	}{
		{teleplay.File{Message: 57}, 0},
		{teleplay.File{Message: -9, Address: posts.Address{Channel: -1002000000001, Message: 57, Tag: 3}}, 0},
		{teleplay.File{Message: -9, Address: posts.Address{Channel: -1002000000001, Message: 57, Tag: 3, Attached: true}}, 57},
	} {
		got := Maker{}.File(row.file)
		if got.ChannelMessageID != row.want || got.Attached != row.file.Address.Attached {
			t.Errorf("%+v: got the message %d and attached = %t, want the message %d", row.file.Address, got.ChannelMessageID, got.Attached, row.want)
		}
	}
}
