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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// reportingChannel tells a test when the first part has arrived.
type reportingChannel struct {
	*memoryChannel
	arrived func()
}

func (c reportingChannel) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	defer c.arrived()
	return c.memoryChannel.SaveParts(ctx, u, data)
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
				srv := first.anotherNode(onlyAda, func(o *options) {
					o.Receiver = receiver.New(receiver.Options{Channel: reportingChannel{first.posts, arrived}, Catalog: first.db})
				})
				srv.decideAboutBob(teleplay.JoinAllowed)
				srv.refreshLists()
				node, password := srv, srv.appPassword(srv.bob, "upload")
				if at == "follower" {
					node = srv.anotherNode(onlyAda, func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.leader) })
				}
				token := password.Password
				if end == "logout" {
					token = srv.loginWithScope(srv.bob, "upload").AccessToken
				}
				path := node.wantStatus(201, beginUpload(token, "Film.mkv", size, "")).Header.Get("Location")
				conn, err := net.Dial("tcp", node.addr)
				must(t, err)
				defer conn.Close()
				must(t, conn.SetDeadline(time.Now().Add(wait.Limit)))
				_, err = fmt.Fprintf(conn, "PATCH %s HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\nUpload-Offset: 0\r\nContent-Length: %d\r\n\r\n%s",
					path, token, pieceType, size, make([]byte, size/2))
				must(t, err)
				if <-arrival.Done(); arrival.Err() != context.Canceled {
					t.Fatal("no part has arrived")
				}

				switch end {
				case "logout":
					srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: token})
				case "deleted app password":
					srv.wantStatus(204, call{method: "DELETE", path: "/api/auth/app-passwords/" + itoa(password.ID), token: srv.login(srv.bob).AccessToken})
				default:
					srv.decideAboutBob(teleplay.JoinRefused)
				}
				srv.refreshLists()
				_, _ = conn.Write(make([]byte, size/2)) // fails if the node has closed the connection
				answer, _ := io.ReadAll(conn)
				if files, err := srv.db.Files(t.Context(), srv.bob.ID, teleplay.FileQuery{}); err != nil || files.Total != 0 || srv.posts.savedBytes() > size/2 {
					t.Errorf("the library has %d files (error %v) and Telegram %d bytes, want none and at most half; the answer was %q", files.Total, err, srv.posts.savedBytes(), answer)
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
			folder, token := srv.newObject(srv.ada, "folder"), srv.appPassword(srv.bob, "upload").Password
			must(t, srv.db.SetShares(ctx, srv.ada.ID, folder, []teleplay.Share{{CanAdd: true}}))
			encode := func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }
			begin := beginUpload(token, "Film.mkv", 4, ",folder_id "+encode(itoa(folder))+",source "+encode("New/Film.mkv"))
			path := srv.wantStatus(201, begin).Header.Get("Location")

			must(t, srv.db.SetShares(ctx, srv.ada.ID, folder, later))
			if a := srv.do(begin); a.StatusCode != http.StatusForbidden && a.StatusCode != http.StatusNotFound {
				t.Errorf("a further upload into the folder gets status %d, want 403 or 404", a.StatusCode)
			}
			srv.wantStatus(204, piece(token, path, 0, []byte("four")))
			id := decode[struct {
				File int32 `json:"file_id"`
			}](t, srv.wantStatus(200, call{method: "GET", path: path, token: token})).File
			if f, err := srv.db.File(ctx, srv.bob.ID, id); err != nil || f.User != srv.bob.ID || f.Folder != 0 {
				t.Errorf("the file is %+v (error %v), want it in the member's root folder", f, err)
			}
			if v, err := srv.db.FolderView(ctx, srv.ada.ID, folder, teleplay.FolderQuery{}); err != nil || len(v.Files)+len(v.Subfolders) != 0 {
				t.Errorf("the owner's folder has %v and %v (error %v), want nothing", v.Files, v.Subfolders, err)
			}
		})
	}
}
