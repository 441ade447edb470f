package convert

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
)

var convertedTS = playback.Version{Height: 720, Sound: playback.Stereo, Burn: playback.None, TS: true}

func TestBothContainersShareAJob(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		pi.player("browser", 1, converted).open(0).wantNode(0, 3, "desktop")
		roku := laptop.player("roku", 1, convertedTS)
		if _, playlist, err := roku.get(t.Context(), Playlist, 0); err != nil || !strings.HasPrefix(playlist, "0.ts?") {
			t.Fatalf("got the playlist %q, %v", playlist, err)
		}
		roku.wantNode(0, 5, "desktop")
		desktop.want(1, 0)
		desktop.kill(false)
		roku.wantNode(6, 7, "laptop")
	})
}
