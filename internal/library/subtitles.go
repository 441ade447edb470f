package library

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

const (
	// maxConversions is how many subtitle files of up to largeSubtitle bytes are converted at once, and
	// maxLargeSubtitles is how many larger ones are converted at once. Further requests wait.
	maxConversions, maxLargeSubtitles = 4, 2
	largeSubtitle                     = 256 << 10
)

// Subtitle is a subtitle file beside a film.
type Subtitle struct {
	ID              int32
	Label, Language string
	Forced          bool
	Styled          bool // its name says that it is ASS or SSA
}

// Purpose returns what the name of the file says that it is for.
func (s Subtitle) Purpose() facts.Purpose {
	return playback.PurposeOf(facts.Track{Language: s.Language, Title: s.Label})
}

// Subtitles returns the subtitles that can be converted to WebVTT, for a film from File. No two have the same label.
func (l *Library) Subtitles(ctx context.Context, v access.Viewer, film teleplay.File) (list []Subtitle, err error) {
	files, err := l.allTrackFiles(ctx, v.Watcher(), film.ID)
	count := map[string]int{}
	for _, f := range l.o.Streams.withoutSidecars(ctx, v, files) {
		if !subtitle.IsText(f.Name) || f.Size > subtitle.SizeLimit(f.Name) || isVobSub(f, files) {
			continue
		}
		if v.Link != nil && v.Link.Folder != 0 && f.Folder != film.Folder { // another version may lie outside the link's folder
			if _, err := l.File(ctx, v, f.ID); err != nil {
				continue
			}
		}
		d := subtitle.Describe(film.Name, f.Name)
		if d.Language == "" && f.Work != nil && f.Work.Label != "" { // its folder may name the language
			d = subtitle.DescribeTags(f.Work.Label)
		}
		label := cmp.Or(d.Label, "Subtitles")
		if count[label]++; count[label] > 1 {
			label += " " + strconv.Itoa(count[label])
		}
		list = append(list, Subtitle{f.ID, label, d.Language, d.Forced, extensionOf(f) == "ass" || extensionOf(f) == "ssa"})
	}
	slices.SortFunc(list, func(a, b Subtitle) int { return cmp.Compare(a.Label, b.Label) })
	return list, err
}

// isVobSub reports whether a .sub file has the pictures of a DVD's subtitles, and no text. It then has an index, or
// is larger than any text.
func isVobSub(f teleplay.File, others []teleplay.File) bool {
	base, isSub := strings.CutSuffix(strings.ToLower(f.Name), ".sub")
	isIndex := func(other teleplay.File) bool { return strings.ToLower(other.Name) == base+".idx" }
	return isSub && (f.Size > works.LargestTextSub || slices.ContainsFunc(others, isIndex))
}

// SubtitleFile does what FileToSend does, but the public link of a film also opens the subtitles of that film.
// Subtitles are converted whole, so a guest gets no file that has a position.
func (l *Library) SubtitleFile(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	f, err := l.subtitleFile(ctx, v, id)
	if err != nil {
		return f, err
	}
	patches, err := l.o.Streams.HidePositions(ctx, v, f)
	if len(patches) > 0 {
		err = teleplay.ErrNotFound
	}
	return f, err
}

func (l *Library) subtitleFile(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	f, err := l.FileToSend(ctx, v, id)
	if err == nil || v.Link == nil || v.Link.File == 0 {
		return f, err
	}
	files, err := l.o.Catalog.Subtitles(ctx, v.User.ID, v.Link.File)
	if i := slices.IndexFunc(files, func(f teleplay.File) bool { return f.ID == id }); i >= 0 {
		return l.withDate(ctx, files[i]), l.o.Catalog.Channels.Available(ctx, files[i])
	}
	return teleplay.File{}, cmp.Or(err, teleplay.ErrNotFound)
}

// ErrLargeSubtitle is the error of SubtitleText for a file above subtitle.SizeLimit.
var ErrLargeSubtitle = teleplay.Fail(teleplay.ErrInvalid, "", "A subtitle file can have 8 MiB, or 64 MiB if it is ASS or SSA.")

// SubtitleText converts a file from SubtitleFile. Unless film is 0, it takes the frame rate and the Timing from that film, which
// the viewer must see. It returns the Timing that it has applied.
func (l *Library) SubtitleText(ctx context.Context, v access.Viewer, f teleplay.File, film int32, o subtitle.Options) ([]byte, subtitle.Timing, error) {
	var times filmTimes
	if film != 0 {
		file, err := l.FileToSend(ctx, v, film)
		if err != nil && !errors.Is(err, teleplay.ErrUnavailable) { // a film that cannot play still has subtitles
			return nil, o.Timing, err
		}
		times = l.timesOf(ctx, v, file, alignmentWait)
	}
	body, err := l.o.Streams.convertSubtitles(ctx, f, func(text string) []byte {
		o.FrameRate, o.Timing = times.frameRate, l.o.Streams.timingOf(f, text, times)
		return subtitle.Convert(text, o)
	})
	return body, o.Timing, err
}

// ChosenSubtitleText is SubtitleText for apps that cannot offer the original times. They get these if the viewer has chosen them elsewhere.
func (l *Library) ChosenSubtitleText(ctx context.Context, v access.Viewer, f teleplay.File, film int32, o subtitle.Options) ([]byte, error) {
	if file, err := l.File(ctx, v, film); err == nil { // SubtitleText reports a film that is missing
		delays, _, err := l.Delays(ctx, v, file, l.StoredFacts(ctx, v, file))
		if err != nil {
			return nil, err
		} else if slices.ContainsFunc(delays, func(d SubtitleDelay) bool { return d.File == f.ID && d.Original }) {
			film = 0
		}
	}
	text, _, err := l.SubtitleText(ctx, v, f, film, o)
	return text, err
}

func (s *Streams) convertSubtitles(ctx context.Context, f teleplay.File, convert func(text string) []byte) ([]byte, error) {
	if f.Size > max(subtitle.SizeLimit(f.Name), subtitle.MaxSize) {
		return nil, ErrLargeSubtitle
	}
	limit := s.subtitles
	if f.Size > largeSubtitle {
		limit = s.largeSubtitles
	}
	release, err := limit.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	var data []byte
	if f.Size > subtitle.MaxSize {
		data, err = subtitle.Shorten(bufio.NewReaderSize(s.Seekable(ctx, f), 4<<20)) // each read opens a stream and waits for Telegram
	} else {
		data = make([]byte, f.Size)
		_, err = io.ReadFull(s.Seekable(ctx, f), data)
	}
	if err != nil {
		return nil, err
	}
	text, err := subtitle.Decode(f.Name, data)
	if err != nil {
		return nil, notUsed(f, err)
	}
	return convert(text), nil
}
