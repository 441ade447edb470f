package clips

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAnInputCountsByItsContent(t *testing.T) {
	key := func(content string) string {
		path := filepath.Join(t.TempDir(), "a.srt")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return withContents([]string{"-i", path})[1]
	}
	if first, same, other := key("a"), key("a"), key("b"); first != same || first == other {
		t.Errorf("got %s, %s and %s, want only the first two to be equal", first, same, other)
	}
}
