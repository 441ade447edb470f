package api

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/teleplay/teleplay"
)

// fileReader reads small parts of a file for the node itself. Each read waits for at most firstByteTimeout.
type fileReader struct {
	ctx  context.Context
	api  *API
	file teleplay.File
}

func (r fileReader) ReadAt(p []byte, offset int64) (int, error) {
	ctx, cancel := context.WithTimeout(r.ctx, firstByteTimeout)
	defer cancel()
	s := r.api.o.Open("", r.file, teleplay.Range{Start: offset, Length: int64(len(p))})
	defer s.Close()
	defer context.AfterFunc(ctx, func() { _ = s.Close() })()
	n, err := 0, s.Ready(ctx)
	if err == nil {
		n, err = io.ReadFull(s, p)
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = errStreamTimeout
	}
	if err != nil {
		return n, fmt.Errorf("read file %d: %w", r.file.ID, err)
	}
	return n, nil
}
