package library

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/media/guestcopy"
	"github.com/teleplay/teleplay/internal/media/position"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxGuestChecks is how many files are read at once for guests. A list or a page uses at most maxListChecks of them.
	maxGuestChecks, maxListChecks = 32, 8
	// checkWait is how long a request for bytes waits for the check: longer than one read waits for Telegram. The next
	// request finds what has been read in the cache.
	checkWait = 35 * time.Second
	// listCheckWait is how long a list or a page waits. It then names the file, and the file's own route decides.
	listCheckWait = 3 * time.Second

	// The results need at most 8 MiB for photos and phones' clips, and 32 MiB for videos with a position in each second.
	maxSmallCopies, smallCopy = 4096, 2 << 10
	maxLargeCopies, largeCopy = 32, 1 << 20
)

var errCheckTimeout = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "The file did not arrive from Telegram in time. Try again.")

// guestCopies remembers the results of guestcopy.Check.
type guestCopies struct {
	checks       limits.Slots
	small, large recent.Map[copyKey, guestCopy]
}

// copyKey has all that guestcopy.Check depends on.
type copyKey struct {
	bytes      seekable.Key
	name, mime string
	duration   float64
}

type guestCopy struct {
	patches position.Patches
	refusal error
}

func newGuestCopies() *guestCopies {
	return &guestCopies{
		checks: make(limits.Slots, maxGuestChecks),
		small:  recent.Map[copyKey, guestCopy]{Max: maxSmallCopies},
		large:  recent.Map[copyKey, guestCopy]{Max: maxLargeCopies},
	}
}

func hidesPositions(v access.Viewer) bool { return v.Link != nil && !v.Link.WithLocation }

// HidePositions returns the changes that a file needs before a viewer gets it, or fails as guestcopy.Check does. Each
// route that gives a guest the bytes of a file, or something that is made from them, must ask it. For other viewers it reads nothing.
func (s *Streams) HidePositions(ctx context.Context, v access.Viewer, f teleplay.File) (position.Patches, error) {
	if !hidesPositions(v) {
		return nil, nil
	}
	key := copyKey{seekable.KeyOf(f), f.Name, f.MIME, f.Duration}
	for _, known := range []*recent.Map[copyKey, guestCopy]{&s.copies.small, &s.copies.large} {
		if c, ok := known.Lookup(key); ok {
			return c.patches, c.refusal
		}
	}
	ctx, cancel := context.WithTimeoutCause(ctx, checkWait, errCheckTimeout)
	defer cancel()
	release, err := s.copies.checks.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	file := s.Seekable(ctx, f)
	patches, err := guestcopy.Check(file, f)
	switch {
	case file.Err() != nil:
		return nil, file.Err()
	case err != nil && !guestcopy.IsRefusal(err):
	case patches.Size() <= smallCopy:
		s.copies.small.Put(key, guestCopy{patches, err})
	case patches.Size() <= largeCopy:
		s.copies.large.Put(key, guestCopy{patches, err})
	}
	return patches, err
}

// Refusal returns the error that a page shows instead of a file. It is nil if the file cannot be read in time.
func (s *Streams) Refusal(ctx context.Context, v access.Viewer, f teleplay.File) error {
	ctx, cancel := context.WithTimeout(ctx, listCheckWait)
	defer cancel()
	if _, err := s.HidePositions(ctx, v, f); guestcopy.IsRefusal(err) {
		return err
	}
	return nil
}

// withoutSidecars returns the files that a list shows to a viewer.
func (s *Streams) withoutSidecars(ctx context.Context, v access.Viewer, files []teleplay.File) (shown []teleplay.File) {
	if !hidesPositions(v) {
		return files
	}
	ctx, cancel := context.WithTimeout(ctx, listCheckWait)
	defer cancel()
	leftOut, turns := make([]bool, len(files)), make(chan struct{}, maxListChecks)
	var checks sync.WaitGroup
	for i, f := range files {
		if leftOut[i] = guestcopy.IsSidecarName(f.Name); !leftOut[i] && guestcopy.MayBeSidecar(f.Name) {
			turns <- struct{}{}
			checks.Go(func() {
				leftOut[i] = errors.Is(s.Refusal(ctx, v, f), guestcopy.ErrSidecar)
				<-turns
			})
		}
	}
	checks.Wait()
	for i, f := range files {
		if !leftOut[i] {
			shown = append(shown, f)
		}
	}
	return shown
}

// thumbFor returns a thumbnail as a viewer gets it. Those from Telegram are stored as their senders have made them.
func thumbFor(v access.Viewer, t teleplay.Thumb) (teleplay.Thumb, error) {
	if !hidesPositions(v) {
		return t, nil
	}
	patches, err := position.Find(bytes.NewReader(t.Bytes), int64(len(t.Bytes)))
	if errors.Is(err, position.ErrDamaged) {
		return teleplay.Thumb{}, teleplay.ErrNotFound
	} else if len(patches) > 0 {
		t.Bytes, t.ETag = slices.Clone(t.Bytes), t.ETag+"-guest"
		patches.Apply(t.Bytes, 0)
	}
	return t, nil
}
