package checklist

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// sample is how many of the newest films, series and photos are looked at.
const sample = 20

func (s Service) view() *library.View { return s.Library.Unprepared().View(s.person()) }

func (s Service) newestFilms(ctx context.Context) (list []works.Work, err error) {
	for _, kind := range []teleplay.WorkKind{teleplay.WorkFilm, teleplay.WorkSeries} {
		page, err := s.view().Works().List(ctx, works.Query{Kind: kind, Sort: "added", Limit: sample})
		if err != nil {
			return nil, err
		}
		list = append(list, page.Works...)
	}
	return list, nil
}

// hasPosters reports whether the films have brought their own posters, or some may be looked up.
func (s Service) hasPosters(ctx context.Context, films []works.Work) (bool, error) {
	if len(films) > 0 && !slices.ContainsFunc(films, func(w works.Work) bool { return w.Poster == "" }) {
		return true, nil
	}
	settings, _, err := s.Lookups.Settings(ctx)
	if err != nil || !settings.Enabled {
		return false, err
	}
	consent, err := s.Lookups.Consent(ctx, s.Viewer.User.ID)
	return consent.Releases || len(consent.Folders) > 0, err
}

// photos is done if there are photos, no folder of photos is unkept, and the newest ones are kept and at home, wherever they lie.
func (s Service) photos(ctx context.Context) (Step, error) {
	step := Step{Name: "photos"}
	newest, err := s.view().Files(ctx, teleplay.FileQuery{Photos: true, PerPage: sample, WithoutTotal: true})
	if err != nil || len(newest.Files) == 0 {
		return step, err
	}
	safety, err := s.Library.Safety(ctx, s.Viewer)
	if len(safety.Irreplaceable) > 0 {
		step.Folder = &Folder{safety.Irreplaceable[0].ID, safety.Irreplaceable[0].Name}
		return step, err
	}
	badges := s.Keeper.Badges(ctx, s.view().Person(""))
	all := func(are func(teleplay.File) bool) bool {
		return !slices.ContainsFunc(newest.Files, func(f teleplay.File) bool { return f.User == s.Viewer.User.ID && !are(f) })
	}
	kept, atHome := all(badges.KeepsFile), all(badges.AtHome)
	step.Done, step.Busy = kept && atHome, kept && !atHome
	return step, err
}

// hasTelevision reports whether a television's browser or any app is logged in, or has a password to watch with.
func (s Service) hasTelevision(ctx context.Context) (bool, error) {
	sessions, err := s.Accounts.Sessions(ctx, s.Viewer)
	passwords, passwordsErr := s.Accounts.AppPasswords(ctx, s.Viewer)
	isTelevision := func(login teleplay.Session) bool {
		return login.Client == "android" || login.Scope == teleplay.ScopeWatch || strings.HasSuffix(teleplay.DeviceName(login.DeviceName), " TV")
	}
	watches := func(p teleplay.AppPassword) bool {
		return p.Scope == teleplay.ScopeWatch || p.Scope == teleplay.ScopePlaylists || p.Scope == teleplay.ScopeStremio
	}
	return slices.ContainsFunc(sessions, isTelevision) || slices.ContainsFunc(passwords, watches), errors.Join(err, passwordsErr)
}

// hasFamily reports whether there is another person or a profile.
func (s Service) hasFamily(ctx context.Context) (bool, error) {
	people, err := s.view().People(ctx)
	profiles, profilesErr := s.Accounts.Profiles.List(ctx, s.Viewer)
	return len(profiles) > 0 || slices.ContainsFunc(people, func(u teleplay.User) bool { return u.ID != s.Viewer.User.ID }), errors.Join(err, profilesErr)
}
