package library_test

import (
	"context"
	"errors"
	"io"
	"reflect"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// owner is the only user of a new catalog.
type owner struct {
	t  *testing.T
	db *catalog.DB
	access.Viewer
	posts int32
}

func newOwner(t *testing.T) *owner {
	db := dbtest.Open(t)
	return &owner{t: t, db: db, Viewer: access.Viewer{User: check.Must(db.SaveUser(t.Context(), teleplay.Person{ID: 1}))(t), Session: 1}}
}

// add adds a file, which is a film unless it has a name.
func (o *owner) add(f teleplay.File) teleplay.File {
	o.t.Helper()
	o.posts++
	if f.User, f.Message = o.User.ID, o.posts; f.Name == "" {
		f.Name, f.Kind = "Film.mkv", teleplay.Video
	}
	return check.Must(o.db.AddFile(o.t.Context(), teleplay.Upload{File: f, Document: int64(o.posts), Chat: 1, Source: o.posts}))(o.t)
}

// Whatever ID a protocol passes, a ticket or a public link opens nothing else of its user.
func TestTicketsAndLinksOpenOnlyTheirFiles(t *testing.T) {
	o := newOwner(t)
	folder := check.Must(o.db.AddFolder(t.Context(), o.User.ID, "Films", 0))(t)
	other, opened := o.add(teleplay.File{}), o.add(teleplay.File{Folder: folder.ID})
	for _, f := range []teleplay.File{other, opened} {
		check.OK(t, o.db.SetThumb(t.Context(), f.ID, teleplay.Thumb{Bytes: []byte("picture")}))
	}
	lib := newLibrary(library.Options{Catalog: o.db})
	for name, v := range map[string]access.Viewer{
		"ticket":           {User: o.User, Session: 7, Ticket: &teleplay.File{ID: opened.ID}},
		"link of a file":   {User: o.User, Link: &teleplay.Link{File: opened.ID}},
		"link of a folder": {User: o.User, Link: &teleplay.Link{Folder: folder.ID}},
	} {
		for id, want := range map[int32]error{other.ID: teleplay.ErrNotFound, opened.ID: nil} {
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
	lib := newLibrary(library.Options{Access: checker})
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
	o := newOwner(t)
	file := o.add(teleplay.File{})
	dbtest.ForgetDate(t, o.db, file)
	viewer, errOpened := o.Viewer, errors.New("the file was opened")
	lib := newLibrary(library.Options{
		Catalog: o.db,
		Streams: library.NewStreams(func(_ string, f teleplay.File, _ teleplay.Range) library.Stream {
			opened = append(opened, f.Size)
			return failingStream{err: errOpened}
		}, nil, nil),
		Services: library.Services{
			AddImportDetails: func(_ context.Context, f teleplay.File) teleplay.File { f.Size = 5000; return f },
			StoredContents:   func(context.Context, int32, int32) (filmindex.Contents, bool, error) { return stored, true, storedErr },
		},
	})
	if f, err := lib.SubtitleFile(t.Context(), viewer, file.ID); err != nil || f.Size != 5000 {
		t.Errorf("the subtitle file has %d bytes (error %v), want 5000", f.Size, err)
	}
	_, _ = lib.Contents(t.Context(), viewer, file.ID) // no tracks are stored
	stored, storedErr = filmindex.Contents{Tracks: []filmindex.Track{{Codec: "h264"}}}, errors.New("damaged")
	_, _ = lib.Contents(t.Context(), viewer, file.ID)
	storedErr = nil
	if c, err := lib.Contents(t.Context(), viewer, file.ID); err != nil || len(c.Tracks) != 1 || !slices.Equal(opened, []int64{5000, 5000}) {
		t.Errorf("got %v and the error %v; the film was opened with the sizes %v, want 5000 for the two unusable results", c, err, opened)
	}
}

type failingStream struct {
	library.Stream
	err error
}

func (s failingStream) Ready(context.Context) error { return s.err }
func (failingStream) Close() error                  { return nil }

// newLibrary returns a library that has no stored facts, unless o says otherwise.
func newLibrary(o library.Options) *library.Library {
	if o.Access == nil {
		o.Access = access.New(access.Options{})
	}
	idle := reflect.ValueOf(library.Services{
		Opened:           func(context.Context, teleplay.File) {},
		Watched:          func(string, keep.Viewer, teleplay.ProgressUpdate) {},
		AddImportDetails: func(_ context.Context, f teleplay.File) teleplay.File { return f },
		StoredContents: func(context.Context, int32, int32) (filmindex.Contents, bool, error) {
			return filmindex.Contents{}, false, nil
		},
		StoredFacts:   func(context.Context, int32, teleplay.File) (facts.Facts, error) { return facts.Facts{}, nil },
		FoundSkips:    func(context.Context, teleplay.File) ([]skips.Skip, error) { return nil, nil },
		CompleteFacts: func(context.Context, int32, teleplay.File, io.ReaderAt) error { return nil },
	})
	for field, service := range reflect.ValueOf(&o.Services).Elem().Fields() {
		if service.IsZero() {
			service.Set(idle.FieldByIndex(field.Index))
		}
	}
	return library.New(o)
}
