package store

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Correction has the owner's choice of role for a video. The video stays in the work that its row has, under any
// name and in any folder. The zero value means that the video is grouped automatically.
type Correction struct {
	Role    teleplay.Role `json:"role"` // RoleClip = the video belongs to no work
	Season  int           `json:"season,omitempty"`
	Episode int           `json:"episode,omitempty"`
	Part    int           `json:"part,omitempty"`
	// Match is the match that the owner had chosen before typing the title. That one does not name the work, but a later one does.
	Match string `json:"match,omitempty"`
	// Was and WasSeason are what the name of an episode says, unless it has got another number. New episodes find their series by them.
	Was       works.Name `json:"was,omitzero"`
	WasSeason int        `json:"was_season,omitempty"`
	Followed  bool       `json:"followed,omitempty"` // the episode has followed others, and the owner has not chosen its work
}

// apply returns the place of a video in the chosen work.
func (c Correction) apply(p works.Place, work int32) FilePlace {
	if c.Role == teleplay.RoleClip {
		return FilePlace{Place: works.Place{File: p.File, Role: c.Role}, Correction: c}
	}
	c.Was, c.WasSeason = works.Name{}, 0
	if IsEpisodeRole(p.Role) && p.Episode == c.Episode {
		c.Was, c.WasSeason = p.Work, p.Season
	}
	if p.Role != c.Role || p.Season != c.Season || p.Episode != c.Episode || p.Part != c.Part {
		if p.Role != c.Role {
			p.Label = ""
		}
		p.Role, p.Season, p.Episode, p.LastEpisode, p.Part, p.Order = c.Role, c.Season, c.Episode, 0, c.Part, int64(c.Part)
		if IsEpisodeRole(c.Role) {
			p.Order = works.EpisodeOrder(c.Season, c.Episode, c.Role == teleplay.RoleSpecial)
		}
	}
	p.Work, p.Of = works.Name{}, 0
	return FilePlace{p, work, c}
}

func IsEpisodeRole(role teleplay.Role) bool {
	return role == teleplay.RoleEpisode || role == teleplay.RoleSpecial
}

// withCorrections returns the places of a unit's files: those that their names say, unless the owner has
// corrected them. Companions and extras follow their videos. A new episode follows the other files with its
// name if all of them were moved to the same work.
func withCorrections(files []storedFile, automatic []works.Place) []FilePlace {
	places, corrected := make([]FilePlace, len(files)), map[int32]FilePlace{}
	for i, f := range files {
		places[i].Place = automatic[i]
		if c := f.filePlace.Correction; c.Role != "" {
			places[i] = c.apply(automatic[i], f.filePlace.WorkID)
			corrected[f.ID] = places[i]
		} else if automatic[i].Work.Kind != "" {
			places[i].WorkID = f.filePlace.WorkID
		}
	}
	if len(corrected) == 0 {
		return places
	}
	isNew := func(i int) bool {
		return automatic[i].Work.Kind == teleplay.WorkSeries && files[i].filePlace == FilePlace{Place: works.Place{File: files[i].ID}}
	}
	// moved has the indexes of the videos with each name; nil = they are not all corrected to the same work.
	moved := map[works.Name][]int{}
	for i, p := range automatic {
		if !works.IsMain(p.Role) || isNew(i) {
			continue
		}
		others, seen := moved[p.Work]
		if places[i].Correction.Role == "" || (seen && (others == nil || places[others[0]].WorkID != places[i].WorkID)) {
			moved[p.Work] = nil
		} else {
			moved[p.Work] = append(others, i)
		}
	}
	for _, videos := range moved { // the order in which the files were read must not matter
		slices.SortFunc(videos, func(a, b int) int {
			return cmp.Or(files[a].added.Compare(files[b].added), cmp.Compare(files[a].ID, files[b].ID))
		})
	}
	for i, p := range automatic {
		if siblings := moved[p.Work]; works.IsMain(p.Role) && isNew(i) && siblings != nil && files[siblings[0]].workKind != teleplay.WorkFilm {
			c := Correction{Role: p.Role, Season: p.Season, Episode: p.Episode, Part: p.Part, Followed: true}
			for _, s := range siblings {
				if places[s].WorkID == 0 {
					c = Correction{Role: teleplay.RoleClip}
				} else if automatic[s].Season == p.Season && places[s].Role == p.Role {
					c.Season = places[s].Season
				}
			}
			places[i] = c.apply(p, places[siblings[0]].WorkID)
			if c.Role == teleplay.RoleClip {
				places[i].AgeOf = files[siblings[0]].ID // no work gives it the age of the other episodes
			}
			corrected[p.File] = places[i]
		}
	}
	for i, p := range automatic {
		if works.IsMain(p.Role) || places[i].Correction.Role != "" {
			continue
		}
		if video, ok := corrected[p.Of]; ok {
			p.Season, p.Episode, p.Order = video.Season, video.Episode, video.Order
			places[i] = follow(p, video)
		} else if videos := moved[p.Work]; videos != nil && p.Of == 0 {
			places[i] = follow(p, places[videos[0]])
		}
	}
	return places
}

// followCorrected does for new episodes what withCorrections does, if the other episodes with their name are in other units.
func (t *Tx) followCorrected(owner int32, changes []placeChange) (err error) {
	found := map[works.Name][]FilePlace{}
	for i, c := range changes {
		p, n := c.to.Place, c.to.Work
		if c.from.Role != "" || c.from.WorkID != 0 || n.Kind != teleplay.WorkSeries {
			continue
		} else if _, known := found[n]; !known && err == nil {
			t.ResetTimeout()
			found[n], err = List(t, func(s Scanner) (o FilePlace, err error) {
				err = s.Scan(&o.WorkID, sqldb.AsJSON(&o.Work), sqldb.AsJSON(&o.Correction))
				return o, err
			}, `SELECT f.work_id, f.work_name, f.correction FROM work_keys k CROSS JOIN files f WHERE k.key IN ($1, $2) AND f.work_id = k.work_id
				AND f.deleted_at IS NULL AND f.role IN ('episode', 'special') AND EXISTS (SELECT 1 FROM work_keys WHERE key = $2) ORDER BY f.id`,
				workKey(owner, n.Kind, n.Key), workKey(owner, n.Kind, "was "+n.Key))
			found[n] = slices.DeleteFunc(found[n], func(o FilePlace) bool { return !n.Joins(cmp.Or(o.Work, o.Correction.Was)) })
		}
		if all := found[n]; len(all) > 0 && !slices.ContainsFunc(all, func(o FilePlace) bool { return o.Work.Kind != "" || o.WorkID != all[0].WorkID }) {
			chosen := Correction{Role: p.Role, Season: p.Season, Episode: p.Episode, Part: p.Part, Followed: true}
			if s := slices.IndexFunc(all, func(o FilePlace) bool { return o.Correction.WasSeason == p.Season && o.Correction.Role == p.Role }); s >= 0 {
				chosen.Season = all[s].Correction.Season
			}
			if works.IsMain(p.Role) {
				changes[i].to = chosen.apply(p, all[0].WorkID)
			} else {
				changes[i].to = follow(p, all[0])
			}
		}
	}
	return err
}

// follow returns the place of a companion or an extra whose video was corrected.
func follow(p works.Place, video FilePlace) FilePlace {
	p.Work = (works.Name{})
	if video.WorkID != 0 {
		return FilePlace{Place: p, WorkID: video.WorkID}
	}
	alone := works.Place{File: p.File, Role: teleplay.RoleOther}
	switch p.Role {
	case teleplay.RoleSubtitle, works.RoleSound:
		alone.Role, alone.Label, alone.Of = p.Role, p.Label, video.File
	case teleplay.RoleArtwork:
		alone.Role = teleplay.RolePhoto
	case teleplay.RoleExtra:
		alone.Role, alone.AgeOf = teleplay.RoleClip, video.File
	}
	return FilePlace{Place: alone}
}

// KeepChoices copies what people have chosen for a work to the work into which it is merged. Of their ages, the stricter counts.
// For the choices that can return with their files, see works_choices_follow.go.
func (t *Tx) KeepChoices(from, to int32) error {
	if _, err := t.Exec(`INSERT INTO series_choices (user_id, work_id, choice) SELECT user_id, CAST($2 AS INTEGER), choice FROM series_choices
		WHERE work_id = $1 ON CONFLICT DO NOTHING`, from, to); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE film_choices SET work_id = $2 WHERE work_id = $1`, from, to); err != nil {
		return err
	}
	if err := t.Plays().Merge(from, to); err != nil {
		return err
	}
	if err := t.Entries().Merge(from, to); err != nil {
		return err
	}
	_, err := t.Exec(`UPDATE works AS w SET min_age = o.min_age, age_chosen = o.age_chosen FROM works o
		WHERE o.id = $1 AND w.id = $2 AND (w.min_age IS NULL OR o.min_age > w.min_age OR o.min_age = w.min_age AND o.age_chosen)`, from, to)
	return err
}

// hasChosenDescription is an SQL condition: the owner has set the plot or the poster of the work o.
const hasChosenDescription = `(o.chosen_plot IS NOT NULL OR o.chosen_poster IS NOT NULL)`
