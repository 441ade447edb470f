package fake

import (
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// TestMethodsAtAnotherDC: at another DC than its own, a bot can only transfer files, export its
// login and call a few general methods. All others return USER_MIGRATE.
func TestMethodsAtAnotherDC(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/start"}))(t)
	for _, r := range []bin.Encoder{
		&tg.UpdatesGetStateRequest{},
		&tg.UsersGetUsersRequest{ID: []tg.InputUserClass{&tg.InputUserSelf{}}},
		&tg.MessagesSendMessageRequest{Peer: &tg.InputPeerUser{UserID: testUser}, Message: "x", RandomID: 1},
		&tg.ChannelsGetChannelsRequest{ID: []tg.InputChannelClass{&tg.InputChannel{ChannelID: channelID}}},
	} {
		_, err := do[bin.Encoder](b, mainBot, 4, r)
		refused(t, err, 303, "USER_MIGRATE_2")
		if _, err := do[bin.Encoder](b, mainBot, 2, r); err != nil {
			t.Errorf("the request %T at the bot's own DC returned error %v", r, err)
		}
	}
	for _, r := range []bin.Encoder{
		&tg.UploadSaveFilePartRequest{FileID: 1, Bytes: []byte("x")}, &tg.AuthExportAuthorizationRequest{DCID: 2}, &tg.HelpGetNearestDCRequest{},
	} {
		if _, err := do[bin.Encoder](b, mainBot, 4, r); err != nil {
			t.Errorf("the request %T at another DC than the bot's returned error %v", r, err)
		}
	}
}

// TestNoUpdatesAtAnotherDC: a session at another DC than the bot's or at a media_only address gets
// no updates, not even after it has called updates.getState.
func TestNoUpdatesAtAnotherDC(t *testing.T) {
	w := startWithWorld(t)
	far := must(w.world.addBot(bot{DC: 4}))(t)
	list := w.addressList()
	media := list[len(list)-1]
	for name, c := range map[string]struct {
		at      dcEndpoint
		account int64
		migrate string
	}{"another DC": {list[1], mainBot, "USER_MIGRATE_2"}, "media_only": {media, far.ID, "USER_MIGRATE_4"}} {
		if name == "media_only" && (!media.MediaOnly || media.DC != far.DC) {
			t.Fatalf("this test needs the media_only address of the bot's own DC, but has %+v", media)
		}
		client := w.clientAt(c.at, c.account)
		if text := client.failure(client.send(layered(tg.Layer, &tg.UpdatesGetStateRequest{}))); text != c.migrate {
			t.Errorf("case %s: updates.getState returned %q, want USER_MIGRATE with the id of the bot's DC", name, text)
		}
		must(w.world.sendToBot(testUser, c.account, userMessage{Text: "hello"}))(t)
		client.expectNoUpdate(nearest)
	}
}
