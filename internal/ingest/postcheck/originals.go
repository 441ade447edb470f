package postcheck

import (
	"context"
	"errors"
	"sync"

	"github.com/teleplay/teleplay"
)

// maxOriginals is how many posts Originals remembers. When it is full, it forgets an arbitrary one.
const maxOriginals = 10_000

// Originals remembers which document the library has stored in a post. That never changes, because a
// file that is sent again gets a new post. The zero value is ready, and any goroutine may use it.
type Originals struct {
	mu        sync.Mutex
	documents map[int32]int64
}

// Add remembers the document of a post, for example from a ticket. It ignores the document 0.
func (o *Originals) Add(post int32, document int64) {
	if document == 0 {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.documents == nil {
		o.documents = map[int32]int64{}
	}
	if o.documents[post] == 0 && len(o.documents) >= maxOriginals {
		for old := range o.documents {
			delete(o.documents, old)
			break
		}
	}
	o.documents[post] = document
}

// Is reports whether a document is the one that the library has stored in a post. For a post that it does not
// remember, it calls ask, which works like catalog.DB.DocumentIn. If the library does not know the
// document of its file, each document is accepted. If it has no file in the post, none is.
func (o *Originals) Is(ctx context.Context, post int32, document int64, ask func(context.Context, int32) (int64, error)) (bool, error) {
	o.mu.Lock()
	stored := o.documents[post]
	o.mu.Unlock()
	if stored != 0 {
		return stored == document, nil
	}
	stored, err := ask(ctx, post)
	if errors.Is(err, teleplay.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	o.Add(post, stored)
	return stored == 0 || stored == document, nil
}
