package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var testKey = Key{Channel: -1002345678901, Secret: [16]byte{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16}}

// People have written down their keys, so the text must never change.
const testKeyText = "0008Q-M1R6M-0G40R-40M30-E2091-85GR3-8E1W8-82262"

func TestKeyAsPeopleTypeIt(t *testing.T) {
	if testKey.String() != testKeyText {
		t.Fatalf("the key has the text %s, want %s", testKey, testKeyText)
	}
	for _, text := range []string{
		testKeyText, strings.ToLower(testKeyText), strings.ReplaceAll(testKeyText, "-", ""), strings.ReplaceAll(testKeyText, "-", " – "),
		strings.ReplaceAll(testKeyText, "-", "\r\n"), "\ufeff“" + testKeyText + "”\u200b.\r\n", "Recovery key: " + testKeyText,
		strings.NewReplacer("0", "o", "1", "l").Replace(testKeyText), strings.NewReplacer("0", "０", "1", "I").Replace(testKeyText),
	} {
		if key, err := ParseKey(text); err != nil || key != testKey {
			t.Errorf("ParseKey(%q) returns %v and the error %v", text, key, err)
		}
	}
}

func TestKeyWithAMistake(t *testing.T) {
	plain := strings.ReplaceAll(testKeyText, "-", "")
	wrong := []string{"", plain[1:], plain + "0", "ü" + plain[1:]}
	for i := range plain {
		for _, c := range "0123456789ABCDEFGHJKMNPQRSTUVWXYZ" {
			wrong = append(wrong, plain[:i]+string(c)+plain[i+1:])
		}
		if i > 0 {
			wrong = append(wrong, plain[:i-1]+plain[i:i+1]+plain[i-1:i]+plain[i+1:])
		}
	}
	for _, text := range wrong {
		if _, err := ParseKey(text); text != plain && !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("ParseKey(%q) returns the error %v, want ErrInvalid", text, err)
		}
	}
}

// fixedCopy is a Copier whose copy is its bytes.
type fixedCopy []byte

func (fixedCopy) BackupState(context.Context) (teleplay.BackupState, error) {
	return teleplay.BackupState{}, nil
}

func (c fixedCopy) WriteCopy(_ context.Context, path string, _ teleplay.CopyInfo) error {
	return os.WriteFile(path, c, 0o600)
}

func TestFileIsReadWholeOrNotAtAll(t *testing.T) {
	content := make([]byte, 200_000)
	rand.NewChaCha8([32]byte{}).Read(content)
	var file bytes.Buffer
	if err := Write(t.Context(), &file, fixedCopy(content), testKey, teleplay.CopyInfo{}, t.TempDir()); err != nil {
		t.Fatal(err)
	}
	whole, path := file.Bytes(), filepath.Join(t.TempDir(), "copy")
	if bytes.Contains(whole, content[1000:1032]) {
		t.Error("the file is not encrypted")
	}
	err := Read(bytes.NewReader(whole), testKey, path)
	if got, _ := os.ReadFile(path); err != nil || !bytes.Equal(got, content) {
		t.Errorf("Read returns other bytes, and the error %v", err)
	}
	changed := bytes.Clone(whole)
	changed[len(whole)/2] ^= 1
	for name, damaged := range map[string][]byte{
		"empty": nil, "text": []byte("hello"), "header": whole[:60], "half": whole[:len(whole)/2], "last byte": whole[:len(whole)-1], "one bit": changed,
	} {
		if err := Read(bytes.NewReader(damaged), testKey, path); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: Read returns the error %v, want ErrDamaged", name, err)
		}
	}
	if err := Read(bytes.NewReader(whole), Key{Channel: testKey.Channel}, path); !errors.Is(err, ErrOtherKey) {
		t.Errorf("with another key Read returns the error %v", err)
	}
	if err := Read(io.MultiReader(bytes.NewReader(whole[:1000]), iotest.ErrReader(teleplay.ErrUnavailable)),
		testKey, path); !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("after a failed download Read returns the error %v; an older copy would be restored", err)
	}
}
