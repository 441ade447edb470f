package api

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"strconv"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/lists"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// listRoutes read and change Watch later, the favourites and playlists, and read collections and .m3u files.
type listRoutes struct {
	converter
	streams *library.Streams
}

// maxAddedEntries is how many works, and how many files, one request adds to a list.
const maxAddedEntries = 1000

// withList is withID for the ID of a list, which may be negative.
func withList(h func(context.Context, *request, int32) error) handler {
	return func(ctx context.Context, q *request) error {
		text, _ := q.UserValue("id").(string)
		id, err := strconv.ParseInt(text, 10, 32)
		if err != nil || strconv.FormatInt(id, 10) != text {
			return invalidField("id", "the ID of a list must be an integer of 32 bits")
		}
		return h(ctx, q, int32(id))
	}
}

// refJSON is a lists.Ref in a request.
type refJSON struct {
	Work int32 `json:"work_id"`
	File int32 `json:"file_id"`
}

func queryRef(q *request) refJSON {
	return refJSON{int32(q.queryInt("work_id", 0, 1, math.MaxInt32)), int32(q.queryInt("file_id", 0, 1, math.MaxInt32))}
}

func (r refJSON) check() error {
	if min(r.Work, r.File) != 0 || r.Work == r.File {
		return invalidField("work_id", "exactly one of work_id and file_id is required, with the ID of a work or a file")
	}
	return nil
}

// listLists handles GET /api/lists.
func (rt listRoutes) listLists(ctx context.Context, q *request) error {
	ref := queryRef(q)
	asks := ref != refJSON{}
	if asks {
		q.refuse(ref.check())
	}
	if q.invalid != nil {
		return q.invalid
	}
	all, err := q.view().Lists().All(ctx, lists.Ref(ref))
	return q.respond(200, map[string]any{"lists": slicesx.Map(all, func(l lists.List) shapes.ListHead {
		out := shapes.NewListHead(l)
		out.PictureURLs = rt.withoutBadges().Pictures(l.Entries)
		if asks {
			out.Contains = &l.Contains
		}
		return out
	})}, err)
}

type listViewJSON struct {
	shapes.ListHead
	Items      []shapes.ListItem `json:"items"`
	NextCursor *string           `json:"next_cursor"`
}

// getList handles GET /api/lists/{id}. A cursor is the position of the page's first entry.
func (rt listRoutes) getList(ctx context.Context, q *request, id int32) error {
	page := lists.Query{Limit: q.queryInt("limit", 50, 1, 100), SeriesAndAlbums: q.queryFlag("series_and_albums")}
	if q.queryText("cursor") != "" {
		page.From = q.queryInt("cursor", 0, 0, math.MaxInt32)
	}
	if q.invalid != nil {
		return q.invalid
	}
	l, err := q.view().Lists().Page(ctx, id, page)
	out := listViewJSON{ListHead: shapes.NewListHead(l), Items: slicesx.Map(l.Entries, rt.forViewer(ctx, q).ListItem)}
	if page.From < l.Count-page.Limit {
		out.NextCursor = new(strconv.Itoa(page.From + page.Limit))
	}
	return q.respond(200, out, err)
}

// getQueue handles GET /api/lists/{id}/queue.
func (rt listRoutes) getQueue(ctx context.Context, q *request, id int32) error {
	order := lists.Order{From: q.queryInt("from", 0, 0, math.MaxInt32)}
	if q.queryFlag("shuffle") {
		order.Shuffle = rand.Shuffle
	}
	if q.invalid != nil {
		return q.invalid
	}
	files, err := q.view().Lists().Queue(ctx, id, order)
	return q.respond(200, map[string]any{"files": slicesx.Map(files, rt.forViewer(ctx, q).File)}, err)
}

// addList handles POST /api/lists. It reads an .m3u file before it calls idempotent, whose transaction must not wait for Telegram.
func (rt listRoutes) addList(ctx context.Context, q *request) error {
	var in struct {
		Name string `json:"name"`
		File *int32 `json:"file_id"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	var refs []lists.Ref
	if in.File != nil {
		entries, more, err := q.view().Lists().ReadFile(ctx, rt.streams, *in.File)
		if err != nil {
			return err
		} else if more {
			return invalidInput("file_id", texts.New("This file has more than {number} entries. Split it.", texts.Values{"number": len(entries)}))
		}
		for _, e := range entries {
			if e.File != nil {
				refs = append(refs, lists.Ref{File: e.File.ID})
			}
		}
	}
	return idempotent(rt.access, func(ctx context.Context, q *request) error {
		l, err := q.view().Lists().Create(ctx, in.Name, refs...)
		return q.respond(201, shapes.NewListHead(l), err)
	})(ctx, q)
}

// renameList handles PATCH /api/lists/{id}.
func (listRoutes) renameList(ctx context.Context, q *request, id int32) error {
	var in struct {
		Name string `json:"name"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	l, err := q.view().Lists().Rename(ctx, id, in.Name)
	return q.respond(200, shapes.NewListHead(l), err)
}

// deleteList handles DELETE /api/lists/{id}.
func (listRoutes) deleteList(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.view().Lists().Delete(ctx, id))
}

// addItems handles POST /api/lists/{id}/items.
func (listRoutes) addItems(ctx context.Context, q *request, id int32) error {
	var in struct {
		refJSON
		Works []int32 `json:"work_ids"`
		Files []int32 `json:"file_ids"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if max(len(in.Works), len(in.Files)) > maxAddedEntries {
		return invalidField("body", fmt.Sprintf("work_ids and file_ids must have at most %d IDs each", maxAddedEntries))
	}
	var refs []lists.Ref
	if in.refJSON != (refJSON{}) || (in.Works == nil && in.Files == nil) {
		if err := in.check(); err != nil {
			return err
		}
		refs = append(refs, lists.Ref(in.refJSON))
	}
	for _, work := range in.Works {
		refs = append(refs, lists.Ref{Work: work})
	}
	for _, file := range in.Files {
		refs = append(refs, lists.Ref{File: file})
	}
	return q.respond(201, messageJSON{"The list is saved."}, q.view().Lists().Add(ctx, id, refs...))
}

// moveItem handles PATCH /api/lists/{id}/items.
func (listRoutes) moveItem(ctx context.Context, q *request, id int32) error {
	var in struct {
		refJSON
		Position *int32 `json:"position"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if err := in.check(); err != nil {
		return err
	}
	if in.Position == nil || *in.Position < 0 {
		return invalidField("position", "the new position is required; 0 = the first")
	}
	return q.respondEmpty(q.view().Lists().Move(ctx, id, lists.Ref(in.refJSON), int(*in.Position)))
}

// removeItem handles DELETE /api/lists/{id}/items.
func (listRoutes) removeItem(ctx context.Context, q *request, id int32) error {
	ref := queryRef(q)
	if err := cmp.Or(q.invalid, ref.check()); err != nil {
		return err
	}
	return q.respondEmpty(q.view().Lists().Remove(ctx, id, lists.Ref(ref)))
}

type playlistEntryJSON struct {
	Title string       `json:"title"`
	File  *shapes.File `json:"file"`
}

// getPlaylistFile handles GET /api/files/{id}/entries.
func (rt listRoutes) getPlaylistFile(ctx context.Context, q *request, id int32) error {
	entries, more, err := q.view().Lists().ReadFile(ctx, rt.streams, id)
	c := rt.forViewer(ctx, q)
	return q.respond(200, map[string]any{"truncated": more, "entries": slicesx.Map(entries, func(e library.PlaylistEntry) playlistEntryJSON {
		if e.File == nil {
			return playlistEntryJSON{Title: e.Title}
		}
		return playlistEntryJSON{e.Title, new(c.File(*e.File))}
	})}, err)
}
