package fake

import (
	"net/http"
	"net/http/httptest"
	"testing"

	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
)

// TestResetReusesNoIDs: after a reset the ids of earlier messages and files are invalid, and new
// ones get other ids. A client that requests the updates since a time before the reset gets the
// response that the difference is too long.
func TestResetReusesNoIDs(t *testing.T) {
	b := newTestWorld(t, Options{Data: t.TempDir()})
	for range 3 {
		must(b.post(channelID, []item{{Media: film(7, 5000)}}))(t)
		must(b.sendToBot(testUser, mainBot, userMessage{Text: "hello"}))(t)
	}
	d := channelDocument(b, mainBot, 1)
	if err := b.reset(); err != nil {
		t.Fatal(err)
	}
	state := func() int { return must(do[*tg.UpdatesState](b, mainBot, 2, &tg.UpdatesGetStateRequest{}))(t).Pts }
	after := state()
	p := must(b.post(channelID, []item{{Media: film(8, 9000)}}))(t)
	sent := must(b.sendToBot(testUser, mainBot, userMessage{Text: "news"}))(t)
	if p[0].ID != 4 || p[0].Media.Document == d.ID || sent.Messages[0].ID != 4 {
		t.Errorf("after a reset, the new post has id %d and document %d, and the new message has id %d, want 4, a new document and 4",
			p[0].ID, p[0].Media.Document, sent.Messages[0].ID)
	}
	_, err := getFilePart(b, mainBot, d.DCID, d.AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 400, "FILE_ID_INVALID")

	long := must(do[*tg.UpdatesDifferenceTooLong](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 3, Date: 1}))(t)
	if long.Pts != after+1 {
		t.Errorf("updates.differenceTooLong has pts %d, want the current one", long.Pts)
	}
	fresh := must(do[*tg.UpdatesDifference](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: after, Date: 1}))(t)
	if len(fresh.NewMessages) != 1 || fresh.NewMessages[0].(*tg.Message).Message != "news" {
		t.Errorf("the difference since the reset is %v, want only the message sent after it", fresh)
	}
	in := &tg.UpdatesGetChannelDifferenceRequest{Channel: &tg.InputChannel{ChannelID: channelID}, Filter: &tg.ChannelMessagesFilterEmpty{}, Pts: 4, Limit: 10}
	must(do[*tg.UpdatesChannelDifferenceTooLong](b, mainBot, 2, in))(t)
	if err := b.reset(); err != nil {
		t.Fatal(err)
	}
	if again := must(b.post(channelID, []item{{Media: film(8, 9000)}}))(t); again[0].Media.Document == p[0].Media.Document {
		t.Error("two documents that were posted after different resets have the same id, want different ids")
	}
}

// TestResetOfServer: POST /reset closes all connections and deletes added bots. The login of a
// deleted bot is invalid, even if a new bot gets the same id.
func TestResetOfServer(t *testing.T) {
	w := startWithWorld(t)
	extra := must(w.world.addBot(bot{}))(t)
	c := w.client(extra.ID)
	c.response(c.send(layered(tg.Layer, &tg.UpdatesGetStateRequest{})))
	answer := httptest.NewRecorder()
	w.Handler().ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "http://127.0.0.1/v1/reset", nil))
	if answer.Code != http.StatusOK {
		t.Fatalf("POST /reset failed: %s", answer.Body)
	}
	if _, _, err := c.recv(); err == nil {
		t.Error("the server left the connection open after POST /reset, want it closed")
	}
	if again := must(w.world.addBot(bot{}))(t); again.ID != extra.ID {
		t.Fatalf("the new bot has id %d, want the id of the deleted bot", again.ID)
	}
	back := newClient(t, w.framed(2, gotdcodec.Intermediate{}), c.key, c.salt)
	if text := back.failure(back.send(&tg.UpdatesGetStateRequest{})); text != "AUTH_KEY_UNREGISTERED" {
		t.Errorf("a call with the login of the deleted bot returned %q, want AUTH_KEY_UNREGISTERED", text)
	}
}
