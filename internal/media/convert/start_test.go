package convert

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const cutOffAt = 500

// cutOffFilm gives not even an init section to a run that starts at or after cutOffAt.
type cutOffFilm struct{ testFilm }

func (f cutOffFilm) run(ctx context.Context, s *source, n int, out hls.Sink) error {
	if n >= cutOffAt {
		return hls.ErrDamaged
	}
	return f.testFilm.run(ctx, s, n, out)
}

func TestPlayerMayStartElsewhereAfterADamagedStart(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.newFilm = func(*source, context.Context) (film, error) { return cutOffFilm{}, nil }
		p := n.player("tv", 1, copied)
		p.Time = 4 * cutOffAt
		if _, _, err := p.get(t.Context(), Init, 0); !HasCode(err, ErrDamaged) {
			t.Fatalf("got %v, want ErrDamaged", err)
		}
		p.open(100).play(100, 101)
	})
}

func TestPlaylistIsBounded(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		p := n.player("tv", 1, copied)
		p.Query = "token=" + strings.Repeat("x", 40_000)
		if _, _, err := p.get(t.Context(), Playlist, 0); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("a playlist of 40 MB: got %v, want ErrInvalid", err)
		}
		n.want(0)
	})
}
