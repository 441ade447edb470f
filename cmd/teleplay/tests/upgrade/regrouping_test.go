package upgrade_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

type groupedFile struct {
	Completed bool
	Position  float64 `json:"last_pos"`
	Work      struct {
		ID          int32
		Kind, Title string
		Episode     int
	}
}

type groupedWork struct {
	MinAge int `json:"min_age"`
	Plot   string
}

// testUpgradeRegroups upgrades a half-watched library whose names the release has misread.
func testUpgradeRegroups(t *testing.T, old release) {
	const (
		silver, golden = "@ABC_Silver.Pond.1999.HDRip.mkv", "@ABC_Golden Pond (1999) HDRip.mkv"
		first, second  = "[Grp] Wall Season 3 - 01.mkv", "[Grp] Wall Season 3 Part 2 - 01.mkv"
		season, adult  = "Fair Winds S03 1080p.mkv", "Brother (1997).mkv"
		corrected      = "Cold Quay 02E04.mkv"
	)
	s := proctest.NewHomeSite(t, old.instead(t), 1)
	channel, names := proctest.NewScannedChannel(s.Fixture, "Films"), []string{silver, golden, first, second, season, adult, corrected}
	for i, name := range names {
		post := proctest.EpisodePost(name, uint32(101+i))
		if name == adult {
			post["text"] = "Age: 18+\nPlot: He comes home."
		}
		channel.Post(false, post)
	}
	channel.Attach()
	channel.WaitFor("ready", len(names))
	channel.FileIDs()
	id := func(name string) string { return s.Files[demo.Fold(name)] }
	file := func(name string) (f groupedFile) {
		s.Call(http.MethodGet, "/api/files/"+id(name), nil, &f)
		return f
	}
	workPath := func(name string) string { return fmt.Sprint("/api/works/", file(name).Work.ID) }
	work := func(name string) (w groupedWork) {
		s.Call(http.MethodGet, workPath(name), nil, &w)
		return w
	}
	wait.Until(t, "the release has grouped the files", func() bool { return file(golden).Work.Title == "Pond" && file(corrected).Work.ID != 0 })
	to := map[string]any{"work_id": file(adult).Work.ID}
	s.Call(http.MethodPost, "/api/works/regroup", map[string]any{"file_ids": []json.Number{json.Number(id(corrected))}, "to": to}, nil)
	for name, position := range map[string]int{silver: 1200, first: 1200, season: 400} {
		s.Call(http.MethodPut, "/api/files/"+id(name)+"/progress", map[string]any{"position": position, "duration": 1200}, nil)
		s.Call(http.MethodPut, workPath(name)+"/age", map[string]any{"min_age": 16}, nil)
	}
	var list struct{ ID int32 }
	s.Call(http.MethodPost, "/api/lists", map[string]any{"name": "Next"}, &list)
	s.Call(http.MethodPost, fmt.Sprintf("/api/lists/%d/items", list.ID), map[string]any{"work_id": file(season).Work.ID}, nil)

	s.Node.Stop()
	s.Before = ":"
	s.StartLeader()
	wait.Until(t, "the posts are read again", func() bool { return file(golden).Work.Title == "Golden Pond" && work(adult).Plot != "" })
	var got []string
	for _, name := range names {
		f := file(name)
		got = append(got, fmt.Sprintf("%s %s %d, from %d, watched %v", f.Work.Kind, f.Work.Title, f.Work.Episode, work(name).MinAge, f.Completed))
	}
	check.Equal(t, got, []string{
		"film Silver Pond 0, from 16, watched true", "film Golden Pond 0, from 16, watched false",
		"series Wall 1, from 16, watched true", "series Wall 2, from 16, watched false",
		"series Fair Winds 0, from 16, watched false",
		"film Brother 0, from 18, watched false", "film Brother 0, from 18, watched false",
	})
	check.Equal(t, file(season).Position, 400.0)
	var queue json.RawMessage
	s.Call(http.MethodGet, fmt.Sprintf("/api/lists/%d/queue", list.ID), nil, &queue)
	proctest.WantText(t, string(queue), season)
}
