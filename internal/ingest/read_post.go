package ingest

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/ingest/reading"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// NearbyPosts is how many posts on each side of a post can change how ReadPost reads it. One announcement can stand
// before all episodes of a season.
const NearbyPosts = 40

// ReadPost returns the Upload.ReadsAs of the file in the post u. nearby has the posts around u in the order of their ids, and
// may include u. folder is the name of the channel's folder, or "" for a message to the bot.
func ReadPost(u teleplay.Update, nearby []teleplay.Update, folder string) (readsAs string) {
	if u.Media == nil {
		return ""
	}
	channel, i := channelAround(u, nearby, folder)
	return readName(channel, i)
}

// channelAround returns the posts that count for u, and its index among them.
func channelAround(u teleplay.Update, nearby []teleplay.Update, folder string) (_ *reading.Channel, i int) {
	at, found := slices.BinarySearchFunc(nearby, u.Message, func(o teleplay.Update, id int32) int { return cmp.Compare(o.Message, id) })
	before, after := nearby[max(at-NearbyPosts, 0):at], nearby[at:]
	if found {
		after = after[1:]
	}
	all := slices.Concat(before, []teleplay.Update{u}, after[:min(len(after), NearbyPosts)])
	return &reading.Channel{
		Name:     folder,
		Posts:    all,
		Describe: func(u teleplay.Update) reading.File { return describeFile(u, all) },
	}, len(before)
}

func readName(channel *reading.Channel, i int) string {
	stem := channel.Read(i)
	if stem == "" {
		return ""
	}
	ext := channel.Describe(channel.Posts[i]).Extension
	return TruncateName(OneLine(strings.NewReplacer("/", "-", `\`, "-").Replace(stem))+ext, ext)
}

// describeFile describes the file of a post. A piece counts as the file that was split.
func describeFile(u teleplay.Update, nearby []teleplay.Update) (f reading.File) {
	sent := OneLine(path.Base(strings.ReplaceAll(u.Media.FileName, `\`, "/")))
	kind := fileKind(u.Media)
	if piece, ok := pieces.Parse(sent); ok && kind == teleplay.Document {
		if whole, _ := teleplay.KindByName(piece.Whole); whole == teleplay.Video {
			sent, kind, f.IsPiece = piece.Whole, whole, true
		}
	}
	if _, known := teleplay.KindByName(sent); known || kind == teleplay.Document {
		f.Extension = extensionOf(sent)
	}
	f.Name = strings.Trim(strings.TrimSuffix(sent, f.Extension), "./")
	f.LibraryName = func() string {
		if f.IsPiece {
			return f.Name
		}
		return strings.TrimSuffix(UploadAmong(u, teleplay.Stored{}, nearby).File.Name, f.Extension)
	}
	switch {
	case u.Media.Kind == teleplay.MediaAnimation, u.Media.Kind == teleplay.MediaVideoNote:
		f.Kind = reading.Divider
	case kind == teleplay.Video:
		f.Kind, f.Extension = reading.Video, cmp.Or(f.Extension, ".mp4")
	case kind == teleplay.Image:
		f.Kind, f.Extension = reading.Picture, cmp.Or(f.Extension, ".jpg")
	case filetype.IsSubtitle(sent), strings.EqualFold(f.Extension, ".nfo"):
		f.Kind = reading.Companion
	}
	return f
}
