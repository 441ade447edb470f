package fake

import (
	"bytes"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/tg"
)

func TestEachPartHasItsOwnAge(t *testing.T) {
	const parts = maxSmall/maxPart + 1
	want := make([]byte, parts*maxPart)
	synthesize(5, 0, want)
	for _, data := range []string{"", t.TempDir()} {
		b := newTestWorld(t, Options{Data: data})
		save := func(n int) {
			must(do[*tg.BoolTrue](b, mainBot, 2,
				&tg.UploadSaveBigFilePartRequest{FileID: 1, FilePart: n, FileTotalParts: parts, Bytes: want[n*maxPart:][:maxPart]}))(t)
		}
		join := func() (*tg.MessageMediaDocument, error) {
			return do[*tg.MessageMediaDocument](b, mainBot, 2, &tg.MessagesUploadMediaRequest{Peer: inputChannel(b, mainBot),
				Media: &tg.InputMediaUploadedDocument{File: &tg.InputFileBig{ID: 1, Parts: parts}, MimeType: "a/b"}})
		}
		save(3)
		b.now = b.now.Add(uploadLife * 6 / 10)
		for n := range parts {
			if n != 3 {
				save(n)
			}
		}
		b.now = b.now.Add(uploadLife * 6 / 10)
		must(b.world.expirePart(httptest.NewRequest("POST", "/", strings.NewReader(`{"part":7}`))))(t)
		_, err := join()
		refused(t, err, 400, "FILE_PART_3_MISSING")
		save(3)
		_, err = join()
		refused(t, err, 400, "FILE_PART_7_MISSING")
		save(7)
		d := must(join())(t).Document.(*tg.Document)
		got := must(getFilePart(b, mainBot, 2, d.AsInputDocumentFileLocation(""), 3<<20, 1<<20))(t)
		if !bytes.Equal(got.Bytes, want[3<<20:4<<20]) || d.Size != int64(len(want)) || len(b.blobs.held) != 0 {
			t.Errorf("the file has %d bytes or other bytes, and %d files are in memory", d.Size, len(b.blobs.held))
		}
	}
}

func TestLimitsForPostsAndParts(t *testing.T) {
	now := time.Unix(1e9, 0)
	l := newLimiter(Options{Now: func() time.Time { return now }, Limits: Limits{
		Send: SendLimits{PostsPerMinute: 3}, SavePart: SavePartLimit{Bytes: 100, Error: floodPremium, Seconds: Seconds{7, 7}},
	}})
	post, album, reply, part := callArgs{messages: 1, chat: -1}, callArgs{messages: 2, chat: -1}, callArgs{messages: 1, chat: 1}, callArgs{partBytes: 60}
	for i, step := range []struct {
		after  time.Duration
		method string
		args   callArgs
		want   string
	}{
		{0, "post", post, ""}, {10, "album", album, ""}, {0, "reply", reply, ""}, {10, "post", post, "FLOOD_WAIT_40"},
		{40, "album", album, "FLOOD_WAIT_10"}, {0, "post", post, ""},
		{0, "part", part, ""}, {0, "part", part, ""}, {0, "part", part, "FLOOD_PREMIUM_WAIT_7"}, {7, "part", part, ""},
	} {
		now = now.Add(step.after * time.Second)
		got := ""
		if e, _ := l.admit(1, 1, step.method, &step.args, func() bool { return true }); e != nil {
			got = e.Message
		}
		if got != step.want {
			t.Errorf("step %d got %q, want %q", i, got, step.want)
		}
	}
}

func TestConnectionsShareTheUplink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size, rate = 200_000, 100_000
		w := startServer(t, Options{Memory: true, Network: Shape{Uplink: rate}}, getFileMethods())
		send := func(n int) time.Duration {
			c, began := w.reader(7), time.Now()
			c.failure(c.send(layered(tg.Layer, &tg.UploadSaveFilePartRequest{Bytes: make([]byte, n)})))
			return time.Since(began)
		}
		var all sync.WaitGroup
		for range 2 {
			all.Go(func() {
				if took := send(size); took < 3800*time.Millisecond || took > 4100*time.Millisecond {
					t.Errorf("one of two uploads took %v, want about 4 s", took)
				}
			})
		}
		time.Sleep(time.Second)
		if took := send(1); took < defaultQueue || took > 2*defaultQueue {
			t.Errorf("a small call beside them took %v, want a little more than %v", took, defaultQueue)
		}
		all.Wait()
	})
}
