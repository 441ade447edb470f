package backups_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// uploadStep is one step of saving a file that a user has sent to the bot.
type uploadStep int

const (
	received  uploadStep = iota
	forwarded            // the bot has forwarded the file to the storage channel
	committed            // the catalog has stored the file and the unsent reply
	replied
	replyCleared // the catalog says that the reply was sent
)

var stepNames = [...]string{"received", "forwarded", "committed", "replied", "reply cleared"}

// killsPerStep returns how often the test must kill a node after each step of an upload.
func killsPerStep() int {
	if needs.LongVariant() {
		return 20
	}
	return 1
}

const uploadsPerRun = 10

// TestKilledNodeLosesNothing sends ten files at a time to the bot and kills the node after each
// step of an upload, many times. After a restart each file must have one row in the catalog, one
// message in the storage channel and one reply, and no bot may log in again.
func TestKilledNodeLosesNothing(t *testing.T) {
	t.Parallel()
	k := newKillTest(t)
	k.start()
	k.send(1)
	k.checkUploads(k.sent)
	wait.Until(t, "both bots have a key for each of the two data centres", func() bool {
		k.send(1) // the node downloads each sent file with one of its bots
		k.checkUploads(k.sent)
		return k.countLogins().Exchanges == 4
	})
	logins := k.countLogins()
	for run := range killsPerStep() * len(stepNames) {
		step, first := uploadStep(run%len(stepNames)), k.sent+1
		n := first + 1 + 2*run%(uploadsPerRun-1) // the upload that the node is handling when it is killed
		k.endBurst()
		reached := k.holdAfter(step, n)
		k.send(uploadsPerRun)
		wait.Until(t, "the upload has reached the step "+stepNames[step], func() bool { return reached() && k.reachedStep(n) == step })
		k.node.Kill()
		k.inTelegram(http.MethodDelete, "/faults", nil, nil)
		k.start()
		k.checkUploads(first)
	}
	if now := k.countLogins(); now != logins {
		t.Errorf("Telegram counted the logins and key exchanges %+v, want %+v as before the first kill", now, logins)
	}
}

// killTest is a fake Telegram, and a data directory that many runs of the node use one after the
// other.
type killTest struct {
	t    *testing.T
	tg   *proctest.Telegram
	dir  string
	port int
	node *proctest.Process
	db   *sql.DB
	bot  int64
	sent int

	messages []int64 // ids of the uploads' messages in the chat
	document string  // id of the last upload's document in the fake Telegram
	sizes    []int   // size in bytes of each file that the test has sent; each third file is the same document as the one before it, from another user
}

func newKillTest(t *testing.T) *killTest {
	k := &killTest{t: t, tg: proctest.StartTelegram(t, "--bots=2", "--users=2"), dir: t.TempDir(), port: freeport.For(t)}
	k.bot = k.tg.Bots[0].ID
	return k
}

func (k *killTest) start() {
	k.t.Helper()
	k.node = proctest.StartProcess(k.t, append(k.tg.NodeSettings(k.dir, k.port), "AUTH_USERS=*"), "serve")
	proctest.WaitNode(k.t, k.node, k.port)
	if k.db == nil {
		db, err := sql.Open("sqlite", "file:"+filepath.Join(k.dir, "teleplay.db")+"?mode=ro&_pragma=busy_timeout(5000)")
		if err != nil {
			k.t.Fatal(err)
		}
		k.t.Cleanup(func() { db.Close() })
		k.db = db
	}
}

// send sends n files to the bot, one message each. It does not wait for the replies.
func (k *killTest) send(n int) {
	k.t.Helper()
	for range n {
		k.sent++
		size, source := k.sent, map[string]any{"seed": k.sent, "size": k.sent}
		if k.sent%3 == 0 {
			size, source = k.sizes[k.sent-2], map[string]any{"document_id": k.document}
		}
		in := map[string]any{"media": map[string]any{
			"kind": "document", "file_name": fmt.Sprintf("upload %d.bin", k.sent), "mime_type": "application/octet-stream",
			"source": source,
		}}
		var out struct {
			Messages []struct {
				ID    int64 `json:"id"`
				Media struct {
					Document string `json:"document_id"`
				} `json:"media"`
			} `json:"messages"`
		}
		if err := k.tg.Control.Do(k.t.Context(), http.MethodPost, k.chat(k.sent)+"/messages", in, &out); err != nil {
			k.t.Fatal(err)
		}
		k.messages, k.sizes = append(k.messages, out.Messages[0].ID), append(k.sizes, size)
		k.document = out.Messages[0].Media.Document
	}
}

// endBurst sends a command in both chats, so that the next files get a reply each and no summary with earlier ones.
func (k *killTest) endBurst() {
	k.t.Helper()
	before := k.tg.CountCalls(k.t, "messages.sendMessage")
	for _, chat := range []string{k.chat(1), k.chat(3)} {
		if err := k.tg.Control.Do(k.t.Context(), http.MethodPost, chat+"/messages", map[string]any{"text": "/help"}, nil); err != nil {
			k.t.Fatal(err)
		}
	}
	wait.Until(k.t, "the bot answers both commands", func() bool { return k.tg.CountCalls(k.t, "messages.sendMessage") >= before+2 })
}

// chat returns the path, in the fake Telegram's control API, of the chat in which upload n was
// sent.
func (k *killTest) chat(n int) string {
	user := k.tg.Users[0]
	if n%3 == 0 {
		user = k.tg.Users[1]
	}
	return fmt.Sprintf("/users/%d/chats/%d", user.ID, k.bot)
}

// holdAfter keeps upload n from going beyond a step: Telegram does not answer the call that would take it further.
// reached reports whether the node has made this call. The upload must not have been sent yet.
func (k *killTest) holdAfter(step uploadStep, n int) (reached func() bool) {
	if step == replyCleared { // the last step
		return func() bool { return true }
	}
	method := "messages.sendMedia"
	if step >= committed {
		method = "messages.sendMessage"
	}
	k.inTelegram(http.MethodPost, "/faults", map[string]any{"method": method, "count": n - 1 - k.sent, "do": map[string]any{}}, nil)
	var fault struct{ ID, Hits int }
	k.inTelegram(http.MethodPost, "/faults", map[string]any{
		"method": method, "count": 0, "executed": step == forwarded || step == replied, "do": map[string]any{"drop": true},
	}, &fault)
	return func() bool {
		k.inTelegram(http.MethodGet, fmt.Sprint("/faults/", fault.ID), nil, &fault)
		return fault.Hits > 0
	}
}

func (k *killTest) inTelegram(method, path string, in, out any) {
	k.t.Helper()
	if err := k.tg.Control.Do(k.t.Context(), method, path, in, out); err != nil {
		k.t.Fatal(err)
	}
}

func (k *killTest) countRows(query string, args ...any) (n int) {
	k.t.Helper()
	if err := k.db.QueryRowContext(k.t.Context(), query, args...).Scan(&n); err != nil {
		k.t.Fatal(err)
	}
	return n
}

// reachedStep returns the last step of upload n that the node has finished.
func (k *killTest) reachedStep(n int) uploadStep {
	k.t.Helper()
	message := k.messages[n-1]
	row := k.countRows("SELECT count(*) FROM bot_inbox WHERE source_message = ?", message)
	owed := k.countRows("SELECT count(*) FROM bot_inbox WHERE source_message = ? AND owed IS NOT NULL", message)
	switch {
	case row > 0 && owed == 0:
		return replyCleared
	case len(k.tg.Replies(k.t, k.tg.Users[0].ID, k.tg.Users[1].ID)[message]) > 0:
		return replied
	case row > 0:
		return committed
	case k.tg.Copies(k.t)[k.sizes[n-1]] >= k.copyNumber(n):
		return forwarded
	}
	return received
}

func (k *killTest) copyNumber(n int) (nth int) {
	for _, size := range k.sizes[:n] {
		if size == k.sizes[n-1] {
			nth++
		}
	}
	return nth
}

// checkUploads waits until the bot has replied to all files that the test has sent, from number
// first on. Then it checks that no file is missing or was saved twice.
func (k *killTest) checkUploads(first int) {
	k.t.Helper()
	wait.Until(k.t, "the bot has replied to all uploads", func() bool {
		replies := k.tg.Replies(k.t, k.tg.Users[0].ID, k.tg.Users[1].ID)
		for n := first; n <= k.sent; n++ {
			if len(replies[k.messages[n-1]]) == 0 {
				return false
			}
		}
		return k.countRows("SELECT count(*) FROM bot_inbox WHERE owed IS NOT NULL") == 0
	})
	inChannel, replies := k.tg.Copies(k.t), k.tg.Replies(k.t, k.tg.Users[0].ID, k.tg.Users[1].ID)
	want := map[int]int{}
	for _, size := range k.sizes {
		want[size]++
	}
	for n := 1; n <= k.sent; n++ {
		size, texts := k.sizes[n-1], replies[k.messages[n-1]]
		rows := k.countRows("SELECT count(*) FROM files WHERE file_size = ?", size)
		own := k.countRows("SELECT count(*) FROM files WHERE source_message = ?", k.messages[n-1])
		if own != 1 || rows != want[size] || inChannel[size] != want[size] || len(texts) != 1 || !strings.HasPrefix(texts[0], "Saved") {
			k.t.Fatalf("upload %d has %d rows, want 1; its document has %d rows and %d messages in the channel, want %d; the replies are %q, want one Saved",
				n, own, rows, inChannel[size], want[size], texts)
		}
	}
}

// countLogins returns how many logins and key exchanges by bots the fake Telegram has counted.
func (k *killTest) countLogins() (c struct {
	Exchanges int `json:"exchanges"`
	Logins    int `json:"logins"`
}) {
	var out struct {
		Totals json.RawMessage `json:"totals"`
	}
	k.tg.GetJSON(k.t, "/stats", &out)
	if err := json.Unmarshal(out.Totals, &c); err != nil {
		k.t.Fatal(err)
	}
	if c.Logins == 0 || c.Exchanges == 0 {
		k.t.Fatalf("Telegram counted no login or no key exchange of a bot: %s", out.Totals)
	}
	return c
}
