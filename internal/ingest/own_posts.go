package ingest

import (
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The first lines of the posts of package backup. Later versions must recognize them, so they must not change.
const (
	BackupHeading     = "TelePlay backup. Do not delete this post."
	BackupListHeading = "TelePlay's list of backups. Do not delete or unpin this post."
)

// IsOwnPost reports whether the text of a post in the storage channel says that TelePlay has made it. The first
// versions wrote nothing under a file that was sent to the bot, so only the catalog knows those posts.
func IsOwnPost(p teleplay.Post) bool {
	_, hasNote := p.Note()
	heading, _, _ := strings.Cut(p.Text, "\n")
	return hasNote || p.Uploader() != 0 || heading == BackupHeading || heading == BackupListHeading || heading == teleplay.LiveCheckHeading
}
