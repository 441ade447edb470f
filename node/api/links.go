package api

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"time"

	"github.com/teleplay/teleplay"
)

// linkToken returns the token of the public link with this salt: 128 bits as hexadecimal digits. It
// is computed from the salt and JWT_SECRET, so nobody can compute it from the database alone.
func (k keySet) linkToken(salt []byte) string {
	m := hmac.New(sha256.New, k.link)
	m.Write(salt)
	return hex.EncodeToString(m.Sum(nil)[:16])
}

func linkHash(token string) []byte {
	sum := sha256.Sum256([]byte(token))
	return sum[:]
}

// linkToken returns the token of a public link, or "" if the link was created with a JWT_SECRET
// that this node no longer knows. Such a link still works, but its owner cannot see its URL again.
func (r keyring) linkToken(l teleplay.Link) string {
	for _, k := range r {
		if t := k.linkToken(l.Salt); hmac.Equal(linkHash(t), l.Hash) {
			return t
		}
	}
	return ""
}

// newLink returns a new public link of a user. The caller sets the file or folder of the link and
// stores the link.
func (a *API) newLink(user int32) (teleplay.Link, error) {
	salt := make([]byte, 16)
	if _, err := io.ReadFull(a.o.Rand, salt); err != nil {
		return teleplay.Link{}, fmt.Errorf("create a public link: %w", err)
	}
	return teleplay.Link{User: user, Salt: salt, Hash: linkHash(a.keys()[0].linkToken(salt)), Expires: a.o.Now().Add(a.o.LinkLife)}, nil
}

// shareFile handles POST /api/files/{id}/share: it returns a file with a public link. Old apps send
// this request each time that they open a file.
func (a *API) shareFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in struct {
		Rotate bool `json:"rotate"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	f, err := a.fileWithLink(ctx, q.library, q.user.ID, id, in.Rotate)
	if err != nil {
		return err
	}
	q.writeJSON(200, a.fileJSON(f))
	return nil
}

// fileWithLink returns a file with a public link. If replace is true, or if the file has no link
// that still works and whose URL is known, the file gets a new link. Otherwise the existing link
// stays, and is extended if less than half of Options.LinkLife is left. So most calls write nothing
// to the database.
func (a *API) fileWithLink(ctx context.Context, lib Library, user, id int32, replace bool) (teleplay.File, error) {
	f, err := lib.File(ctx, user, id)
	if err != nil {
		return f, err
	}
	replace = replace || f.Link != nil && a.keys().linkToken(*f.Link) == ""
	if !replace && f.Link != nil && !f.Link.Expires.Before(a.o.Now().Add(a.o.LinkLife/2)) {
		return f, nil
	}
	l, err := a.newLink(user)
	if err != nil {
		return f, err
	}
	l.File = id
	return lib.ShareFile(ctx, l, replace)
}

// Share returns the URL of a public link to a file of the user, for example for the bot. It creates
// the link if the file has none. Share works only on the leader.
func (a *API) Share(ctx context.Context, user, file int32) (string, error) {
	l := a.leader.Load()
	if l == nil {
		return "", errNoLeader
	}
	f, err := a.fileWithLink(ctx, l, user, file, false)
	if err != nil {
		return "", err
	}
	return a.linkURL(a.keys().linkToken(*f.Link)), nil
}

func (a *API) linkURL(token string) string {
	return a.sharedState.Load().WebBase + "/api/public/" + token
}

// unshareFile handles DELETE /api/files/{id}/share: it deletes the public link that shareFile has
// created. It does not delete public links from POST /api/links.
func (a *API) unshareFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	f, err := q.library.File(ctx, q.user.ID, id)
	if err != nil {
		return err
	}
	if f.User != q.user.ID {
		return teleplay.ErrOwnerOnly
	}
	if f.Link != nil {
		if err := q.library.DropLink(ctx, q.user.ID, f.Link.ID); err != nil {
			return err
		}
		f.Link = nil
	}
	q.writeJSON(200, a.fileJSON(f))
	return nil
}

type linkJSON struct {
	ID          int32   `json:"id"`
	URL         *string `json:"url"`
	FileID      *int32  `json:"file_id"`
	FolderID    *int32  `json:"folder_id"`
	CreatedAt   string  `json:"created_at"`
	ExpiresAt   string  `json:"expires_at"`
	HasPassword bool    `json:"has_password"`
	Name        string  `json:"name,omitempty"`
}

func (a *API) linkJSON(l teleplay.Link) linkJSON {
	out := linkJSON{l.ID, nil, nullIfZero(l.File), nullIfZero(l.Folder), timestamp(l.Created), timestamp(l.Expires), l.Password != "", l.Name}
	if token := a.keys().linkToken(l); token != "" {
		out.URL = nullIfEmpty(a.linkURL(token))
	}
	return out
}

// listLinks handles GET /api/links: it lists the public links of the user.
func (a *API) listLinks(ctx context.Context, q *request) error {
	links, err := q.library.Links(ctx, q.user.ID)
	if err != nil {
		return err
	}
	out := make([]linkJSON, 0, len(links))
	for _, l := range links {
		out = append(out, a.linkJSON(l))
	}
	q.writeJSON(200, out)
	return nil
}

// maxLinkSeconds is the longest time, in seconds, for which the creator of a public link can make
// it valid: ten years.
const maxLinkSeconds = 10 * 365 * 24 * 3600

// linkOptions are the properties that the creator of a public link can choose: how many seconds the
// link is valid, and its password.
type linkOptions struct {
	ExpiresIn *int    `json:"expires_in"`
	Password  *string `json:"password"`
}

func (a *API) linkChange(ctx context.Context, in linkOptions) (c teleplay.LinkChange, err error) {
	if s := in.ExpiresIn; s != nil {
		if *s < 1 || *s > maxLinkSeconds {
			return c, invalidField("expires_in", "expires_in must be a number of seconds from 1 to 315360000 (ten years)")
		}
		at := a.o.Now().Add(time.Duration(*s) * time.Second)
		c.Expires = &at
	}
	if in.Password != nil {
		hash, err := a.hashPassword(ctx, *in.Password)
		if err != nil {
			return c, err
		}
		c.Password = &hash
	}
	return c, nil
}

// addLink handles POST /api/links: it creates a public link to a file or folder.
func (a *API) addLink(ctx context.Context, q *request) error {
	var in struct {
		linkOptions
		File   int32 `json:"file_id"`
		Folder int32 `json:"folder_id"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.File < 0 || in.Folder < 0 || (in.File == 0) == (in.Folder == 0) {
		return invalidField("file_id", "a public link needs either file_id or folder_id, which must be from 1 to 2147483647")
	}
	l, err := a.newLink(q.user.ID)
	if err != nil {
		return err
	}
	terms, err := a.linkChange(ctx, in.linkOptions)
	if err != nil {
		return err
	}
	l.File, l.Folder = in.File, in.Folder
	if terms.Expires != nil {
		l.Expires = *terms.Expires
	}
	if terms.Password != nil {
		l.Password = *terms.Password
	}
	return a.idempotent(func(ctx context.Context, q *request) error { // the password of the link was already hashed above, because hashing is slow and this function runs in a database transaction
		l, err := q.library.AddLink(ctx, l)
		if err != nil {
			return err
		}
		q.writeJSON(201, a.linkJSON(l))
		return nil
	})(ctx, q)
}

// changeLink handles PATCH /api/links/{id}: it changes the expiry time or the password of a public
// link.
func (a *API) changeLink(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in linkOptions
	if err := q.readBody(&in); err != nil {
		return err
	}
	c, err := a.linkChange(ctx, in)
	if err != nil {
		return err
	}
	return a.idempotent(func(ctx context.Context, q *request) error { // the password of the link was already hashed above, because hashing is slow and this function runs in a database transaction
		l, err := q.library.ChangeLink(ctx, q.user.ID, id, c)
		if err != nil {
			return err
		}
		q.writeJSON(200, a.linkJSON(l))
		return nil
	})(ctx, q)
}

// deleteLink handles DELETE /api/links/{id}: it deletes a public link.
func (a *API) deleteLink(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	if err := q.library.DropLink(ctx, q.user.ID, id); err != nil {
		return err
	}
	q.SetStatusCode(204)
	return nil
}
