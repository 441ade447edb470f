package dav

import (
	"context"
	"io"

	"github.com/teleplay/teleplay/node/api"
)

// pieceSize is about how many bytes of a list are made at a time. They are enough for some hundred files.
const pieceSize = 256 << 10

// sendList responds with a text that has n items between a start and an end. item appends one of them. A long list
// is made while it is sent, so item must not use the Call.
func sendList(c api.Call, contentType, start, end string, n int, item func(b []byte, i int) []byte) error {
	done := 0
	fill := func(b []byte) []byte {
		for ; done < n && len(b) < pieceSize; done++ {
			b = item(b, done)
		}
		if done == n {
			b = append(b, end...)
		}
		return b
	}
	piece, sent := fill([]byte(start)), false
	if done == n {
		c.SetContentType(contentType)
		c.Response.SetBodyRaw(piece)
		return nil
	}
	return c.SendPieces(contentType, func(context.Context) ([]byte, error) {
		switch {
		case sent && done == n:
			return nil, io.EOF
		case sent:
			piece = fill(piece[:0])
		}
		sent = true
		return piece, nil
	})
}

func appendAll(b []byte, texts ...string) []byte {
	for _, s := range texts {
		b = append(b, s...)
	}
	return b
}
