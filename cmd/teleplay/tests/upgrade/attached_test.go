package upgrade_test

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

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testUpgradeWithAttachedFiles asks a follower that knows no addresses for attached files in each way. It has a bot and owns
// chunks, and the storage channel has another film with the same message id and size. A current follower is asked too.
func testUpgradeWithAttachedFiles(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, ":", 1, "JELLYFIN_APPS=on")
	older, current := s.Join(old.instead(t)), s.Join(":")
	s.WaitOwners(3)
	stored := s.SendVideo("Stored.mkv", proctest.EpisodeSize)
	channel := proctest.NewScannedChannel(s.Fixture, "Films")
	channel.Post(false, proctest.EpisodePost("Single.mkv", 101), proctest.EpisodePost("Joined.mkv.001", 102))
	channel.Post(false,
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "Joined.mkv.002", "source": map[string]any{"seed": 103, "size": 777}}})
	channel.Attach()
	channel.WaitFor("ready", 2)
	channel.FileIDs()
	s.PlayAt(older.URL, stored)

	password := s.WatchPassword()
	var app struct{ AccessToken string }
	s.Call(http.MethodPost, "/jellyfin/Users/AuthenticateByName", map[string]any{"Username": "me", "Pw": password}, &app)
	for name, film := range map[string][]byte{"Single": proctest.EpisodeBytes(101), "Joined": proctest.EpisodeBytes(102, 103)[:proctest.EpisodeSize+777]} {
		id := s.Files[demo.Fold(name+".mkv")]
		s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(id)}, nil)
		var link struct{ URL string }
		s.Call(http.MethodPost, "/api/links", map[string]any{"file_id": json.Number(id)}, &link)
		var found struct{ Items []struct{ ID string } }
		_, body := s.GetWith(s.URL + "/jellyfin/Items?recursive=true&searchTerm=" + name + "&api_key=" + app.AccessToken)
		if json.Unmarshal(body, &found) != nil || len(found.Items) == 0 {
			t.Fatalf("Jellyfin's search for %s gives %s", name, body)
		}
		for way, request := range map[string][]string{
			"ticket":   {s.TicketPath(id)},
			"token":    {"/api/download/" + id, "Authorization", "Bearer " + s.Token},
			"link":     {strings.TrimPrefix(link.URL, s.URL)},
			"WebDAV":   {"/dav/Films/" + name + ".mkv", "Authorization", "Basic " + base64.StdEncoding.EncodeToString([]byte("me:"+password))},
			"Jellyfin": {"/jellyfin/Videos/" + found.Items[0].ID + "/stream?static=true&api_key=" + app.AccessToken},
		} {
			for _, n := range []*proctest.HomeNode{older, current} {
				if res, body := s.GetWith(n.URL+request[0], request[1:]...); !bytes.Equal(body, film) {
					t.Errorf("%s by %s at %s: wrong bytes; HTTP status %d", name, way, n.Name, res.StatusCode)
				}
				if res, body := s.GetWith(n.URL+request[0], append(request[1:], "Range", "bytes=-1000")...); !bytes.Equal(body, film[len(film)-1000:]) {
					t.Errorf("the end of %s by %s at %s: wrong bytes; HTTP status %d", name, way, n.Name, res.StatusCode)
				}
			}
		}
		res, body := s.GetWith(older.URL+"/api/archive?file_ids="+id, "Authorization", "Bearer "+s.Token)
		archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
		if err == nil {
			body, err = fs.ReadFile(archive, archive.File[0].Name)
		}
		if err != nil || !bytes.Equal(body, film) {
			t.Errorf("%s in a ZIP file has wrong bytes; HTTP status %d, error %v", name, res.StatusCode, err)
		}
	}

	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(stored.ID)}, nil)
	s.WaitStored(3*proctest.EpisodeSize + 777)
	s.SetTelegram(false)
	s.PlayAt(older.URL, stored)
	s.PlayAt(older.URL, proctest.SyntheticFilm{ID: s.Files["single.mkv"], Seed: 101, Size: proctest.EpisodeSize})
}

// testUpgradeWithALostChannel upgrades only the leader, after a kept film has lost its attached channel.
func testUpgradeWithALostChannel(t *testing.T, old release) {
	s := proctest.NewHomeSite(t, old.instead(t), 1)
	older, current := s.Join(old.instead(t)), s.Join(":")
	s.WaitOwners(3)
	channel := proctest.NewScannedChannel(s.Fixture, "Films")
	channel.Post(false, proctest.EpisodePost("Single.mkv", 101))
	channel.Attach()
	channel.WaitFor("ready", 1)
	kept := proctest.SyntheticFilm{ID: channel.FileIDs()[0], Seed: 101, Size: proctest.EpisodeSize}
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID)}, nil)
	s.WaitStored(proctest.EpisodeSize)
	s.PlayAt(current.URL, s.SendVideo("Before.mkv", proctest.EpisodeSize))
	channel.SetBot(map[string]any{"role": "none"})
	channel.WaitFor("no_access", 1)

	s.Node.Stop()
	s.Before = ":"
	s.StartLeader()
	s.WaitOwners(3)
	waitLastCopies := func(want int) {
		wait.Until(t, fmt.Sprint("the library has ", want, " last copies"), func() bool {
			var copies struct{ Files int }
			s.Call(http.MethodGet, "/api/last-copies", nil, &copies)
			return copies.Files == want
		})
	}
	s.WaitStored(proctest.EpisodeSize)
	waitLastCopies(1)
	s.Call(http.MethodPost, "/api/last-copies/send", nil, nil)
	waitLastCopies(0)
	s.PlayAt(older.URL, kept)
	s.PlayAt(older.URL, s.SendVideo("After.mkv", proctest.EpisodeSize))
}
