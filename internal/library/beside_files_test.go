package library_test

import (
	"context"
	"errors"
	"testing"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestReplacedFilmKeepsItsSoundFile(t *testing.T) {
	var streams library.Streams
	get := func(film int32, answer playback.Beside) (playback.Beside, error) {
		ask := func(context.Context, library.BesideQuestion) (playback.Beside, error) { return answer, nil }
		return streams.FilesBeside(t.Context(), access.Viewer{}, film, playback.Version{AudioFile: 7}, ask)
	}
	for _, answer := range []playback.Beside{{Sound: teleplay.File{ID: 7}}, {NoFilm: true}} {
		if b, err := get(1, answer); err != nil || b.Sound.ID != 7 {
			t.Errorf("after the answer %+v the sound is %d (%v), want 7", answer, b.Sound.ID, err)
		}
	}
	if _, err := get(2, playback.Beside{NoFilm: true}); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("a film that has not played: error %v", err)
	}
	if _, err := get(1, playback.Beside{}); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("a sound file that is gone: error %v", err)
	}
}
