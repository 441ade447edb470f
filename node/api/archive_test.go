package api_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

func TestArchive(t *testing.T) {
	srv := newTestServer(t, func(o *options) {
		open := o.Open
		o.Open = func(viewer string, f teleplay.File, r teleplay.Range) api.Stream {
			if f.Name == "Gone.mp4" {
				return &stalledStream{ready: teleplay.ErrNotFound, closed: make(chan struct{})}
			}
			return open(viewer, f, r)
		}
	})
	token := srv.login(srv.ada).AccessToken
	want := map[string]teleplay.File{
		"Film.mp4":     srv.add(srv.ada, teleplay.File{Name: "Film.mp4", Size: 1<<20 + 64<<10}),
		"film (2).mp4": srv.add(srv.ada, teleplay.File{Name: "film.mp4", Size: 5}),
		"Film.de.srt":  srv.add(srv.ada, teleplay.File{Name: "Film.de.srt", Kind: teleplay.Document, Size: 100}),
		"Empty.txt":    srv.add(srv.ada, teleplay.File{Name: "Empty.txt", Kind: teleplay.Document}),
	}
	gone := srv.add(srv.ada, teleplay.File{Name: "Gone.mp4", Size: 5})
	a := srv.wantStatus(200, call{method: "GET", token: token, path: fmt.Sprintf("/api/archive?name=Season+1&file_ids=%d,%d,%d,%d", want["Film.mp4"].ID, gone.ID, want["film (2).mp4"].ID, want["Empty.txt"].ID)})
	archive, err := zip.NewReader(bytes.NewReader(a.body), int64(len(a.body)))
	must(t, err)
	if len(archive.File) != len(want)+1 || !strings.Contains(a.Header.Get("Content-Disposition"), "Season 1.zip") {
		t.Errorf("the archive has %d files and the headers %v", len(archive.File), a.Header)
	}
	if list, _ := fs.ReadFile(archive, "Missing files.txt"); !bytes.HasSuffix(list, []byte("\nGone.mp4\n")) {
		t.Errorf("the list of missing files is %q", list)
	}
	for name, f := range want {
		if got, err := fs.ReadFile(archive, name); err != nil || !bytes.Equal(got, fileBytes(f.Message, 0, int(f.Size))) {
			t.Errorf("%s is missing or has wrong bytes: %v", name, err)
		}
	}
	for _, ids := range []string{"", "0", ",2", strings.Repeat(itoa(want["Empty.txt"].ID)+",", 500) + "1"} {
		srv.wantError(422, "invalid", call{method: "GET", token: token, path: "/api/archive?file_ids=" + ids})
	}
}
