package api

import (
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// joinRoutes let administrators answer the people who have asked the bot to join.
type joinRoutes struct{}

// maxJoinFolders is how many folders one answer can share.
const maxJoinFolders = 100

type joinRequestJSON struct {
	ID         int32   `json:"id"`
	Name       string  `json:"name"`
	Username   *string `json:"username"`
	TelegramID int64   `json:"telegram_id"`
}

// listRequests handles GET /api/admin/join-requests.
func (joinRoutes) listRequests(ctx context.Context, q *request) error {
	waiting, err := q.library().WaitingPeople(ctx, q.viewer)
	return q.respond(200, slicesx.Map(waiting, func(r teleplay.JoinRequest) joinRequestJSON {
		name := teleplay.User{FirstName: r.Person.FirstName, LastName: r.Person.LastName}.Name()
		return joinRequestJSON{r.ID, cleanText(name, maxDeviceName), shapes.NullIfEmpty(r.Person.Username), r.Person.ID}
	}), err)
}

// answerRequest handles PUT /api/admin/join-requests/{id}.
func (joinRoutes) answerRequest(ctx context.Context, q *request, id int32) error {
	var in struct {
		State teleplay.JoinState `json:"state"`
		View  []int32            `json:"view_folder_ids"`
		Add   []int32            `json:"add_folder_ids"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.State != teleplay.JoinAllowed && in.State != teleplay.JoinRefused {
		return invalidField("state", "state must be allowed or refused")
	}
	shares := map[int32]bool{}
	share := func(field string, folders []int32, canAdd bool) {
		if len(folders) > maxJoinFolders || slices.ContainsFunc(folders, func(id int32) bool { return id < 1 }) {
			q.refuse(invalidField(field, fmt.Sprintf("%s must list the IDs of at most %d folders", field, maxJoinFolders)))
		}
		for _, folder := range folders {
			shares[folder] = canAdd
		}
	}
	share("view_folder_ids", in.View, false)
	share("add_folder_ids", in.Add, true)
	if q.invalid != nil {
		return q.invalid
	}
	return q.respondEmpty(q.library().AnswerJoinRequest(ctx, q.viewer, id, in.State, shares))
}
