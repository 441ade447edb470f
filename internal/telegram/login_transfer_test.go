package telegram_test

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// withFilmElsewhere runs a test with a pool of the first bots and a film at data centre 4. There the first bot has no
// auth key, or one without a login.
func withFilmElsewhere(t *testing.T, bots int, hasKey bool, f func(t *testing.T, w *testTelegram, p *telegram.Pool, film int32)) {
	inBubble(t, fake.Options{Bots: bots, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		keys, bot := w.keys(bots), w.info.Bots[0].ID
		w.control("POST", "/sessions/revoke", jsonObject{"dc": 4, "account": bot, "error": "AUTH_KEY_UNREGISTERED"}, nil)
		if k, _ := keys.Key(bot, 4); !hasKey {
			if err := keys.Delete(bot, 4, k.Value); err != nil {
				t.Fatal(err)
			}
		}
		p := telegram.NewPool(w.options(keys), w.tokens(0, bots))
		runInBackground(t, "pool", p.Run)
		time.Sleep(3 * time.Second)
		media := jsonObject{"kind": "video", "dc": 4, "source": jsonObject{"seed": 1, "size": smallSize}, "thumb": jsonObject{"seed": 4}}
		f(t, w, p, w.storeFiles(media)[0])
		if made := w.totals().Exchanges; made > 1 || (hasKey && made > 0) || keys.Stats().Dead != 0 {
			t.Errorf("the bot has made %d auth keys and deleted %d", made, keys.Stats().Dead)
		}
	})
}

func TestRefusedLoginIsCopiedAgain(t *testing.T) {
	for _, hasKey := range []bool{false, true} {
		withFilmElsewhere(t, 1, hasKey, func(t *testing.T, w *testTelegram, p *telegram.Pool, film int32) {
			w.addFault(jsonObject{"method": "auth.exportAuthorization", "do": errorFault(500, "INTERNAL")})
			w.addFault(jsonObject{"method": "auth.importAuthorization", "count": 3, "do": errorFault(400, "AUTH_BYTES_INVALID")})
			began := time.Now()
			if err := readChunk(p, film, 0, smallSize); err != nil || time.Since(began) > 3*time.Second {
				t.Errorf("had a key: %t; the first chunk took %v and has the error %v", hasKey, time.Since(began), err)
			}
		})
	}
}

func TestFloodWaitForCopyingALogin(t *testing.T) {
	for method, hasKey := range map[string]bool{"auth.exportAuthorization": false, "auth.importAuthorization": true} {
		withFilmElsewhere(t, 1, hasKey, func(t *testing.T, w *testTelegram, p *telegram.Pool, film int32) {
			w.addFault(jsonObject{"method": method, "do": errorFault(420, "FLOOD_WAIT_900")})
			atHome := syntheticFile(1, smallSize)
			atHome["dc"] = 2
			for end := time.Now().Add(900 * time.Second); time.Until(end) > 0; time.Sleep(310 * time.Second) {
				_, thumbErr := p.Thumb(t.Context(), film)
				for _, err := range []error{thumbErr, readChunk(p, film, 0, smallSize)} {
					if e, _ := errors.AsType[*teleplay.Error](err); errorCode(err) != "upstream_busy" || (e.Retry-time.Until(end)).Abs() > 3*time.Second {
						t.Fatalf("%s: %v before the end of the wait, the error is %v (%+v)", method, time.Until(end), err, e)
					}
				}
				if err := readChunk(p, w.storeFiles(atHome)[0], 0, smallSize); err != nil {
					t.Error(err)
				}
			}
			if err := readChunk(p, film, 0, smallSize); err != nil || len(w.calls("auth.exportAuthorization")) != 2 {
				t.Errorf("%s: after the wait the error is %v, with %d exports; want 2", method, err, len(w.calls("auth.exportAuthorization")))
			}
		})
	}
}

func TestOtherBotServesDuringAWaitForALogin(t *testing.T) {
	withFilmElsewhere(t, 2, true, func(t *testing.T, w *testTelegram, p *telegram.Pool, film int32) {
		w.addFault(jsonObject{"method": "auth.exportAuthorization", "do": errorFault(420, "FLOOD_WAIT_900")})
		for range 4 { // the bots take turns at reading a post first
			media := syntheticFile(1, smallSize)
			media["dc"] = 4
			if err := readChunk(p, w.storeFiles(media)[0], 0, smallSize); err != nil {
				t.Error(err)
			}
		}
		if n := len(w.calls("auth.exportAuthorization")); n != 1 {
			t.Errorf("the bot has exported its login %d times, want once", n)
		}
	})
}
