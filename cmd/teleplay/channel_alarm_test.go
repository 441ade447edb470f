package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestALostChannelRaisesOneAlarmAndCostsNoCachedFile(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const size = 3<<20 + 1
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		n.send(0, size, 0)
		n.wait(5 * time.Second)
		var list struct{ Files []struct{ ID int32 } }
		n.call(token, "GET", "/api/files", nil, &list)
		want := func(after time.Duration, alarm bool, messages int) {
			t.Helper()
			n.wait(after)
			_, status := n.request(token, "GET", "/api/admin/status", nil)
			_, home := n.request(token, "GET", "/api/storage-channel", nil)
			if bytes.Contains(status, []byte("teleplay move")) != alarm || bytes.Contains(home, []byte("true")) != alarm {
				t.Fatalf("the alarm must be %t: %s %s", alarm, home, status)
			}
			if chat := n.botTexts(0); strings.Count(chat, "teleplay move") != messages || n.botTexts(1) != "" {
				t.Fatalf("the bot has written %q, want %d alarms, only to the administrator", chat, messages)
			}
			if status, body := n.request(token, "GET", fmt.Sprint("/api/stream/", list.Files[0].ID), nil); !bytes.Equal(body, contentOfSize(size)) {
				t.Fatalf("the cached file plays with the status %d and %d bytes", status, len(body))
			}
		}
		setRole := func(role string) {
			n.control("PATCH", fmt.Sprint("/bots/", n.info.Bots[0].ID), map[string]any{"channel_role": role}, nil)
		}
		want(0, false, 0)
		setRole("none")
		want(9*time.Minute, false, 0)
		n.stop()
		n.start()
		want(150*time.Second, true, 1)
		setRole("member") // it may read, but not post
		want(20*time.Second, false, 1)

		n.stop()
		n.control("DELETE", strings.TrimSuffix(channelPosts, "/messages"), nil, nil)
		n.start()
		want(time.Minute, false, 1)
		n.control("PUT", "/clock", map[string]any{"skew": "11m"}, nil)
		want(2*time.Minute, true, 2)
	})
}

// A film of an attached channel is larger than the cache of the follower, which owns all chunks and has no bot.
func TestAFollowerGivesUpNoCachedFilmOfALostChannel(t *testing.T) {
	t.Parallel()
	s := newHomeSite(t, ":", 0, "CACHE_DISK_SIZE=64MiB", "RING_WEIGHT=0")
	s.settings = s.settings[:len(s.settings)-1]
	follower := s.join(":")
	s.waitOwners(1)
	cached, other := s.sendVideo("Cached.mkv", episodeSize), s.sendVideo("Other.mkv", 20<<20)
	channel := newScannedChannel(s.fixture, "Films")
	channel.post(false, map[string]any{"media": map[string]any{"kind": "document", "file_name": "Large.mkv", "source": map[string]any{"seed": 101, "size": 80 << 20}}})
	channel.attach()
	channel.waitFor("ready", 1)
	s.playAt(follower.url, cached)
	s.waitAtHome(cached)

	s.asChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(other.id)}, nil)
	wait.Until(t, "the leader has noticed the refusal", func() bool {
		_, err := os.Stat(filepath.Join(s.data, "refused.json"))
		return err == nil
	})
	s.playAt(follower.url, syntheticFilm{channel.fileIDs()[0], 101, 80 << 20})
	follower.kill()
	s.node.kill()

	s.asChannelOwner(http.MethodPut, "/clock", map[string]any{"skew": "11m"})
	var report bytes.Buffer
	env := append(s.tg.nodeSettings(s.data, s.port), s.leaderSettings()...)
	if err := new(doctorCommand).Run(t.Context(), &program{env: env, stdout: &report, stderr: t.Output()}); err == nil {
		t.Error("doctor has found no problem")
	}
	wantText(t, report.String(), "for ten minutes", "add the bot", "teleplay move")
	s.startLeader()
	s.startFollower(follower)
	s.waitAtHome(cached)
	s.playAt(follower.url, cached)
}

func TestFilmsAtHomePlayWithoutAccessToTheirChannel(t *testing.T) {
	t.Parallel()
	s := newHomeSite(t, ":", 0)
	channel := newScannedChannel(s.fixture, "Films")
	film := channel.attachFilm(101)
	var keep struct{ ID int32 }
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.id)}, &keep)
	s.waitStored(episodeSize)
	channel.setBot(map[string]any{"role": "none"})
	channel.waitFor("no_access", 1)
	s.playAt(s.url, film)
	s.call(http.MethodDelete, fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
	s.playAt(s.url, film) // the cache still has all of it
}
