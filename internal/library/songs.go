package library

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/chapters"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
)

// songPageWait limits the reads for the page of a song. A song whose facts could not be read is not read again for songRetry.
const songPageWait, songRetry = 3 * time.Second, time.Minute

// SongFacts is Facts for an audio file from FileToSend. Earlier releases have stored none, so it stores those that it reads.
// They are empty if they cannot be read now.
func (l *Library) SongFacts(ctx context.Context, v access.Viewer, file teleplay.File) facts.Facts {
	streams, key := l.o.Streams, seekable.KeyOf(file)
	f := l.StoredFacts(ctx, v, file)
	if streams.unreadSongs.Get(key) || f.Container != "" {
		return f
	}
	f = l.probed(ctx, file, func(reading context.Context) (facts.Facts, error) {
		r := streams.Seekable(reading, file)
		_ = l.o.CompleteFacts(reading, v.Watcher(), file, r) // the song also plays if its facts are not stored
		if stored := l.StoredFacts(ctx, v, file); stored.Container != "" {
			return stored, nil
		}
		read, err := length.ReadSong(reading, r, file, l.o.Prober, false)
		if read.Container == "" && ctx.Err() == nil {
			streams.unreadSongs.PutFor(key, true, songRetry)
		}
		return read, err
	})
	if len(f.Audio) == 0 {
		return facts.Facts{}
	}
	return f
}

// SongDetails returns the facts for the page of one audio file that the viewer sees, with the chapters from all sources.
// It leaves out what it cannot read quickly, and does not read an attached file that nobody has played.
func (l *Library) SongDetails(ctx context.Context, v access.Viewer, file teleplay.File) facts.Facts {
	f := l.StoredFacts(ctx, v, file)
	if (f.Container == "" && file.Address.Attached) || !file.Missing.IsZero() || l.o.Streams.CutOff(file) {
		return f
	}
	ctx, cancel := context.WithTimeout(ctx, songPageWait)
	defer cancel()
	if f.Container == "" {
		f = l.SongFacts(ctx, v, file)
	}
	if len(f.Chapters) < 2 && (max(f.Duration, file.Duration) >= chapters.LongAudio || (file.Work != nil && file.Work.Book)) {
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
