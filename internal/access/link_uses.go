package access

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// linkUse says on which terms a guest has got a file: "hash file password location". hash is that of the
// link's token, password is a passwordStamp, and location is Link.WithLocation. "" = no link.
type linkUse string

func newLinkUse(l teleplay.Link, file int32) linkUse {
	return linkUse(fmt.Sprintf("%x %d %s %t", l.Hash, file, passwordStamp(l), l.WithLocation))
}

func (u linkUse) withLocation() bool { return strings.HasSuffix(string(u), " true") }

// passwordStamp returns a text that changes with the password of a link. It does not help to guess
// the password, because the stored hash has a random salt.
func passwordStamp(l teleplay.Link) string {
	sum := sha256.Sum256([]byte(l.Password))
	return fmt.Sprintf("%x", sum[:8])
}

// linkOf returns the link of a use. It fails with ErrNotFound if the link has ended or has other terms.
func (a *Accounts) linkOf(ctx context.Context, use linkUse) (teleplay.Link, error) {
	var hash []byte
	var file int32
	var stamp string
	if _, err := fmt.Sscanf(string(use), "%x %d %s", &hash, &file, &stamp); err != nil {
		return teleplay.Link{}, fmt.Errorf("read the use of a public link: %w", err)
	}
	link, err := a.catalog.Link(ctx, hash)
	if err == nil && ((link.Password != "" && passwordStamp(link) != stamp) || link.WithLocation != use.withLocation()) {
		return link, teleplay.ErrNotFound
	}
	return link, err
}
