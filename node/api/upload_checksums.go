package api

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
)

// headerChecksums protects the requests and responses of uploads from damage on the way. docs/API.md says what it covers.
const headerChecksums = "Upload-Checksums"

// sentChecksums returns those that the client has sent; nil = none.
func sentChecksums(q *request) []string {
	header := q.Request.Header.Peek(headerChecksums)
	if len(header) == 0 {
		return nil
	}
	return strings.Split(strings.ReplaceAll(string(header), " ", ""), ",")
}

// verifyChecksum fails if the client has sent another checksum than that of these bytes.
func verifyChecksum(q *request, content []byte) error {
	if sent := sentChecksums(q); sent != nil && !slices.Equal(sent, []string{fingerprint.SumOf(content).Checksum()}) {
		return receiver.ErrDamaged
	}
	return nil
}

// withChecksum returns a handler that gives a successful response of h a checksum. It also covers the checksums of the
// request, so that the response to another request does not pass.
func withChecksum(h handler) handler {
	return func(ctx context.Context, q *request) error {
		err := h(ctx, q)
		if err == nil {
			covered := slices.Concat(q.Request.Header.Peek(headerChecksums), q.Response.Body())
			q.Response.Header.Set(headerChecksums, fingerprint.SumOf(covered).Checksum())
		}
		return err
	}
}
