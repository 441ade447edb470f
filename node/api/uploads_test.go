package api_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/upload"
)

const pieceType = "application/offset+octet-stream"

// memoryChannel is a storage channel for uploads, and the source of their bytes. Other files have computed bytes.
type memoryChannel struct {
	mu     sync.Mutex
	files  map[int64][]byte        // by the random id of the upload
	saved  map[int64]map[int64]int // the lengths of their parts, by offset
	posted []int64
	given  sync.Map // the bytes of other files that tests have filled, by their message
}

const firstPost = 500_000

func (srv *testServer) receiver(segmentSize int64) *receiver.Receiver {
	r := receiver.New(receiver.Options{Channel: srv.posts, Catalog: srv.db, SegmentSize: segmentSize})
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { r.Run(ctx) })
	srv.t.Cleanup(func() { stop(); running.Wait() })
	return r
}

func (c *memoryChannel) SaveParts(_ context.Context, u teleplay.ResumableUpload, data []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.files[u.Random] == nil {
		c.files[u.Random], c.saved[u.Random] = make([]byte, u.Size), map[int64]int{}
	}
	c.saved[u.Random][u.Received] = copy(c.files[u.Random][u.Received:], data)
	return nil
}

// savedBytes returns how many bytes of all uploads the channel has.
func (c *memoryChannel) savedBytes() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, parts := range c.saved {
		for _, length := range parts {
			n += length
		}
	}
	return n
}

func (c *memoryChannel) JoinParts(_ context.Context, u teleplay.ResumableUpload) (teleplay.UploadedDocument, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if int64(len(c.saved[u.Random])) != (u.Size-1)/teleplay.UploadPartSize+1 {
		return teleplay.UploadedDocument{}, teleplay.ErrPartsLost
	}
	return teleplay.UploadedDocument{ID: u.Random, DC: 2}, nil
}

func (c *memoryChannel) PostDocument(_ context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.posted = append(c.posted, u.Random)
	return teleplay.Stored{Message: int32(firstPost + len(c.posted) - 1), Date: time.Unix(1_800_000_000, 0)}, nil
}

func (c *memoryChannel) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	if data, ok := c.given.Load(w.ID.Message); ok {
		s.Put(0, data.([]byte)[w.ID.Offset():][:w.Size])
		return nil
	}
	if w.ID.Message < firstPost {
		return generatedSource{}.Fetch(ctx, w, s)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s.Put(0, c.files[c.posted[w.ID.Message-firstPost]][w.ID.Offset():][:w.Size])
	return nil
}

func beginUpload(token, name string, size int64, metadata string) call {
	return call{method: "POST", path: "/api/uploads", token: token, header: http.Header{
		"Tus-Resumable": {"1.0.0"}, "Upload-Length": {fmt.Sprint(size)}, "Upload-Metadata": {"filename " + base64.StdEncoding.EncodeToString([]byte(name)) + metadata},
	}}
}

func piece(token, path string, offset int, data []byte) call {
	return call{method: "PATCH", path: path, token: token, body: string(data), header: http.Header{"Upload-Offset": {fmt.Sprint(offset)}, "Content-Type": {pieceType}}}
}

// upload adds a file of at most 1 MiB with this content to the root folder, and returns its ID.
func (srv *testServer) upload(token, name string, data []byte) int32 {
	srv.t.Helper()
	path := srv.wantStatus(201, beginUpload(token, name, int64(len(data)), "")).Header.Get("Location")
	srv.wantStatus(204, piece(token, path, 0, data))
	return decode[struct{ Files []struct{ ID int32 } }](srv.t, srv.wantStatus(200, call{method: "GET", path: "/api/files?search=" + url.QueryEscape(name) + "&max_size=" + fmt.Sprint(len(data)) + "&min_size=" + fmt.Sprint(len(data)), token: token})).Files[0].ID
}

// sequentialNode starts a node as other programs do, which have only the exported names.
func (srv *testServer) sequentialNode() *testServer {
	r := &upload.Receiver{Channel: srv.posts, Catalog: srv.db, Added: func(teleplay.File) {}}
	return srv.anotherNode(func(o *options) { o.released = &api.Leader{Library: srv.db, WriteUpload: r.Write} })
}

func TestSequentialUploadContinues(t *testing.T) {
	srv := newTestServer(t).sequentialNode()
	token, film := srv.login(srv.ada).AccessToken, fileBytes(1, 0, 1_600_000)
	begin := beginUpload(token, `C:\Films\video.mp4`, int64(len(film)), ",fingerprint MTIz")
	path := srv.wantStatus(201, begin).Header.Get("Location")
	wantOffset := func(want, status int, c call) {
		t.Helper()
		if got := srv.wantStatus(status, c).Header.Get("Upload-Offset"); got != fmt.Sprint(want) {
			t.Fatalf("%s: the offset is %s, want %d", c.method, got, want)
		}
	}
	const part = teleplay.UploadPartSize
	wantOffset(part, 204, piece(token, path, 0, film[:part+1000])) // only whole parts count
	srv.wantError(409, "wrong_offset", piece(token, path, 0, film[:part]))
	srv.wantError(422, "invalid", piece(token, path, part, film[part:part+1000]))

	srv = srv.sequentialNode()
	wantOffset(part, 200, call{method: "HEAD", path: path, token: token})
	wantOffset(part, 201, begin)
	if list := srv.wantStatus(200, call{method: "GET", path: "/api/uploads", token: token}).body; !bytes.Contains(list, []byte(`"file_name":"video.mp4"`)) {
		t.Errorf("the list of unfinished uploads is %s", list)
	}
	wantOffset(3*part, 204, piece(token, path, part, film[part:3*part]))
	srv.wantError(422, "invalid", piece(token, path, 3*part, film[:part]))

	clear(srv.posts.files) // Telegram loses the parts
	srv.wantError(409, "wrong_offset", piece(token, path, 3*part, film[3*part:]))
	wantOffset(0, 201, begin)
	wantOffset(2*part, 204, piece(token, path, 0, film[:2*part]))
	wantOffset(len(film), 204, piece(token, path, 2*part, film[2*part:]))
	wantOffset(len(film), 201, begin)

	list, err := srv.db.Files(t.Context(), srv.ada.ID, teleplay.FileQuery{})
	must(t, err)
	if len(list.Files) != 1 || list.Files[0].Name != "video.mp4" || list.Files[0].Kind != teleplay.Video {
		t.Fatalf("the library has %+v", list.Files)
	}
	if got := srv.wantStatus(200, call{method: "GET", path: "/api/stream/" + itoa(list.Files[0].ID), token: token}).body; !bytes.Equal(got, film) {
		t.Error("the file has other bytes than were uploaded")
	}
}

func TestUploadIsRefusedAtOnce(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	if most := srv.wantStatus(204, call{method: "OPTIONS", path: "/api/uploads"}).Header.Get("Tus-Max-Size"); most != "137438953472" {
		t.Errorf("Tus-Max-Size is %s", most)
	}
	srv.wantError(413, "too_large", beginUpload(token, "a.mkv", teleplay.MaxSegmentedSize+1, ""))
	path := srv.wantStatus(201, beginUpload(token, "a.mkv", teleplay.MaxSegmentedSize, "")).Header.Get("Location")
	srv.wantError(422, "invalid", beginUpload(token, "a.mkv", 0, ""))
	srv.wantError(422, "invalid", beginUpload(token, " ", 1, ""))
	srv.wantError(422, "invalid", beginUpload(token, "a.mkv", 1, ",filetype video/mp4"))
	foreign := base64.StdEncoding.EncodeToString([]byte(itoa(srv.newObject(srv.bob, "folder"))))
	srv.wantError(404, "not_found", beginUpload(token, "a.mkv", 1, ",folder_id "+foreign))

	c := piece(token, path, 0, []byte("x"))
	c.header.Set("Content-Type", "text/plain")
	srv.wantError(415, "unsupported_media_type", c)
	c.header.Set("Tus-Resumable", "0.2.2")
	srv.wantError(412, "precondition_failed", c)
	srv.wantStatus(204, call{method: "DELETE", path: path, token: token})
	srv.wantError(404, "not_found", piece(token, path, 0, []byte("x")))
}
