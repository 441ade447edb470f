package main

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeWithAttachedFiles asks a follower that knows no addresses for attached files in each way. It has a bot and owns
// chunks, and the storage channel has another film with the same message id and size. A current follower is asked too.
func testUpgradeWithAttachedFiles(t *testing.T, old release) {
	s := newHomeSite(t, ":", 1, "JELLYFIN_APPS=on")
	older, current := s.join(old.instead()), s.join(":")
	s.waitOwners(3)
	stored := s.sendVideo("Stored.mkv", episodeSize)
	channel := newScannedChannel(s.fixture, "Films")
	channel.post(false, episodePost("Single.mkv", 101), episodePost("Joined.mkv.001", 102))
	channel.post(false, map[string]any{"media": map[string]any{"kind": "document", "file_name": "Joined.mkv.002", "source": map[string]any{"seed": 103, "size": 777}}})
	channel.attach()
	channel.waitFor("ready", 2)
	channel.fileIDs()
	s.playAt(older.url, stored)

	password := s.watchPassword()
	var app struct{ AccessToken string }
	s.call(http.MethodPost, "/jellyfin/Users/AuthenticateByName", map[string]any{"Username": "me", "Pw": password}, &app)
	for name, film := range map[string][]byte{"Single": episodeBytes(101), "Joined": episodeBytes(102, 103)[:episodeSize+777]} {
		id := s.files[fold(name+".mkv")]
		s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(id)}, nil)
		var link struct{ URL string }
		s.call(http.MethodPost, "/api/links", map[string]any{"file_id": json.Number(id)}, &link)
		var found struct{ Items []struct{ ID string } }
		_, body := s.getWith(s.url + "/jellyfin/Items?recursive=true&searchTerm=" + name + "&api_key=" + app.AccessToken)
		if json.Unmarshal(body, &found) != nil || len(found.Items) == 0 {
			t.Fatalf("Jellyfin's search for %s gives %s", name, body)
		}
		for way, request := range map[string][]string{
			"ticket":   {s.ticketPath(id)},
			"token":    {"/api/download/" + id, "Authorization", "Bearer " + s.token},
			"link":     {strings.TrimPrefix(link.URL, s.url)},
			"WebDAV":   {"/dav/Films/" + name + ".mkv", "Authorization", "Basic " + base64.StdEncoding.EncodeToString([]byte("me:"+password))},
			"Jellyfin": {"/jellyfin/Videos/" + found.Items[0].ID + "/stream?static=true&api_key=" + app.AccessToken},
		} {
			for _, n := range []*homeNode{older, current} {
				if res, body := s.getWith(n.url+request[0], request[1:]...); !bytes.Equal(body, film) {
					t.Errorf("%s by %s at %s: wrong bytes; HTTP status %d", name, way, n.name, res.StatusCode)
				}
				if res, body := s.getWith(n.url+request[0], append(request[1:], "Range", "bytes=-1000")...); !bytes.Equal(body, film[len(film)-1000:]) {
					t.Errorf("the end of %s by %s at %s: wrong bytes; HTTP status %d", name, way, n.name, res.StatusCode)
				}
			}
		}
		res, body := s.getWith(older.url+"/api/archive?file_ids="+id, "Authorization", "Bearer "+s.token)
		archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
		if err == nil {
			body, err = fs.ReadFile(archive, archive.File[0].Name)
		}
		if err != nil || !bytes.Equal(body, film) {
			t.Errorf("%s in a ZIP file has wrong bytes; HTTP status %d, error %v", name, res.StatusCode, err)
		}
	}

	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(stored.id)}, nil)
	s.waitStored(3*episodeSize + 777)
	s.setTelegram(false)
	s.playAt(older.url, stored)
	s.playAt(older.url, syntheticFilm{s.files["single.mkv"], 101, episodeSize})
}

// testUpgradeWithALostChannel upgrades only the leader, after a kept film has lost its attached channel.
func testUpgradeWithALostChannel(t *testing.T, old release) {
	s := newHomeSite(t, old.instead(), 1)
	older, current := s.join(old.instead()), s.join(":")
	s.waitOwners(3)
	channel := newScannedChannel(s.fixture, "Films")
	channel.post(false, episodePost("Single.mkv", 101))
	channel.attach()
	channel.waitFor("ready", 1)
	kept := syntheticFilm{channel.fileIDs()[0], 101, episodeSize}
	s.call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.id)}, nil)
	s.waitStored(episodeSize)
	s.playAt(current.url, s.sendVideo("Before.mkv", episodeSize))
	channel.setBot(map[string]any{"role": "none"})
	channel.waitFor("no_access", 1)

	s.node.stop()
	s.before = ":"
	s.startLeader()
	s.waitOwners(3)
	waitLastCopies := func(want int) {
		wait.Until(t, fmt.Sprint("the library has ", want, " last copies"), func() bool {
			var copies struct{ Files int }
			s.call(http.MethodGet, "/api/last-copies", nil, &copies)
			return copies.Files == want
		})
	}
	s.waitStored(episodeSize)
	waitLastCopies(1)
	s.call(http.MethodPost, "/api/last-copies/send", nil, nil)
	waitLastCopies(0)
	s.playAt(older.url, kept)
	s.playAt(older.url, s.sendVideo("After.mkv", episodeSize))
}
