package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Somebody who has opened a file can lose it in many ways: the file is moved, given away, rated or deleted, a share ends or is left,
// a profile gets other limits, a public link ends. No list records all that. So there is one question to the leader: which of
// these uses have ended? This file has both sides of it, and use_answers.go says when a node asks.

// use says who reads which file.
type use struct {
	Watcher int32   `json:"w"` // see Viewer.Watcher
	File    int32   `json:"f"`
	Link    linkUse `json:"l,omitempty"` // if it is set, only the link counts, and not Watcher
}

func (v Viewer) use(f teleplay.File) use { return use{v.Watcher(), f.ID, v.useOf(f)} }

func (t ticket) use(link linkUse) use { return use{t.watcher(), t.File, link} }

// useErrors has the error for each end of a use.
var useErrors = map[teleplay.AccessEnd]error{
	teleplay.EndNotShared:   ErrNotShared,
	teleplay.EndNotForChild: teleplay.Fail(teleplay.ErrNotFound, "not_found", "This profile may no longer play this file."),
	teleplay.EndTrashed:     teleplay.Fail(teleplay.ErrNotFound, "not_found", "This file has been moved to the trash."),
	teleplay.EndDeleted:     teleplay.Fail(teleplay.ErrNotFound, "not_found", "This file has been deleted for good."),
}

// IsUseEnded reports whether err says why a valid ticket no longer opens its file.
func IsUseEnded(err error) bool {
	for _, e := range useErrors {
		if errors.Is(err, e) {
			return true
		}
	}
	return false
}

// endsOf returns for each use why it has ended, or "". It reads the catalog once for each watcher and link.
func (a *Accounts) endsOf(ctx context.Context, uses []use) ([]teleplay.AccessEnd, error) {
	type reader struct{ user, folder int32 }
	ends, indexes := make([]teleplay.AccessEnd, len(uses)), map[reader][]int{}
	for i, u := range uses {
		r := reader{user: u.Watcher}
		if u.Link != "" {
			link, err := a.linkOf(ctx, u.Link)
			if errors.Is(err, teleplay.ErrNotFound) {
				ends[i] = teleplay.EndNotShared
				continue
			} else if err != nil {
				return nil, err
			}
			r = reader{link.User, link.Folder}
		}
		indexes[r] = append(indexes[r], i)
	}
	for r, list := range indexes {
		files := make([]int32, len(list))
		for n, i := range list {
			files[n] = uses[i].File
		}
		ended, err := a.catalog.EndedReads(ctx, r.user, r.folder, files)
		if err != nil {
			return nil, err
		}
		for _, i := range list {
			ends[i] = ended[uses[i].File]
		}
	}
	return ends, nil
}

// AnswerUses answers the call "uses": for each use in body, why it has ended, or "".
func (a *Accounts) AnswerUses(ctx context.Context, body []byte) ([]byte, error) {
	var uses []use
	if err := json.Unmarshal(body, &uses); err != nil {
		return nil, fmt.Errorf("%w: %w", teleplay.ErrInvalid, err)
	}
	// The leader remembers the answers too, so that it does not accept a young ticket that a follower has refused.
	ends, err := a.checker.ask(ctx, a, uses)
	if err != nil {
		return nil, err
	}
	return json.Marshal(ends)
}

func (call leaderCalls) endsOf(ctx context.Context, uses []use) (ends []teleplay.AccessEnd, err error) {
	body, _ := json.Marshal(uses) // it has only numbers and strings
	if err = call(ctx, "uses", body, &ends); err == nil && len(ends) != len(uses) {
		err = fmt.Errorf("the leader has answered for %d of %d open files", len(ends), len(uses))
	}
	return ends, err
}
