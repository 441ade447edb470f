package library

import (
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (l *Library) newLink(user int32) (teleplay.Link, error) {
	link, err := l.o.Access.NewLink(user)
	link.Expires = l.o.Now().Add(l.o.LinkLife)
	return link, err
}

// FileWithLink returns a file with a public link. If replace is true, or if the file has no link
// that still works and whose URL is known, the file gets a new link. Otherwise the existing link
// stays, and is extended if less than half of Options.LinkLife is left. So most calls write nothing
// to the database.
func (l *Library) FileWithLink(ctx context.Context, user, id int32, replace bool) (teleplay.File, error) {
	f, err := l.o.Catalog.File(ctx, user, id)
	if err != nil {
		return f, err
	}
	replace = replace || (f.Link != nil && l.o.Access.Keys().LinkToken(*f.Link) == "")
	if !replace && f.Link != nil && !f.Link.Expires.Before(l.o.Now().Add(l.o.LinkLife/2)) {
		return f, nil
	}
	link, err := l.newLink(user)
	if err != nil {
		return f, err
	}
	link.File = id
	return l.o.Catalog.ShareFile(ctx, link, replace)
}

// ShareFile is Library.FileWithLink for this viewer.
func (e *Editor) ShareFile(ctx context.Context, id int32, replace bool) (teleplay.File, error) {
	f, err := e.library.FileWithLink(ctx, e.user, id, replace)
	return e.withOwnMarks(ctx, f, err)
}

// UnshareFile deletes the public link that ShareFile has created, but none from AddLink.
func (e *Editor) UnshareFile(ctx context.Context, id int32) (teleplay.File, error) {
	f, err := e.catalog.File(ctx, e.user, id)
	switch {
	case err != nil:
	case f.User != e.user:
		err = teleplay.ErrOwnerOnly
	case f.Link != nil:
		err, f.Link = e.catalog.DropLink(ctx, e.user, f.Link.ID), nil
	}
	return e.withOwnMarks(ctx, f, err)
}

// AddLink creates a public link to a file or to a folder; the other ID is 0.
func (e *Editor) AddLink(ctx context.Context, file, folder int32, terms teleplay.LinkChange) (teleplay.Link, error) {
	l, err := e.library.newLink(e.user)
	if err != nil {
		return l, err
	}
	l.File, l.Folder = file, folder
	if terms.Expires != nil {
		l.Expires = *terms.Expires
	}
	if terms.Password != nil {
		l.Password = *terms.Password
	}
	l.WithLocation = terms.WithLocation != nil && *terms.WithLocation
	return e.catalog.AddLink(ctx, l)
}

// LinkedFolder returns the folder of a guest's public link, or one below it, with one page of its contents.
func (l *Library) LinkedFolder(ctx context.Context, v access.Viewer, id int32, q teleplay.FolderQuery) (teleplay.FolderView, error) {
	folder, err := l.o.Catalog.FolderView(ctx, v.User.ID, id, q)
	linked := func(f teleplay.Folder) bool { return v.Link != nil && f.ID != 0 && f.ID == v.Link.Folder }
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && !linked(folder.Folder) && !slices.ContainsFunc(folder.Path, linked)) {
		return teleplay.FolderView{}, teleplay.ErrNotFound // the same error in both cases, so that nobody can find out which folders exist
	}
	folder.Files = l.o.Streams.withoutSidecars(ctx, v, folder.Files)
	return folder, err
}
