package convert

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestReplacedSoundFileGetsAJobOfItsOwn(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		r := Request{Kind: Playlist, File: teleplay.File{ID: 1, Message: 1, Size: 9}, Viewer: "tv"}
		r.Version = playback.Version{Sound: playback.Stereo, Burn: playback.None, AudioFile: 2}
		r.Beside.Sound = teleplay.File{ID: 2, Message: 2, Size: 9}
		first, err := pi.Get(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		first.Body.Close()
		r.Kind, r.Output, r.Beside.Sound.Message = Fragment, first.Output, 3
		if _, err := pi.Get(t.Context(), r); !HasCode(err, ErrOutputChanged) {
			t.Errorf("got %v, want ErrOutputChanged", err)
		}
	})
}
