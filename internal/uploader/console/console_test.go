package console

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestPrintable(t *testing.T) {
	const want = `Amélie 千 "a\b" \x1b]0;x\a\r\n\u009b\u202e\xe9`
	if got := Printable("Amélie 千 \"a\\b\" \x1b]0;x\a\r\n\u009b\u202e\xe9"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTimeLeftCountsBytesAndPosts(t *testing.T) {
	var q Queue
	check := func(speed float64, want string) {
		t.Helper()
		if got := q.status(speed).text; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	q.Add("sent", 1<<30).End(true)
	q.Add("failed", 1<<30).End(false)
	film := q.Add("film", 7<<30)
	for range 1200 {
		q.Add("photo", 1<<10)
	}
	check(0, "1 of 1202 files, 1.0 GB of 8.0 GB")
	check(1<<20, "1 of 1202 files, 1.0 GB of 8.0 GB, 1.0 MB/s, 1 h 59 min left")
	film.Update(600<<20, 2, 3)
	check(1<<20, "1 of 1202 files, 7.4 GB of 8.0 GB, 1.0 MB/s, 1 h 10 min left")
}

func TestBarsKeepLinesAndEscapeNames(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		var q Queue
		d := New(&out, true)
		q.Add("Films/a\x1b[31m.mkv"+strings.Repeat("千", 80), 4<<20).Update(1<<20, 1, 0)
		ctx, stop := context.WithCancel(t.Context())
		go d.Run(ctx, &q, func() float64 { return 1 << 20 })
		time.Sleep(time.Second + time.Millisecond)
		d.Printf("last line")
		stop()
		time.Sleep(time.Second)
		synctest.Wait()
		d.Printf("summary")
		for _, want := range []string{
			`=>-----] 3.0 MB of 4.0 MB, a\x1b[31m.mkv`, "0 of 1 file, 3.0 MB of 4.0 MB, 1.0 MB/s, 1 s left", "last line\n", "summary\n",
		} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("the output lacks %q: %q", want, &out)
			}
		}
	})
}
