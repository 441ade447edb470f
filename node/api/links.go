package api

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// linkRoutes let users list, create and change their public links.
type linkRoutes struct {
	converter
	*origins
}

// shareFile handles POST /api/files/{id}/share: it returns a file with a public link. Old apps send
// this request each time that they open a file.
func (rt linkRoutes) shareFile(ctx context.Context, q *request, id int32) error {
	var in struct {
		Rotate bool `json:"rotate"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	f, err := q.editor().ShareFile(ctx, id, in.Rotate)
	return q.respond(200, rt.forViewer(ctx, q).File(f), err)
}

// unshareFile handles DELETE /api/files/{id}/share: it deletes the public link that shareFile has
// created. It does not delete public links from POST /api/links.
func (rt linkRoutes) unshareFile(ctx context.Context, q *request, id int32) error {
	f, err := q.editor().UnshareFile(ctx, id)
	return q.respond(200, rt.forViewer(ctx, q).File(f), err)
}

type linkJSON struct {
	ID           int32   `json:"id"`
	URL          *string `json:"url"`
	FileID       *int32  `json:"file_id"`
	FolderID     *int32  `json:"folder_id"`
	CreatedAt    string  `json:"created_at"`
	ExpiresAt    string  `json:"expires_at"`
	HasPassword  bool    `json:"has_password"`
	WithLocation bool    `json:"with_location"`
	Name         string  `json:"name,omitempty"`
	InTrash      bool    `json:"in_trash,omitempty"`
}

func (rt linkRoutes) linkJSON(l teleplay.Link) linkJSON {
	out := linkJSON{
		ID:           l.ID,
		FileID:       shapes.NullIfZero(l.File),
		FolderID:     shapes.NullIfZero(l.Folder),
		CreatedAt:    shapes.Timestamp(l.Created),
		ExpiresAt:    shapes.Timestamp(l.Expires),
		HasPassword:  l.Password != "",
		WithLocation: l.WithLocation,
		Name:         l.Name,
		InTrash:      l.InTrash,
	}
	if token := rt.access.Keys().LinkToken(l); token != "" {
		out.URL = shapes.NullIfEmpty(rt.linkURL(token))
	}
	return out
}

// listLinks handles GET /api/links: it lists the public links of the user.
func (rt linkRoutes) listLinks(ctx context.Context, q *request) error {
	links, err := q.view().Links(ctx)
	return q.respond(200, slicesx.Map(links, rt.linkJSON), err)
}

// maxLinkSeconds is the longest time, in seconds, for which the creator of a public link can make
// it valid: ten years.
const maxLinkSeconds = 10 * 365 * 24 * 3600

// linkOptions are the properties that the creator of a public link can choose: how many seconds the
// link is valid, its password, and whether it tells positions.
type linkOptions struct {
	ExpiresIn    *int    `json:"expires_in"`
	Password     *string `json:"password"`
	WithLocation *bool   `json:"with_location"`
}

func (rt linkRoutes) linkChange(ctx context.Context, q *request, in linkOptions) (c teleplay.LinkChange, err error) {
	c.WithLocation = in.WithLocation
	if s := in.ExpiresIn; s != nil {
		if *s < 1 || *s > maxLinkSeconds {
			return c, invalidField("expires_in", "expires_in must be a number of seconds from 1 to 315360000 (ten years)")
		}
		at := rt.now().Add(time.Duration(*s) * time.Second)
		c.Expires = &at
	}
	if in.Password != nil {
		if len(*in.Password) > access.MaxPassword {
			return c, errLongPassword
		}
		hash, err := q.accounts().HashPassword(ctx, *in.Password)
		if err != nil {
			return c, err
		}
		c.Password = &hash
	}
	return c, nil
}

// addLink handles POST /api/links: it creates a public link to a file or folder.
func (rt linkRoutes) addLink(ctx context.Context, q *request) error {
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
	terms, err := rt.linkChange(ctx, q, in.linkOptions)
	if err != nil {
		return err
	}
	return idempotent(rt.access, func(ctx context.Context, q *request) error {
		// The password of the link was already hashed above, because hashing is slow and this function runs in a
		// database transaction.
		l, err := q.editor().AddLink(ctx, in.File, in.Folder, terms)
		if err != nil {
			return err
		}
		return q.respond(201, rt.linkJSON(l), nil)
	})(ctx, q)
}

// changeLink handles PATCH /api/links/{id}: it changes the options of a public link that the request names.
func (rt linkRoutes) changeLink(ctx context.Context, q *request, id int32) error {
	var in linkOptions
	if err := q.readBody(&in); err != nil {
		return err
	}
	c, err := rt.linkChange(ctx, q, in)
	if err != nil {
		return err
	}
	return idempotent(rt.access, func(ctx context.Context, q *request) error {
		// The password of the link was already hashed above, because hashing is slow and this function runs in a
		// database transaction.
		l, err := q.editor().ChangeLink(ctx, id, c)
		if err != nil {
			return err
		}
		return q.respond(200, rt.linkJSON(l), nil)
	})(ctx, q)
}

// deleteLink handles DELETE /api/links/{id}: it deletes a public link.
func (linkRoutes) deleteLink(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.editor().DropLink(ctx, id))
}
