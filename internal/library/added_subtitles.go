package library

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// addingWait limits the time from the last byte of an added subtitle to the response.
const addingWait = 28 * time.Second

// These errors are about the name and the language of an added subtitle.
var (
	ErrNoSubtitleName = teleplay.Fail(teleplay.ErrInvalid, "", "This is no subtitle file. Choose an SRT, VTT, ASS, SSA or SUB file.")
	ErrNoLanguage     = teleplay.Fail(teleplay.ErrInvalid, "", "Choose the language of these subtitles.")
)

var (
	errNoCues     = teleplay.Fail(teleplay.ErrInvalid, "", "This file has no subtitles that can be shown. Choose another file.")
	errLargeAdded = teleplay.Fail(teleplay.ErrInvalid, "too_large", "A subtitle file can have 8 MiB, or 64 MiB if it is ASS or SSA.")
	errNotListed  = teleplay.Fail(teleplay.ErrUnavailable, "", "The subtitles are stored, but the film does not list them yet. Look again in a minute.")
)

// keptTags matches the words in a subtitle's label that say what it is for.
var keptTags = regexp.MustCompile(`(?i)\b(forced|foreign|sdh|hi|cc|commentary|signs|songs|auto)\b`)

// CheckAddingSubtitles fails unless the viewer may add a subtitle file to a film from File.
func (l *Library) CheckAddingSubtitles(ctx context.Context, v access.Viewer, film teleplay.File) error {
	err := v.Check(access.Change)
	if err == nil {
		err = l.o.Catalog.CheckAdding(ctx, ownerOf(v), film.Folder)
	}
	if err == nil && film.Kind != teleplay.Video {
		return teleplay.Fail(teleplay.ErrInvalid, "", "Only a video can have subtitles.")
	}
	return err
}

// subtitleTags returns what follows the name of a film in that of a new subtitle, such as "de.forced", or "" without a language.
func subtitleTags(film, name, language string) string {
	d := subtitle.Describe(film, name)
	code := playback.LanguageCode(cmp.Or(language, d.Language))
	base, _, _ := strings.Cut(code, "-")
	for _, tag := range []string{code, playback.LanguageName(base)} { // a rare code does not count in a name
		if subtitle.AreTags("."+tag) && subtitle.DescribeTags(tag).Language != "" {
			return strings.Join(append([]string{tag}, keptTags.FindAllString(d.Label, 2)...), ".")
		}
	}
	return ""
}

// AddSubtitle stores a subtitle file beside a film from File, unless the film has these bytes already. It returns the id of the file
// when Subtitles lists it. The file belongs to the owner of the folder, so everybody who sees the film sees it.
func (e *Editor) AddSubtitle(ctx context.Context, film teleplay.File, name, language string, body receiver.Piece) (int32, error) {
	l, extension, tags := e.library, strings.ToLower(path.Ext(name)), subtitleTags(film.Name, name, language)
	switch err := l.CheckAddingSubtitles(ctx, e.viewer, film); {
	case err != nil:
		return 0, err
	case !subtitle.IsText(name):
		return 0, ErrNoSubtitleName
	case body.Length > subtitle.SizeLimit(name):
		return 0, errLargeAdded
	case tags == "":
		return 0, ErrNoLanguage
	}
	if body.Length < 0 || body.Length > subtitle.MaxSize {
		waiting, cancel := context.WithTimeout(ctx, addingWait)
		defer cancel()
		release, err := l.o.Streams.largeSubtitles.Wait(waiting)
		if err != nil {
			return 0, err
		}
		defer release()
	}
	data, err := io.ReadAll(io.LimitReader(body.Body, subtitle.SizeLimit(name)+1))
	if err != nil || int64(len(data)) > subtitle.SizeLimit(name) {
		return 0, cmp.Or[error](err, errLargeAdded)
	}
	ctx, cancel := context.WithTimeout(ctx, addingWait)
	defer cancel()
	release, err := l.o.Streams.addedSubtitles.Wait(ctx)
	if err != nil {
		return 0, err
	}
	defer release()
	if !hasCues("a."+tags+extension, data) {
		return 0, errNoCues
	}
	id, err := l.subtitleWith(ctx, e.viewer, film, data)
	if err != nil || id != 0 {
		return id, err
	}
	if name, err = e.catalog.NameForSubtitle(ctx, e.user, film.ID, tags, extension); err == nil {
		id, err = e.Uploads().store(ctx, film.Folder, name, data)
	}
	for err == nil { // a large folder is grouped in the background
		var ids []int32
		if ids, _, err = l.subtitleFiles(ctx, e.viewer, film); slices.Contains(ids, id) {
			return id, nil
		} else if sleep.For(ctx, 200*time.Millisecond) != nil {
			return 0, errNotListed
		}
	}
	return 0, err
}

func hasCues(name string, data []byte) bool {
	if path.Ext(name) == ".sub" && len(data) > works.LargestTextSub {
		return false
	} else if len(data) > subtitle.MaxSize {
		data, _ = subtitle.Shorten(bytes.NewReader(data)) // only reading can fail
	}
	text, err := subtitle.Decode(name, data)
	return err == nil && bytes.Contains(subtitle.Convert(text, subtitle.Options{}), []byte("-->"))
}

// subtitleWith returns the id of a film's subtitle with these bytes, or 0. A file that cannot be read does not count.
func (l *Library) subtitleWith(ctx context.Context, v access.Viewer, film teleplay.File, data []byte) (int32, error) {
	ids, _, err := l.subtitleFiles(ctx, v, film)
	for _, id := range ids {
		if f, err := l.FileToSend(ctx, v, id); err == nil && f.Size == int64(len(data)) && f.Missing.IsZero() {
			if stored, err := io.ReadAll(l.o.Streams.Seekable(ctx, f)); err == nil && bytes.Equal(stored, data) {
				return id, nil
			}
		}
	}
	return 0, err
}

// store uploads a whole file, and returns its id. If Telegram is busy, the upload stays, so that a second call makes no second post.
func (up Uploader) store(ctx context.Context, folder int32, name string, data []byte) (int32, error) {
	u, err := up.Add(ctx, teleplay.ResumableUpload{Folder: folder, Name: name, Size: int64(len(data)), Fingerprint: fingerprint.SumOf(data).Checksum()})
	if err != nil {
		return 0, err
	}
	done, err := up.Append(ctx, u.ID, receiver.Piece{Offset: u.Offset, Length: u.Size - u.Offset, Body: bytes.NewReader(data[u.Offset:])})
	if !errors.Is(err, teleplay.ErrUnavailable) {
		_ = up.Cancel(ctx, u.ID) // or else it expires
	}
	return done.File, err
}
