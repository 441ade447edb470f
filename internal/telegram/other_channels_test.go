package telegram_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// testChannel is a channel of the fake Telegram.
type testChannel struct {
	w    *testTelegram
	ID   int64
	Peer int64 `json:"peer_id"`
}

// newChannel creates a channel in which the bots with these indexes are administrators without rights.
func (w *testTelegram) newChannel(bots ...int) testChannel {
	c := testChannel{w: w}
	w.control("POST", "/channels", jsonObject{"title": "Classics"}, &c)
	for _, i := range bots {
		c.setRole(w.info.Bots[i].ID, "admin")
	}
	return c
}

func (w *testTelegram) storageChannel() testChannel {
	return testChannel{w, w.info.Channels[0].ID, w.info.Channels[0].Peer}
}

func (c testChannel) control(method, path string, body any) {
	c.w.t.Helper()
	c.w.control(method, fmt.Sprintf("/channels/%d%s", c.ID, path), body, nil)
}

func (c testChannel) setRole(account int64, role string) {
	c.control("PUT", fmt.Sprint("/members/", account), jsonObject{"role": role, "rights": []string{}})
}

func (c testChannel) post(items ...jsonObject) {
	c.control("POST", "/messages", jsonObject{"items": items})
}

// attachedLibrary locates the posts that a test has added. A file's seed is the tag of its key.
type attachedLibrary struct {
	segments sync.Map
	missing  atomic.Int32 // the number that was last reported
	log      logLines
}

const attachedSize = 1000

func (l *attachedLibrary) add(c testChannel, number int32, tag uint16) teleplay.Segment {
	media := syntheticFile(uint32(tag), attachedSize)
	media["thumb"], media["dc"] = jsonObject{"seed": tag}, 2
	var made struct {
		Messages []struct {
			ID    int32
			Media struct {
				ID int64 `json:"document_id,string"`
			}
		}
	}
	c.w.control("POST", fmt.Sprintf("/channels/%d/messages", c.ID), jsonObject{"items": []jsonObject{{"media": media}}}, &made)
	m := made.Messages[0]
	s := teleplay.Segment{Message: number, Document: m.Media.ID, Address: posts.Address{Channel: c.Peer, Message: m.ID, Tag: tag, Attached: tag != 0}}
	l.segments.Store(s.Key(), s)
	l.segments.Store(posts.Key{Number: number}, s)
	return s
}

func (l *attachedLibrary) setOptions(o *telegram.Options) {
	o.OnMissing = l.missing.Store
	o.Log = slog.New(slog.NewTextHandler(&l.log, nil))
	o.Locate = func(_ context.Context, key posts.Key) (teleplay.Segment, error) {
		if s, ok := l.segments.Load(key); ok {
			return s.(teleplay.Segment), nil
		}
		if key.Number > 0 {
			return teleplay.Segment{Message: key.Number}, nil
		}
		return teleplay.Segment{}, teleplay.ErrNotFound
	}
}

// wantRead downloads a file, and returns how long that took. With the code "" it wants the file's own bytes.
func wantRead(t *testing.T, p *telegram.Pool, s teleplay.Segment, code string) time.Duration {
	t.Helper()
	start := time.Now()
	got, err := fetch(t.Context(), p, teleplay.ChunkID{Message: s.Message, Tag: s.Address.Tag}, attachedSize, 0)
	if code == "" && !bytes.Equal(got, syntheticBytes(uint32(s.Address.Tag), 0, attachedSize)) {
		t.Errorf("post %v did not give its own bytes; error: %v", s.Key(), err)
	}
	if code != "" && errorCode(err) != code {
		t.Errorf("post %v gave the error %v, want %s", s.Key(), err, code)
	}
	return time.Since(start)
}

func (w *testTelegram) storedSegment() teleplay.Segment {
	media := syntheticFile(0, attachedSize)
	media["dc"] = 2
	return teleplay.Segment{Message: w.storeFiles(media)[0]}
}

// All posts have the message id 1, and two of them the same number.
func TestAttachedPostsGiveTheirOwnBytes(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		c := w.newChannel(1, 2)
		stored, first, second := w.storedSegment(), l.add(c, -5, 1), l.add(w.newChannel(1, 2), -5, 2)
		moved := l.add(w.newChannel(1), 9, 0)
		p := w.connectedPool(2, l.setOptions)
		for _, s := range []teleplay.Segment{stored, first, second, moved, first, stored} {
			wantRead(t, p, s, "")
		}
		if m, _, err := p.Describe(t.Context(), -5); m.Document != second.Document {
			t.Errorf("Describe gave the document %d and the error %v, want that of the post that has the number now", m.Document, err)
		}
		if b, err := p.Thumb(t.Context(), -5); len(b) == 0 {
			t.Errorf("Thumb gave no picture, and the error %v", err)
		}

		c.control("PATCH", "/messages/1", jsonObject{"media": syntheticFile(3, attachedSize)})
		w.control("POST", "/references/expire", jsonObject{}, nil)
		wantRead(t, p, first, "file_missing")
		wantRead(t, p, second, "")
		if got := l.missing.Load(); got != -5 {
			t.Errorf("post %d was reported as missing, want -5", got)
		}

		unedited := l.add(c, -6, 4)
		unedited.Document++
		l.segments.Store(unedited.Key(), unedited)
		wantRead(t, p, unedited, "file_missing")
	})
}

func TestPostsThatCannotBeLocated(t *testing.T) {
	post := teleplay.Segment{Message: -1, Address: posts.Address{Channel: -1_000_000_000_001, Message: 1, Tag: 1}}
	otherTag := post
	otherTag.Address.Tag++
	for _, c := range []struct {
		found teleplay.Segment
		err   error
		code  string
	}{{post, teleplay.ErrNotFound, "file_missing"}, {post, errors.New("disk failed"), "no_leader"}, {otherTag, nil, "file_missing"}} {
		o := telegram.Options{Locate: func(context.Context, posts.Key) (teleplay.Segment, error) { return c.found, c.err }}
		wantRead(t, telegram.NewPool(o, nil), post, c.code)
	}
	p := telegram.NewPool(telegram.Options{}, nil)
	wantRead(t, p, post, "file_missing")
	for _, id := range []teleplay.ChunkID{{}, {Message: -1}, {Message: 1, Tag: 1}} {
		if _, err := fetch(t.Context(), p, id, 1, 0); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("the chunk %#v gave the error %v, want ErrInvalid", id, err)
		}
	}
}

func TestLostChannelStopsOnlyItsOwnFilms(t *testing.T) {
	needs.RaceDetector(t)
	const rtt = 50 * time.Millisecond
	for name, setClosed := range map[string]func(testChannel, bool){
		"bots removed": func(c testChannel, closed bool) {
			for _, b := range c.w.info.Bots {
				c.setRole(b.ID, map[bool]string{true: "none", false: "admin"}[closed])
			}
		},
		"protected": func(c testChannel, closed bool) { c.control("PATCH", "", jsonObject{"protected": closed}) },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
				var l attachedLibrary
				c := w.newChannel(1, 2)
				film, other := l.add(c, -1, 1), l.add(w.newChannel(1, 2), -2, 2)
				p := w.connectedPool(2, l.setOptions)
				wantRead(t, p, film, "")
				time.Sleep(time.Second)

				setClosed(c, true)
				time.Sleep(time.Minute)
				_, _ = fetch(t.Context(), p, teleplay.ChunkID{Message: -1, Tag: 1}, attachedSize, 0) // the old references may work once more
				time.Sleep(time.Second)
				start := time.Now()
				for range 20 {
					if took := wantRead(t, p, film, "channel_unavailable"); took > rtt {
						t.Errorf("the error came after %v, want at most one round trip", took)
					}
					time.Sleep(200 * time.Millisecond)
				}
				if n := len(w.callsSince("channels.getMessages", 0, start)); n != 2 {
					t.Errorf("the bots asked %d times in 4 s, want once each", n)
				}
				time.Sleep(3 * time.Second)
				if _, err := p.Thumb(t.Context(), -1); errorCode(err) != "channel_unavailable" || !errors.Is(err, teleplay.ErrUnavailable) {
					t.Errorf("Thumb gave the error %v, want channel_unavailable", err)
				}
				wantRead(t, p, other, "")
				wantRead(t, p, w.storedSegment(), "")

				setClosed(c, false)
				time.Sleep(3 * time.Second)
				wantRead(t, p, film, "")

				setClosed(c, true)
				p.BotsWithoutAccess(t.Context(), c.Peer)
				wantRead(t, p, film, "channel_unavailable")
				setClosed(c, false)
				p.BotsWithoutAccess(t.Context(), c.Peer)
				wantRead(t, p, film, "")
				if l.missing.Load() != 0 || l.log.count("storage channel") != 0 || len(p.Stats().Errors) != 0 {
					t.Errorf("missing post %d, log %v, errors %v; want none", l.missing.Load(), l.log.text, p.Stats().Errors)
				}
			})
		})
	}
}

func TestClosedStorageChannel(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		storage, p := w.storageChannel(), w.connectedPool(1, l.setOptions)
		storage.control("PATCH", "", jsonObject{"protected": true})
		wantRead(t, p, l.add(storage, -1, 1), "channel_unavailable")
		wantRead(t, p, w.storedSegment(), "")

		storage.setRole(w.info.Bots[1].ID, "none")
		wantRead(t, p, w.storedSegment(), "channel_unavailable")
		wantRead(t, p, l.add(w.newChannel(1), -2, 2), "")
		if s := p.Status()[0]; !s.OnlyStorageLost || s.Lanes == 0 {
			t.Errorf("the bot has the state %+v, want OnlyStorageLost and lanes", s)
		}
	})
}

// One bot of four is in the channel. Even the first read there takes only as long as one in the storage channel.
func TestBotsOutsideAChannelCostNoTime(t *testing.T) {
	needs.RaceDetector(t)
	const rtt = 50 * time.Millisecond
	inBubble(t, fake.Options{Bots: 5, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		c, p := w.newChannel(3), w.connectedPool(4, l.setOptions)
		var stored time.Duration
		for range 3 { // until all lanes and access hashes are there
			stored = wantRead(t, p, w.storedSegment(), "")
			time.Sleep(2 * time.Second)
		}
		outsider, start := w.info.Bots[1].ID, time.Now()
		for i := range int32(5) {
			if took := wantRead(t, p, l.add(c, -1-i, 1), ""); took > stored {
				t.Errorf("attached film %d took %v, and a stored one %v", i, took, stored)
			}
			time.Sleep(20 * time.Second)
		}
		if n := len(w.callsSince("channels.getMessages", outsider, start)); n != 2 {
			t.Errorf("a bot outside the channel asked %d times in 100 s, want once a minute", n)
		}
		c.setRole(outsider, "member")
		if got, want := p.BotsWithoutAccess(t.Context(), c.Peer), []int64{w.info.Bots[2].ID, w.info.Bots[4].ID}; !slices.Equal(got, want) {
			t.Errorf("the bots without access are %v, want %v", got, want)
		}
	})
}

func TestPrefetchReadsEachChannelOnce(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		a, b, p := w.newChannel(1), w.newChannel(1), w.connectedPool(1, l.setOptions)
		films := []teleplay.Segment{w.storedSegment(), l.add(a, -1, 1), l.add(b, -2, 2), l.add(a, -3, 3)}
		p.PrefetchReferences([]int32{films[0].Message, -1, -2, -3, -99})
		time.Sleep(4 * time.Second)
		for _, s := range films {
			wantRead(t, p, s, "")
		}
		fill := teleplay.Want{ID: teleplay.ChunkID{Message: -1, Tag: 1}, Size: attachedSize, Urgency: teleplay.Fill}
		if err := p.Fetch(t.Context(), fill, newChunkSink(attachedSize)); err != nil {
			t.Error(err)
		}
		if n := len(w.calls("channels.getMessages")); n != 3 {
			t.Errorf("the bot read posts %d times, want once in each of the 3 channels", n)
		}
	})
}
