package simulated_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/uploader"
)

// repostingNode is a node whose files get new posts. Each file has a size of its own, from which its content follows.
type repostingNode struct {
	*simulatedNode
	token string // of the administrator
}

func newRepostingNode(t *testing.T) *repostingNode {
	n := &repostingNode{simulatedNode: newSimulatedNode(t)}
	n.token, _ = n.logIn(0)
	return n
}

type repostedFile struct {
	ID      int32
	Folder  int32  `json:"folder_id"`
	Name    string `json:"file_name"`
	Size    int64  `json:"file_size"`
	Missing bool
}

// bySize returns a person's files.
func (n *repostingNode) bySize(token string) map[int64]repostedFile {
	files := map[int64]repostedFile{}
	for page := 1; ; page++ {
		var out struct{ Files []repostedFile }
		n.call(token, "GET", fmt.Sprint("/api/files?folder_id=0&recursive=1&per_page=100&page=", page), nil, &out)
		for _, f := range out.Files {
			files[f.Size] = f
		}
		if len(out.Files) < 100 {
			return files
		}
	}
}

func (n *repostingNode) wantFiles(token string, want map[int64]repostedFile) {
	n.t.Helper()
	got := n.bySize(token)
	for size, f := range want {
		status, body := n.request(token, "GET", fmt.Sprint("/api/stream/", f.ID), nil)
		if got[size] != f || len(got) != len(want) || int64(len(body)) != size ||
			(strings.HasSuffix(f.Name, ".zip") && !bytes.Equal(body, contentOfSize(size))) {
			n.t.Fatalf("one of %d files is %+v and plays with the status %d, want %+v among %d", len(got), got[size], status, f, len(want))
		}
	}
}

func (n *repostingNode) open(f repostedFile) *http.Response {
	req, err := http.NewRequestWithContext(n.t.Context(), "GET", fmt.Sprint("http://", simulatedAddress, "/api/stream/", f.ID), nil)
	n.must(err)
	req.Header.Set("Authorization", "Bearer "+n.token)
	resp, err := n.transport.RoundTrip(req)
	n.must(err)
	return resp
}

func (n *repostingNode) etagOf(f repostedFile) string {
	resp := n.open(f)
	defer resp.Body.Close()
	io.Copy(io.Discard, resp.Body)
	return resp.Header.Get("ETag")
}

// uploadFolder runs teleplay upload with a new login.
func (n *repostingNode) uploadFolder(token, dir string) {
	n.t.Helper()
	if status, output := n.tryUpload(n.uploadLogin(token), dir); status != 0 {
		n.t.Fatalf("teleplay upload ends with %d: %s", status, output)
	}
}

func (n *repostingNode) uploadLogin(token string) (password string) {
	var login struct{ Password string }
	n.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "NAS", "scope": "upload"}, &login)
	return login.Password
}

func (n *repostingNode) tryUpload(password string, args ...string) (status int, output string) {
	var command uploader.Command
	_, err := kong.Must(&command).Parse(append([]string{"--server", "http://" + simulatedAddress}, args...))
	n.must(err)
	var out strings.Builder
	sys := uploader.System{Stdout: &out, Transport: n.transport, Env: []string{"TELEPLAY_TOKEN=" + password, "HOME=" + n.t.TempDir()}}
	status, problem := command.Execute(n.t.Context(), sys)
	return status, out.String() + problem
}

func (n *repostingNode) originals(sizes ...int64) string {
	dir, old := filepath.Join(n.t.TempDir(), "Papers"), time.Now().Add(-time.Hour)
	n.must(os.Mkdir(dir, 0o700))
	for _, size := range sizes {
		name := filepath.Join(dir, fmt.Sprint(size, ".zip"))
		n.must(os.WriteFile(name, contentOfSize(size), 0o600))
		n.must(os.Chtimes(name, old, old))
	}
	return dir
}

func (n *repostingNode) savedKey() backup.Key {
	var status struct {
		Key string `json:"recovery_key"`
	}
	n.call(n.token, "GET", proctest.BackupPath, nil, &status)
	key, err := backup.ParseKey(status.Key)
	n.must(err)
	return key
}

// restoreFromChannel continues on a new machine, whose operator has only the key and the id of a channel.
func (n *repostingNode) restoreFromChannel(key backup.Key, channel int64) {
	n.stop()
	n.restore(key, fmt.Sprint("TELEGRAM_NEW_CHANNEL_ID=", channel))
	n.start()
	n.token, _ = n.logIn(0)
}

type repostingStatus struct {
	State             string
	Moved, Left, Lost int
	Problem           string
}

// beginMove makes a channel, and starts the move to it.
func (n *repostingNode) beginMove() (id, peer int64) {
	var c struct {
		ID   int64
		Peer int64 `json:"peer_id"`
	}
	n.control("POST", "/channels", map[string]any{"title": "New"}, &c)
	n.control("PUT", fmt.Sprintf("/channels/%d/members/%d", c.ID, n.info.Bots[0].ID), map[string]any{"role": "admin"}, nil)
	n.call(n.token, "POST", "/api/admin/channel", map[string]any{"channel_id": c.Peer}, nil)
	return c.ID, c.Peer
}

func (n *repostingNode) awaitDone(moved, lost int) {
	n.t.Helper()
	var s repostingStatus
	for end := time.Now().Add(10 * time.Minute); s.State != "done" && time.Now().Before(end); n.wait(time.Second) {
		s = repostingStatus{}
		n.call(n.token, "GET", "/api/admin/channel", nil, &s)
	}
	if s != (repostingStatus{State: "done", Moved: moved, Lost: lost}) {
		n.t.Fatalf("the move is %+v, want %d moved and %d lost files", s, moved, lost)
	}
}

// documentsIn returns the documents of the posts with a note.
func (n *repostingNode) documentsIn(channel int64) (documents []int64) {
	for after := int32(0); ; {
		var out struct {
			Messages []struct {
				ID   int32
				Text string
			}
		}
		n.control("GET", fmt.Sprintf("/channels/%d/messages?after=%d", channel, after), nil, &out)
		if len(out.Messages) == 0 {
			return documents
		}
		for _, m := range out.Messages {
			var sender, document int64
			if _, err := fmt.Sscanf(m.Text, "Uploaded to TelePlay by %d, document %d", &sender, &document); err == nil {
				documents = append(documents, document)
			}
			after = m.ID
		}
	}
}

func (n *repostingNode) joinedDocuments() int {
	var out struct{ Calls []struct{} }
	n.control("GET", "/calls?method=messages.uploadMedia", nil, &out)
	return len(out.Calls)
}

// loseAnAnswer lets Telegram make the next post, and answer with an error.
func (n *repostingNode) loseAnAnswer() {
	n.control("POST", "/faults", map[string]any{
		"method": "messages.sendMedia", "executed": true, "do": map[string]any{"error": map[string]any{"code": 500, "message": "INTERNAL"}},
	}, nil)
}

func TestSendAgainKeepsAllAboutAFile(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const size = 600_000 // two segments
		n := newRepostingNode(t)
		member, _ := n.logIn(1)
		n.uploadFolder(n.token, n.originals(size))
		files := n.bySize(n.token)
		f, path := files[size], fmt.Sprint("/api/files/", files[size].ID)
		n.call(n.token, "POST", "/api/keeps", map[string]any{"file_id": f.ID}, nil)
		n.call(n.token, "PUT", path+"/progress", map[string]any{"position": 1234, "duration": 6000}, nil)
		n.call(n.token, "PUT", fmt.Sprintf("/api/folders/%d/shares", f.Folder),
			map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
		var link struct {
			URL string `json:"public_stream_url"`
		}
		n.call(n.token, "POST", path+"/share", nil, &link)
		etag := n.etagOf(f)
		n.wait(10 * time.Second)
		n.call(n.token, "POST", path+"/send-again", nil, nil) // Telegram still has it, so this posts nothing
		n.wait(15 * time.Second)
		n.control("DELETE", proctest.ChannelPosts+"/1", nil, nil)
		n.control("DELETE", proctest.ChannelPosts+"/2", nil, nil) // the node does not know that yet

		n.loseAnAnswer()
		n.call(n.token, "POST", path+"/send-again", nil, nil)
		n.wait(15 * time.Second)
		n.stop()
		n.must(os.RemoveAll(filepath.Join(n.data, "cache")))
		fetched := len(n.fetchedRanges())
		n.start()
		n.wantFiles(n.token, files)
		if posts := n.documentsIn(n.info.Channels[0].ID); len(posts) != 2 || n.etagOf(f) != etag || len(n.fetchedRanges()) == fetched {
			t.Errorf("the file has the documents %v and the ETag %s, want two that are downloaded, and %s", posts, n.etagOf(f), etag)
		}
		n.call(member, "GET", fmt.Sprint("/api/stream/", f.ID), nil, nil)
		n.call("", "GET", strings.TrimPrefix(link.URL, "http://"+simulatedAddress), nil, nil)
		_, progress := n.request(n.token, "GET", path+"/progress", nil)
		proctest.WantText(t, string(progress), ":1234")
	})
}

func TestMoveFromAHealthyChannel(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		count, filmSize := 60, int64(20<<20)
		if needs.LongVariant() {
			count, filmSize = 2000, 200<<20
		}
		n := newRepostingNode(t)
		n.stop()
		n.start("JELLYFIN_APPS=on")
		n.send(0, filmSize, 0)
		own := map[string]any{"kind": "document", "file_name": "attached.zip", "source": map[string]any{"seed": 5000, "size": 5000}}
		n.control("POST", proctest.ChannelPosts, map[string]any{"items": []any{map[string]any{"media": own}}}, nil)
		n.call(n.token, "POST", "/api/channels", map[string]any{"channel_id": n.info.Channels[0].Peer}, nil)
		n.control("POST", n.chat(0), map[string]any{"media": map[string]any{"kind": "photo", "source": map[string]any{"seed": 1}, "width": 64, "height": 64}},
			nil)
		n.uploadFolder(n.token, n.originals(600_000))
		for i := range count - 4 {
			n.send(0, int64(10_000+i), 0)
			n.wait(100 * time.Millisecond)
		}
		n.wait(10 * time.Second)
		n.control("PATCH", fmt.Sprint("/channels/", n.info.Channels[0].ID), map[string]any{"protected": true}, nil)
		files, key, joined := n.bySize(n.token), n.savedKey(), n.joinedDocuments()
		var password struct{ Password string }
		var app struct{ AccessToken, ServerID string }
		n.call(n.token, "POST", "/api/auth/app-passwords", map[string]any{"name": "TV", "scope": "watch", "short": true}, &password)
		n.call("", "POST", "/jellyfin/Users/AuthenticateByName", map[string]any{"Username": "me", "Pw": password.Password}, &app)

		film, longestWait := n.open(files[filmSize]), make(chan time.Duration, 1)
		go func() {
			defer film.Body.Close()
			var longest time.Duration
			got, want := make([]byte, 1<<20), contentOfSize(filmSize)
			for ; len(want) > 0; want = want[len(got):] {
				began := time.Now()
				if _, err := io.ReadFull(film.Body, got); err != nil || !bytes.HasPrefix(want, got) {
					t.Errorf("the film has other bytes %d before its end (%v)", len(want), err)
					break
				}
				longest = max(longest, time.Since(began))
				n.wait(300 * time.Millisecond)
			}
			longestWait <- longest
		}()
		channel, peer := n.beginMove()
		fetched := len(n.fetchedRanges())
		n.awaitDone(count, 0)
		wait, posts, uploads := <-longestWait, len(n.documentsIn(channel)), n.joinedDocuments()-joined
		fetched = len(n.fetchedRanges()) - fetched
		t.Logf("%d files, %d posts, %d uploads; the viewer needed %d downloads and waited at most %v for a MiB", len(files), posts, uploads, fetched, wait)
		if posts != count+1 || uploads != 0 || fetched == 0 || wait > 300*time.Millisecond {
			t.Error("want one post for each segment, no upload, and a film that comes from Telegram as fast as it plays")
		}
		var me struct{ ServerID string }
		n.call("", "GET", "/jellyfin/Users/Me?api_key="+app.AccessToken, nil, &me)
		if me.ServerID != app.ServerID || me.ServerID == "" {
			t.Errorf("Jellyfin's server id is %q, and was %q", me.ServerID, app.ServerID)
		}

		n.control("DELETE", fmt.Sprint("/channels/", n.info.Channels[0].ID), nil, nil)
		n.restoreFromChannel(key, peer)
		n.awaitDone(count, 0)
		n.wantFiles(n.token, files)
	})
}

func TestUploadFillsExactlyTheLostFiles(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newRepostingNode(t)
		other, _ := n.logIn(1)
		dir, othersDir := n.originals(1000, 2000, 600_000), n.originals(3000)
		n.uploadFolder(n.token, dir)
		n.uploadFolder(other, othersDir)
		n.call(n.token, "PATCH", fmt.Sprint("/api/files/", n.bySize(n.token)[2000].ID), map[string]any{"file_name": "renamed.zip"}, nil)
		files, othersFiles, key := n.bySize(n.token), n.bySize(other), n.savedKey()
		n.stop()
		n.must(os.RemoveAll(filepath.Join(n.data, "cache")))
		n.start()
		n.call(n.token, "POST", "/api/keeps", map[string]any{"file_id": files[1000].ID}, nil)
		n.wait(10 * time.Second)
		n.control("DELETE", fmt.Sprint("/channels/", n.info.Channels[0].ID), nil, nil)
		channel, peer := n.beginMove()
		n.awaitDone(1, 3)
		_, list := n.request(n.token, "GET", "/api/lost-files", nil)
		proctest.WantText(t, string(list), `"path":"Papers/renamed.zip","source":"Papers/2000.zip"`)

		n.restoreFromChannel(key, peer)
		other, _ = n.logIn(1)
		n.uploadFolder(n.token, dir)
		n.awaitDone(1, 1)
		n.uploadFolder(other, othersDir)
		n.awaitDone(1, 0)
		n.wantFiles(n.token, files)
		n.wantFiles(other, othersFiles)
		if posts := n.documentsIn(channel); len(posts) != 5 {
			t.Errorf("the new channel has the documents %v, want 5", posts)
		}
	})
}
