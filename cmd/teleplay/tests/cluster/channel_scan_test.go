package cluster_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// calls returns how many requests have got a flood wait, and how many were for the bytes of a film.
func calls(c *proctest.ScannedChannel) (floodWaits, downloads int) {
	for after := 0; ; {
		var out struct {
			Calls []struct {
				Seq            int
				Method, Result string
				Args           struct{ Thumb string }
			}
		}
		if c.Control("GET", fmt.Sprint("/calls?after=", after), nil, &out); len(out.Calls) == 0 {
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
	f := proctest.NewFixture(t)
	c := proctest.NewScannedChannel(f, "Tinvale")
	for block := range posts / 500 {
		if block%10 == 1 {
			c.Control("POST", "/channels/{id}/skip", map[string]any{"last_id": block*500 + (block/10+1)*350}, nil)
		}
		var items []any
		for range 100 {
			sticker := map[string]any{"media": map[string]any{"kind": "sticker", "source": map[string]any{"seed": 1, "size": 99}}}
			album := map[string]any{"album": []any{c.Film(films + 1), c.Film(films + 2)}}
			items, films = append(items, sticker, map[string]any{"text": "Enjoy!"}, album, c.Film(films+3)), films+3
		}
		c.Post(true, items...)
	}
	began := time.Now()
	c.Attach()
	c.WaitUntil("a quarter is scanned", func(s proctest.ChannelStatus) bool { return s.Scanned >= posts/4 })
	f.Node.Kill()
	f.Start()
	f.Call("GET", fmt.Sprint("/api/channels/", c.Status.ID), nil, &c.Status)
	before := c.Status.Scanned
	c.WaitUntil("the scan continues", func(s proctest.ChannelStatus) bool { return s.Scanned > before })
	flood := map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_4"}}
	c.Control("POST", "/faults", map[string]any{"method": "channels.getMessages", "account": f.Bot, "channel": c.ID, "do": flood}, nil)
	// The bot also asks for the channel's state with this method, so either request may get the wait.
	wait.Until(t, "the scan waits", func() bool { return strings.Contains(f.Node.Log(), "of a channel: Telegram limits") })
	f.Node.Kill()
	f.Start()
	c.WaitFor("ready", films)
	t.Logf("%d posts with %d films took %v", posts, films, time.Since(began))

	began = time.Now()
	c.Post(false, c.Film(films+1))
	c.WaitFor("ready", films+1)
	took := time.Since(began)
	t.Logf("a new post took %v", took)
	if timed && took > 5*time.Second {
		t.Error("that is more than 5 s")
	}
	if names := len(c.FileIDs()); names != films+1 {
		t.Errorf("the folder has %d different names, want %d", names, films+1)
	}
	if needs.LongVariant() {
		began = time.Now()
		c.Post(true, c.Film(films+2))
		c.WaitFor("ready", films+2)
		t.Logf("a post without an update took %v", time.Since(began))
	}
	if floodWaits, downloads := calls(c); floodWaits != 1 || downloads != 0 {
		t.Errorf("%d requests got a flood wait and %d were for films, want 1 and 0", floodWaits, downloads)
	}
}

func TestRefusedAndLostChannels(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixtureUnder(t, ":", []string{"AUTH_USERS=777000001"})
	wantRefusal := func(person *proctest.Fixture, method, path string, in any, status int, code string) {
		t.Helper()
		err := httpcall.JSON(t.Context(), method, f.URL+path, person.Token, in, nil)
		e, ok := errors.AsType[*httpcall.StatusError](err)
		if !ok || e.StatusCode != status || !strings.Contains(e.Body, code) || strings.Contains(e.Body, "Secret") {
			t.Fatalf("%s %s gave %v, want %d %s without a title", method, path, err, status, code)
		}
	}
	plays := func(id string, seed uint32) bool {
		var got bytes.Buffer
		want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: seed, End: proctest.ScannedFilmSize})
		status, _, err := f.Get(id, "", &got)
		return status == http.StatusOK && err == nil && bytes.Equal(got.Bytes(), want)
	}
	lost, other, protected := proctest.NewScannedChannel(f, "Secret 1"), proctest.NewScannedChannel(f, "Secret 2"), proctest.NewScannedChannel(f, "Secret 3")
	protected.Control("PATCH", "/channels/{id}", map[string]any{"protected": true}, nil)
	wantRefusal(f, "POST", "/api/channels", map[string]any{"channel_id": protected.Peer}, 422, "channel_protected")
	for i, c := range []*proctest.ScannedChannel{lost, other} {
		c.Post(false, c.Film(i+1))
		c.Attach()
		c.WaitFor("ready", 1)
	}

	guest := f.AllowStranger("Gus")
	lost.Control("PUT", fmt.Sprint("/channels/{id}/members/", guest.User), map[string]any{"role": "member"}, nil)
	for _, c := range []*proctest.ScannedChannel{lost, protected} {
		wantRefusal(guest, "POST", "/api/channels", map[string]any{"channel_id": c.Peer}, 403, "not_channel_admin")
	}
	wantRefusal(guest, "GET", fmt.Sprint("/api/channels/", lost.Status.ID), nil, 404, "not_found")
	var list struct{ Channels, Candidates []any }
	guest.Call("GET", "/api/channels", nil, &list)
	if len(list.Channels)+len(list.Candidates) > 0 {
		t.Errorf("a person who administers no channel sees %v", list)
	}

	lost.SetBot(map[string]any{"role": "none"})
	lost.WaitFor("no_access", 1)
	film := lost.FileIDs()[0]
	wantRefusal(f, "GET", "/api/stream/"+film, nil, 503, "channel_unavailable")
	if !plays(other.FileIDs()[0], 2) || !plays(f.SendSynthetic(3, proctest.ScannedFilmSize, 0), 3) {
		t.Error("the loss of one channel has stopped a film of another")
	}
	lost.SetBot(map[string]any{"role": "admin"})
	lost.WaitFor("ready", 1)
	wait.Until(t, "the film plays again", func() bool { return plays(film, 1) })
}
