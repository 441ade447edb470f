package ingest

import (
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// NearbyPosts is how many posts on each side of a post can change how ReadPost reads it. One announcement can stand
// before all episodes of a season.
const NearbyPosts = 40

// ReadPost returns the Upload.ReadsAs of the file in the post u. nearby has the posts around u in the order of their ids, and
// may include u. folder is the name of the channel's folder, or "".
func ReadPost(u teleplay.Update, nearby []teleplay.Update, folder string) (readsAs string) {
	line := captionTitle(u.Text)
	if r := title.Read(line); u.Media == nil || fileKind(u.Media) != teleplay.Video || !r.YearInBrackets && r.Form < title.EpisodeWord {
		return ""
	}
	ext := extensionOf(FileName(u))
	return TruncateName(line+ext, ext)
}
