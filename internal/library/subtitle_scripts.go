package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// StyledSubtitles returns a subtitle file as ASS if it has styles and dialogues, and otherwise as WebVTT.
func (s *Streams) StyledSubtitles(ctx context.Context, f teleplay.File) ([]byte, error) {
	return s.convertSubtitles(ctx, f, func(text string) []byte {
		script := ass.Parse(text)
		if body := script.Bytes(); body != nil && script.HasDialogues() {
			return body
		}
		return subtitle.ToVTT(text, 0)
	})
}
