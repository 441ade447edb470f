package library

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

func (l *Library) mayAnswerRequests(v access.Viewer) bool {
	return v.Has(access.Manage) && l.o.Access.IsAdmin(v.User)
}

// WaitingPeople returns the join requests that have no answer yet. It is for administrators.
func (l *Library) WaitingPeople(ctx context.Context, v access.Viewer) ([]teleplay.JoinRequest, error) {
	if !l.mayAnswerRequests(v) {
		return nil, teleplay.ErrNotFound
	}
	all, err := l.o.Catalog.JoinRequests(ctx)
	return slices.DeleteFunc(all, func(r teleplay.JoinRequest) bool { return r.State != teleplay.JoinWaiting }), err
}

// AnswerJoinRequest allows or refuses a waiting person for an administrator, whose folders in shares an allowed person gets;
// see teleplay.JoinDecision. It fails with ErrConflict if the request already has the other answer.
func (l *Library) AnswerJoinRequest(ctx context.Context, v access.Viewer, id int32, answer teleplay.JoinState, shares map[int32]bool) error {
	if !l.mayAnswerRequests(v) {
		return teleplay.ErrNotFound
	}
	if answer != teleplay.JoinAllowed {
		shares = nil
	}
	r, _, err := l.o.Catalog.DecideJoinRequest(ctx, teleplay.JoinDecision{
		Request: id, From: teleplay.JoinWaiting, To: answer, By: v.User.Name(), Owner: v.User.ID, Shares: shares, Notify: l.o.Access.OtherAdmins(v.User),
	})
	if err == nil && r.State != answer {
		return teleplay.Fail(teleplay.ErrConflict, "already_answered",
			wording.Untranslated("This person is already %s. To change that, send /people to the bot.", r.State))
	}
	if err == nil {
		_ = l.o.Access.Refresh(ctx) // the next list of people has the person; after an error that takes a second longer
	}
	return err
}
