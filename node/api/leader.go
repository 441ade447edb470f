package api

import (
	"context"
	"encoding/json"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// Leader is what the API needs while its node leads. No part may be nil.
type Leader struct {
	Catalog *catalog.DB
	// Services are what handlers reach through package library, which applies the viewer's rights. Most new
	// features belong there.
	library.Services

	// Bot returns the account of the main bot, or false while it is not known. It returns immediately.
	Bot func() (teleplay.Person, bool)
	// TrashLife is how long deleted files stay in the trash.
	TrashLife time.Duration
	// Checks are the leader's checks for GET /ready, by name.
	Checks map[string]func(context.Context) error
	// Backup returns the state of the backups. BackUpNow asks for a new one and returns immediately.
	Backup    func(context.Context) (BackupStatus, error)
	BackUpNow func()

	RecoveryKeys RecoveryKeys
	Lookups      *lookup.Service
	Keeper       *athome.Keeper
}

// leaderState is what the API has only while this node leads. The leaderState of a request does not
// change while its handler runs.
type leaderState struct {
	parts        Leader // has no Catalog or Services, because handlers must ask library or accounts
	library      *library.Library
	accounts     *access.Accounts
	whileLeading context.Context
}

// Lead makes this node handle all requests itself, with these parts, until end is called. Lead fails if
// it cannot read the access lists from the catalog: without them, the API could not refuse the tokens of ended login
// sessions and of removed people.
func (a *API) Lead(ctx context.Context, parts Leader) (end func(), err error) {
	accounts, endAccess, err := a.access.Lead(ctx, parts.Catalog)
	if err != nil {
		return nil, err
	}
	lib := library.New(library.Options{
		Catalog:  parts.Catalog,
		Services: parts.Services,
		Access:   a.access,
		Streams:  a.streams.streams,
		LinkLife: a.o.LinkLife,
		Now:      a.o.Now,
	})
	parts.Catalog, parts.Services = nil, library.Services{}
	life, cancel := context.WithCancel(a.whileRunning)
	state := &leaderState{parts, lib, accounts, life}
	a.leader.Store(state)
	return func() {
		a.leader.CompareAndSwap(state, nil)
		endAccess()
		cancel()
	}, nil
}

// hasStopped reports whether this node has stopped leading since l was created.
func (l *leaderState) hasStopped() bool { return l.whileLeading.Err() != nil }

// Share returns the URL of a public link to a file of the user, for example for the bot. It creates
// the link if the file has none. Share works only on the leader.
func (a *API) Share(ctx context.Context, user, file int32) (string, error) {
	l := a.leader.Load()
	if l == nil {
		return "", errNoLeader
	}
	f, err := l.library.FileWithLink(ctx, user, file, false)
	if err != nil {
		return "", err
	}
	return a.linkURL(a.access.Keys().LinkToken(*f.Link)), nil
}

// LinkURL returns the address of a public link, or "" if the JWT_SECRET from which it was made is gone.
func (a *API) LinkURL(l teleplay.Link) string {
	if token := a.access.Keys().LinkToken(l); token != "" {
		return a.linkURL(token)
	}
	return ""
}

// EndedSessions handles the call "ended" from other nodes, which only the leader can answer. It
// returns the login sessions that have ended in the last day as JSON: for each session ID the time
// when the session ended.
func (a *API) EndedSessions(ctx context.Context) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerEnded(ctx)
	}
	return nil, errNoLeader
}

// RefreshAccess handles the call "refresh" from the leader, which sends it when a login has got another
// profile: this node reads the ended login sessions now.
func (a *API) RefreshAccess(ctx context.Context) error { return a.access.Refresh(ctx) }

// JoinedPeople handles the call "people" from other nodes, which only the leader can answer. It
// returns teleplay.People as JSON.
func (a *API) JoinedPeople(ctx context.Context) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerPeople(ctx)
	}
	return nil, errNoLeader
}

// EndedUses handles the call "uses" from other nodes, which only the leader can answer. body says who reads
// which files at that node. The result says which of them may no longer do so, and why.
func (a *API) EndedUses(ctx context.Context, body []byte) ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerUses(ctx, body)
	}
	return nil, errNoLeader
}

// FilesBeside handles the call "beside" from other nodes, which only the leader can answer. It returns the files with
// sound and subtitles that a converted film needs.
func (a *API) FilesBeside(ctx context.Context, body []byte) ([]byte, error) {
	l := a.leader.Load()
	if l == nil {
		return nil, errNoLeader
	}
	var q library.BesideQuestion
	if err := json.Unmarshal(body, &q); err != nil {
		return nil, err
	}
	files, err := l.library.FilesBeside(ctx, q)
	if err != nil {
		return nil, err
	}
	return json.Marshal(files)
}

// askBeside asks the leader, which may be this node.
func (a *API) askBeside(ctx context.Context, q library.BesideQuestion) (files playback.Beside, _ error) {
	if l := a.leader.Load(); l != nil {
		return l.library.FilesBeside(ctx, q)
	}
	body, _ := json.Marshal(q) // it has only numbers
	if a.callLeader(ctx, "beside", body, &files) != nil {
		return files, errNoLeader
	}
	return files, nil
}
