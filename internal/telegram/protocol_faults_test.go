package telegram_test

import (
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// sessionCounts returns how many connections have ended, and how many requests have come again with the same message id.
func (w *testTelegram) sessionCounts() (closed, copies int) {
	var list struct {
		Sessions []struct {
			Closed string
			Copies int
		}
	}
	w.control("GET", "/sessions", nil, &list)
	for _, s := range list.Sessions {
		if copies += s.Copies; s.Closed != "" {
			closed++
		}
	}
	return closed, copies
}

func TestJoiningMayTakeSevenMinutesWithoutAnAcknowledgement(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		w.control("PATCH", "/settings", jsonObject{"ack_after": "1h"}, nil)
		w.addFault(jsonObject{"method": "messages.uploadMedia", "do": jsonObject{"delay": "7m"}})
		_, err := b.JoinParts(t.Context(), uploadOf(1, teleplay.MaxUploadSize))
		if !errors.As(err, new(teleplay.PartMissingError)) { // the test has sent no parts
			t.Errorf("got %v, want Telegram's answer that a part is missing", err)
		}
		closed, copies := w.sessionCounts()
		check.Equal(t, []int{len(w.calls("messages.uploadMedia")), closed, copies}, []int{1, 0, 0})
	})
}

func TestSlowPartsAreNotSentAgainForLackOfAnAcknowledgement(t *testing.T) {
	for _, delay := range []string{"8s", "30s"} {
		inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
			b, _ := w.runMainBot(fixedState{})
			p, message := w.connectedPool(1, nil), w.storeFiles(syntheticFile(1, 100))[0]
			w.control("PATCH", "/settings", jsonObject{"ack_after": "1h"}, nil)
			for _, method := range []string{"upload.getFile", "upload.saveFilePart"} {
				w.addFault(jsonObject{"method": method, "do": jsonObject{"delay": delay}})
			}
			check.OK(t, readChunk(p, message, 0, 100))
			check.OK(t, b.SaveParts(t.Context(), uploadOf(1, 100), make([]byte, 100)))
			time.Sleep(time.Minute)
			if _, copies := w.sessionCounts(); copies != 0 {
				t.Errorf("answers after %s have caused %d copies of requests", delay, copies)
			}
		})
	}
}

// A press has no number in the order of updates, so only the message id shows that it is a repeat.
func TestRepeatedMessagesInContainersCountOnce(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		w.userSends(jsonObject{"text": "hello"})
		question := teleplay.Outgoing{Text: "Sure?", Buttons: [][]teleplay.Button{{{Text: "Yes", Data: "yes"}}}}
		id, err := b.Send(t.Context(), in.next(t).From.ID, question, 1)
		check.OK(t, err)
		w.control("PATCH", "/settings", jsonObject{"repeat_messages": true}, nil)
		for range 3 {
			w.control("POST", w.chatPath()+"/press", jsonObject{"message_id": id, "data": "yes", "wait": "1s"}, nil)
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		check.Equal(t, len(b.Presses()), 3)
	})
}

// Telegram's clock runs so fast that the salt ends before gotd asks for new ones. The first message that it refuses is a ping.
func TestPingWithAnOldSaltIsRepeated(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		w.connectedPool(1, withLanes(1))
		for minutes := 1; minutes <= 65; minutes++ { // each step is too small for Telegram to refuse the time of a message
			w.control("PUT", "/clock", jsonObject{"skew": fmt.Sprint(minutes, "m")}, nil)
			time.Sleep(10 * time.Second)
		}
		closed, _ := w.sessionCounts()
		check.Equal(t, closed, 0)
	})
}

func TestNegativeErrorCodeIsAServerError(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		p, message := w.connectedPool(1, nil), w.storeFiles(syntheticFile(1, 100))[0]
		w.addFault(jsonObject{"method": "upload.getFile", "do": errorFault(-503, "Timeout")})
		check.OK(t, readChunk(p, message, 0, 100))
		check.Equal(t, errorCounts(p, w.info.Bots[1].ID)["trouble"], int64(1))
	})
}

// The bot has its key already, so Telegram's first message says that the time is wrong. Later, Telegram's time jumps.
func TestWrongClockIsCorrected(t *testing.T) {
	for _, skew := range []time.Duration{time.Minute, -time.Minute, 48 * time.Hour, -48 * time.Hour} {
		inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
			var log logLines
			w.control("PUT", "/clock", jsonObject{"skew": skew.String()}, nil)
			p := w.connectedPool(1, func(o *telegram.Options) {
				o.Log = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
			})
			message := w.storeFiles(syntheticFile(1, 100))[0]
			check.OK(t, readChunk(p, message, 0, 100))
			check.Equal(t, p.Stats().Skew.Round(time.Second), skew)
			check.Equal(t, log.count(""), 0)

			w.control("PUT", "/clock", jsonObject{"skew": (-skew).String()}, nil)
			time.Sleep(time.Minute)
			check.OK(t, readChunk(p, message, 0, 100))
			check.Equal(t, p.Stats().Skew.Round(time.Second), -skew)
		})
	}
}
