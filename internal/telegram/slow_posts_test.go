package telegram_test

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// In these tests Telegram needs longer for a post than the bot waits for the response.

func (w *testTelegram) joinedUpload(b *telegram.MainBot) teleplay.ResumableUpload {
	w.t.Helper()
	u := uploadOf(7, 10)
	err := b.SaveParts(w.t.Context(), u, make([]byte, u.Size))
	if err == nil {
		u.Document, err = b.JoinParts(w.t.Context(), u)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	return u
}

func TestSlowPostKeepsTheUpload(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		u := w.joinedUpload(b)
		w.control("PATCH", "/settings", jsonObject{"send_time": "3m"}, nil)
		if _, err := b.PostDocument(t.Context(), u); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Fatalf("the first call returned %v, want a temporary error", err)
		}
		if s, err := b.PostDocument(t.Context(), u); s.Message != 1 || len(w.channelTexts()) != 1 {
			t.Errorf("the second call returned %v, %v, and the channel has %q; want the only post", s, err, w.channelTexts())
		}
	})
}

func TestWaitForAPostEnds(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		u := w.joinedUpload(b)
		s, _ := b.PostDocument(t.Context(), u)
		if _, err := b.Delete(t.Context(), []int32{s.Message}); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		if _, err := b.PostDocument(t.Context(), u); !errors.Is(err, teleplay.ErrPartsLost) || time.Since(began) > 11*time.Minute {
			t.Errorf("for a deleted post, PostDocument returned %v after %v", err, time.Since(began))
		}
	})
}

func TestSlowPostOfASentFile(t *testing.T) {
	withBothAnswers(t, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		time.Sleep(time.Minute)
		f := w.sentFile(in)
		w.control("PATCH", "/settings", jsonObject{"send_time": "1m"}, nil)
		for _, want := range []string{"upstream_error", "still_posting"} {
			if _, err := b.StoreFile(t.Context(), w.info.Users[0].ID, f); errorCode(err) != want || !errors.Is(err, teleplay.ErrUnavailable) {
				t.Errorf("StoreFile returned %v, want %s", err, want)
			}
		}
		time.Sleep(time.Minute)
		if post := w.mustStore(b, f); post != 1 || b.OtherProgram() {
			t.Errorf("the file has the post %d, want 1; the bot reports another program: %t", post, b.OtherProgram())
		}
	})
}

func TestSlowPostOfABackup(t *testing.T) {
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		w.control("PATCH", "/settings", jsonObject{"send_time": "40s"}, nil)
		if id, err := b.WriteFile(t.Context(), 0, "a backup", "a.bin", io.NewSectionReader(strings.NewReader("abc"), 0, 3)); id != 1 {
			t.Errorf("WriteFile returned %d, %v, want the post 1", id, err)
		}
	})
}
