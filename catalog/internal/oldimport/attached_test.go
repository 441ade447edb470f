package oldimport_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The old library shows that a post is the bot's, so the imported file takes the place of the attached one.
func TestImportOverAttachedPost(t *testing.T) { catalogtest.Run(t, testImportOverAttachedPost) }

func testImportOverAttachedPost(t *testing.T, tc *catalogtest.Catalog) {
	check.OK(t, tc.Bind(t.Context(), 7, catalogtest.ForeignChannel, nil))
	c := tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(101, "attached", 5))
	importLibrary(t, tc, oldSQLite(t))
	c.Post(catalogtest.ChannelPost(101, "attached", 5))
	c.Want()
	c.Detach()
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM files WHERE channel_message_id = 101`), int32(1))
	check.Equal(t, len(check.Must(tc.ChannelDeletes(t.Context(), 9))(t)), 0)
}
