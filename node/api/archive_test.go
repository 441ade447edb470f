package api_test

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/node/api"
)

func TestArchive(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		open := o.Open
		o.Open = func(viewer string, f teleplay.File, r teleplay.Range) api.Stream {
			if f.Name == "Gone.mp4" {
				return &stalledStream{ready: teleplay.ErrNotFound, closed: make(chan struct{})}
			}
			return open(viewer, f, r)
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	want := map[string]teleplay.File{
		"Film.mp4":     srv.Add(srv.Ada, teleplay.File{Name: "Film.mp4", Size: 1<<20 + 64<<10}),
		"film (2).mp4": srv.Add(srv.Ada, teleplay.File{Name: "film.mp4", Size: 5}),
		"Film.de.srt":  srv.Add(srv.Ada, teleplay.File{Name: "Film.de.srt", Kind: teleplay.Document, Size: 100}),
		"Empty.txt":    srv.Add(srv.Ada, teleplay.File{Name: "Empty.txt", Kind: teleplay.Document}),
	}
	gone := srv.Add(srv.Ada, teleplay.File{Name: "Gone.mp4", Size: 5})
	a := srv.WantStatus(200, apitest.Call{Method: "GET", Token: token,
		Path: fmt.Sprintf("/api/archive?name=Season+1&file_ids=%d,%d,%d,%d", want["Film.mp4"].ID, gone.ID, want["film (2).mp4"].ID, want["Empty.txt"].ID)})
	archive, err := zip.NewReader(bytes.NewReader(a.Bytes), int64(len(a.Bytes)))
	check.OK(t, err)
	if len(archive.File) != len(want)+1 || !strings.Contains(a.Header.Get("Content-Disposition"), "Season 1.zip") {
		t.Errorf("the archive has %d files and the headers %v", len(archive.File), a.Header)
	}
	if list, _ := fs.ReadFile(archive, "Missing files.txt"); !bytes.HasSuffix(list, []byte("\nGone.mp4\n")) {
		t.Errorf("the list of missing files is %q", list)
	}
	for name, f := range want {
		if got, err := fs.ReadFile(archive, name); err != nil || !bytes.Equal(got, apitest.FileBytes(f.Message, 0, int(f.Size))) {
			t.Errorf("%s is missing or has wrong bytes: %v", name, err)
		}
	}
	for chosen, l := range map[string]*texts.Language{"": languages.For("ru"), "es": languages.For("es"), "en": nil} {
		srv.WantStatus(200, apitest.Call{Method: "PUT", Token: token, Path: "/api/language", Body: map[string]any{"language": chosen}})
		a := srv.WantStatus(200,
			apitest.Call{Method: "GET", Token: token, Path: "/api/archive?file_ids=" + apitest.Itoa(gone.ID), Header: http.Header{"Accept-Language": {"ru"}}})
		archive, err := zip.NewReader(bytes.NewReader(a.Bytes), int64(len(a.Bytes)))
		check.OK(t, err)
		list, err := fs.ReadFile(archive, l.TIn("name of a text file", "Missing files")+".txt")
		if string(list) != l.T("These files are no longer in Telegram:")+"\nGone.mp4\n" {
			t.Errorf("with the choice %q, the list of missing files is %q: %v", chosen, list, err)
		}
	}
	for _, ids := range []string{"", "0", ",2", strings.Repeat(apitest.Itoa(want["Empty.txt"].ID)+",", 500) + "1"} {
		srv.WantError(422, "invalid", apitest.Call{Method: "GET", Token: token, Path: "/api/archive?file_ids=" + ids})
	}
}

// pipedStream sends what the test writes into a pipe.
type pipedStream struct {
	*io.PipeReader
	io.WriterTo // not used for archives
}

func (pipedStream) Ready(context.Context) error { return nil }

func TestArchiveKeepsFolders(t *testing.T) {
	srv := newTestServer(t)
	folder := func(name string, parent int32) int32 {
		f, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, name, parent)
		check.OK(t, err)
		return f.ID
	}
	show := folder("Show", folder("Series", 0))
	one, two := folder("Season 1", show), folder("Season 2", show)
	first := srv.Add(srv.Ada, teleplay.File{Name: "E01.mkv", Folder: one, Size: 5})
	second := srv.Add(srv.Ada, teleplay.File{Name: "E01.mkv", Folder: two, Size: 5})
	srv.Add(srv.Ada, teleplay.File{Name: "E01.srt", Folder: two, Kind: teleplay.Document, Size: 5})
	var songs []string
	for _, disc := range []string{"CD1", "CD2"} {
		songs = append(songs, apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Name: "01.mp3", Folder: folder(disc, 0), Kind: teleplay.Audio, Size: 5}).ID))
	}
	for ids, want := range map[string]string{
		strings.Join(songs, ","):                               "CD1/01.mp3, CD2/01.mp3",
		apitest.Itoa(first.ID) + "," + apitest.Itoa(second.ID): "Season 1/E01.mkv, Season 2/E01.mkv, Season 2/E01.srt",
		apitest.Itoa(second.ID):                                "E01.mkv, E01.srt",
	} {
		a := srv.WantStatus(200, apitest.Call{Method: "GET", Token: srv.Login(srv.Ada).AccessToken, Path: "/api/archive?file_ids=" + ids})
		archive, err := zip.NewReader(bytes.NewReader(a.Bytes), int64(len(a.Bytes)))
		check.OK(t, err)
		var names []string
		for _, f := range archive.File {
			names = append(names, f.Name)
		}
		if got := strings.Join(names, ", "); got != want {
			t.Errorf("the archive has %s, want %s", got, want)
		}
	}
}

// A follower that shuts down ends event streams at once, but lets an archive finish.
func TestForwardedArchiveSurvivesDrain(t *testing.T) {
	needs.RaceDetector(t)
	const half = 256 << 10
	source, feed := io.Pipe()
	srv := newTestServer(t)
	other := srv.FollowerOverNetwork(func(o *apitest.Options) {
		o.Open = func(string, teleplay.File, teleplay.Range) api.Stream { return pipedStream{PipeReader: source} }
	})
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Name: "Film.mp4", Size: 2 * half})
	events := other.Raw(apitest.Call{Method: "GET", Path: "/api/events", Token: token})
	defer events.Body.Close()
	var g errgroup.Group
	g.Go(func() error {
		defer feed.Close()
		_, _ = feed.Write(make([]byte, half))
		_, _ = io.Copy(io.Discard, events.Body) // ends when the follower begins to shut down
		_, err := feed.Write(make([]byte, half))
		return err
	})
	a := other.Raw(apitest.Call{Method: "GET", Path: "/api/archive?file_ids=" + apitest.Itoa(f.ID), Token: token})
	defer a.Body.Close()
	g.Go(other.Stop)
	body, err := io.ReadAll(a.Body)
	check.OK(t, err)
	_, err = zip.NewReader(bytes.NewReader(body), int64(len(body)))
	check.OK(t, err)
	check.OK(t, g.Wait())
}
