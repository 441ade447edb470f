package access

import (
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
)

const maxValidTokens = 1024

// validTokens remembers the contents of access tokens whose signature was correct. A player sends the same
// token with each range, and parsing it takes a tenth of the CPU time for a cached MiB. Each set of keys has its own
// validTokens. It says nothing about whether a token's login session has ended.
type validTokens struct {
	tokens recent.Map[string, validToken]
}

type validToken struct {
	user   int32
	claims accessClaims
	since  time.Time // when it was found valid
}

// find returns a token that was valid before, and has not expired.
func (v *validTokens) find(token string, now time.Time) (validToken, bool) {
	t, found := v.tokens.Lookup(token)
	return t, found && !now.Before(t.since) && now.Before(t.claims.ExpiresAt.Time)
}

func (v *validTokens) add(token string, t validToken) {
	v.tokens.Put(strings.Clone(token), t) // the token may be a part of a long header
}
