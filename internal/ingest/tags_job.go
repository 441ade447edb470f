package ingest

import (
	"cmp"
	"context"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// These limit the downloads for the tags of one file. A song may have a large cover.
const maxSongBytes, maxPhotoBytes = 16 << 20, 768 << 10

// withoutFFprobe has the extensions of the songs whose tags and lengths a node reads itself.
var withoutFFprobe = []string{"", ".flac", ".m4a", ".m4b", ".m4r", ".mka", ".mp3", ".oga", ".ogg", ".opus", ".wav", ".weba"}

// Tags reads the tags, the cover and the length of a song, and when a photo was taken.
type Tags struct {
	Skim  func(ctx context.Context, f teleplay.File, limit int) *seekable.File
	Read  func(ctx context.Context, r *io.SectionReader, kind teleplay.FileKind) teleplay.FileTags
	Store func(ctx context.Context, file int32, found teleplay.FileTags) error

	// The other fields may all be nil. Then the job reads no lengths, reads only the formats that Read knows, and
	// replaces no thumbnail.
	SentThumb   func(ctx context.Context, message int32) ([]byte, error) // downloads the thumbnail of a post; none = the post has none
	Prober      facts.Prober
	FromFFprobe func(values map[string]string) teleplay.Tags
}

func (t Tags) Job() Job {
	return Job{
		Name: "tags", Version: 3, Kinds: []teleplay.FileKind{teleplay.Audio, teleplay.Image}, Run: t.run,
		Limited: func() bool { return t.Prober != nil && !t.Prober.CanProbe() },
		Timeout: 5 * time.Minute, // ffprobe reads behind all players
		GiveUp: func(ctx context.Context, f teleplay.File) error { // what a lower version has found stays
			return t.Store(ctx, f.ID, teleplay.FileTags{Song: f.Tags, Taken: f.Taken})
		},
	}
}

func (t Tags) run(ctx context.Context, f teleplay.File) (string, error) {
	limit := maxSongBytes
	if f.Kind == teleplay.Image {
		limit = maxPhotoBytes
	}
	r := t.Skim(ctx, f, limit)
	found := t.Read(ctx, r.SectionReader, f.Kind)
	if r.Err() != nil {
		return "", r.Err()
	}
	if f.Kind == teleplay.Image && found.Taken.IsZero() {
		found.Taken = dateInName(f.Name)
	}
	if found.ReplacesThumb = found.ReplacesThumb && f.ThumbETag != "" && t.SentThumb != nil; found.ReplacesThumb {
		sent, err := t.SentThumb(ctx, f.Message)
		if err != nil && !isFinal(err) {
			return "", err
		}
		found.ReplacesThumb = len(sent) == 0 && err == nil // the sender may have chosen that picture
	}
	if f.Kind != teleplay.Audio || t.Prober == nil {
		return "", t.Store(ctx, f.ID, found)
	}
	var own length.Found
	if f.Duration == 0 { // a lower version of the job for contents may have found none
		own, _ = length.Find(r, f, nil)
	} else { // or it has estimated one from the size of the file
		found.Duration = length.FromVBRI(r, f.Size)
	}
	probed, probeErr := t.probe(ctx, f, own.Detected)
	if found.Song.Title == "" || found.Song.Artist == "" {
		found.Song = cmp.Or(t.FromFFprobe(probed.Tags), found.Song)
	}
	if probeErr != nil || f.Address.Attached { // what an earlier run has got from ffprobe stays, and so do Telegram's tags
		found.Song = cmp.Or(found.Song, f.Tags)
	}
	if f.Duration == 0 {
		found.Duration = cmp.Or(own.Duration, probed.Duration)
	}
	lengthErr := r.Err()
	if isFinal(lengthErr) {
		lengthErr = nil
	}
	return "", cmp.Or(t.Store(ctx, f.ID, found), lengthErr, probeErr)
}

// isFinal reports whether the queue would give up after this error. GiveUp would then replace the tags that this run has stored.
func isFinal(err error) bool {
	return errors.Is(err, teleplay.ErrInvalid) || errors.Is(err, teleplay.ErrNotFound)
}

// probe returns what ffprobe says about a song in one of the rarer formats, or whose header has no length, as that of
// a fragmented M4A file. It returns nothing for other and damaged songs.
func (t Tags) probe(ctx context.Context, f teleplay.File, own teleplay.Detected) (facts.Facts, error) {
	lacksLength := own.MIME != "" && own.Duration == 0
	if slices.Contains(withoutFFprobe, strings.ToLower(path.Ext(f.Name))) && !lacksLength {
		return facts.Facts{}, nil
	}
	probed, err := t.Prober.Probe(ctx, f, true)
	if isFinal(err) {
		return probed, nil
	} else if err == nil && probed.Container == "" {
		return probed, ErrLimited
	}
	return probed, err
}
