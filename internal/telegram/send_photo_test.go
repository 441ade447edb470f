package telegram_test

import (
	"bytes"
	"errors"
	"image"
	"image/jpeg"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestSendWithAPhoto(t *testing.T) {
	picture := func(width int) []byte {
		var b bytes.Buffer
		jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, width, 10)), nil)
		return b.Bytes()
	}
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		user, in := w.info.Users[0].ID, newInbox(t, b)
		w.userSends(jsonObject{"text": "hello"})
		in.next(t)
		for i, m := range []teleplay.Outgoing{
			{Text: "good", Photo: picture(10)},
			{Text: "too wide", Photo: picture(201)},
			{Text: "damaged", Photo: picture(10)[:20]},
			{Text: strings.Repeat("x", 1025), Photo: picture(10)},
		} {
			m.Buttons = [][]teleplay.Button{{{Text: "Play", URL: "https://tv.example/"}}}
			for range 2 {
				if _, err := b.Send(t.Context(), user, m, int64(i+1)); err != nil {
					t.Fatal(err)
				}
			}
			var chat struct {
				Messages []struct {
					Text    string
					Media   struct{ Kind string }
					Buttons []any
				}
			}
			w.control("GET", w.chatPath(), nil, &chat)
			got := chat.Messages[i+1:]
			if len(got) != 1 || got[0].Text != m.Text || len(got[0].Buttons) != 1 || (got[0].Media.Kind == "photo") != (m.Text == "good") {
				t.Fatalf("%.10s: the chat got %+v", m.Text, got)
			}
		}
		w.addFault(jsonObject{"method": "messages.sendMedia", "do": errorFault(420, "FLOOD_WAIT_30")})
		if _, err := b.Send(t.Context(), user, teleplay.Outgoing{Text: "later", Photo: picture(10)}, 9); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Errorf("during a flood wait Send returned %v, want ErrUnavailable", err)
		}
	})
}
