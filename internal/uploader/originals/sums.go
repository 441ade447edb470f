package originals

import (
	"context"
	"iter"
	"sync"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

// Sums has the sums of the parts of a file, and reads each part only once for that. All sums are from the same content,
// also if a writer has kept the file's size and date. Several goroutines may use it at once.
type Sums struct {
	r *Reader

	mu      sync.Mutex
	known   map[int64]fingerprint.Sum // by the offsets of the parts
	touched int64                     // the file's changeTime when the known sums were last right
	buffer  []byte
}

// Sums returns the sums of the file, of which none is read yet.
func (r *Reader) Sums() *Sums {
	return &Sums{r: r, known: map[int64]fingerprint.Sum{}, touched: changeTime(r.file)}
}

// Parts yields the offsets of the parts that begin in a range of a file.
func Parts(start, end int64) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for offset := start; offset < end && yield(offset); offset += fingerprint.PartSize {
		}
	}
}

// Of returns the sums of the parts at these offsets.
func (s *Sums) Of(ctx context.Context, offsets iter.Seq[int64]) (sums []fingerprint.Sum, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for offset := range offsets {
		sum, known := s.known[offset]
		if !known {
			if sum, err = s.read(ctx, offset); err != nil {
				return nil, err
			}
			s.known[offset] = sum
		}
		sums = append(sums, sum)
	}
	return sums, s.confirm(ctx)
}

// confirm reads the known parts again if anything about the file has changed, which may also be a new link or owner.
func (s *Sums) confirm(ctx context.Context) error {
	now := changeTime(s.r.file)
	if now == s.touched {
		return nil
	}
	for offset := range Parts(0, s.r.of.Size) {
		if before, known := s.known[offset]; known {
			if sum, err := s.read(ctx, offset); err != nil {
				return err
			} else if sum != before {
				return ErrChanged
			}
		}
	}
	s.touched = now
	return nil
}

func (s *Sums) read(ctx context.Context, offset int64) (fingerprint.Sum, error) {
	if err := ctx.Err(); err != nil {
		return fingerprint.Sum{}, err
	}
	if s.buffer == nil {
		s.buffer = make([]byte, min(fingerprint.PartSize, s.r.of.Size))
	}
	part := s.buffer[:min(fingerprint.PartSize, s.r.of.Size-offset)]
	err := s.r.Fill(part, offset)
	return fingerprint.SumOf(part), err
}

// Hash returns the hash of the whole file.
func (s *Sums) Hash(ctx context.Context) (string, error) {
	sums, err := s.Of(ctx, Parts(0, s.r.of.Size))
	return fingerprint.Hash(sums), err
}

// Hash reads this version of the file, and returns its hash.
func (f File) Hash(ctx context.Context) (string, error) {
	r, err := f.Open()
	if err != nil {
		return "", err
	}
	defer r.Close()
	return r.Sums().Hash(ctx)
}
