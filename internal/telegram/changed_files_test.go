package telegram_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// editPost changes a post as the channel's owner, and returns the id of its document afterwards.
func (w *testTelegram) editPost(message int32, change jsonObject) int64 {
	w.t.Helper()
	var post struct {
		Media struct {
			ID int64 `json:"document_id,string"`
		}
	}
	w.control("PATCH", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, message), change, &post)
	return post.Media.ID
}

// A post gets another file of the same size. Whatever makes a bot read the post, the new file is not used.
func TestReplacedFileIsMissing(t *testing.T) {
	const size = 2 * mib
	for name, use := range map[string]func(*testTelegram, *telegram.Pool, int32) error{
		"chunk": func(_ *testTelegram, p *telegram.Pool, m int32) error { return readChunk(p, m, 1, size) },
		"thumbnail": func(w *testTelegram, p *telegram.Pool, m int32) error {
			_, err := p.Thumb(w.t.Context(), m)
			return err
		},
		"details": func(w *testTelegram, p *telegram.Pool, m int32) error {
			_, _, err := p.Describe(w.t.Context(), m)
			return err
		},
		"chunk after a prefetch": func(_ *testTelegram, p *telegram.Pool, m int32) error {
			p.PrefetchReferences([]int32{m})
			time.Sleep(2 * time.Second)
			return readChunk(p, m, 1, size)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
				film := func(seed uint32) jsonObject {
					media := syntheticFile(seed, size)
					media["thumb"] = jsonObject{"seed": seed}
					return media
				}
				message := w.storeFiles(film(1))[0]
				original := w.editPost(message, jsonObject{"text": "a new caption"})
				var reported atomic.Int32
				p := w.connectedPool(2, func(o *telegram.Options) {
					o.IsOriginal = func(_ context.Context, m int32, document int64) (bool, error) {
						return m == message && document == original, nil
					}
					o.OnMissing = reported.Store
				})
				if err := use(w, p, message); err != nil || reported.Load() != 0 {
					t.Fatalf("after an edit of the caption: error %v, reported post %d", err, reported.Load())
				}
				w.editPost(message, jsonObject{"media": film(2)})
				w.control("POST", "/references/expire", jsonObject{}, nil)
				if err := use(w, p, message); errorCode(err) != "file_missing" || reported.Load() != message {
					t.Errorf("after the file was replaced: error %v, reported post %d; want file_missing and %d", err, reported.Load(), message)
				}
			})
		})
	}
}

// Without an answer of the library, only the files of edited posts are unavailable, and none is missing.
func TestEditedPostWithoutLibrary(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		ids := w.storeFiles(syntheticFile(1, mib), syntheticFile(2, mib))
		w.editPost(ids[1], jsonObject{"text": "a new caption"})
		var back atomic.Bool
		p := w.connectedPool(2, func(o *telegram.Options) {
			o.IsOriginal = func(context.Context, int32, int64) (bool, error) {
				if !back.Load() {
					return false, teleplay.ErrNotFound // the kind of the error must not matter
				}
				return true, nil
			}
			o.OnMissing = func(m int32) { t.Errorf("post %d was reported as missing", m) }
		})
		if err := readChunk(p, ids[0], 0, mib); err != nil {
			t.Errorf("a post that nobody has edited: %v", err)
		}
		p.PrefetchReferences(ids)
		time.Sleep(2 * time.Second)
		_, thumbErr := p.Thumb(t.Context(), ids[1])
		for _, err := range []error{readChunk(p, ids[1], 0, mib), thumbErr} {
			if errorCode(err) != "no_leader" || errors.Is(err, teleplay.ErrNotFound) || len(p.Stats().Errors) != 0 {
				t.Errorf("an edited post: error %v, errors of the bots %v; want no_leader and none", err, p.Stats().Errors)
			}
		}
		back.Store(true)
		if err := readChunk(p, ids[1], 0, mib); err != nil {
			t.Errorf("when the library answers again: %v", err)
		}
	})
}

// A film plays, its post is edited, and the library does not answer when the bots renew their references.
func TestEditDuringFilmWithoutLibrary(t *testing.T) {
	const size = 8 * mib
	for name, c := range map[string]struct {
		edit        jsonObject
		asks        bool
		afterExpiry string // code of the error when the old references no longer work
	}{
		"caption": {jsonObject{"text": "a new caption"}, false, errorCode(nil)},
		"file":    {jsonObject{"media": syntheticFile(2, size)}, true, "no_leader"},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: 50 * time.Millisecond}}, func(t *testing.T, w *testTelegram) {
				message := w.storeFiles(syntheticFile(1, size))[0]
				var asked atomic.Bool
				p := w.connectedPool(2, func(o *telegram.Options) {
					o.MaxReferenceAge = time.Minute
					o.IsOriginal = func(context.Context, int32, int64) (bool, error) {
						asked.Store(true)
						return false, teleplay.ErrUnavailable
					}
				})
				if err := readChunk(p, message, 0, size); err != nil {
					t.Fatal(err)
				}
				w.editPost(message, c.edit)
				time.Sleep(2 * time.Minute)
				if err := readChunk(p, message, 1, size); err != nil || asked.Load() != c.asks {
					t.Errorf("with valid references: error %v, library asked %t; want no error and %t", err, asked.Load(), c.asks)
				}
				w.control("POST", "/references/expire", jsonObject{}, nil)
				if err := readChunk(p, message, 2, size); errorCode(err) != c.afterExpiry {
					t.Errorf("with expired references: error %v, want the code %q", err, c.afterExpiry)
				}
			})
		})
	}
}

// The bot's home has a media_only address, at which the fake refuses uploads. A GIF is stored unchanged or not at all.
func TestUploadOfGIF(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1, DCs: []int{2}}, func(t *testing.T, w *testTelegram) {
		b := telegram.NewMainBot(w.options(openKeys(t, t.TempDir()+"/keys")), w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		upload := func(content string) error {
			u := teleplay.ResumableUpload{Name: "cat.gif", MIME: "image/gif", Size: int64(len(content)), Random: 1}
			if err := b.SaveParts(t.Context(), u, []byte(content)); err != nil {
				t.Fatal(err)
			}
			_, err := b.JoinParts(t.Context(), u)
			return err
		}
		if err := upload("GIF89a"); err != nil {
			t.Error(err)
		}
		w.control("PATCH", "/settings", jsonObject{"convert_gifs": true}, nil)
		for _, content := range []string{"GIF89a", "G"} { // the video of the second file has the same size
			if err := upload(content); errorCode(err) != "refused" ||
				!strings.Contains(err.Error(), "GIF into a video") || !strings.Contains(err.Error(), "ZIP") {
				t.Errorf("the upload of %q gives the error %v, want the cause and what to do", content, err)
			}
		}
	})
}
