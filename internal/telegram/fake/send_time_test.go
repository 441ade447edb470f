package fake

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/tg"
)

func TestRandomIDOfARunningCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newTestWorld(t, Options{})
		must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000)}))(t)
		must(b.changeSettings([]byte(`{"send_time":"20s"}`)))(t)
		sent := must(do[*tg.MessagesMessages](b, mainBot, 2, &tg.MessagesGetMessagesRequest{ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 1}}}))(t)
		d := sent.Messages[0].(*tg.Message).Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
		send := func() (*tg.Updates, error) {
			return do[*tg.Updates](b, mainBot, 2, &tg.MessagesSendMediaRequest{Peer: toPerson(), Media: albumItem(d, 0, "").Media, RandomID: 5})
		}
		go func() { _, _ = send() }()
		time.Sleep(19 * time.Second)
		_, err := send()
		refused(t, err, 500, "RANDOM_ID_DUPLICATE")
		time.Sleep(2 * time.Second)
		if again := must(send())(t).Updates[1].(*tg.UpdateNewMessage); again.Message.GetID() != 2 || again.PtsCount != 0 {
			t.Errorf("after the first call has ended, the same call returned %v, want its message with pts_count 0", again)
		}
	})
}
