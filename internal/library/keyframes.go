package library

import (
	"context"
	"math"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// landingMargin is how many seconds after a keyframe a seek lands. Players round times and decode some sound
	// before the target, so a seek to the keyframe itself may begin at the one before it.
	landingMargin = 0.1
	// landingGap is the least distance between two landings, in seconds. In some films each picture is a keyframe.
	landingGap = 2
)

// Landings returns the places of a film to which a seek needs few bytes: just after its keyframes, but not at its
// beginning. A film that is at home in the site needs none.
func (l *Library) Landings(ctx context.Context, v access.Viewer, site string, id int32) ([]facts.Keyframe, error) {
	film, err := l.FileToSend(ctx, v, id)
	if err != nil || film.Kind != teleplay.Video || l.o.Streams.AtHome(site, film) {
		return nil, err
	}
	keyframes, err := facts.Keyframes(l.o.Streams.Seekable(ctx, film), film.Size)
	var landings []facts.Keyframe
	last := 0.0
	for _, k := range keyframes {
		if k.Time-last >= landingGap {
			landings, last = append(landings, facts.Keyframe{Time: math.Round((k.Time+landingMargin)*100) / 100, Offset: k.Offset}), k.Time
		}
	}
	return landings, err
}
