package episodes

import (
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Film makes a film with these sound tracks and one small picture a second, and returns its path. args are ffmpeg's arguments
// for the output.
func Film(t clips.T, name, args string, tracks ...Sound) string {
	t.Helper()
	needs.Program(t, "ffmpeg")
	dir := t.TempDir()
	inputs, maps := fmt.Sprintf("-v error -f lavfi -i testsrc=s=32x32:r=1:d=%d", int(tracks[0].Seconds())), " -map 0"
	for i, s := range tracks {
		raw, err := binary.Append(nil, binary.LittleEndian, s.Samples())
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, fmt.Sprint("track", i)), raw, 0o600)
		}
		if err != nil {
			t.Fatalf("write the sound of %s: %v", name, err)
		}
		inputs += fmt.Sprintf(" -f s16le -ar %d -i track%d", Rate, i)
		maps += fmt.Sprint(" -map ", 1+i)
	}
	cmd := exec.Command("ffmpeg", append(strings.Fields(inputs+maps+" -c:v libx264 -preset ultrafast -g 5 "+args), name)...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("make %s: %v: %s", name, err, out)
	}
	return filepath.Join(dir, name)
}
