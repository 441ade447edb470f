package bot

import (
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// recentMessages has the last messages of each chat, because a text or a poster can name the files that follow it. It is
// only in memory: after a restart, a file is read without the messages before it.
type recentMessages map[int64]*recentChat

type recentChat struct {
	messages []teleplay.Update // in their order
	files    map[int32]int32   // by message: the ids of pictures and documents, which may belong to a later video
}

func (r recentMessages) add(u teleplay.Update) {
	if u.Message == 0 || u.Edited || (u.Media == nil && isCommandOrCode(u.Text)) {
		return
	}
	maps.DeleteFunc(r, func(_ int64, c *recentChat) bool {
		return u.Date.Sub(c.messages[len(c.messages)-1].Date) > ingest.MaxChatPause
	})
	c := r[u.From.ID]
	if c == nil {
		c = &recentChat{files: map[int32]int32{}}
		r[u.From.ID] = c
	} else if u.Message <= c.messages[len(c.messages)-1].Message {
		return
	}
	if c.messages = append(c.messages, u); len(c.messages) > 2*ingest.NearbyPosts {
		delete(c.files, c.messages[0].Message)
		c.messages = slices.Delete(c.messages, 0, 1)
	}
}

// addAlbum adds the other files of the album of u before their turn, because any of them can have its caption.
func (r recentMessages) addAlbum(u teleplay.Update, waiting []teleplay.Update) {
	for _, other := range waiting {
		if other.Album == u.Album && other.From.ID == u.From.ID {
			r.add(other)
		}
	}
}

// read returns the Upload.ReadsAs of the file in u.
func (r recentMessages) read(u teleplay.Update) string {
	if c := r[u.From.ID]; c != nil {
		return ingest.ReadMessage(u, c.messages)
	}
	return ingest.ReadMessage(u, nil)
}

// readEarlierFiles is called after the file f of the message u was added. Only a video shows that the files before it
// are its poster, its subtitles or its NFO file.
func (b *Bot) readEarlierFiles(ctx context.Context, u teleplay.Update, f teleplay.File) {
	c := b.recent[u.From.ID]
	if c == nil || !slices.ContainsFunc(c.messages, func(o teleplay.Update) bool { return o.Message == u.Message }) {
		return
	}
	if f.Kind != teleplay.Video {
		c.files[u.Message] = f.ID
		return
	}
	for _, earlier := range c.messages {
		file := c.files[earlier.Message]
		if file == 0 {
			continue
		}
		readsAs := b.recent.read(earlier)
		if readsAs == "" {
			continue
		}
		if err := b.o.Catalog.SetReadsAs(ctx, file, readsAs); err != nil {
			b.o.Log.Warn("could not give a film the file that was sent before it", "file", file, "err", err)
			return
		}
		delete(c.files, earlier.Message)
	}
}
