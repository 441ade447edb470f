package library_test

import (
	"context"
	"errors"
	"io"
	"reflect"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ownersCatalog has the files 1 to 3, which their owner sees. Only file 2 is in a folder.
type ownersCatalog struct{ library.Catalog }

func (ownersCatalog) File(_ context.Context, _, id int32) (teleplay.File, error) {
	return teleplay.File{ID: id}, nil
}

func (ownersCatalog) FileIn(_ context.Context, _, _, id int32) (teleplay.File, error) {
	if id != 2 {
		return teleplay.File{}, teleplay.ErrNotFound
	}
	return teleplay.File{ID: id}, nil
}

func (ownersCatalog) Thumb(context.Context, int32, int32) (teleplay.Thumb, error) {
	return teleplay.Thumb{Bytes: []byte("picture")}, nil
}

// Whatever ID a protocol passes, a ticket or a public link opens nothing else of its user.
func TestTicketsAndLinksOpenOnlyTheirFiles(t *testing.T) {
	lib := newLibrary(library.Options{Catalog: ownersCatalog{}})
	for name, v := range map[string]access.Viewer{
		"ticket":           {Session: 7, Ticket: &teleplay.File{ID: 2}},
		"link of a file":   {Link: &teleplay.Link{File: 2}},
		"link of a folder": {Link: &teleplay.Link{Folder: 5}},
	} {
		for id, want := range map[int32]error{1: teleplay.ErrNotFound, 2: nil} {
			_, file := lib.File(t.Context(), v, id)
			_, sent := lib.FileToSend(t.Context(), v, id)
			_, thumb := lib.Thumb(t.Context(), v, id)
			if !errors.Is(file, want) || !errors.Is(sent, want) || !errors.Is(thumb, want) {
				t.Errorf("%s, file %d: got the errors %v, %v and %v, want %v", name, id, file, sent, thumb, want)
			}
		}
		if lib.View(v) != nil || lib.Editor(v) != nil {
			t.Errorf("%s: the viewer may list or change the library", name)
		}
	}
}

func TestAppPasswordOnlyReads(t *testing.T) {
	checker := access.New(access.Options{Settings: access.Settings{Admins: []int64{9}}})
	lib := newLibrary(library.Options{Catalog: ownersCatalog{}, Access: checker})
	player := access.Viewer{User: teleplay.User{ID: 1, TelegramID: 9}, Session: -3, Scope: teleplay.ScopePlaylists}
	if _, _, _, err := lib.View(player).Users(t.Context(), 1, 10); !errors.Is(err, teleplay.ErrNotFound) || lib.Editor(player) != nil {
		t.Errorf("an administrator's app password has an editor, or gets the error %v for the list of users", err)
	}
}

// An imported file may have a wrong size until its details are loaded.
func TestTracksAndSubtitlesOfImportedFiles(t *testing.T) {
	var stored filmindex.Contents
	var storedErr error
	var opened []int64
	viewer, errOpened := access.Viewer{Session: 1}, errors.New("the file was opened")
	lib := newLibrary(library.Options{
		Catalog: ownersCatalog{},
		Streams: library.NewStreams(func(_ string, f teleplay.File, _ teleplay.Range) library.Stream {
			opened = append(opened, f.Size)
			return failingStream{err: errOpened}
		}, nil, nil),
		Services: library.Services{
			AddImportDetails: func(_ context.Context, f teleplay.File) teleplay.File { f.Size = 5000; return f },
			StoredContents:   func(context.Context, int32, int32) (filmindex.Contents, bool, error) { return stored, true, storedErr },
		},
	})
	if f, err := lib.SubtitleFile(t.Context(), viewer, 1); err != nil || f.Size != 5000 {
		t.Errorf("the subtitle file has %d bytes (error %v), want 5000", f.Size, err)
	}
	_, _ = lib.Contents(t.Context(), viewer, 1) // no tracks are stored
	stored, storedErr = filmindex.Contents{Tracks: []filmindex.Track{{Codec: "h264"}}}, errors.New("damaged")
	_, _ = lib.Contents(t.Context(), viewer, 1)
	storedErr = nil
	if c, err := lib.Contents(t.Context(), viewer, 1); err != nil || len(c.Tracks) != 1 || !slices.Equal(opened, []int64{5000, 5000}) {
		t.Errorf("got %v and the error %v; the film was opened with the sizes %v, want 5000 for the two unusable results", c, err, opened)
	}
}

type failingStream struct {
	library.Stream
	err error
}

func (s failingStream) Ready(context.Context) error { return s.err }
func (failingStream) Close() error                  { return nil }

// newLibrary returns a library that may send each file and has no stored facts, unless o says otherwise.
func newLibrary(o library.Options) *library.Library {
	if o.Access == nil {
		o.Access = access.New(access.Options{})
	}
	idle := reflect.ValueOf(library.Services{
		Opened:           func(context.Context, teleplay.File) {},
		Watched:          func(string, keep.Viewer, teleplay.ProgressUpdate) {},
		Available:        func(context.Context, teleplay.File) error { return nil },
		AddImportDetails: func(_ context.Context, f teleplay.File) teleplay.File { return f },
		StoredContents: func(context.Context, int32, int32) (filmindex.Contents, bool, error) {
			return filmindex.Contents{}, false, nil
		},
		StoredFacts:   func(context.Context, int32, teleplay.File) (facts.Facts, error) { return facts.Facts{}, nil },
		CompleteFacts: func(context.Context, int32, teleplay.File, io.ReaderAt) error { return nil },
		Languages:     noLanguages{},
		Queries:       noTrackFiles{},
	})
	for field, service := range reflect.ValueOf(&o.Services).Elem().Fields() {
		if service.IsZero() {
			service.Set(idle.FieldByIndex(field.Index))
		}
	}
	return library.New(o)
}

type noLanguages struct{ library.LanguageStore }

func (noLanguages) Of(context.Context, int32) (playback.Languages, error) {
	return playback.Languages{}, nil
}

type noTrackFiles struct{ library.Queries }

func (noTrackFiles) TrackFiles(context.Context, int32, int32) ([]teleplay.File, error) {
	return nil, nil
}
