package api

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay"
)

// This file contains the lists of a home screen. Apps can request all of them at once. They can
// also request only the started or only the newest files, either in the format of GET /api/files
// or, for televisions, as an array.

const (
	// maxTVFiles is how many files GET /api/tv/recent and GET /api/tv/continue return at most.
	maxTVFiles = 50
	// minStartedLength is how many seconds a file must last to be in the list of started files.
	minStartedLength = 300
	// maxStartedFiles is how many of the last watched files that are not finished are checked for the
	// list of started files.
	maxStartedFiles = 100
)

type homeScreenJSON struct {
	Continue []fileJSON   `json:"continue_watching"`
	NextUp   []fileJSON   `json:"next_up"`
	Recent   []fileJSON   `json:"recent"`
	Folders  []folderJSON `json:"folders"`
	Rev      int64        `json:"rev"`
}

// homeScreen handles GET /api/tv/browse: it returns all lists of a home screen in one response.
func (a *API) homeScreen(ctx context.Context, q *request) error {
	const limit = 20
	rev, err := q.library.Rev(ctx, q.user.ID) // the revision must be read before the lists, so that an event stream after this revision contains all later changes
	if err != nil {
		return err
	}
	started, err := startedFiles(ctx, q, limit)
	if err != nil {
		return err
	}
	next, err := q.library.NextUp(ctx, q.user.ID, limit)
	if err != nil {
		return err
	}
	recent, err := recentFiles(ctx, q, limit)
	if err != nil {
		return err
	}
	folders, err := q.library.Folders(ctx, q.user.ID, new(int32))
	if err != nil {
		return err
	}
	q.library.notifyShown(started...)
	q.library.notifyShown(next...)
	q.library.notifyShown(recent...)
	q.writeJSON(200, homeScreenJSON{a.filesJSON(started), a.filesJSON(next), a.filesJSON(recent), a.foldersJSON(folders), rev})
	return nil
}

// nextFile handles GET /api/files/{id}/next: it returns the next episode or music track after a
// file, or null.
func (a *API) nextFile(ctx context.Context, q *request) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	f, err := q.library.Next(ctx, q.user.ID, id)
	if err != nil {
		return err
	}
	if f == nil {
		q.writeJSON(200, nil)
		return nil
	}
	q.library.notifyShown(*f)
	q.writeJSON(200, a.fileJSON(*f))
	return nil
}

// listPicked returns the handler for GET /api/files/recent or /api/files/continue-watching. It
// responds with the files that pick returns.
func (a *API) listPicked(pick filePicker) handler {
	return func(ctx context.Context, q *request) error {
		files, limit, err := a.pickFiles(ctx, q, pick, 100)
		if err != nil {
			return err
		}
		q.writeJSON(200, fileListJSON{a.filesJSON(files), len(files), 1, limit, nil, nil})
		return nil
	}
}

// listPickedForTV returns the handler for GET /api/tv/recent or /api/tv/continue. It responds with
// the files that pick returns, as an array for televisions.
func (a *API) listPickedForTV(pick filePicker) handler {
	return func(ctx context.Context, q *request) error {
		files, _, err := a.pickFiles(ctx, q, pick, maxTVFiles)
		if err != nil {
			return err
		}
		q.writeJSON(200, a.filesJSON(files))
		return nil
	}
}

// filePicker is a function that chooses at most limit files of the user for a list on the home
// screen.
type filePicker func(ctx context.Context, q *request, limit int) ([]teleplay.File, error)

func (a *API) pickFiles(ctx context.Context, q *request, pick filePicker, maxLimit int) (files []teleplay.File, limit int, err error) {
	if limit, err = q.queryInt("limit", 20, 1, maxLimit); err != nil {
		return nil, 0, err
	}
	files, err = pick(ctx, q, limit)
	q.library.notifyShown(files...)
	return files, limit, err
}

// recentFiles returns the newest files of the user.
func recentFiles(ctx context.Context, q *request, limit int) ([]teleplay.File, error) {
	list, err := q.library.Files(ctx, q.user.ID, teleplay.FileQuery{PerPage: limit})
	return list.Files, err
}

// startedFiles returns the files that the user has begun to watch but not finished, the last
// watched first.
func startedFiles(ctx context.Context, q *request, limit int) ([]teleplay.File, error) {
	list, err := q.library.Files(ctx, q.user.ID, teleplay.FileQuery{Marks: teleplay.Marks{Watched: new(false)}, Sort: "watched_at", PerPage: maxStartedFiles, WithoutTotal: true})
	var files []teleplay.File
	for _, f := range list.Files {
		if isStarted(f) && len(files) < limit {
			files = append(files, f)
		}
	}
	return files, err
}

// isStarted reports whether a file belongs in the list of started files: it lasts at least 5
// minutes, the user has watched at least 5 % of it but not to the end, and apps do not start it from
// the beginning again, as they do with songs.
func isStarted(f teleplay.File) bool {
	p := f.Progress
	if p == nil || p.Completed {
		return false
	}
	length := cmp.Or(p.Duration, f.Duration)
	return length >= minStartedLength && p.Start >= 0.05*length
}
