package ffmpeg_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestBothProgramsReadTheInput(t *testing.T) {
	in := inputOf(film(t))
	out, err := run(t, programs(t), ffmpeg.Command{Probe: true, Input: in, After: strings.Fields("-show_entries stream=width -of csv")})
	if out != "stream,160\n" || err != nil {
		t.Errorf("ffprobe printed %q, %v", out, err)
	}
	in.Container = "mkv"
	if out, err := run(t, programs(t), listPackets(in)); strings.Count(out, "\n0,") != 300 || err != nil {
		t.Errorf("ffmpeg read %d of 300 frames, %v", strings.Count(out, "\n0,"), err)
	}
}

func TestFailureOfTheInputIsReturnedUnchanged(t *testing.T) {
	floodWait := teleplay.Fail(teleplay.ErrUnavailable, "flood_wait", "wait")
	whole := inputOf(film(t))
	in := whole
	in.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
		if r.Start >= 2<<20 {
			return nil, floodWait
		}
		return whole.Open(ctx, r)
	}
	if _, err := run(t, programs(t), listPackets(in)); err != floodWait {
		t.Errorf("got %v, want the input's error", err)
	}
}

func TestReadLimit(t *testing.T) {
	in := inputOf(film(t))
	in.MaxBytes = 1 << 20
	out, err := run(t, programs(t), listPackets(in))
	if frames := strings.Count(out, "\n0,"); !errors.Is(err, ffmpeg.ErrReadLimit) || frames > 52 {
		t.Errorf("got %d frames of 21,600 bytes and %v, want at most 1 MiB and ErrReadLimit", frames, err)
	}
}

func TestOnlyFaultsOfTheFilmCountAsDamage(t *testing.T) {
	noise := make([]byte, 100_000)
	rand.NewChaCha8([32]byte{1}).Read(noise)
	for _, container := range []string{"", "mkv", "mp4", "avi"} {
		in := inputOf(noise)
		in.Container = container
		if _, err := run(t, programs(t), listPackets(in)); !errors.Is(err, ffmpeg.ErrDamaged) || strings.Contains(err.Error(), "127.0.0.1") {
			t.Errorf("noise as %q: got %v, want ErrDamaged without the secret address", container, err)
		}
	}
	_, err := run(t, programs(t), ffmpeg.Command{Input: inputOf(film(t)), After: strings.Fields("-c:v none_such -f framecrc pipe:1")})
	if err == nil || errors.Is(err, ffmpeg.ErrDamaged) || !strings.Contains(err.Error(), "none_such") {
		t.Errorf("a wrong argument: got %v, want ffmpeg's message and no ErrDamaged", err)
	}
}

func TestErrorHasOnlyTheLastLinesAsPlainText(t *testing.T) {
	p := find(t, ffmpeg.Options{Path: standIn(t, "7.1", "", `seq 100000 >&2; printf '\033[2Jthe end' >&2; exit 1`)})
	_, err := run(t, p, listPackets(inputOf(nil)))
	if err == nil || len(err.Error()) > 2000 || !strings.HasSuffix(err.Error(), "100000; [2Jthe end") {
		t.Errorf("got %q", err)
	}
}

// waitingInput never gives a byte. It counts its open readers.
func waitingInput() (in ffmpeg.Input, opened chan struct{}, open *atomic.Int32) {
	opened, open = make(chan struct{}, 100), new(atomic.Int32)
	return ffmpeg.Input{Size: 1 << 30, Open: func(ctx context.Context, _ teleplay.Range) (io.ReadCloser, error) {
		open.Add(1)
		defer open.Add(-1)
		opened <- struct{}{}
		<-ctx.Done()
		return nil, ctx.Err()
	}}, opened, open
}

func TestCloseEndsAWaitingReadAndAllReaders(t *testing.T) {
	needs.RaceDetector(t)
	in, opened, open := waitingInput()
	process := start(t, programs(t), listPackets(in))
	read := make(chan error)
	go func() {
		_, err := io.ReadAll(process)
		read <- err
	}()
	<-opened
	process.Close()
	if open.Load() != 0 {
		t.Error("a reader is open after Close")
	}
	if <-read == nil {
		t.Error("the output of a killed process looks complete")
	}
}

func TestContextEndsTheProcess(t *testing.T) {
	in, opened, _ := waitingInput()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	process, err := programs(t).Start(ctx, listPackets(in))
	if err != nil {
		t.Fatal(err)
	}
	defer process.Close()
	<-opened
	cancel()
	if _, err := io.ReadAll(process); err != context.Canceled {
		t.Errorf("got %v, want context.Canceled", err)
	}
}

// The script's child holds the output open, so Read returns only if the child is killed, too.
func TestSilentProcessIsKilledWithItsChildren(t *testing.T) {
	p := find(t, ffmpeg.Options{Path: standIn(t, "7.1", "", "sleep 3600; exit")})
	p.SetMaxWait(time.Millisecond)
	if _, err := run(t, p, listPackets(inputOf(nil))); err != ffmpeg.ErrNoOutput {
		t.Errorf("got %v, want ErrNoOutput", err)
	}
}

func TestProcessThatHangsAfterAFullQueueIsKilled(t *testing.T) {
	p := find(t, ffmpeg.Options{Path: standIn(t, "9.0", "", "echo '[SchMux] Too many packets buffered for output stream.' >&2; exec sleep 3600")})
	if _, err := run(t, p, listPackets(inputOf(nil))); err == nil || !strings.Contains(err.Error(), "Too many packets buffered") {
		t.Errorf("got %v, want ffmpeg's message", err)
	}
}

func TestInputNeedsTheSecret(t *testing.T) {
	p := find(t, ffmpeg.Options{Path: standIn(t, "7.1", "", `while [ "$1" != -i ]; do shift; done; echo "$2"; exec sleep 3600`)})
	process := start(t, p, listPackets(inputOf([]byte("0123456789"))))
	url, err := bufio.NewReader(process).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	url = strings.TrimSpace(url)
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	get := func(url, byteRange string) (status int, body string) {
		r, _ := http.NewRequest("GET", url, nil)
		r.Header.Set("Range", byteRange)
		res, err := client.Do(r)
		if err != nil {
			return 0, ""
		}
		defer res.Body.Close()
		b, _ := io.ReadAll(res.Body)
		return res.StatusCode, string(b)
	}
	for _, c := range []struct {
		url, byteRange string
		status         int
		body           string
	}{
		{url, "bytes=7-", 206, "789"}, {url, "bytes=1-2", 206, "12"}, {url, "bytes=8-99", 206, "89"},
		{url, "bytes=10-", 416, ""}, {url, "bytes=-3", 416, ""}, {url, "bytes=3-1", 416, ""},
		{url[:len(url)-1], "bytes=0-", 404, ""}, {url[:strings.LastIndex(url, "/")], "bytes=0-", 404, ""},
	} {
		if status, body := get(c.url, c.byteRange); status != c.status || body != c.body {
			t.Errorf("%s of %s: got %d %q, want %d %q", c.byteRange, c.url, status, body, c.status, c.body)
		}
	}
}

func TestGapEndsTheFilmButNotTheProcess(t *testing.T) {
	whole := inputOf(film(t))
	in := whole
	in.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
		if r.Start >= 1<<20 {
			return nil, ffmpeg.ErrGap
		}
		return whole.Open(ctx, r)
	}
	out, err := run(t, programs(t), listPackets(in))
	if frames := strings.Count(out, "\n0,"); frames != 48 || errors.Is(err, ffmpeg.ErrGap) {
		t.Errorf("got %d frames and %v, want the 48 in the first MiB", frames, err)
	}
}
