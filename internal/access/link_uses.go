package access

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// A public link can stop opening a file in many ways: it is deleted, replaced or expires, it gets a
// new password, or the file is deleted or moved. No list records all that. So each time that a node
// updates its access lists, it asks which of the links that it is using have ended.
//
// The same is done for children: a film can get a rating or be moved, and a profile can get other limits.

// linkUse says on which terms a guest has got a file: "hash file password location". hash is that of the
// link's token, password is a passwordStamp, and location is Link.WithLocation. "" = no link.
type linkUse string

func newLinkUse(l teleplay.Link, file int32) linkUse {
	return linkUse(fmt.Sprintf("%x %d %s %t", l.Hash, file, passwordStamp(l), l.WithLocation))
}

func (u linkUse) withLocation() bool { return strings.HasSuffix(string(u), " true") }

// childFormat is the form of a linkUse that says which child's profile has got which file.
const childFormat = "child %d %d"

func childUse(profile, file int32) linkUse { return linkUse(fmt.Sprintf(childFormat, profile, file)) }

// passwordStamp returns a text that changes with the password of a link. It does not help to guess
// the password, because the stored hash has a random salt.
func passwordStamp(l teleplay.Link) string {
	sum := sha256.Sum256([]byte(l.Password))
	return fmt.Sprintf("%x", sum[:8])
}

// endedLinks returns the uses that no longer open their file.
func (a *Accounts) endedLinks(ctx context.Context, uses []linkUse) (ended []linkUse, err error) {
	for _, use := range uses {
		if err := a.checkUse(ctx, use); errors.Is(err, teleplay.ErrNotFound) {
			ended = append(ended, use)
		} else if err != nil {
			return nil, err
		}
	}
	return ended, nil
}

// checkUse fails with ErrNotFound if the link no longer opens the file or has other terms, or if the child no
// longer sees the file.
func (a *Accounts) checkUse(ctx context.Context, use linkUse) error {
	var profile, file int32
	if _, err := fmt.Sscanf(string(use), childFormat, &profile, &file); err == nil {
		_, err = a.catalog.File(ctx, profile, file)
		return err
	}
	var hash []byte
	var stamp string
	if _, err := fmt.Sscanf(string(use), "%x %d %s", &hash, &file, &stamp); err != nil {
		return fmt.Errorf("read the use of a public link: %w", err)
	}
	link, err := a.catalog.Link(ctx, hash)
	if err == nil && link.Folder != 0 {
		_, err = a.catalog.FileIn(ctx, link.User, link.Folder, file)
	}
	if err == nil && (link.Password != "" && passwordStamp(link) != stamp || link.WithLocation != use.withLocation()) {
		return teleplay.ErrNotFound
	}
	return err
}

// hidesFromChild reports whether the leader says that a child no longer sees a file. If no leader answers in
// time, the result is false, because tickets must also work then.
func (c *Checker) hidesFromChild(ctx context.Context, profile, file int32) bool {
	ctx, cancel := context.WithTimeout(ctx, accessTimeout)
	defer cancel()
	ended, _ := c.listSource().endedLinks(ctx, []linkUse{childUse(profile, file)})
	return len(ended) > 0
}

// stopEndedLinks stops the streams whose public link has ended, and forgets the grants for them.
func (c *Checker) stopEndedLinks(ctx context.Context, from listSource) error {
	uses := append(c.watched.linkUses(), c.Grants.linkUses()...)
	if len(uses) == 0 {
		return nil
	}
	slices.Sort(uses)
	ended, err := from.endedLinks(ctx, slices.Compact(uses))
	if err != nil {
		return fmt.Errorf("check the public links of open streams: %w", err)
	}
	c.Grants.forgetLinks(ended) // this comes first, because a player reconnects at once
	c.watched.stop(func(p *permit) bool {
		return slices.ContainsFunc(p.links, func(use linkUse) bool { return slices.Contains(ended, use) })
	})
	return nil
}
