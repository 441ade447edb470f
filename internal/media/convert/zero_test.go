package convert

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
)

var convertedFromZero = playback.Version{Height: 720, Sound: playback.Stereo, Burn: playback.None, FromZero: true}

func TestAReleasedVersionKeepsItsBytesInAJobWithFromZero(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		laptop.player("phone", 1, convertedFromZero).open(0).wantNode(0, 3, "desktop")
		pi.player("browser", 1, converted).open(0).wantNode(0, 5, "desktop")
		desktop.want(1, 0)
	})
}
