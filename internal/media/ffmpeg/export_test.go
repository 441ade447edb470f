package ffmpeg

import "time"

func (p *Programs) SetMaxWait(d time.Duration) { p.maxWait = d }

var (
	NextPiece  = nextPiece
	ParseRange = parseRange
)
