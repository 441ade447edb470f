package catalog_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

// askToJoin stores a request of the person with this Telegram id, and returns the request.
func (tc *testCatalog) askToJoin(t *testing.T, person int64, admins ...int64) teleplay.JoinRequest {
	t.Helper()
	tc.clock.advance(time.Second)
	ok(t, tc.AddJoinRequest(t.Context(), teleplay.Update{From: teleplay.Person{ID: person}, Message: 1}, admins))
	return must(tc.JoinRequests(t.Context()))(t)[0]
}

// sendJoinReplies marks all unsent replies as sent. It returns the requests that they are about, by
// chat.
func (tc *testCatalog) sendJoinReplies(t *testing.T) map[int64][]*teleplay.JoinRequest {
	t.Helper()
	sent := map[int64][]*teleplay.JoinRequest{}
	for _, o := range must(tc.UnsentReplies(t.Context(), 100))(t) {
		sent[o.Chat] = append(sent[o.Chat], o.Join)
		ok(t, tc.ReplySent(t.Context(), o.Chat, o.Message))
	}
	return sent
}

// testJoinRequest checks that a request, its replies and the position in Telegram's updates are
// stored together and only once.
func testJoinRequest(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	person := teleplay.Person{ID: 1 << 40, Username: "carol", FirstName: "Carol", LastName: "'); --"}
	start := teleplay.Update{From: person, Message: 5, Mark: teleplay.Mark{PTS: 7}}
	ok(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002, 1001}))
	ok(t, tc.Close())
	tc.open(t)
	ok(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002}))
	start.Message, start.Mark.PTS = 6, 8
	ok(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002}))

	all := must(tc.JoinRequests(ctx))(t)
	equal(t, all, []teleplay.JoinRequest{{ID: all[0].ID, Person: person, State: teleplay.JoinWaiting}})
	one := []*teleplay.JoinRequest{&all[0]}
	equal(t, tc.sendJoinReplies(t), map[int64][]*teleplay.JoinRequest{person.ID: one, 1001: one, 1002: one})
	mark, _, err := tc.Mark(ctx)
	ok(t, err)
	equal(t, mark.PTS, 8)
	_, err = tc.UserByTelegram(ctx, person.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")

	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: 9, Message: 1}))
	ok(t, tc.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: 9}, Message: 1}, []int64{1001})) // this message already has another reply
	equal(t, must(tc.JoinRequests(ctx))(t), all)
}

// testJoinRequestFails checks that nothing of a request remains if its last notice cannot be stored.
func testJoinRequestFails(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	execute(t, tc.openRaw(t), `CREATE UNIQUE INDEX one_notice ON bot_inbox (owed) WHERE source_message < 0`)
	err := tc.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: 9}, Message: 1, Mark: teleplay.Mark{PTS: 7}}, []int64{1001, 1002})
	if err == nil || !strings.Contains(err.Error(), "no free id") {
		t.Fatalf("an index forbids the second notice, but the error is %v", err)
	}
	_, marked, err := tc.Mark(ctx)
	ok(t, err)
	equal(t, []any{marked, len(must(tc.JoinRequests(ctx))(t)), len(tc.sendJoinReplies(t))}, []any{false, 0, 0})
}

// testJoinDecisions checks that the first answer to a request counts, and who is told about it.
func testJoinDecisions(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	r := tc.askToJoin(t, 9)
	tc.sendJoinReplies(t)
	decide := func(from, to teleplay.JoinState, by string) []any {
		t.Helper()
		got, changed, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: r.ID, From: from, To: to, By: by, Notify: []int64{1002}})
		ok(t, err)
		return []any{changed, got.State, got.DecidedBy, slices.Sorted(maps.Keys(tc.sendJoinReplies(t)))}
	}
	both, nobody := []int64{9, 1002}, []int64(nil)
	equal(t, decide(teleplay.JoinWaiting, teleplay.JoinAllowed, "Ann"), []any{true, teleplay.JoinAllowed, "Ann", both})
	equal(t, decide(teleplay.JoinWaiting, teleplay.JoinRefused, "Bob"), []any{false, teleplay.JoinAllowed, "Ann", nobody})
	equal(t, decide(teleplay.JoinAllowed, teleplay.JoinRefused, "Bob"), []any{true, teleplay.JoinRefused, "Bob", both})
	_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: 77, From: teleplay.JoinWaiting, To: teleplay.JoinAllowed})
	wantErr(t, err, teleplay.ErrNotFound, "")
}

// testJoinRequestList checks the order of the requests, and that an unsent reply about a deleted
// request does not block the other replies.
func testJoinRequestList(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	people := func() (ids []int64) {
		for _, r := range must(tc.JoinRequests(ctx))(t) {
			ids = append(ids, r.Person.ID)
		}
		return ids
	}
	tc.askToJoin(t, 1)
	for i, state := range []teleplay.JoinState{teleplay.JoinAllowed, teleplay.JoinRefused, teleplay.JoinAllowed} {
		_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: tc.askToJoin(t, int64(i+2)).ID, From: teleplay.JoinWaiting, To: state})
		ok(t, err)
	}
	equal(t, people(), []int64{1, 4, 2, 3})
	ok(t, tc.DropJoinRequests(ctx, []int64{1, 2, 77}))
	equal(t, people(), []int64{4, 3})
	sent := tc.sendJoinReplies(t)
	equal(t, sent[1], []*teleplay.JoinRequest{nil})
	equal(t, len(sent), 4)
}
