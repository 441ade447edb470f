package convert

import (
	"context"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Probe returns the facts of a film as ffprobe on any node tells them. Their Container is empty if no node
// has ffprobe. background is Request.Background.
func (s *Service) Probe(ctx context.Context, f teleplay.File, background bool) (facts.Facts, error) {
	answer, err := s.getBytes(ctx, Request{Kind: Probe, File: f, Background: background})
	switch {
	case HasCode(err, ErrNoConverter):
		return facts.Facts{}, nil
	case HasCode(err, ErrDamaged):
		return facts.Facts{}, facts.ErrDamaged
	case err != nil:
		return facts.Facts{}, err
	}
	return facts.FromFFprobe(answer)
}

// CanProbe reports whether a node has ffprobe.
func (s *Service) CanProbe() bool { return s.Converters("").Sound }
