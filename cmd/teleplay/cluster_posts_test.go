package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// storedFilm is a file of the library with its post in the storage channel.
type storedFilm struct {
	id, post, document string // post is a path of the fake Telegram's control API
	seed               uint32
}

const storedFilmSize = 9 << 20

// storeFilm sends a film to the bot.
func (f *fixture) storeFilm(seed uint32) storedFilm {
	f.t.Helper()
	film := storedFilm{id: f.sendSynthetic(seed, storedFilmSize, 0), seed: seed}
	var channel struct {
		Messages []struct {
			ID    int
			Media struct {
				Document string `json:"document_id"`
				Source   struct{ Seed uint32 }
			}
		}
	}
	path := fmt.Sprintf("/channels/%d/messages", -f.tg.ChannelID-1_000_000_000_000)
	f.tg.getJSON(f.t, path, &channel)
	for _, m := range channel.Messages {
		if m.Media.Source.Seed == seed {
			film.post, film.document = fmt.Sprintf("%s/%d", path, m.ID), m.Media.Document
		}
	}
	return film
}

// asChannelOwner calls the fake Telegram's control API, and then lets all file references expire.
func (f *fixture) asChannelOwner(method, path string, body any) {
	f.t.Helper()
	if err := f.tg.control.do(f.t.Context(), method, path, body, nil); err != nil {
		f.t.Fatal(err)
	}
	if err := f.tg.control.do(f.t.Context(), http.MethodPost, "/references/expire", struct{}{}, nil); err != nil {
		f.t.Fatal(err)
	}
}

// replaceFilm puts another file of the same size into the post of a film.
func (f *fixture) replaceFilm(film storedFilm) {
	f.t.Helper()
	f.asChannelOwner(http.MethodPatch, film.post, map[string]any{"media": map[string]any{"kind": "document", "source": map[string]any{"seed": 999, "size": storedFilmSize}}})
}

// wantStatus reads a piece of each extent of a film but the first, which the node loads in advance.
func (f *fixture) wantStatus(url string, film storedFilm, status int) {
	f.t.Helper()
	for from := int64(4 << 20); from < storedFilmSize; from += 4 << 20 {
		req, _ := http.NewRequestWithContext(f.t.Context(), http.MethodGet, url, nil)
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", from, from+99))
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			f.t.Fatal(err)
		}
		got, _ := io.ReadAll(res.Body)
		res.Body.Close()
		right := true
		for i := 0; res.StatusCode == http.StatusPartialContent && i < 100; i++ {
			right = right && len(got) == 100 && got[i] == syntheticByte(film.seed, from+int64(i))
		}
		if res.StatusCode != status || !right {
			f.t.Fatalf("film %d at byte %d: status %d, want %d; right bytes: %t; body %q", film.seed, from, res.StatusCode, status, right, bytes.ToValidUTF8(got, nil))
		}
	}
}

func (f *fixture) waitMissing(film storedFilm, want bool) {
	f.t.Helper()
	wait.Until(f.t, fmt.Sprintf("film %d has missing = %t", film.seed, want), func() bool {
		var file struct{ Missing bool }
		return f.api(f.t.Context(), http.MethodGet, "/api/files/"+film.id, nil, &file) == nil && file.Missing == want
	})
}

// leaderWithoutChunks returns the address and the settings of a first node that owns no chunks.
func leaderWithoutChunks(t *testing.T) (seed string, settings []string) {
	seed = fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	return seed, []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1", "RING_WEIGHT=0", "CACHE_DISK_SIZE=256MiB", "ADMIN_USERS=777000001"}
}

// joinOwner starts a follower, waits until it owns all chunks, and returns its URL.
func (f *fixture) joinOwner() (url string) {
	f.t.Helper()
	_, url = f.joinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(f.t)))
	f.waitOwner(url)
	return url
}

// waitOwner waits until the leader and the follower with this URL know that one node owns all chunks.
func (f *fixture) waitOwner(url string) {
	f.t.Helper()
	wait.Until(f.t, "the follower owns all chunks", func() bool {
		for _, at := range []string{f.url, url} {
			if nodes := f.statusNodes(at); len(nodes) != 2 || max(nodes[0].Share, nodes[1].Share) < 0.99 {
				return false
			}
		}
		return true
	})
}

// TestChangedPosts edits and deletes posts as an administrator of the channel can.
func TestChangedPosts(t *testing.T) {
	t.Parallel()
	seed, settings := leaderWithoutChunks(t)
	f := newFixtureUnder(t, ":", settings, "--bots=3")
	f.seed = seed

	// The only node finds a replaced file after a restart. Sending the original again repairs a file, also
	// if nobody has noticed the change.
	played, unnoticed := f.storeFilm(1), f.storeFilm(2)
	f.node.kill()
	f.replaceFilm(played)
	f.replaceFilm(unnoticed)
	f.start(settings...)
	f.wantStatus(f.url+f.ticketPath(played.id), played, http.StatusGone)
	f.waitMissing(played, true)
	for _, film := range []storedFilm{played, unnoticed} {
		id, err := f.sendFile(t.Context(), map[string]any{"media": map[string]any{"kind": "document", "source": map[string]any{"document_id": film.document}}})
		if id != film.id || err != nil {
			t.Fatalf("the original of film %d became the file %s, want %s; error %v", film.seed, id, film.id, err)
		}
		f.waitMissing(film, false)
		f.wantStatus(f.url+f.ticketPath(film.id), film, http.StatusPartialContent)
	}

	// The follower finds changes for its own clients, and for the leader's.
	url := f.joinOwner()
	deleted := f.storeFilm(3)
	f.asChannelOwner(http.MethodDelete, deleted.post, nil)
	f.wantStatus(url+f.ticketPath(deleted.id), deleted, http.StatusGone)
	f.waitMissing(deleted, true)
	for i, node := range []string{url, f.url} {
		film := f.storeFilm(uint32(10 + i))
		f.replaceFilm(film)
		f.wantStatus(node+f.ticketPath(film.id), film, http.StatusGone)
		f.waitMissing(film, true)
	}

	// Without a leader, the ticket says which file is the right one.
	replaced, renamed := f.storeFilm(4), f.storeFilm(5)
	tickets := []string{url + f.ticketPath(replaced.id), url + f.ticketPath(renamed.id)}
	f.node.kill()
	f.replaceFilm(replaced)
	f.asChannelOwner(http.MethodPatch, renamed.post, map[string]any{"text": "a new caption"})
	f.wantStatus(tickets[0], replaced, http.StatusGone)
	f.wantStatus(tickets[1], renamed, http.StatusPartialContent)
}

// The tickets of the released program name no document, and as a leader it answers no question about one.
func testUpgradeWithChangedPosts(t *testing.T, old release) {
	seed, settings := leaderWithoutChunks(t)
	f := newReleasedFixture(t, old, settings...)
	f.seed = seed
	var films [4]storedFilm
	var tickets [4]string
	for i := range films {
		films[i] = f.storeFilm(uint32(i + 1))
		tickets[i] = f.ticketPath(films[i].id)
		f.asChannelOwner(http.MethodPatch, films[i].post, map[string]any{"text": "a new caption"})
	}
	url := f.joinOwner()
	f.wantStatus(url+tickets[0], films[0], http.StatusPartialContent)

	f.node.stop()
	f.before = ":"
	f.start(settings...)
	f.waitOwner(url)
	f.replaceFilm(films[2])
	f.replaceFilm(films[3])
	f.wantStatus(url+tickets[1], films[1], http.StatusPartialContent)
	f.wantStatus(url+tickets[2], films[2], http.StatusGone)
	f.wantStatus(f.url+tickets[3], films[3], http.StatusGone)
}
