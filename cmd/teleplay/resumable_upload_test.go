package main

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// request sends a request of the first person, and returns the response with its body. A node that does
// not respond gives status 0.
func (f *backupFixture) request(method, path string, body []byte, header ...string) (*http.Response, []byte) {
	return sendWithToken(f.t, f.people[0].token, method, f.people[0].node+path, body, header...)
}

// upload continues the upload of a file until it is complete or a request fails, and returns the last status.
func (f *backupFixture) upload(name string, data []byte) int {
	res, _ := f.request("POST", "/api/uploads", nil, "Upload-Length", strconv.Itoa(len(data)), "Upload-Metadata", "fingerprint MQ==,filename "+base64.StdEncoding.EncodeToString([]byte(name)))
	for path := res.Header.Get("Location"); res.StatusCode/100 == 2; {
		offset, _ := strconv.Atoi(res.Header.Get("Upload-Offset"))
		if offset == len(data) {
			break
		}
		res, _ = f.request("PATCH", path, data[offset:min(len(data), offset+1<<20)], "Upload-Offset", strconv.Itoa(offset), "Content-Type", "application/offset+octet-stream")
	}
	return res.StatusCode
}

// The node is killed before and after each kind of request to Telegram, and Telegram fails in several ways.
// Each upload must then have one file with the right bytes, and one post.
func TestUploadSurvivesFailures(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.must(f.people[0].login(t.Context()))
	size := 1<<20 + 1000
	check := func(name string, fail func(data []byte)) {
		t.Helper()
		size++
		data := make([]byte, size)
		_, _ = rand.NewChaCha8([32]byte{byte(size)}).Read(data)
		fail(data)
		wait.Until(t, name+": the upload ends", func() bool { return f.upload(name, data)/100 == 2 })
		ids := f.rows(fmt.Sprintf(`SELECT id FROM files WHERE file_size = %d`, size))
		posts := slices.DeleteFunc(f.posts(), func(p channelPost) bool { return p.Media.Size != size })
		if _, got := f.request("GET", "/api/download/"+cmp.Or(ids...), nil); len(ids) != 1 || len(posts) != 1 || !bytes.Equal(got, data) {
			t.Errorf("%s: there are %d files and %d posts, and the file has %d bytes", name, len(ids), len(posts), len(got))
		}
	}
	for _, method := range []string{"upload.saveFilePart", "messages.uploadMedia", "messages.sendMedia"} {
		for _, executed := range []bool{false, true} {
			name := fmt.Sprint("killed in ", method, " ", executed)
			check(name, func(data []byte) {
				waitHeld, ended := f.holdCall(method, 1, executed), make(chan int)
				go func() { ended <- f.upload(name, data) }()
				waitHeld()
				f.node.kill()
				<-ended
				f.serve()
			})
		}
	}
	for _, c := range []struct {
		method, message string
		code, status    int
		executed        bool
	}{
		{"messages.uploadMedia", "FILE_PART_1_MISSING", 400, 409, false},
		{"messages.sendMedia", "FILE_REFERENCE_EXPIRED", 400, 409, false},
		{"messages.sendMedia", "RANDOM_ID_DUPLICATE", 500, 204, true},
		{"messages.sendMedia", "RANDOM_ID_DUPLICATE", 500, 204, false},
		{"messages.sendMedia", "CHAT_WRITE_FORBIDDEN", 403, 403, false},
		{"upload.saveFilePart", "FLOOD_WAIT_1", 420, 204, false},
	} {
		check(fmt.Sprint(c.message, c.executed), func(data []byte) {
			f.inTelegram("POST", "/faults", map[string]any{"method": c.method, "executed": c.executed, "do": map[string]any{"error": map[string]any{"code": c.code, "message": c.message}}}, nil)
			if status := f.upload(fmt.Sprint(c.message, c.executed), data); status != c.status {
				t.Errorf("%s gives status %d, want %d", c.message, status, c.status)
			}
		})
	}
}
