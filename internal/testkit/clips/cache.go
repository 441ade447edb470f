package clips

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var ffmpegVersion = sync.OnceValues(func() ([]byte, error) { return exec.Command("ffmpeg", "-version").Output() })

// Encode returns the path of the file that ffmpeg makes with these arguments, in a directory that ends with the test.
// Each input file must be an argument of its own, with an absolute path.
func Encode(t T, name string, args ...string) string {
	t.Helper()
	needs.Program(t, "ffmpeg")
	path := filepath.Join(t.TempDir(), name)
	made, err := encodeOnce(name, args)
	if err == nil {
		err = copyFile(path, made) // a test may change its file
	}
	if err != nil {
		t.Fatalf("make %s with the arguments %q: %v", name, args, err)
	}
	return path
}

// withContents replaces the directory of each input file by a hash of the file.
func withContents(args []string) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		if !filepath.IsAbs(arg) {
			continue
		}
		if content, err := os.ReadFile(arg); err == nil {
			args[i] = fmt.Sprintf("%x/%s", sha256.Sum256(content), filepath.Base(arg))
		}
	}
	return args
}

// encodeOnce returns the path of the file that ffmpeg makes with these arguments. The file stays in the user's cache,
// because encoding takes longer than most tests, and several packages use the same clips.
func encodeOnce(name string, args []string) (string, error) {
	version, err := ffmpegVersion()
	if err != nil {
		return "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	cache = filepath.Join(cache, "teleplay-tests")
	recipe := fmt.Appendf(nil, "%s %q", version, withContents(args))
	kept := filepath.Join(cache, fmt.Sprintf("%x%s", sha256.Sum256(recipe), filepath.Ext(name)))
	if _, err := os.Stat(kept); err == nil {
		return kept, nil
	}
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp(cache, "unfinished")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, name)
	if err := runFFmpeg(append(slices.Clone(args), path)); err != nil {
		return "", err
	}
	return kept, os.Rename(path, kept)
}

func copyFile(to, from string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	target, err := os.Create(to)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Close())
}
