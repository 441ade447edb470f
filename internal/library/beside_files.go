package library

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A ticket has only the film. For a version with a track from another file, each node asks the leader for that file.

var errNoFileBeside = teleplay.Fail(teleplay.ErrNotFound, "not_found", "The file with this sound or these subtitles is gone. Load the film again.")

// BesideQuestion asks for the files that a version names. Nodes send it to each other as JSON.
type BesideQuestion struct {
	Watcher int32 `json:"watcher"`
	Film    int32 `json:"film"`
	Sound   int32 `json:"sound"`
	Index   int32 `json:"index"`
}

type watchedFilm struct{ watcher, film int32 }

// WithTracksOf returns the library for one request about the versions of a film. It has read their subtitle and sound
// files at once. If that fails, for example because one version has just been deleted, it reads them for each version.
func (l *Library) WithTracksOf(ctx context.Context, v access.Viewer, versions []int32) *Library {
	if len(versions) < 2 {
		return l
	}
	files, err := l.o.Catalog.TrackFilesByVideo(ctx, v.Watcher(), versions)
	if err != nil {
		return l
	}
	loaded := *l
	loaded.tracks = map[watchedFilm][]teleplay.File{}
	for _, film := range versions {
		loaded.tracks[watchedFilm{v.Watcher(), film}] = files[film]
	}
	return &loaded
}

func (l *Library) allTrackFiles(ctx context.Context, watcher, film int32) ([]teleplay.File, error) {
	if files, found := l.tracks[watchedFilm{watcher, film}]; found {
		return slices.Clone(files), nil
	}
	return l.o.Catalog.TrackFiles(ctx, watcher, film)
}

// trackFiles returns the subtitle and sound files of a film that can be read.
func (l *Library) trackFiles(ctx context.Context, watcher, film int32) ([]teleplay.File, error) {
	files, err := l.allTrackFiles(ctx, watcher, film)
	return slices.DeleteFunc(files, func(f teleplay.File) bool { return f.Size == 0 || l.availableToTicket(ctx, f) != nil }), err
}

// picturesOf returns the .sub file of an .idx file, or the zero value.
func picturesOf(index teleplay.File, files []teleplay.File) teleplay.File {
	stem, isIndex := strings.CutSuffix(strings.ToLower(index.Name), ".idx")
	f, _ := slicesx.Find(files, func(f teleplay.File) bool {
		return isIndex && f.Folder == index.Folder && strings.ToLower(f.Name) == stem+".sub"
	})
	return f
}

// FilesBeside answers a question. It leaves out the files that do not belong to the film, or that the watcher does not see.
func (l *Library) FilesBeside(ctx context.Context, q BesideQuestion) (b playback.Beside, err error) {
	files, err := l.trackFiles(ctx, q.Watcher, q.Film)
	if errors.Is(err, teleplay.ErrNotFound) {
		return playback.Beside{NoFilm: true}, nil
	}
	toRead := func(f teleplay.File) teleplay.File {
		f = l.withDate(ctx, f)
		return teleplay.File{ID: f.ID, Message: f.Message, Document: f.Document, Size: f.Size, Segments: f.Segments, Address: f.Address}
	}
	for _, f := range files {
		if f.ID == q.Sound && f.Kind == teleplay.Audio {
			b.Sound = toRead(f)
		} else if f.ID == q.Index && picturesOf(f, files).ID != 0 {
			b.Index, b.Pictures = toRead(f), toRead(picturesOf(f, files))
		}
	}
	return b, err
}

// FilesBeside returns the files that a version of a film needs, if the viewer sees them. ask calls Library.FilesBeside
// on the leader. While that fails, its last answer counts, so that films continue. So it does for a film that was replaced.
func (s *Streams) FilesBeside(
	ctx context.Context, v access.Viewer, film int32, version playback.Version, ask func(context.Context, BesideQuestion) (playback.Beside, error),
) (playback.Beside, error) {
	if !version.NeedsFiles() {
		return playback.Beside{}, nil
	} else if v.Link != nil {
		return playback.Beside{}, errNoFileBeside
	}
	q := BesideQuestion{v.Watcher(), film, version.AudioFile, version.BurnFile}
	b, known := s.beside.Lookup(q)
	wait := time.Minute
	if known {
		wait = ticketCheckWait
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	if answer, err := ask(ctx, q); err == nil && !answer.NoFilm {
		b = answer
		s.beside.PutFor(q, b, access.MaxTicketLife)
	} else if err != nil && !known {
		return playback.Beside{}, err
	}
	if b.Sound.ID != q.Sound || b.Index.ID != q.Index {
		return playback.Beside{}, errNoFileBeside
	}
	return b, nil
}
