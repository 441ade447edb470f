package api

import (
	"context"
	"math"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// keepRoutes list, add and end keeps.
type keepRoutes struct{}

type keepJSON struct {
	ID          int32         `json:"id"`
	Kind        athome.Kind   `json:"kind"`
	Name        *string       `json:"name"`
	FileID      *int32        `json:"file_id"`
	FolderID    *int32        `json:"folder_id"`
	SeriesKey   *string       `json:"series_key"`
	Season      *int          `json:"season"`
	OneVersion  bool          `json:"one_version,omitempty"`
	ListID      int32         `json:"list_id,omitempty"`
	Site        string        `json:"site,omitempty"`
	Elsewhere   bool          `json:"elsewhere,omitempty"`
	UserID      int32         `json:"user_id"`
	UserName    string        `json:"user_name"`
	Files       int           `json:"files"`
	LastCopies  int           `json:"last_copies,omitempty"`
	Size        int64         `json:"size"`
	Stored      int64         `json:"stored"`
	SecondsLeft *int          `json:"seconds_left"`
	Problem     *string       `json:"problem"`
	ProblemText texts.Message `json:"problem_text,omitzero"`
}

func (q *request) keepJSON(s athome.Status) keepJSON {
	t := s.Target
	if t.Watcher != q.viewer.Watcher() { // the ID would mean another list
		t.List = 0
	}
	return keepJSON{
		ID:          s.ID,
		Kind:        s.Kind,
		Name:        shapes.NullIfEmpty(s.Name),
		FileID:      shapes.NullIfZero(t.File),
		FolderID:    shapes.NullIfZero(t.Folder),
		SeriesKey:   shapes.NullIfEmpty(t.Series),
		Season:      shapes.NullIfZero(t.Season),
		OneVersion:  t.OneVersion,
		ListID:      t.List,
		Site:        t.Site,
		Elsewhere:   s.Elsewhere,
		UserID:      s.User.ID,
		UserName:    s.User.Name(),
		Files:       len(s.Files),
		LastCopies:  s.LastCopies,
		Size:        s.Size,
		Stored:      s.Stored,
		SecondsLeft: shapes.NullIfZero(int(math.Ceil(s.Left.Seconds()))),
		Problem:     shapes.NullIfEmpty(s.Problem.String()),
		ProblemText: s.Problem,
	}
}

type keepListJSON struct {
	Keeps        []keepJSON `json:"keeps"`
	Limit        int64      `json:"limit"`
	DefaultLimit int64      `json:"default_limit"`
	MaxLimit     int64      `json:"max_limit"`
	Used         int64      `json:"used"`
	Site         string     `json:"site,omitempty"`
}

// person returns the viewer for package athome.
func (q *request) person() athome.Person { return q.view().Person(q.site()) }

// withKeeper returns a handler that calls h with the leader's Keeper.
func withKeeper(h func(context.Context, *request, *athome.Keeper) error) handler {
	return func(ctx context.Context, q *request) error {
		return h(ctx, q, q.leader.parts.Keeper)
	}
}

// listKeeps handles GET /api/keeps.
func (keepRoutes) listKeeps(ctx context.Context, q *request, k *athome.Keeper) error {
	keeps, err := k.List(ctx, q.person())
	if err != nil {
		return err
	}
	l, err := k.LimitAt(ctx, q.person())
	return q.respond(200, keepListJSON{slicesx.Map(keeps, q.keepJSON), l.Bytes, l.Default, l.Max, l.Used, k.OwnSite(q.person())}, err)
}

// addKeep handles POST /api/keeps: it keeps a file, a folder, a season, a series or a list at home.
func (keepRoutes) addKeep(ctx context.Context, q *request, k *athome.Keeper) error {
	var in struct {
		File   *int32  `json:"file_id"`
		Folder *int32  `json:"folder_id"`
		Series *string `json:"series_key"`
		Season *int16  `json:"season"`
		List   *int32  `json:"list_id"`
		Site   string  `json:"site"`

		OneVersion bool `json:"one_version"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	t := athome.Target{Site: in.Site, OneVersion: in.OneVersion}
	switch {
	case in.List != nil:
		if *in.List == 0 || in.File != nil || in.Folder != nil || in.Series != nil {
			return invalidField("list_id", "list_id must be the ID of a list, without file_id, folder_id and series_key")
		}
		t.List, t.Watcher = *in.List, q.viewer.Watcher()
	case in.File != nil && in.Folder == nil && in.Series == nil:
		if t.File = *in.File; t.File < 1 {
			return invalidField("file_id", "file_id must be the ID of a file")
		}
	case in.Folder != nil && in.File == nil && in.Series == nil:
		if t.Folder = *in.Folder; t.Folder < 1 {
			return invalidField("folder_id", "folder_id must be the ID of a folder; the root folder cannot be kept")
		}
	case in.Series != nil && in.File == nil && in.Folder == nil:
		t.Series = *in.Series
	default:
		return invalidField("body", "exactly one of file_id, folder_id, series_key and list_id is required")
	}
	if in.Season != nil {
		if t.Season = int(*in.Season); t.Season < 1 || in.Series == nil {
			return invalidField("season", "season must be 1 or more, and needs series_key")
		}
	}
	if in.OneVersion && in.Series == nil && in.File == nil {
		return invalidField("one_version", "one_version needs series_key or file_id")
	}
	if in.OneVersion && q.viewer.Watcher() != q.person().User {
		t.Watcher = q.viewer.Watcher()
	}
	s, err := k.Add(ctx, q.person(), t)
	return q.respond(201, q.keepJSON(s), err)
}

// removeKeep handles DELETE /api/keeps/{id}.
func (keepRoutes) removeKeep(ctx context.Context, q *request, k *athome.Keeper) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	return q.respondEmpty(k.Remove(ctx, q.person(), id))
}

// setKeepLimit handles PUT /api/keeps/limit.
func (keepRoutes) setKeepLimit(ctx context.Context, q *request, k *athome.Keeper) error {
	var in struct {
		Bytes *int64 `json:"bytes"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Bytes == nil {
		return invalidField("bytes", "the limit in bytes is required; 0 = the default")
	}
	return q.respondEmpty(k.SetLimit(ctx, q.person(), *in.Bytes))
}
