package shapes

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Series is a series without its episodes.
type Series struct {
	Key      string  `json:"key"`
	WorkID   int32   `json:"work_id"`
	Name     string  `json:"name"`
	Episodes int     `json:"episodes"`
	Seasons  int     `json:"seasons"`
	Watched  int     `json:"watched"`
	Cover    File    `json:"cover"`
	Next     *File   `json:"next"`
	FileIDs  []int32 `json:"file_ids"`

	AtHomeEpisodes int  `json:"at_home_episodes"`
	Kept           bool `json:"kept"`
}

// Series returns one object for each series.
func (m Maker) Series(ctx context.Context, series ...teleplay.Series) ([]Series, error) {
	atHome, err := m.Badges.EpisodesAtHome(ctx, series...)
	if err != nil {
		return nil, err
	}
	out := make([]Series, len(series))
	for i, s := range series {
		out[i] = Series{
			Key:            s.Key,
			WorkID:         s.Work,
			Name:           s.Name,
			Episodes:       s.Episodes,
			Seasons:        s.Seasons,
			Watched:        s.Watched,
			Cover:          m.File(s.Cover),
			FileIDs:        s.Files,
			AtHomeEpisodes: atHome[i],
			Kept:           m.Badges.KeepsSeries(s.Key),
		}
		if s.Next != nil {
			out[i].Next = new(m.File(*s.Next))
		}
	}
	return out, nil
}
