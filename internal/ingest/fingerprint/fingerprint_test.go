package fingerprint_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

// pattern is an endless file with the content of the vectors.
type pattern struct{ read int }

func (p *pattern) ReadAt(b []byte, offset int64) (int, error) {
	for i := range b {
		b[i] = byte((offset + int64(i)) % 251)
	}
	p.read += len(b)
	return len(b), nil
}

func TestVectors(t *testing.T) {
	text, err := os.ReadFile("testdata/vectors.json")
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Vectors []struct {
			Size        int64
			Fingerprint string
		}
	}
	if err := json.Unmarshal(text, &file); err != nil || len(file.Vectors) == 0 {
		t.Fatalf("got %d vectors and error %v", len(file.Vectors), err)
	}
	for _, v := range file.Vectors {
		var p pattern
		got, err := fingerprint.Of(&p, v.Size)
		if err != nil || got != v.Fingerprint || !fingerprint.Valid(got) || p.read > 320<<10 {
			t.Errorf("size %d: got %q and error %v after reading %d bytes, want %q", v.Size, got, err, p.read, v.Fingerprint)
		}
	}
}

func TestFileThatBecameShorterHasNoFingerprint(t *testing.T) {
	for _, size := range []int{1, 327680, 1 << 20} {
		if got, err := fingerprint.Of(bytes.NewReader(make([]byte, size-1)), int64(size)); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("size %d: got %q and error %v, want io.ErrUnexpectedEOF", size, got, err)
		}
	}
}

func TestOtherTextsAreNotValid(t *testing.T) {
	sum := strings.Repeat("a", 32)
	for _, text := range []string{"", "s1:", sum, "s2:" + sum, "s1:" + sum[1:], "s1:a" + sum, "s1:" + strings.ToUpper(sum), "s1:aaaag" + sum[5:]} {
		if fingerprint.Valid(text) {
			t.Errorf("%q is valid", text)
		}
	}
}
