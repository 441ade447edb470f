package backups_test

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// The node is killed before and after each kind of request to Telegram, and Telegram fails in several ways.
// Each upload must then have one file with the right bytes, and one post.
func TestUploadSurvivesFailures(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.Must(f.People[0].Login(t.Context()))
	size := 1<<20 + 1000
	check := func(name string, fail func(data []byte)) {
		t.Helper()
		size++
		data := make([]byte, size)
		_, _ = rand.NewChaCha8([32]byte{byte(size)}).Read(data)
		fail(data)
		wait.Until(t, name+": the upload ends", func() bool { return f.Upload(name, data)/100 == 2 })
		ids := f.Rows(fmt.Sprintf(`SELECT id FROM files WHERE file_size = %d`, size))
		posts := slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return p.Media.Size != size })
		if _, got := f.Request("GET", "/api/download/"+cmp.Or(ids...), nil); len(ids) != 1 || len(posts) != 1 || !bytes.Equal(got, data) {
			t.Errorf("%s: there are %d files and %d posts, and the file has %d bytes", name, len(ids), len(posts), len(got))
		}
	}
	for _, method := range []string{"upload.saveFilePart", "messages.uploadMedia", "messages.sendMedia"} {
		for _, executed := range []bool{false, true} {
			name := fmt.Sprint("killed in ", method, " ", executed)
			check(name, func(data []byte) {
				waitHeld, ended := f.HoldCall(method, 1, executed), make(chan int)
				go func() { ended <- f.Upload(name, data) }()
				waitHeld()
				f.Node.Kill()
				<-ended
				f.Serve()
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
			f.InTelegram("POST", "/faults", map[string]any{
				"method": c.method, "executed": c.executed, "do": map[string]any{"error": map[string]any{"code": c.code, "message": c.message}},
			}, nil)
			if status := f.Upload(fmt.Sprint(c.message, c.executed), data); status != c.status {
				t.Errorf("%s gives status %d, want %d", c.message, status, c.status)
			}
		})
	}
}
