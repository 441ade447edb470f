package api_test

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// While the date of an imported file is unknown, responses have no Last-Modified header, and
// If-Modified-Since is ignored. Both work as soon as AddImportDetails returns the date.
func TestFileWithoutDate(t *testing.T) {
	date := time.Date(2025, 2, 3, 4, 5, 6, 0, time.UTC)
	known := false
	srv := newTestServer(t, func(o *apitest.Options) {
		o.AddImportDetails = func(_ context.Context, f teleplay.File) teleplay.File {
			if known {
				f.Date = date
			}
			return f
		}
	})
	f, token := srv.Add(srv.Ada, teleplay.File{Size: 1000}), srv.Login(srv.Ada).AccessToken
	dbtest.ForgetDate(t, srv.DB, f)
	since := http.Header{"If-Modified-Since": {date.Format(http.TimeFormat)}}
	get := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: since}
	if a := srv.WantStatus(200, get); a.Header.Get("Last-Modified") != "" || a.Header.Get("ETag") == "" {
		t.Errorf("wrong headers of a file without a date: %v", a.Header)
	}
	known = true
	if a := srv.WantStatus(304, get); a.Header.Get("Last-Modified") != date.Format(http.TimeFormat) {
		t.Errorf("wrong headers of a file with a known date: %v", a.Header)
	}
}

// A new ticket for an imported file contains the file's date, which responses need for the
// Last-Modified header. So the server asks Telegram for the date only once, and not at each request
// with the ticket.
func TestTicketOfFileWithoutDate(t *testing.T) {
	date := time.Date(2025, 2, 3, 4, 5, 6, 0, time.UTC)
	var requests atomic.Int32
	srv := newTestServer(t, func(o *apitest.Options) {
		o.AddImportDetails = func(_ context.Context, f teleplay.File) teleplay.File {
			requests.Add(1)
			f.Date = date
			return f
		}
	})
	f, token := srv.Add(srv.Ada, teleplay.File{Size: 1000}), srv.Login(srv.Ada).AccessToken
	dbtest.ForgetDate(t, srv.DB, f)
	path := fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(token, f.ID, "").Ticket)
	for range 3 {
		if a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path}); a.Header.Get("Last-Modified") != date.Format(http.TimeFormat) {
			t.Errorf("the response to a request with a ticket has the wrong headers %v", a.Header)
		}
	}
	if n := requests.Load(); n != 1 {
		t.Errorf("the date was requested %d times, want once", n)
	}
}

// Creating a playlist does not ask Telegram for the dates of imported files. The date of such a
// file is requested once, when the file is played for the first time.
func TestPlaylistOfFileWithoutDate(t *testing.T) {
	var requests atomic.Int32
	date := time.Date(2025, 2, 3, 4, 5, 6, 0, time.UTC)
	srv := newTestServer(t, func(o *apitest.Options) {
		db := o.Catalog
		o.AddImportDetails = func(ctx context.Context, f teleplay.File) teleplay.File {
			requests.Add(1)
			f, err := db.Complete(ctx, f.User, f.ID, teleplay.Media{Size: f.Size, Document: f.Document}, date)
			if err != nil {
				t.Error(err)
			}
			return f
		}
	})
	f, token := srv.Add(srv.Ada, teleplay.File{Size: 1000}), srv.Login(srv.Ada).AccessToken
	dbtest.ForgetDate(t, srv.DB, f)
	list := srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", f.ID), Token: token})
	if requests.Load() != 0 {
		t.Error("the API asked Telegram for the date of a file when it created a playlist, want no request to Telegram")
	}
	path := regexp.MustCompile(`/api/stream/\S+`).FindString(string(list.Bytes))
	for range 3 {
		if a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path}); a.Header.Get("Last-Modified") != date.Format(http.TimeFormat) {
			t.Errorf("the response for a file from a playlist has the wrong headers %v", a.Header)
		}
	}
	if n := requests.Load(); n != 1 {
		t.Errorf("the date was requested %d times, want once", n)
	}
}
