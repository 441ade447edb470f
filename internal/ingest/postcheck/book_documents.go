package postcheck

import (
	"context"
	"time"
)

// unknownTime is how long a Book does not ask again for a document that the library has not named. So not each chunk
// waits for a silent leader.
const unknownTime = 30 * time.Second

// answer is what the library has said about the document of a post.
type answer struct {
	document int64 // 0 = unknown
	at       time.Time
}

// Document returns the document that the library has stored in a post without an address. It is for posts whose
// document no ticket and no other node has named. ask works like catalog.DB.DocumentIn. The result is 0 if ask fails, or
// if the library does not know the document, as after an import.
func (b *Book) Document(ctx context.Context, post int32, ask func(context.Context, int32) (int64, error)) int64 {
	last, asked := b.answers.Lookup(post)
	if last.document != 0 || (asked && time.Since(last.at) < unknownTime) {
		return last.document
	}
	document, err := ask(ctx, post)
	b.mu.Lock()
	defer b.mu.Unlock()
	if err != nil {
		document = b.answers.Get(post).document // another download may have got an answer
	}
	if ctx.Err() == nil {
		b.answers.Put(post, answer{document, time.Now()})
	}
	return document
}
