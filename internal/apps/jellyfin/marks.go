package jellyfin

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func (s *server) reportProgress(ctx context.Context, q *request) (any, error) {
	return nil, s.savePosition(ctx, q, q.flag("ispaused", false))
}

// reportStop marks a file as played if the report has no position, as Jellyfin does for players that cannot tell theirs.
// A player that has told one keeps it.
func (s *server) reportStop(ctx context.Context, q *request) (any, error) {
	_, _ = stopConverting(ctx, q)
	if q.flag("failed", false) {
		return nil, nil
	}
	if q.has("positionticks") {
		return nil, s.savePosition(ctx, q, true)
	}
	file, err := q.reportedFile()
	if err = cmp.Or(q.invalid, err); err != nil {
		return nil, err
	}
	if _, err := q.View.File(ctx, file); err != nil || s.saved.Get(q.Viewer.Session).file == file {
		return nil, err
	}
	return nil, q.Editor.MarkFiles(ctx, []int32{file}, teleplay.Marks{Watched: new(true)})
}

// reportedFile returns the file that a player's report is about.
func (q *request) reportedFile() (int32, error) {
	if file, err := parseFile(q.reader.keys, q.text("mediasourceid")); err == nil {
		return file, nil
	}
	return parseFile(q.reader.keys, q.text("itemid"))
}

// savePosition saves the position in a player's report. It does not save position 0, which apps report while a film
// loads, nor the same position of a paused player again, which would undo what the person does on another device.
func (s *server) savePosition(ctx context.Context, q *request, paused bool) error {
	file, err := q.reportedFile()
	update := teleplay.ProgressUpdate{Position: q.seconds("positionticks")}
	if err = cmp.Or(q.invalid, err); err != nil {
		return err
	}
	at := position{file, update.Position}
	// After a restart nobody knows for how long a player has paused, so it must not take the person back.
	if _, known := s.saved.Lookup(q.Viewer.Session); !known && update.Position > 0 && paused {
		p, err := q.View.Progress(ctx, file)
		if err != nil {
			return err
		}
		if p.Position > update.Position {
			s.saved.Put(q.Viewer.Session, at)
		}
	}
	if update.Position == 0 || (paused && s.saved.Get(q.Viewer.Session) == at) {
		_, err = q.Editor.KeepAlive(ctx, q.Site(), file, update)
	} else if _, err = q.Editor.SaveProgress(ctx, q.Site(), file, update); err == nil {
		s.saved.Put(q.Viewer.Session, at)
	}
	return err
}

type position struct {
	file    int32
	seconds float64
}

func markPlayed(ctx context.Context, q *request) (any, error) {
	return q.mark(ctx, teleplay.Marks{Watched: new(q.IsPost())})
}

func markFavorite(ctx context.Context, q *request) (any, error) {
	return q.mark(ctx, teleplay.Marks{Favorite: new(q.IsPost())})
}

var errNoSuchMark = teleplay.Fail(teleplay.ErrInvalid, "", "This kind of item cannot have this mark. Mark its films, series, albums or files instead.")

// mark marks the files of the item in the path, and returns its marks.
func (q *request) mark(ctx context.Context, m teleplay.Marks) (any, error) {
	it, err := q.describeItem(ctx, false)
	if err == nil && ((m.Watched != nil && len(it.watched) == 0) || (m.Favorite != nil && *m.Favorite && len(it.favorite) == 0)) {
		err = errNoSuchMark
	}
	if err == nil && m.Watched != nil {
		err = q.Editor.MarkFiles(ctx, it.watched, teleplay.Marks{Watched: m.Watched, At: m.At})
	}
	if err == nil && m.Favorite != nil && *m.Favorite != it.UserData.IsFavorite {
		err = q.setFavorite(ctx, it, *m.Favorite)
	}
	if err != nil {
		return nil, err
	}
	return getUserData(ctx, q)
}

// setFavorite marks a work itself, and otherwise the first file of an item. It takes the mark from all its files.
func (q *request) setFavorite(ctx context.Context, it item, favorite bool) error {
	if it.Type == typeMovie || it.Type == typeSeries || it.Type == typeAlbum {
		own, ref := q.reader.view.Lists(), lists.Ref{Work: it.entry.work.ID}
		if favorite {
			return own.Add(ctx, lists.Favorites, ref)
		}
		return own.Remove(ctx, lists.Favorites, ref)
	}
	files := it.favorite
	if favorite {
		files = files[:min(len(files), 1)]
	}
	return q.Editor.MarkFiles(ctx, files, teleplay.Marks{Favorite: &favorite})
}

func getUserData(ctx context.Context, q *request) (any, error) {
	it, err := q.describeItem(ctx, false)
	return it.UserData, err
}

// setUserData takes the marks and the position that an app has collected while it was offline, or on another server.
func setUserData(ctx context.Context, q *request) (any, error) {
	var m teleplay.Marks
	if q.has("isfavorite") {
		m.Favorite = new(q.flag("isfavorite", false))
	}
	if at, err := time.Parse(time.RFC3339, q.text("lastplayeddate")); err == nil && at.Unix() > 0 {
		m.At = at
	}
	start := q.seconds("playbackpositionticks")
	if played := q.flag("played", false); played || (q.has("played") && start == 0) {
		m.Watched = &played
	}
	if q.invalid != nil {
		return nil, q.invalid
	}
	marks, err := q.mark(ctx, m)
	file, noFile := parseFile(q.reader.keys, q.Param("id"))
	if err != nil || noFile != nil || start == 0 {
		return marks, err
	}
	if err := q.saveOfflinePosition(ctx, file, teleplay.ProgressUpdate{Position: start, At: m.At, Synced: true}); err != nil {
		return nil, err
	}
	return getUserData(ctx, q)
}

// saveOfflinePosition saves a position, unless the app's date shows that the person has played the file since then.
func (q *request) saveOfflinePosition(ctx context.Context, file int32, update teleplay.ProgressUpdate) error {
	if !update.At.IsZero() {
		// An app may repeat the date that it has got, so that must stay valid.
		p, err := q.View.Progress(ctx, file)
		if err != nil || p.Updated.Sub(update.At) > time.Minute {
			return err
		}
		update.At = teleplay.Later(update.At, p.Updated)
	}
	if !q.flag("played", true) { // a position alone would keep the mark
		if err := q.Editor.ForgetProgress(ctx, file); err != nil {
			return err
		}
	}
	_, err := q.Editor.SaveProgress(ctx, q.Site(), file, update)
	return err
}
