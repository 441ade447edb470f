package jellyfin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	tick = time.Second / ticksPerSecond
	// subtitleSegment is the length of an entry in a playlist of subtitles, in seconds. A player waits for the first
	// one, for which the node reads all over this part of the film.
	subtitleSegment = 10
)

// subtitlesInPath returns the film and the index of the stream that a path names. For a subtitle file, the source has no facts.
func subtitlesInPath(ctx context.Context, q *request) (s source, index int, err error) {
	index, err = strconv.Atoi(q.Param("number"))
	if err != nil || index < 0 {
		return s, 0, teleplay.ErrNotFound
	}
	id, err := parseFile(q.reader.keys, itemIDs(q.Call)...)
	if err != nil {
		return s, 0, err
	}
	film, err := q.Library().FileToSend(ctx, q.Viewer, id)
	if err != nil {
		return s, 0, err
	}
	if s, err = q.reader.source(ctx, film, facts.Facts{}); err != nil || index < len(s.beside) {
		return s, index, err
	}
	// Outdated facts are not completed here, because the app has the indexes of its further requests from them.
	if s.facts = q.Library().StoredFacts(ctx, q.Viewer, film); s.facts.Container == "" {
		s.facts, err = q.Library().Facts(ctx, q.Viewer, id)
	}
	if track := s.find(subtitleKind, int64(index), false); track != playback.None {
		_, indexes := s.indexes()
		index = indexes[track]
	}
	return s, index, err
}

// subtitleAt returns the number of the track that a stream is, or playback.None, and its playback.SubtitleKind.
func (s source) subtitleAt(index int) (track int, kind string) {
	if index >= 0 && index < len(s.beside) {
		return playback.None, playback.TextSubtitle
	}
	_, indexes := s.indexes()
	if track = slices.Index(indexes, index); track < 0 {
		return playback.None, ""
	}
	return track, playback.SubtitleKind(s.facts, s.facts.Subtitles[track])
}

// newSubtitleWriter returns the writer for the format and the times in a request.
func newSubtitleWriter(q *request) (*subtitleWriter, error) {
	format, known := subtitleFormats[cmp.Or(usualExtensions[q.Param("format")], q.Param("format"))]
	start, err := strconv.ParseUint(cmp.Or(q.Param("ticks"), "0"), 10, 50)
	if !known || err != nil {
		return nil, teleplay.ErrNotFound
	}
	timeIn := func(name string, otherwise uint64) time.Duration {
		return time.Duration(min(max(q.number(name, int64(otherwise)), 0), 1<<50)) * tick
	}
	w := &subtitleWriter{format: format, from: timeIn("startpositionticks", start), to: timeIn("endpositionticks", 0)}
	if !q.flag("copytimestamps", false) {
		w.zero = w.from
	}
	if q.flag("addvtttimemap", false) && format.codec == "webvtt" { // RFC 8216, section 3.5; the unit is 90 kHz for MP4 too
		w.format.head += fmt.Sprintf("X-TIMESTAMP-MAP=MPEGTS:%.0f,LOCAL:00:00:00.000\n", (hls.TimeOffset+w.zero.Seconds())*90_000)
	}
	switch {
	case w.to != 0 && w.to <= w.from:
		return nil, badRequest("The parameter EndPositionTicks must be after the start.")
	case w.zero != 0 && format.codec == "pgs":
		return nil, badRequest("Subtitles that are pictures keep the times of the film. Add CopyTimestamps=true.")
	}
	return w, q.invalid
}

// sendSubtitles sends the subtitles of a stream that source.describe has numbered.
func sendSubtitles(ctx context.Context, q *request) (any, error) {
	w, err := newSubtitleWriter(q)
	if err != nil {
		return nil, err
	}
	s, index, err := subtitlesInPath(ctx, q)
	if err != nil {
		return nil, err
	}
	wanted := playback.TextSubtitle
	if w.format.codec == "pgs" {
		wanted = playback.PGSSubtitle
	}
	switch track, kind := s.subtitleAt(index); {
	case kind != wanted:
		return nil, teleplay.ErrNotFound
	case track != playback.None:
		return sent{}, sendTrack(q, s, track, w)
	}
	return sent{}, sendSubtitleFile(ctx, q, s.beside[index].ID, s.file.ID, w)
}

func sendSubtitleFile(ctx context.Context, q *request, id, film int32, w *subtitleWriter) error {
	file, err := q.Library().SubtitleFile(ctx, q.Viewer, id)
	if err != nil {
		return err
	}
	text, err := q.Library().ChosenSubtitleText(ctx, q.Viewer, file, film, subtitle.Options{Styled: w.format.codec == "ass"})
	if err == nil {
		q.SendSubtitles(w.format.contentType, append(w.write(text), w.format.tail...))
	}
	return err
}

// sendTrack sends a subtitle track from inside a film. Its cues lie all over the file, so they are sent as they are read.
func sendTrack(q *request, s source, track int, w *subtitleWriter) error {
	from := w.from.Seconds()
	to := max(min(s.facts.Duration, hls.LongestFilm), from) + 1
	if w.to != 0 {
		to = min(to, w.to.Seconds())
	}
	read, readNext := q.Streams().SubtitleWindow, q.Streams().NextSubtitleWindow
	return q.SendPieces(w.format.contentType, func(ctx context.Context) ([]byte, error) {
		window, err := read(ctx, s.file, track, from, to, w.format.codec == "ass")
		if err != nil {
			return nil, err
		}
		read, from = readNext, window.End
		if from < to {
			return w.write(window.Body), nil
		}
		return append(w.write(window.Body), w.format.tail...), io.EOF
	}, s.file)
}

// sendSubtitlePlaylist sends the media playlist of a subtitle rendition. Its URIs need no token, like its own address.
func sendSubtitlePlaylist(ctx context.Context, q *request) (any, error) {
	s, index, err := subtitlesInPath(ctx, q)
	if err == nil && index < len(s.beside) {
		s.facts, err = q.Library().Facts(ctx, q.Viewer, s.file.ID)
	}
	length := min(s.facts.Duration, hls.LongestFilm)
	if _, kind := s.subtitleAt(index); err != nil || kind != playback.TextSubtitle || length <= 0 {
		return nil, cmp.Or(err, teleplay.ErrNotFound)
	}
	q.SendSubtitles(playlistType, subtitlePlaylist(length))
	return sent{}, nil
}

func subtitlePlaylist(length float64) []byte {
	length = math.Ceil(length*1000) / 1000
	out := fmt.Appendf(nil, "#EXTM3U\n#EXT-X-VERSION:3\n#EXT-X-TARGETDURATION:%d\n#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n", subtitleSegment)
	for from := 0.0; from < length; from += subtitleSegment {
		to := min(from+subtitleSegment, length)
		out = fmt.Appendf(out, "#EXTINF:%.3f,\n%d/Stream.vtt?EndPositionTicks=%d&CopyTimestamps=true&AddVttTimeMap=true\n", to-from, ticks(from), ticks(to))
	}
	return append(out, "#EXT-X-ENDLIST\n"...)
}
