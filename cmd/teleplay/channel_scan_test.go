package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// scannedChannel is a channel of the fixture's user in which the main bot is an administrator without rights.
type scannedChannel struct {
	f      *fixture
	ID     int64
	Peer   int64 `json:"peer_id"`
	status channelStatus
}

type channelStatus struct {
	ID, Files, Scanned int
	Folder             int32 `json:"folder_id"`
	State              string
}

func newScannedChannel(f *fixture, title string) *scannedChannel {
	c := &scannedChannel{f: f}
	c.control("POST", "/channels", map[string]any{"title": title}, c)
	c.setBot(map[string]any{"role": "admin", "rights": []string{}})
	return c
}

func (c *scannedChannel) control(method, path string, in, out any) {
	c.f.t.Helper()
	if err := c.f.control.do(c.f.t.Context(), method, strings.Replace(path, "{id}", fmt.Sprint(c.ID), 1), in, out); err != nil {
		c.f.t.Fatal(err)
	}
}

func (c *scannedChannel) setBot(member map[string]any) {
	c.control("PUT", fmt.Sprint("/channels/{id}/members/", c.f.bot), member, nil)
}

const scannedFilmSize = 100_000

func (c *scannedChannel) film(seed int) map[string]any {
	media := map[string]any{"kind": "video", "file_name": fmt.Sprintf("Tinvale S%02dE%02d.mkv", 1+seed/500, seed%500),
		"source": map[string]any{"seed": seed, "size": scannedFilmSize}}
	return map[string]any{"media": media}
}

func (c *scannedChannel) post(silent bool, items ...any) {
	c.control("POST", fmt.Sprint("/channels/{id}/messages?silent=", silent), map[string]any{"items": items}, nil)
}

func (c *scannedChannel) attach() {
	c.f.call("POST", "/api/channels", map[string]any{"channel_id": c.Peer}, &c.status)
}

func (c *scannedChannel) waitUntil(what string, ok func(channelStatus) bool) {
	c.f.t.Helper()
	wait.Until(c.f.t, what, func() bool {
		c.f.call("GET", fmt.Sprint("/api/channels/", c.status.ID), nil, &c.status)
		return ok(c.status)
	})
}

func (c *scannedChannel) waitFor(state string, files int) {
	c.f.t.Helper()
	c.waitUntil(fmt.Sprintf("the channel is %s with %d files", state, files), func(s channelStatus) bool { return s.State == state && s.Files == files })
}

// fileIDs returns one id for each name in the channel's folder.
func (c *scannedChannel) fileIDs() []string {
	c.f.files = map[string]string{}
	if err := c.f.readFolder(c.f.t.Context(), c.status.Folder, ""); err != nil {
		c.f.t.Fatal(err)
	}
	return slices.Collect(maps.Values(c.f.files))
}

// calls returns how many requests have got a flood wait, and how many were for the bytes of a film.
func (c *scannedChannel) calls() (floodWaits, downloads int) {
	for after := 0; ; {
		var out struct {
			Calls []struct {
				Seq            int
				Method, Result string
				Args           struct{ Thumb string }
			}
		}
		if c.control("GET", fmt.Sprint("/calls?after=", after), nil, &out); len(out.Calls) == 0 {
			return floodWaits, downloads
		}
		for _, call := range out.Calls {
			after = call.Seq
			if strings.HasPrefix(call.Result, "FLOOD_WAIT") {
				floodWaits++
			}
			if call.Method == "upload.getFile" && call.Args.Thumb == "" {
				downloads++
			}
		}
	}
}

// The leader is killed twice while it scans a channel with gaps, albums and stickers, once of them during a flood wait.
func TestScanSurvivesKillsAndAFloodWait(t *testing.T) {
	t.Parallel()
	timed := needs.IdleMachine(t)
	posts, films := 1500, 0
	if needs.LongVariant() {
		posts = 20_000
	}
	f := newFixture(t)
	c := newScannedChannel(f, "Tinvale")
	for block := range posts / 500 {
		if block%10 == 1 {
			c.control("POST", "/channels/{id}/skip", map[string]any{"last_id": block*500 + (block/10+1)*350}, nil)
		}
		var items []any
		for range 100 {
			sticker := map[string]any{"media": map[string]any{"kind": "sticker", "source": map[string]any{"seed": 1, "size": 99}}}
			album := map[string]any{"album": []any{c.film(films + 1), c.film(films + 2)}}
			items, films = append(items, sticker, map[string]any{"text": "Enjoy!"}, album, c.film(films+3)), films+3
		}
		c.post(true, items...)
	}
	began := time.Now()
	c.attach()
	c.waitUntil("a quarter is scanned", func(s channelStatus) bool { return s.Scanned >= posts/4 })
	f.node.kill()
	f.start()
	f.call("GET", fmt.Sprint("/api/channels/", c.status.ID), nil, &c.status)
	before := c.status.Scanned
	c.waitUntil("the scan continues", func(s channelStatus) bool { return s.Scanned > before })
	flood := map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_4"}}
	c.control("POST", "/faults", map[string]any{"method": "channels.getMessages", "do": flood}, nil)
	wait.Until(t, "the scan waits", func() bool { return strings.Contains(f.node.log(), "read posts of a channel: Telegram limits") })
	f.node.kill()
	f.start()
	c.waitFor("ready", films)
	t.Logf("%d posts with %d films took %v", posts, films, time.Since(began))

	began = time.Now()
	c.post(false, c.film(films+1))
	c.waitFor("ready", films+1)
	took := time.Since(began)
	t.Logf("a new post took %v", took)
	if timed && took > 5*time.Second {
		t.Error("that is more than 5 s")
	}
	if names := len(c.fileIDs()); names != films+1 {
		t.Errorf("the folder has %d different names, want %d", names, films+1)
	}
	if needs.LongVariant() {
		began = time.Now()
		c.post(true, c.film(films+2))
		c.waitFor("ready", films+2)
		t.Logf("a post without an update took %v", time.Since(began))
	}
	if floodWaits, downloads := c.calls(); floodWaits != 1 || downloads != 0 {
		t.Errorf("%d requests got a flood wait and %d were for films, want 1 and 0", floodWaits, downloads)
	}
}

func TestRefusedAndLostChannels(t *testing.T) {
	t.Parallel()
	f := newFixtureUnder(t, ":", []string{"AUTH_USERS=777000001"})
	wantRefusal := func(person *fixture, method, path string, in any, status int, code string) {
		t.Helper()
		err := callJSON(t.Context(), method, f.url+path, person.token, in, nil)
		e, ok := errors.AsType[*statusError](err)
		if !ok || e.statusCode != status || !strings.Contains(e.body, code) || strings.Contains(e.body, "Secret") {
			t.Fatalf("%s %s gave %v, want %d %s without a title", method, path, err, status, code)
		}
	}
	plays := func(id string, seed uint32) bool {
		var got bytes.Buffer
		want, _ := io.ReadAll(&syntheticReader{seed: seed, end: scannedFilmSize})
		status, _, err := f.get(id, "", &got)
		return status == http.StatusOK && err == nil && bytes.Equal(got.Bytes(), want)
	}
	lost, other, protected := newScannedChannel(f, "Secret 1"), newScannedChannel(f, "Secret 2"), newScannedChannel(f, "Secret 3")
	protected.control("PATCH", "/channels/{id}", map[string]any{"protected": true}, nil)
	wantRefusal(f, "POST", "/api/channels", map[string]any{"channel_id": protected.Peer}, 422, "channel_protected")
	for i, c := range []*scannedChannel{lost, other} {
		c.post(false, c.film(i+1))
		c.attach()
		c.waitFor("ready", 1)
	}

	guest := f.allowStranger("Gus")
	lost.control("PUT", fmt.Sprint("/channels/{id}/members/", guest.user), map[string]any{"role": "member"}, nil)
	for _, c := range []*scannedChannel{lost, protected} {
		wantRefusal(guest, "POST", "/api/channels", map[string]any{"channel_id": c.Peer}, 403, "not_channel_admin")
	}
	wantRefusal(guest, "GET", fmt.Sprint("/api/channels/", lost.status.ID), nil, 404, "not_found")
	var list struct{ Channels, Candidates []any }
	guest.call("GET", "/api/channels", nil, &list)
	if len(list.Channels)+len(list.Candidates) > 0 {
		t.Errorf("a person who administers no channel sees %v", list)
	}

	lost.setBot(map[string]any{"role": "none"})
	lost.waitFor("no_access", 1)
	film := lost.fileIDs()[0]
	wantRefusal(f, "GET", "/api/stream/"+film, nil, 503, "channel_unavailable")
	if !plays(other.fileIDs()[0], 2) || !plays(f.sendSynthetic(3, scannedFilmSize, 0), 3) {
		t.Error("the loss of one channel has stopped a film of another")
	}
	lost.setBot(map[string]any{"role": "admin"})
	lost.waitFor("ready", 1)
	wait.Until(t, "the film plays again", func() bool { return plays(film, 1) })
}
