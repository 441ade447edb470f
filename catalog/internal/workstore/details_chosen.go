package workstore

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
)

// outdatedDigest is the digest of no result, so the next one replaces all details.
const outdatedDigest = "outdated"

// requireOwnWork fails with ErrOwnerOnly for a shared work, and with ErrNotFound for one that the user does not see.
func requireOwnWork(t *store.Tx, user, work int32) error {
	v, err := t.View(user)
	if err != nil {
		return err
	}
	if sees, err := v.SeesWork(t, work); err != nil || !sees {
		return cmp.Or[error](err, errUnknownWork)
	}
	if owns, err := t.Exists(`SELECT 1 FROM works WHERE id = $1 AND user_id = $2`, work, user); err != nil || !owns {
		return cmp.Or[error](err, teleplay.ErrOwnerOnly)
	}
	return nil
}

// Choose stores a prepared choice for a work of the user, and shows it at once. What it resets is empty until the worker has
// read the other sources again.
func (d Details) Choose(ctx context.Context, user, work int32, c details.Choice) error {
	return d.DB.Write(ctx, "set the poster and the plot of a work", func(t *store.Tx) error {
		if err := requireOwnWork(t, user, work); err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO work_details (work_id, digest) VALUES ($1, $2) ON CONFLICT (work_id) DO UPDATE SET digest = $2`,
			work, outdatedDigest); err != nil {
			return err
		}
		if c.Plot != nil {
			if err := choosePlot(t, work, *c.Plot); err != nil {
				return err
			}
		}
		if c.Poster != nil {
			if err := choosePoster(t, work, *c.Poster); err != nil {
				return err
			}
		}
		if _, err := t.Exec(`UPDATE works SET details_due = details_due + 1 WHERE id = $1`, work); err != nil {
			return err
		}
		return announceDetails(t, user, work)
	})
}

func choosePlot(t *store.Tx, work int32, plot string) error {
	n, err := t.Exec(`UPDATE works SET chosen_plot = nullif($2, '') WHERE id = $1 AND coalesce(chosen_plot, '') <> $2`, work, plot)
	if n == 0 || err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE work_details SET plot = $2 WHERE work_id = $1`, work, plot); err != nil {
		return err
	}
	return t.NoteChoice(work, store.ChosenPlot, plot)
}

func choosePoster(t *store.Tx, work int32, jpeg []byte) error {
	if len(jpeg) == 0 {
		if err := t.NoteChoice(work, store.ChosenPoster, ""); err != nil {
			return err
		}
		n, err := t.Exec(`UPDATE works SET chosen_poster = NULL WHERE id = $1 AND chosen_poster IS NOT NULL`, work)
		if n > 0 && err == nil {
			_, err = t.Exec(`DELETE FROM work_pictures WHERE work_id = $1 AND name = $2`, work, details.Poster)
		}
		return err
	}
	if _, err := t.Exec(`UPDATE works SET chosen_poster = $2 WHERE id = $1`, work, jpeg); err != nil {
		return err
	}
	if err := t.NoteChoice(work, store.ChosenPoster, jpeg); err != nil {
		return err
	}
	return storePicture(t, work, chosenPoster(jpeg))
}

func chosenPoster(jpeg []byte) details.Picture {
	return details.Picture{Name: details.Poster, Origin: "person:" + tasks.ETagOf(jpeg), JPEG: jpeg}
}

// withChosen returns a result with what the owner has set. The worker cannot add that, because it may change during a pass.
func withChosen(r details.Result, plot string, poster []byte) details.Result {
	r.Plot = cmp.Or(plot, r.Plot)
	if len(poster) > 0 {
		others := slices.DeleteFunc(slices.Clone(r.Pictures), func(p details.Picture) bool { return p.Name == details.Poster })
		r.Pictures = append(others, chosenPoster(poster))
	}
	return r
}
