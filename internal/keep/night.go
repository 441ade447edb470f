package keep

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// nightReadInterval is how often the list is read again.
	nightReadInterval = 15 * time.Minute
	// A film counts as started if it was played in the last startedAge. So does the episode before a next one.
	startedAge = 14 * 24 * time.Hour
	// For each of the nightUsers users who were active last, the list has what follows from the nightFiles videos that
	// they played last, but at most nightUserFiles files.
	nightUsers, nightFiles, nightUserFiles = 50, 30, 4
	// nightReadTimeout limits the catalog's time for the whole list.
	nightReadTimeout = 20 * time.Second
)

// History is the part of the catalog that knows what people have watched.
type History interface {
	Films
	Users(ctx context.Context, page, perPage int) (users []teleplay.User, total int, err error)
	Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error)
	ChosenVersion(ctx context.Context, user, id int32) (teleplay.File, error)
}

// Profiles lists the profiles of a user. History takes their ids in place of the user.
type Profiles interface {
	List(ctx context.Context, user int32) ([]teleplay.Profile, error)
}

// Night lists the next episodes and started films of each person and profile. Only one goroutine may use it at a time.
type Night struct {
	history  History
	profiles Profiles
	isNight  func(time.Time) bool
	log      *slog.Logger
	wishes   []Wish
	rereadAt time.Time
}

// NewNight returns a Night. Its list is empty for the first minutes, which a new leader needs for other things.
func NewNight(history History, profiles Profiles, isNight func(time.Time) bool, log *slog.Logger) *Night {
	return &Night{history: history, profiles: profiles, isNight: isNight, log: log, rereadAt: time.Now().Add(nightReadInterval)}
}

// Wishes returns a wish for each person and profile, which holds for every site, and whether it is night.
func (n *Night) Wishes(ctx context.Context) (wishes []Wish, fetch bool) {
	now := time.Now()
	if !now.Before(n.rereadAt) {
		n.rereadAt = now.Add(nightReadInterval)
		if wishes, err := n.read(ctx); err == nil {
			n.wishes = wishes
		} else {
			n.log.Debug("cannot read which films people will watch next", "err", err)
		}
	}
	return n.wishes, n.isNight(now)
}

func (n *Night) read(ctx context.Context) (wishes []Wish, err error) {
	ctx, cancel := context.WithTimeout(ctx, nightReadTimeout)
	defer cancel()
	users, _, err := n.history.Users(ctx, 1, nightUsers)
	if err != nil {
		return nil, err
	}
	var watchers []int32
	for _, u := range users {
		profiles, err := n.profiles.List(ctx, u.ID)
		if err != nil {
			return nil, err
		}
		watchers = append(watchers, u.ID)
		for _, p := range profiles {
			watchers = append(watchers, p.ID)
		}
	}
	for _, id := range watchers {
		films, err := n.filmsOf(ctx, id)
		if err != nil {
			return nil, err
		}
		var w Wish
		for _, f := range films {
			from := int64(0)
			if p := f.Progress; p != nil {
				from = position{seconds: p.Start, length: p.Duration}.in(f.File) - bytesIn(f.File, backSeconds)
			}
			w.addOpening(f, NextRest)
			w.addRange(f.File, from, f.Size, NextRest)
		}
		if len(w.Stretches) > 0 {
			wishes = append(wishes, w)
		}
	}
	return wishes, nil
}

// filmsOf returns what a user will probably play next, the most likely film first.
func (n *Night) filmsOf(ctx context.Context, user int32) (films []film, err error) {
	played, err := n.history.Files(ctx, user, teleplay.FileQuery{Kind: teleplay.Video, Sort: "watched_at", PerPage: nightFiles, WithoutTotal: true})
	if err != nil {
		return nil, err
	}
	listed := map[int32]bool{}
	add := func(f film) {
		if f.Size > 0 && !listed[f.ID] && (f.Progress == nil || !f.Progress.Completed || isStarted(f.File)) && len(films) < nightUserFiles {
			listed[f.ID], films = true, append(films, f)
		}
	}
	for _, f := range played.Files {
		if len(films) == nightUserFiles || f.Progress == nil || time.Since(f.Progress.Updated) > startedAge {
			break
		}
		if !f.Progress.Completed && !isStarted(f) {
			continue
		}
		var started, next film
		f, err := n.history.ChosenVersion(ctx, user, f.ID) // all versions have the position, but only one is needed
		if err == nil {
			started, err = withSubtitles(ctx, n.history, user, f)
		}
		if err == nil {
			next, err = nextFilm(ctx, n.history, user, f.ID)
		}
		if errors.Is(err, teleplay.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, err
		}
		add(started)
		add(next)
	}
	return films, nil
}

// isStarted tells a film that somebody will continue from one that was only opened.
func isStarted(f teleplay.File) bool { return f.Progress.Start >= startSeconds }
