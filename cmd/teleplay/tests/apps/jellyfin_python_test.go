package apps_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func testMusicAssistant(f *proctest.Fixture) {
	a := newJellyfinApp(f, f.URL, "Editor of playlists", quotedHeader)
	a.quickConnect()
	songs := a.want("/Items?recursive=true&includeItemTypes=Audio&sortBy=Name", "Audio Home Again", "Audio Up the Stairs")
	playlist := a.item("POST /Playlists?name=Backwards&ids=" + songs[0].ID + "," + songs[1].ID)
	defer a.askAll("DELETE /Items/" + playlist.ID)
	wantFromPython(f, "aiojellyfin", "music_assistant.py", map[string]string{
		"artists":              "The Oscillators",
		"albums":               "Small Steps",
		"available songs":      "Home Again, Up the Stairs",
		"albums of the artist": "Small Steps",
		"songs of the album":   "Up the Stairs, Home Again",
		"song":                 "Up the Stairs, The Oscillators, Small Steps, 12 s",
		"format":               "mp3 22050 1",
		"playlist":             "Home Again, Up the Stairs",
		"similar":              "Home Again",
		"search":               "The Oscillators | Small Steps | Home Again | Backwards",
		"cover":                "image/jpeg",
		"sound":                hashOfFirstSong(f),
	})
}

// testHomeAssistant takes jellyfin-apiclient-python from the environment of mpv-shim, which is built on it.
func testHomeAssistant(f *proctest.Fixture) {
	wantFromPython(f, "mpv-shim", "home_assistant.py", map[string]string{
		"server":      "TelePlay",
		"settings":    "usersettings",
		"sessions":    "Home Assistant on House",
		"search":      "Storm",
		"Movie":       "Harbour, Storm (video/mp4)",
		"MusicArtist": "The Oscillators",
		"MusicAlbum":  "Small Steps",
		"Audio":       "2, 3 (audio/mpeg)",
		"Series":      "Coast",
		"Season":      "1, 2",
		"Episode":     "1, 2 (video/mp4)",
		"poster":      "image/jpeg",
		"film":        "ftyp, 0 bytes missing",
		"sound":       hashOfFirstSong(f),
	})
}

func hashOfFirstSong(f *proctest.Fixture) string {
	song := proctest.ReadRepoFile(f.T, "cmd/teleplay/internal/demo/sample/Music/The Oscillators/Small Steps (2024)/02 - Up the Stairs.mp3")
	return fmt.Sprintf("%x", sha256.Sum256([]byte(song)))
}

func wantFromPython(f *proctest.Fixture, venv, script string, want map[string]string) {
	f.T.Helper()
	out := runClient(f.T, "", "", proctest.Root+"/.venv/"+venv+"/bin/python", "testdata/jellyfin/"+script, f.URL+"/jellyfin", f.WatchPassword())
	var got map[string]string
	if err := json.Unmarshal(out, &got); err != nil {
		f.T.Fatalf("%v: %s", err, out)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.T.Errorf("%s has found (-want +got):\n%s", script, diff)
	}
}
