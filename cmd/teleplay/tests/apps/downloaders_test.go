package apps_test

import (
	"bytes"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// checkResume writes the first 3,000,001 bytes of each film to a file and lets a download program
// add the rest. Then the program runs again. It gets HTTP status 416, because the file is complete,
// and must not change the file.
func checkResume(t *testing.T, fix *playerFixture, client func(f film, to string)) {
	for _, f := range fix.films {
		to := filepath.Join(t.TempDir(), f.name)
		b, err := os.ReadFile(f.path)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(to, b[:3_000_001], 0o644); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			client(f, to)
			checkSameFile(t, to, f)
		}
	}
}

func curl(t *testing.T, fix *playerFixture) {
	checkResume(t, fix, func(f film, to string) { runProgram(t, "curl", "-sS", "-H", fix.header, "-C", "-", "-o", to, f.url) })
}

func wget(t *testing.T, fix *playerFixture) {
	checkResume(t, fix, func(f film, to string) { runProgram(t, "wget", "-nv", "--header", fix.header, "-c", "-O", to, f.url) })
}

func aria2(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		dir := t.TempDir()
		runProgram(t, "aria2c", "--no-conf", "--header", fix.header, "-x8", "-s8", "-k1M", "-d", dir, "-o", f.name, f.url)
		checkSameFile(t, filepath.Join(dir, f.name), f)
	}
}

func rclone(t *testing.T, fix *playerFixture) {
	for _, f := range fix.films {
		dir := t.TempDir()
		runProgram(t, "rclone", "copy", "--config", "", "--http-headers", strings.Replace(fix.header, ": ", ",", 1),
			"--multi-thread-cutoff", "1M", "--multi-thread-streams", "4",
			"--http-url", strings.TrimSuffix(f.url, f.name), ":http:"+f.name, dir)
		checkSameFile(t, filepath.Join(dir, f.name), f)
	}
}

// httpdirfs mounts a film of the node as a file system. The test reads random parts of the mounted
// file.
func httpdirfs(t *testing.T, fix *playerFixture) {
	f, dir := fix.films[2], t.TempDir()
	var output bytes.Buffer
	cmd := exec.Command("httpdirfs", "-f", "--single-file-mode", f.proxyURL, dir)
	cmd.Stderr = &output
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan struct{})
	go func() { _ = cmd.Wait(); close(ended) }()
	defer func() {
		_ = exec.Command("fusermount", "-u", "-z", dir).Run()
		_ = cmd.Process.Kill()
		<-ended
	}()
	mounted := filepath.Join(dir, f.name)
	wait.Until(t, "the film is mounted", func() bool {
		select {
		case <-ended:
			if bytes.Contains(output.Bytes(), []byte("fuse: ")) || bytes.Contains(output.Bytes(), []byte("fusermount: ")) {
				needs.MissingRight(t, "mounting with FUSE needs a right: "+output.String())
			}
			t.Fatalf("httpdirfs ended before it mounted the film: %v\n%s", cmd.ProcessState, output.Bytes())
		default:
		}
		_, err := os.Stat(mounted)
		return !errors.Is(err, fs.ErrNotExist)
	})
	want, err := os.ReadFile(f.path)
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.Open(mounted)
	if err != nil {
		t.Fatal(err)
	}
	defer got.Close()
	random := rand.New(rand.NewPCG(4, 128))
	for range 40 { // only 40 reads, because httpdirfs is slow
		at, b := random.IntN(len(want)), make([]byte, 4<<10+random.IntN(124<<10))
		n, _ := got.ReadAt(b, int64(at))
		if end := min(at+len(b), len(want)); !bytes.Equal(b[:n], want[at:end]) {
			t.Fatalf("a read of %d bytes at byte %d of the mounted film returned %d bytes, too few or wrong", len(b), at, n)
		}
	}
}
