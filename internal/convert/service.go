// Package convert does all work that needs ffmpeg, on this node or on another one.
package convert

import (
	"context"

	"github.com/teleplay/teleplay/internal/playback"
)

// Service is safe for concurrent use. The zero value knows no node with ffmpeg.
type Service struct{}

// Get answers a request. Response.Body can be read until ctx ends.
func (s *Service) Get(ctx context.Context, r Request) (Response, error) {
	return Response{}, ErrNoConverter
}

// Leave ends a viewer's share of its job.
func (s *Service) Leave(viewer string) {}

// Converters says what the nodes can convert now. It does not wait.
func (s *Service) Converters() playback.Converters { return playback.Converters{} }
