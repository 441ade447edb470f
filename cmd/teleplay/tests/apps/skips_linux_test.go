package apps_test

import (
	"fmt"
	"io"
	"math"
	"net/http"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/testkit/episodes"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Only the follower has ffmpeg. In the long variant, the episodes last 45 minutes.
func TestViewerOfEpisodeOneCanSkipInEpisodeTwo(t *testing.T) {
	t.Parallel()
	length, coldOpen, rate := 90.0, 6.0, "96000"
	if needs.LongVariant() {
		length, coldOpen, rate = 45*60, 150, "8000"
	}
	needs.Program(t, "ffmpeg")
	s := proctest.NewHomeSite(t, ":", 0, "JELLYFIN_APPS=on")
	s.Settings = append(s.Settings, "FFMPEG_PATH=")
	s.Join(":")
	s.WaitOwners(2)
	p := hlsPlayer{s.Fixture, s.URL + "/api/"}
	var films []proctest.SyntheticFilm
	for n := uint64(1); n <= 3; n++ {
		name, story, start := fmt.Sprintf("Show S01E%02d.mkv", n), episodes.Speech(n, length-30), coldOpen*float64(n)
		sound := slices.Concat(story.Cut(0, start), episodes.Music(1, 15), story.Cut(start, length-30), episodes.Music(2, 15))
		path := episodes.Film(t, name, "-c:a pcm_s16le -ar "+rate, sound)
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		id, err := s.SendFile(t.Context(), map[string]any{"media": map[string]any{"kind": "video", "file_name": name, "source": map[string]any{"path": path}}})
		if err != nil {
			t.Fatal(err)
		}
		films = append(films, proctest.SyntheticFilm{ID: id, Size: info.Size()})
		wait.Until(t, "the jobs have read "+name, func() bool {
			resp, _, err := p.request(t.Context(), http.MethodGet, "thumbnail/"+id)
			return err == nil && resp.StatusCode == http.StatusOK
		})
	}
	skipsOf := func(film proctest.SyntheticFilm) []skips.Skip {
		var tracks struct{ Skips []skips.Skip }
		s.Call(http.MethodGet, "/api/files/"+film.ID+"/tracks", nil, &tracks)
		return tracks.Skips
	}

	began := time.Now()
	wait.Until(t, "episode 2 is filled", func() bool {
		var file struct {
			AtHome bool `json:"at_home"`
		}
		s.Call(http.MethodPut, "/api/files/"+films[0].ID+"/progress",
			map[string]any{"position": min(20, int(time.Since(began).Seconds())), "duration": length}, nil)
		s.Call(http.MethodGet, "/api/files/"+films[1].ID, nil, &file)
		return file.AtHome
	})
	filled := time.Now()
	wait.Until(t, "episode 2 has an intro and credits", func() bool { return len(skipsOf(films[1])) == 2 })
	t.Logf("the skips came %v after the bytes", time.Since(filled))
	found := skipsOf(films[1])
	if math.Abs(found[0].Start-2*coldOpen) > 1 || math.Abs(found[0].End-2*coldOpen-15) > 1 || math.Abs(found[1].Start-length+15) > 2 {
		t.Errorf("episode 2 has %v", found)
	}

	a := newJellyfinApp(s.Fixture, s.URL, "Android TV", quotedHeader)
	a.quickConnect()
	var segments struct {
		Items []struct {
			Type     string
			EndTicks float64
		}
	}
	second := a.want("/Items?includeItemTypes=Episode&recursive=true", "S1E1", "S1E2", "S1E3")[1]
	a.ask("/MediaSegments/"+second.ID+"?includeSegmentTypes=Intro", "", &segments)
	if got := segments.Items; len(got) != 1 || got[0].Type != "Intro" || math.Abs(got[0].EndTicks/1e7-found[0].End) > 0.01 {
		t.Errorf("Jellyfin's apps get %v", got)
	}

	// A download brings most of episode 3 home, so the finder reads up to its missing credits.
	s.WaitAtHome(films[0])
	before := s.Fetched(t.Context())
	wanted := films[2].Size * 2 / 3 >> 20 << 20
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.URL+"/api/stream/"+films[2].ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header = http.Header{"Authorization": {"Bearer " + s.Token}, "Range": {fmt.Sprint("bytes=0-", wanted-1)}}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if n, err := io.Copy(io.Discard, resp.Body); n != wanted {
		t.Fatalf("the range has %d bytes: %v", n, err)
	}
	wait.Until(t, "episode 3 has an intro", func() bool { return len(skipsOf(films[2])) > 0 })
	var additional int64
	for _, r := range s.Fetched(t.Context())[len(before):] {
		if r.Offset >= wanted {
			additional += r.Limit
		}
	}
	if found := skipsOf(films[2]); additional != 0 || len(found) != 1 {
		t.Errorf("Telegram has sent %d bytes beyond the range, and episode 3 has %v", additional, found)
	}
}
