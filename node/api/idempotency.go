package api

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxIdempotencyKey is the maximum length of the Idempotency-Key header, in bytes.
const maxIdempotencyKey = 64

// idempotent returns a handler that calls h and stores its response for a day, if the request has
// an Idempotency-Key header. If the client sends the same request with the same key again, it gets
// the stored response, and h does not run. Errors are not stored.
//
// h runs inside the database transaction that stores its response. Otherwise, after a crash, the
// change by h could be saved but not the response, and h would run a second time. So h must not
// wait for anything except the library.
func idempotent(checker *access.Checker, h handler) handler {
	return func(ctx context.Context, q *request) error {
		key, single := q.singleHeader("Idempotency-Key")
		if single && key == "" {
			return h(ctx, q)
		}
		if !single || len(key) > maxIdempotencyKey {
			return invalidField("Idempotency-Key", fmt.Sprintf("the Idempotency-Key header must have one value of at most %d bytes", maxIdempotencyKey))
		}
		sum := sha256.New()
		if q.viewer.Scope != teleplay.ScopeAll { // a narrow scope must not get the stored response to a wider one
			fmt.Fprintln(sum, q.viewer.Scope)
		}
		fmt.Fprintf(sum, "%s %s\n", q.Method(), q.RequestURI())
		sum.Write(q.PostBody())
		sealed, err := q.editor().Once(ctx, key, sum.Sum(nil), func(ctx context.Context) ([]byte, error) {
			if err := h(ctx, q); err != nil {
				return nil, err
			}
			return checker.Keys().SealResponse(q.Response.StatusCode(), q.Response.Body()), nil
		})
		if err != nil {
			return err
		}
		status, body, ok := checker.Keys().OpenResponse(sealed)
		if !ok {
			return errResponseLost
		}
		q.SetStatusCode(status)
		if len(body) > 0 {
			q.writeJSONBytes(status, body)
		}
		return nil
	}
}

var errResponseLost = teleplay.Fail(teleplay.ErrInvalid, "",
	"The server has already carried out this request, but can no longer decrypt the response because JWT_SECRET has changed. Check whether your change was saved.",
)
