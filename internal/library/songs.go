package library

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/chapters"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/works/items"
)

// songWait limits the reads for the facts of a song that is about to play, and songPageWait those for its page.
const songWait, songPageWait = 15 * time.Second, 3 * time.Second

// SongFacts is Facts for an audio file from FileToSend. Earlier releases have stored none, so it stores those that it reads.
func (l *Library) SongFacts(ctx context.Context, v access.Viewer, file teleplay.File) (facts.Facts, error) {
	ctx, cancel := context.WithTimeout(ctx, songWait)
	defer cancel()
	f := l.StoredFacts(ctx, v, file)
	if f.Container == "" {
		f = l.completed(ctx, v, file, f)
	}
	if f.Container != "" {
		return f, nil
	}
	return length.ReadSong(ctx, l.o.Streams.Seekable(ctx, file), file, l.o.Prober, false)
}

// SongDetails returns the facts for the page of one audio file that the viewer sees, with the chapters from all sources.
// It leaves out what it cannot read quickly, and does not read an attached file that nobody has played.
func (l *Library) SongDetails(ctx context.Context, v access.Viewer, file teleplay.File) facts.Facts {
	f := l.StoredFacts(ctx, v, file)
	if f.Container == "" && file.Address.Attached || !file.Missing.IsZero() || l.o.Streams.CutOff(file) {
		return f
	}
	ctx, cancel := context.WithTimeout(ctx, songPageWait)
	defer cancel()
	if f.Container == "" {
		f, _ = l.SongFacts(ctx, v, file)
	}
	if len(f.Chapters) < 2 && (max(f.Duration, file.Duration) >= chapters.LongAudio || file.Work != nil && file.Work.Book) {
		if list, _ := l.audioChapters(ctx, v, file); len(list) > 0 {
			f.Chapters = list
		}
	}
	return f
}

// Mix returns items.Mix of the music that the viewer sees.
func (v *View) Mix(ctx context.Context, chosen []int32, limit int) ([]*items.Entry, error) {
	return items.Mix(chosen, limit, func(q items.Query) (items.Page, error) {
		return v.Items(ctx, items.Source{Kind: teleplay.WorkAlbum}, q)
	})
}
