package demo

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
)

func TestDemoLibraryNotADirectory(t *testing.T) {
	file := filepath.Join(t.TempDir(), "Film.mp4")
	if err := os.WriteFile(file, []byte("film"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{file, file + " 2"} {
		d := demo{command: &Command{Library: name}, program: &cli.Program{Stderr: io.Discard}}
		if _, err := d.filesToSend(t.Context(), ControlAPI{}); err == nil || !strings.Contains(err.Error(), "no directory "+name) {
			t.Errorf("--library=%s is no directory, but the error is %v", name, err)
		}
	}
}

// TestDemoPassesSettingsOn checks which settings a demo passes from its environment to its nodes.
func TestDemoPassesSettingsOn(t *testing.T) {
	kept, dropped := WithoutNodeSettings([]string{"LEGACY_APPS=code,url-token", "TRASH_DAYS=1", "TELEGRAM_BOT_TOKEN=x", "JWT_SECRET=x"})
	if want := []string{"LEGACY_APPS=code,url-token", "TRASH_DAYS=1"}; !slices.Equal(kept, want) || !dropped {
		t.Errorf("withoutNodeSettings returned %q and %v; want %q and true", kept, dropped, want)
	}
}
