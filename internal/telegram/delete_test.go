package telegram_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestDeleteOldMessages: Telegram does not let bots delete messages of the storage channel that are
// older than 48 hours. Delete replaces the files of such messages by tiny ones, also in albums, and
// deletes the newer messages.
func TestDeleteOldMessages(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, stop := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	var stored []int32
	store := func(message jsonObject, n int) {
		t.Helper()
		w.control("POST", w.chatPath()+"/messages", message, nil)
		var list []teleplay.Forward
		for range n {
			list = append(list, teleplay.Forward{Message: in.next(t).Message, Random: int64(len(stored) + len(list) + 1)})
		}
		copies, err := b.StoreAlbum(t.Context(), w.info.Users[0].ID, list)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range list {
			stored = append(stored, copies[f.Random].Message)
		}
	}
	file := func(kind string) jsonObject {
		return jsonObject{"media": jsonObject{"kind": kind, "source": jsonObject{"seed": 1, "size": 5000}, "duration": 2, "width": 64, "height": 64}}
	}
	for _, kind := range []string{"video", "audio", "document"} {
		store(jsonObject{"album": []jsonObject{file(kind), file(kind)}}, 2)
	}
	store(file("voice"), 1)
	gone := w.storeFiles(syntheticFile(1, 10))[0]
	w.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, gone), nil, nil)
	stop()
	w.control("PUT", "/clock", jsonObject{"skew": "49h"}, nil)
	recent := w.storeFiles(syntheticFile(2, 10), syntheticFile(3, 10))
	b, _ = w.runMainBot(fixedState{newestStored: gone})

	all := append(slices.Clone(stored), gone, recent[0])
	deleted, err := b.Delete(t.Context(), all)
	slices.Sort(deleted)
	if diff := cmp.Diff(all, deleted); err != nil || diff != "" {
		t.Errorf("Delete returned error %v; the returned messages differ from all given ones:\n%s", err, diff)
	}
	var channel struct {
		Messages []struct {
			ID    int32
			Text  string
			Media struct{ Size int64 }
		}
	}
	w.control("GET", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), nil, &channel)
	if n := len(channel.Messages); n != len(stored)+1 {
		t.Errorf("the storage channel has %d messages, want the %d old ones and the one that was not to be deleted", n, len(stored))
	}
	for _, m := range channel.Messages {
		if old := m.ID != recent[1]; (old && (m.Media.Size >= 5000 || m.Text != "Deleted")) || (!old && m.Text != "") {
			t.Errorf("the storage channel still has the message %+v, want only old messages with a tiny file and the one that was not to be deleted", m)
		}
	}
}

// TestDeleteFailsAtOneMessage: Telegram refuses to replace the file of one old message. Delete
// returns an error for this message, but succeeds for the others. Another call for the message
// succeeds.
func TestDeleteFailsAtOneMessage(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	messages := w.storeFiles(syntheticFile(1, 10), syntheticFile(2, 10), syntheticFile(3, 10))
	w.control("PUT", "/clock", jsonObject{"skew": "49h"}, nil)
	messages = append(messages, w.storeFiles(syntheticFile(4, 10))...)
	b, _ := w.runMainBot(fixedState{})
	for _, message := range []string{"PHOTO_SAVE_FILE_INVALID", "MESSAGE_AUTHOR_REQUIRED"} {
		w.addFault(jsonObject{"method": "messages.editMessage", "do": errorFault(400, message)})
		gone, err := b.Delete(t.Context(), messages)
		if diff := cmp.Diff(messages[1:], gone); err == nil || diff != "" {
			t.Errorf(
				"Telegram refused to replace the file of one message (error %s): Delete returned error %v, want an error; deleted messages (- only wanted, + only deleted):\n%s",
				message, err, diff)
		}
		w.control("PATCH", "/settings", jsonObject{"skip_old_posts": true}, nil)
	}
	if gone, err := b.Delete(t.Context(), messages[:1]); err != nil || len(gone) != 1 {
		t.Errorf("another call of Delete returned the deleted messages %v and error %v, want message %d", gone, err, messages[0])
	}
	if n := len(w.calls("messages.editMessage")); n != 7 {
		t.Errorf("%d messages.editMessage requests were sent, want 7: two for each of the three old messages, and one more for the first", n)
	}
}

// TestDeleteRefusedForOneMessage: the main bot has only the right to post, so it may delete only
// its own messages. Delete deletes these and returns an error for a message that somebody else has
// posted.
func TestDeleteRefusedForOneMessage(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	other := w.storeFiles(syntheticFile(1, 10))[0]
	id := w.userSends(jsonObject{"media": syntheticFile(2, 10)})
	own, err := store(t.Context(), b, w.info.Users[0].ID, id, in.next(t).Media.Document, 1)
	if err != nil {
		t.Fatal(err)
	}
	w.control("PATCH", fmt.Sprintf("/bots/%d", w.info.Bots[0].ID), jsonObject{"rights": []string{"post"}}, nil)
	gone, err := b.Delete(t.Context(), []int32{other, own.Message})
	if diff := cmp.Diff([]int32{own.Message}, gone); errorCode(err) != "channel_admin_required" || diff != "" {
		t.Errorf("Delete returned error %v, want channel_admin_required; deleted messages (- only wanted, + only deleted):\n%s", err, diff)
	}
}

// TestDeleteWithoutRight: if the main bot has no right to delete messages in the storage channel,
// Delete returns an error that says so.
func TestDeleteWithoutRight(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	messages := w.storeFiles(syntheticFile(1, 10), syntheticFile(2, 10))
	w.control("PATCH", fmt.Sprintf("/bots/%d", w.info.Bots[0].ID), jsonObject{"rights": []string{"post"}}, nil)
	b, _ := w.runMainBot(fixedState{})
	if gone, err := b.Delete(t.Context(), messages); errorCode(err) != "channel_admin_required" || len(gone) != 0 {
		t.Errorf("Delete without the right to delete returned the messages %v and error %v, want none and channel_admin_required", gone, err)
	}
	if n := len(w.calls("messages.editMessage")); n != 0 {
		t.Errorf("Delete edited %d recent messages of the storage channel, want none", n)
	}
}
