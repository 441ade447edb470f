package health

import (
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
)

// Nodes of all protocols make these calls, so their JSON must never change.
func TestCallsOfAllProtocolsStayTheSame(t *testing.T) {
	at := api.Time{Time: time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)}
	chunk := teleplay.ChunkID{Message: 7, Index: 3}
	checkJSON(t, "removed", []machines.Removed{{Node: "id", Address: "10.0.0.2:7946"}}, `[{"node":"id","address":"10.0.0.2:7946"}]`)
	checkJSON(t, "status", nodeReport{
		Node: api.Node{
			Started: at, Skew: 0.5, Streams: 1, EventStreams: 2, Memory: api.Tier{Bytes: 3, Pinned: 4, Size: 5},
			Disk:    &api.Tier{Bytes: 6, Pinned: 7, Size: 8, Paused: true},
			Running: 9, Queued: 10, Served: api.Sources{Memory: 11, Disk: 12, Nodes: 13, Telegram: 14},
			Bots:   []api.Bot{{ID: 15, Username: new("films_bot"), Main: true, State: "resting", Until: &at, Lanes: 16}},
			Alarms: []api.Alarm{{Kind: "disk", Text: "The disk is full.", Since: at}},
		},
		Views: clusterView{Ring: 17, Epoch: 18, Library: -1001}, Database: "PostgreSQL", Jobs: &api.Jobs{Replies: 19, Deletions: 20, Thumbnails: 21},
		Lease: time.Second, Heat: []node.ExtentReads{{Extent: chunk, Reads: 22}},
	}, `{"started_at":"2026-03-01T20:41:00.000Z","clock_skew":0.5,"streams":1,"event_streams":2,"memory":{"bytes":3,"pinned":4,"size":5,"paused":false},"disk":{"bytes":6,"pinned":7,"size":8,"paused":true},"loading":9,"queued":10,"served":{"memory":11,"disk":12,"nodes":13,"telegram":14},"bots":[{"id":15,"username":"films_bot","main":true,"state":"resting","resting_until":"2026-03-01T20:41:00.000Z","lanes":16}],"alarms":[{"kind":"disk","text":"The disk is full.","since":"2026-03-01T20:41:00.000Z"}],"views":{"ring":"17","epoch":18,"library":-1001},"database":"PostgreSQL","jobs":{"replies":19,"deletions":20,"thumbnails":21},"lease":1000000000,"heat":[{"Extent":{"Message":7,"Index":3},"Reads":22}]}`)
}

// checkJSON checks that the value v is encoded as the given JSON text, and that this text is
// decoded as v.
func checkJSON[T any](t *testing.T, name string, v T, form string) {
	t.Helper()
	if b, err := json.Marshal(v); err != nil || string(b) != form {
		t.Errorf("the JSON of the call %s has changed (error %v), got\n%s\nwant\n%s", name, err, b, form)
	}
	var got T
	if err := json.Unmarshal([]byte(form), &got); err != nil || !reflect.DeepEqual(got, v) {
		t.Errorf("the JSON of the call %s was decoded with the error %v as %+v", name, err, got)
	}
}
