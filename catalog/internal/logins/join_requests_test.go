package logins_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// sendJoinReplies marks all unsent replies as sent. It returns the requests that they are about, by
// chat.
func sendJoinReplies(t *testing.T, tc *catalogtest.Catalog) map[int64][]*teleplay.JoinRequest {
	t.Helper()
	sent := map[int64][]*teleplay.JoinRequest{}
	for _, o := range check.Must(tc.UnsentReplies(t.Context(), 100))(t) {
		sent[o.Chat] = append(sent[o.Chat], o.Join)
		check.OK(t, tc.ReplySent(t.Context(), o.Chat, o.Message))
	}
	return sent
}

// TestJoinRequest checks that a request, its replies and the position in Telegram's updates are
// stored together and only once.
func TestJoinRequest(t *testing.T) { catalogtest.Run(t, testJoinRequest) }

func testJoinRequest(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	person := teleplay.Person{ID: 1 << 40, Username: "carol", FirstName: "Carol", LastName: "'); --"}
	start := teleplay.Update{From: person, Message: 5, Mark: teleplay.Mark{PTS: 7}}
	check.OK(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002, 1001}))
	check.OK(t, tc.Close())
	tc.Open(t)
	check.OK(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002}))
	start.Message, start.Mark.PTS = 6, 8
	check.OK(t, tc.AddJoinRequest(ctx, start, []int64{1001, 1002}))

	all := check.Must(tc.JoinRequests(ctx))(t)
	check.Equal(t, all, []teleplay.JoinRequest{{ID: all[0].ID, Person: person, State: teleplay.JoinWaiting}})
	one := []*teleplay.JoinRequest{&all[0]}
	check.Equal(t, sendJoinReplies(t, tc), map[int64][]*teleplay.JoinRequest{person.ID: one, 1001: one, 1002: one})
	mark, _, err := tc.Mark(ctx)
	check.OK(t, err)
	check.Equal(t, mark.PTS, 8)
	_, err = tc.UserByTelegram(ctx, person.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")

	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 9, Message: 1}))
	check.OK(t, tc.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: 9}, Message: 1}, []int64{1001})) // this message already has another reply
	check.Equal(t, check.Must(tc.JoinRequests(ctx))(t), all)
}

// TestJoinRequestFails checks that nothing of a request remains if its last notice cannot be stored.
func TestJoinRequestFails(t *testing.T) { catalogtest.Run(t, testJoinRequestFails) }

func testJoinRequestFails(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	catalogtest.Exec(t, tc.OpenRaw(t), `CREATE UNIQUE INDEX one_notice ON bot_inbox (owed) WHERE source_message < 0`)
	err := tc.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: 9}, Message: 1, Mark: teleplay.Mark{PTS: 7}}, []int64{1001, 1002})
	if err == nil || !strings.Contains(err.Error(), "no free id") {
		t.Fatalf("an index forbids the second notice, but the error is %v", err)
	}
	_, marked, err := tc.Mark(ctx)
	check.OK(t, err)
	check.Equal(t, []any{marked, len(check.Must(tc.JoinRequests(ctx))(t)), len(sendJoinReplies(t, tc))}, []any{false, 0, 0})
}

// TestJoinDecisions checks that the first answer to a request counts, and who is told about it.
func TestJoinDecisions(t *testing.T) { catalogtest.Run(t, testJoinDecisions) }

func testJoinDecisions(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	r := tc.AskToJoin(t, 9)
	sendJoinReplies(t, tc)
	decide := func(from, to teleplay.JoinState, by string) []any {
		t.Helper()
		got, changed, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: r.ID, From: from, To: to, By: by, Notify: []int64{1002}})
		check.OK(t, err)
		return []any{changed, got.State, got.DecidedBy, slices.Sorted(maps.Keys(sendJoinReplies(t, tc)))}
	}
	both, nobody := []int64{9, 1002}, []int64(nil)
	check.Equal(t, decide(teleplay.JoinWaiting, teleplay.JoinAllowed, "Ann"), []any{true, teleplay.JoinAllowed, "Ann", both})
	check.Equal(t, decide(teleplay.JoinWaiting, teleplay.JoinRefused, "Bob"), []any{false, teleplay.JoinAllowed, "Ann", nobody})
	check.Equal(t, decide(teleplay.JoinAllowed, teleplay.JoinRefused, "Bob"), []any{true, teleplay.JoinRefused, "Bob", both})
	_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: 77, From: teleplay.JoinWaiting, To: teleplay.JoinAllowed})
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// TestJoinRequestList checks the order of the requests, and that an unsent reply about a deleted
// request does not block the other replies.
func TestJoinRequestList(t *testing.T) { catalogtest.Run(t, testJoinRequestList) }

func testJoinRequestList(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	people := func() (ids []int64) {
		for _, r := range check.Must(tc.JoinRequests(ctx))(t) {
			ids = append(ids, r.Person.ID)
		}
		return ids
	}
	tc.AskToJoin(t, 1)
	for i, state := range []teleplay.JoinState{teleplay.JoinAllowed, teleplay.JoinRefused, teleplay.JoinAllowed} {
		_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: tc.AskToJoin(t, int64(i+2)).ID, From: teleplay.JoinWaiting, To: state})
		check.OK(t, err)
	}
	check.Equal(t, people(), []int64{1, 4, 2, 3})
	check.OK(t, tc.ApplyPeople(ctx, teleplay.People{Users: []int64{1, 2, 77}}))
	check.Equal(t, people(), []int64{4, 3})
	sent := sendJoinReplies(t, tc)
	check.Equal(t, sent[1], []*teleplay.JoinRequest{nil})
	check.Equal(t, len(sent), 4)
}
