package api

import (
	"context"

	"github.com/teleplay/teleplay"
)

type seriesJSON struct {
	Key      string    `json:"key"`
	Name     string    `json:"name"`
	Episodes int       `json:"episodes"`
	Seasons  int       `json:"seasons"`
	Watched  int       `json:"watched"`
	Cover    fileJSON  `json:"cover"`
	Next     *fileJSON `json:"next"`
	FileIDs  []int32   `json:"file_ids"`
}

type seriesViewJSON struct {
	Series seriesJSON `json:"series"`
	Files  []fileJSON `json:"files"`
}

func (a *API) seriesJSON(s teleplay.Series) seriesJSON {
	out := seriesJSON{s.Key, s.Name, s.Episodes, s.Seasons, s.Watched, a.fileJSON(s.Cover), nil, s.Files}
	if s.Next != nil {
		out.Next = new(a.fileJSON(*s.Next))
	}
	return out
}

// listSeries handles GET /api/series: it lists the series in one folder, or in all that the user may see.
func (a *API) listSeries(ctx context.Context, q *request) error {
	folder, err := q.queryFolder("folder_id")
	if err != nil {
		return err
	}
	all, err := q.library.Series(ctx, q.user.ID, folder)
	if err != nil {
		return err
	}
	out := make([]seriesJSON, 0, len(all))
	for _, s := range all {
		out = append(out, a.seriesJSON(s))
	}
	q.writeJSON(200, out)
	return nil
}

// getSeries handles GET /api/series/{key}: it returns a series with its episodes.
func (a *API) getSeries(ctx context.Context, q *request) error {
	key, _ := q.UserValue("key").(string)
	s, files, err := q.library.SeriesFiles(ctx, q.user.ID, key)
	if err != nil {
		return err
	}
	if s.Next != nil {
		q.library.notifyShown(*s.Next)
	}
	q.writeJSON(200, seriesViewJSON{a.seriesJSON(s), a.filesJSON(files)})
	return nil
}
