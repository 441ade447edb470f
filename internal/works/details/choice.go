package details

import (
	"cmp"
	"context"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// maxChosenBytes limits a poster that a person has set, because each backup contains it.
const maxChosenBytes = 128 << 10

// Choice changes the plot and the poster that the owner has set for a work. A nil field stays as it is. With an empty one,
// the other sources count again.
type Choice struct {
	Plot   *string
	Poster *[]byte
}

// decoding lets Prepare decode one picture at a time, so that pictures cannot take the memory away from streams.
var decoding = make(chan struct{}, 1)

// Prepare returns a person's choice as it is stored: plain text and a small JPEG. It fails with ErrInvalid if it cannot be used.
func (c Choice) Prepare(ctx context.Context) (Choice, error) {
	if c.Plot != nil {
		if utf8.RuneCountInString(*c.Plot) > maxPlot {
			return c, wording.Fail(teleplay.ErrInvalid, "", texts.New("The plot is longer than 5000 characters. Make it shorter."))
		}
		c.Plot = new(plain(strings.ReplaceAll(*c.Plot, "\r\n", "\n"), maxPlot))
	}
	if c.Poster == nil || len(*c.Poster) == 0 {
		return c, nil
	}
	select {
	case decoding <- struct{}{}:
		defer func() { <-decoding }()
	case <-ctx.Done():
		return c, ctx.Err()
	}
	jpeg, err := limited(ctx, func(ctx context.Context) ([]byte, error) {
		return thumbnail.Scaled(ctx, *c.Poster, posterSide, maxChosenBytes)
	})
	if err != nil {
		return c, cmp.Or[error](ctx.Err(), wording.Fail(teleplay.ErrInvalid, "",
			texts.New("This picture is damaged, too large, or has an unknown format. Choose another JPEG, PNG or WebP file.")))
	}
	c.Poster = &jpeg
	return c, nil
}
