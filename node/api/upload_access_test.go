package api_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// reportingChannel tells a test when the first part has arrived.
type reportingChannel struct {
	*apitest.MemoryChannel
	arrived func()
}

func (c reportingChannel) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	defer c.arrived()
	return c.MemoryChannel.SaveParts(ctx, u, data)
}

// One request can carry a whole film, so its login is checked only once. It must stop when that login ends.
func TestRunningUploadStopsWithItsAccess(t *testing.T) {
	const size = 4 * teleplay.UploadPartSize
	for _, end := range []string{"logout", "deleted app password", "removed person"} {
		for _, at := range []string{"leader", "follower"} {
			t.Run(end+" at the "+at, func(t *testing.T) {
				first := newTestServer(t)
				arrival, arrived := context.WithTimeout(t.Context(), wait.Limit)
				defer arrived()
				srv := first.AnotherNode(apitest.OnlyAda, func(o *apitest.Options) {
					o.Receiver = receiver.New(receiver.Options{Channel: reportingChannel{first.Posts, arrived}, Catalog: first.DB})
				})
				decideAboutBob(srv, teleplay.JoinAllowed)
				refreshLists(srv)
				node, password := srv, srv.AppPassword(srv.Bob, "upload")
				if at == "follower" {
					node = srv.AnotherNode(apitest.OnlyAda, func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.Leader) })
				}
				token := password.Password
				if end == "logout" {
					token = srv.LoginWithScope(srv.Bob, "upload").AccessToken
				}
				path := node.WantStatus(201, beginUpload(token, "Film.mkv", size, "")).Header.Get("Location")
				conn, err := net.Dial("tcp", node.Addr)
				check.OK(t, err)
				defer conn.Close()
				check.OK(t, conn.SetDeadline(time.Now().Add(wait.Limit)))
				_, err = fmt.Fprintf(conn,
					"PATCH %s HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\nUpload-Offset: 0\r\nContent-Length: %d\r\n\r\n%s",
					path, token, pieceType, size, make([]byte, size/2))
				check.OK(t, err)
				if <-arrival.Done(); arrival.Err() != context.Canceled {
					t.Fatal("no part has arrived")
				}

				switch end {
				case "logout":
					srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: token})
				case "deleted app password":
					srv.WantStatus(204,
						apitest.Call{Method: "DELETE", Path: "/api/auth/app-passwords/" + apitest.Itoa(password.ID), Token: srv.Login(srv.Bob).AccessToken})
				default:
					decideAboutBob(srv, teleplay.JoinRefused)
				}
				refreshLists(srv)
				_, _ = conn.Write(make([]byte, size/2)) // fails if the node has closed the connection
				answer, _ := io.ReadAll(conn)
				if files, err := srv.DB.Files(t.Context(), srv.Bob.ID, teleplay.FileQuery{}); err != nil ||
					files.Total != 0 || srv.Posts.SavedBytes() > size/2 {
					t.Errorf("the library has %d files (error %v) and Telegram %d bytes, want none and at most half; the answer was %q",
						files.Total, err, srv.Posts.SavedBytes(), answer)
				}
			})
		}
	}
}

// The file of a member who has lost the right to add stays the member's, and nothing changes for the owner.
func TestShareEndsDuringAnUpload(t *testing.T) {
	for name, later := range map[string][]teleplay.Share{"share ends": nil, "share becomes read-only": {{}}} {
		t.Run(name, func(t *testing.T) {
			srv, ctx := newTestServer(t), t.Context()
			folder, token := srv.NewObject(srv.Ada, "folder"), srv.AppPassword(srv.Bob, "upload").Password
			check.OK(t, srv.DB.SetShares(ctx, srv.Ada.ID, folder, []teleplay.Share{{CanAdd: true}}))
			encode := func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }
			begin := beginUpload(token, "Film.mkv", 4, ",folder_id "+encode(apitest.Itoa(folder))+",source "+encode("New/Film.mkv"))
			path := srv.WantStatus(201, begin).Header.Get("Location")

			check.OK(t, srv.DB.SetShares(ctx, srv.Ada.ID, folder, later))
			if a := srv.Do(begin); a.StatusCode != http.StatusForbidden && a.StatusCode != http.StatusNotFound {
				t.Errorf("a further upload into the folder gets status %d, want 403 or 404", a.StatusCode)
			}
			srv.WantStatus(204, piece(token, path, 0, []byte("four")))
			id := apitest.Decode[struct {
				File int32 `json:"file_id"`
			}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token})).File
			if f, err := srv.DB.File(ctx, srv.Bob.ID, id); err != nil || f.User != srv.Bob.ID || f.Folder != 0 {
				t.Errorf("the file is %+v (error %v), want it in the member's root folder", f, err)
			}
			if v, err := srv.DB.FolderView(ctx, srv.Ada.ID, folder, teleplay.FolderQuery{}); err != nil || len(v.Files)+len(v.Subfolders) != 0 {
				t.Errorf("the owner's folder has %v and %v (error %v), want nothing", v.Files, v.Subfolders, err)
			}
		})
	}
}
