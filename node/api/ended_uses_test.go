package api_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func (v *viewing) changeFilm(status int, method, query string, body any) func() {
	return v.asAda(status, method, fmt.Sprint("/api/files/", v.film.ID, query), body)
}

// wantReason checks what both nodes tell a player that sends its ticket, with and without its login.
func (v *viewing) wantReason(token, ticket, reason string) {
	v.T.Helper()
	for _, node := range []*apitest.Server{v.Server, v.follower} {
		for _, token := range []string{"", token} {
			c := apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/playing?state=playing&ticket=%s", v.film.ID, ticket), Token: token}
			if said := string(node.WantStatus(404, c).Bytes); !strings.Contains(said, reason) {
				v.T.Errorf("the player is told %s, want %q", said, reason)
			}
		}
	}
}

// Who loses a file loses its streams, ZIP files and tickets on all nodes, and learns why.
func TestLostFileEndsStreamsAndTickets(t *testing.T) {
	type loss struct {
		token, reason string
		change        func()
	}
	bob := func(v *viewing) string { return v.Login(v.Bob).AccessToken }
	for name, prepare := range map[string]func(*viewing) loss{
		"it leaves the shared folder": func(v *viewing) loss {
			return loss{bob(v), "no longer shared", v.changeFilm(200, "PATCH", "", `{"folder_id":0}`)}
		},
		"a member leaves a share for everybody": func(v *viewing) loss {
			check.OK(v.T, v.DB.SetShares(v.T.Context(), v.Ada.ID, v.film.Folder, []teleplay.Share{{}}))
			return loss{bob(v), "no longer shared", func() { check.OK(v.T, v.DB.TrashFolder(v.T.Context(), v.Bob.ID, v.film.Folder, nil)) }}
		},
		"it is given away": func(v *viewing) loss {
			folder := v.NewObject(v.Bob, "folder")
			check.OK(v.T, v.DB.SetShares(v.T.Context(), v.Bob.ID, folder, []teleplay.Share{{CanAdd: true}}))
			return loss{v.token, "no longer shared", func() {
				v.changeFilm(200, "PATCH", "", map[string]any{"folder_id": folder})()
				check.OK(v.T, v.DB.SetShares(v.T.Context(), v.Bob.ID, folder, nil))
			}}
		},
		"it leaves a child's folder": func(v *viewing) loss {
			child := v.AddProfile(v.token, map[string]any{"name": "Mia", "folder_ids": []int32{v.film.Folder}})
			return loss{v.SwitchTo(v.Login(v.Ada).AccessToken, child, "").AccessToken, "This profile", v.changeFilm(200, "PATCH", "", `{"folder_id":0}`)}
		},
		"it goes to the trash": func(v *viewing) loss {
			return loss{bob(v), "to the trash", func() { check.OK(v.T, v.DB.TrashFile(v.T.Context(), v.Ada.ID, v.film.ID)) }}
		},
		"it is deleted for good": func(v *viewing) loss {
			return loss{v.token, "deleted for good", func() { check.OK(v.T, v.DB.PurgeFile(v.T.Context(), v.Ada.ID, v.film.ID)) }}
		},
	} {
		t.Run(name, func(t *testing.T) {
			v := newViewing(t)
			l := prepare(v)
			ticket := v.Ticket(l.token, v.film.ID, "").Ticket
			v.across(l.change, v.byLogin(l.token), nil)
			v.wantReason(l.token, ticket, l.reason)
		})
	}
}

func TestUnusedTicketOfADeletedFileEndsAfterAMinute(t *testing.T) {
	v := newViewing(t)
	ticket := v.Ticket(v.token, v.film.ID, "").Ticket
	check.OK(t, v.DB.PurgeFile(t.Context(), v.Ada.ID, v.film.ID))
	v.Clock.Advance(time.Minute)
	v.wantReason(v.token, ticket, "deleted for good")
}

func TestStreamsContinueThroughAnotherShare(t *testing.T) {
	v := newViewing(t)
	calls := v.byLogin(v.Login(v.Bob).AccessToken)
	v.across(func() {
		check.OK(t, v.DB.SetShares(t.Context(), v.Ada.ID, v.film.Folder, []teleplay.Share{{}}))
		v.changeFilm(200, "PATCH", "", `{"file_name":"Renamed.mp4"}`)()
	}, nil, calls)
	for _, c := range calls {
		v.WantStatus(200, c)
		v.follower.WantStatus(200, c)
	}
}

// uploadFilm adds a version of a film to the shared folder, where it replaces the earlier one.
func (v *viewing) uploadFilm(version int) teleplay.File {
	sum := check.Must(fingerprint.Of(bytes.NewReader(bytes.Repeat([]byte{byte(version)}, 256<<10)), 256<<10))(v.T)
	u := check.Must(v.DB.AddUpload(v.T.Context(), teleplay.ResumableUpload{
		User: v.Ada.ID, Folder: v.film.Folder, Name: "Tide (2001).mp4", Source: "Tide (2001).mp4", Size: 256 << 10,
		Fingerprint: sum, Replace: true, Confirmed: true,
	}))(v.T)
	posted := teleplay.File{Name: u.Name, Kind: teleplay.Video, Size: u.Size, Duration: 6000, Message: int32(9000 + version), Date: time.Unix(1, 0)}
	return check.Must(v.DB.FinishUpload(v.T.Context(), u, teleplay.Upload{File: posted}))(v.T)
}

func TestReplacedFilmPlaysToItsEnd(t *testing.T) {
	v := newViewing(t)
	v.film = v.uploadFilm(1)
	child := v.AddProfile(v.token, map[string]any{"name": "Mia", "folder_ids": []int32{v.film.Folder}})
	unused := v.SwitchTo(v.Login(v.Ada).AccessToken, v.AddProfile(v.token, map[string]any{"name": "Max"}), "").AccessToken
	bob := v.Login(v.Bob).AccessToken
	_, calls := v.byLink(map[string]any{"folder_id": v.film.Folder})
	for _, token := range []string{v.token, bob, v.SwitchTo(v.Login(v.Ada).AccessToken, child, "").AccessToken} {
		calls = append(calls, v.byLogin(token)[0], v.byLogin(token)[3])
	}
	v.across(func() { v.uploadFilm(2) }, nil, calls)
	v.WantStatus(404, apitest.GetWith(v.token, "/api/files/%d", v.film.ID))
	v.Clock.Advance(2 * time.Minute)
	for _, node := range []*apitest.Server{v.Server, v.follower} {
		for _, seek := range calls {
			node.WantStatus(200, seek)
		}
		node.WantStatus(404, apitest.GetWith(unused, "/api/stream/%d", v.film.ID))
	}
	check.OK(t, v.DB.SetShares(t.Context(), v.Ada.ID, v.film.Folder, nil))
	v.WantStatus(404, apitest.GetWith(bob, "/api/stream/%d", v.film.ID))
}

func TestArchiveLeavesOutFilesThatAreLostBeforeTheirTurn(t *testing.T) {
	v := newViewing(t)
	lost := v.Add(v.Ada, teleplay.File{Name: "Lost.mp4", Folder: v.film.Folder, Size: 10})
	last := v.Add(v.Ada, teleplay.File{Name: "Last.mp4", Folder: v.film.Folder, Size: 10})
	a := v.Raw(apitest.GetWith(v.Login(v.Bob).AccessToken, "/api/archive?file_ids=%d,%d,%d", v.film.ID, lost.ID, last.ID))
	defer a.Body.Close()
	v.asAda(200, "PATCH", fmt.Sprint("/api/files/", lost.ID), `{"folder_id":0}`)()
	refreshLists(v.Server)
	close(v.rest)
	body := check.Must(io.ReadAll(a.Body))(t)
	archive := check.Must(zip.NewReader(bytes.NewReader(body), int64(len(body))))(t)
	var names []string
	for _, f := range archive.File {
		names = append(names, f.Name)
	}
	check.Equal(t, names, []string{v.film.Name, "Last.mp4", "Missing files.txt"})
	missing := check.Must(fs.ReadFile(archive, "Missing files.txt"))(t)
	check.Equal(t, string(missing), "These files were deleted, or you no longer have access to them:\nLost.mp4\n")
}

func TestArchiveEndsWithItsCurrentFile(t *testing.T) {
	v := newViewing(t)
	empty := v.Add(v.Ada, teleplay.File{Name: "Empty.txt", Folder: v.film.Folder})
	go func() { v.rest <- struct{}{} }() // lets only the first file end
	a := v.Raw(apitest.GetWith(v.Login(v.Bob).AccessToken, "/api/archive?file_ids=%d,%d", empty.ID, v.film.ID))
	defer a.Body.Close()
	check.Must(io.CopyN(io.Discard, a.Body, 32<<10))(t)
	v.changeFilm(200, "PATCH", "", `{"folder_id":0}`)()
	refreshLists(v.Server)
	close(v.rest)
	if _, err := io.Copy(io.Discard, a.Body); err == nil {
		t.Error("the archive is complete")
	}
}

func TestRemovedPersonsBrowserCanLogOut(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	decideAboutBob(srv, teleplay.JoinAllowed)
	refreshLists(srv)
	token := srv.Login(srv.Bob).AccessToken
	decideAboutBob(srv, teleplay.JoinRefused)
	refreshLists(srv)
	for origin, cleared := range map[string]int{"http://" + srv.Addr: 2, "http://other.example": 0} {
		a := srv.WantStatus(403, apitest.Call{Method: "POST", Path: "/api/auth/logout", Header: http.Header{"Cookie": {"tp=" + token}, "Origin": {origin}}})
		check.Equal(t, len(a.Header.Values("Set-Cookie")), cleared)
	}
}
