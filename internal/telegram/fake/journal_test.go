package fake

import (
	"bytes"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestWorldAfterRestart(t *testing.T) {
	dir := t.TempDir()
	b := newTestWorld(t, Options{Data: dir})
	sent := must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000), Text: "a film"}))(t)
	must(b.putBlob("b", bytes.NewReader([]byte("blob"))))(t)
	must(b.post(channelID, []item{{Media: &media{Kind: "document", Source: source{Blob: "b"}, DC: 2}}}))(t)
	must(do[*tg.Updates](b, mainBot, 2, forwardCall(b, 1, 99)))(t)
	doc := channelDocument(b, mainBot, 1)

	if err := newWorld(Options{Data: dir}, nil).open(); !errors.Is(err, teleplay.ErrConflict) {
		t.Fatalf("opening a data directory that another server uses returned error %v, want ErrConflict", err)
	}
	// Write an incomplete last line to the journal, as if the server had been killed while it was
	// writing.
	if _, err := b.journal.file.WriteString(`[{"t":"message","k":{"box":7000001,"id":9},"v":{"id`); err != nil {
		t.Fatal(err)
	}
	if err := b.lock.Close(); err != nil {
		t.Fatal(err)
	}
	after := newTestWorld(t, Options{Data: dir})
	v := must(after.chat(t.Context(), testUser, mainBot, 0, 0))(t)
	if diff := cmp.Diff(sent.Messages, v.Messages); diff != "" {
		t.Errorf("the chat has other messages after the restart:\n%s", diff)
	}
	s := must(do[*tg.UpdatesState](after, mainBot, 2, &tg.UpdatesGetStateRequest{}))(t)
	if s.Pts != 2 {
		t.Errorf("the bot's pts is %d after the restart, want 2", s.Pts)
	}
	must(after.changeSettings([]byte(`{"random_id_duplicate":"error"}`)))(t)
	_, err := do[*tg.Updates](after, mainBot, 2, forwardCall(after, 1, 99))
	refused(t, err, 500, "RANDOM_ID_DUPLICATE")
	if f := must(getFilePart(after, mainBot, 2, doc.AsInputDocumentFileLocation(""), 0, 4096))(t); string(f.Bytes) != "blob" {
		t.Errorf("after the restart the blob has the bytes %q, want blob", f.Bytes)
	}
	if err := newWorld(Options{Data: dir, Seed: 9}, nil).load(); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("opening the data directory with another seed returned error %v, want ErrConflict", err)
	}
}

func TestDataOfOtherDCs(t *testing.T) {
	dir := t.TempDir()
	b := newTestWorld(t, Options{Data: dir})
	if err := b.close(); err != nil {
		t.Fatal(err)
	}
	for _, dcs := range [][]int{{2, 1}, {4, 2}, {2}, {2, 4, 5}} {
		if err := newWorld(Options{Data: dir, DCs: dcs}, nil).load(); !errors.Is(err, teleplay.ErrConflict) {
			t.Errorf("opening the data directory with the other DCs %v returned error %v, want ErrConflict", dcs, err)
		}
	}
	newTestWorld(t, Options{Data: dir, DCs: []int{2, 4}})
}
