package api_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSubtitlesAreOfferedWithTheirLanguage(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	add := func(folder int32, path string, size int64) int32 {
		names := strings.Split(path, "/")
		for _, name := range names[:len(names)-1] {
			f, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, name, folder)
			check.OK(t, err)
			folder = f.ID
		}
		kind, _ := teleplay.KindByName(path)
		if kind == "" {
			kind = teleplay.Document
		}
		return srv.Add(srv.Ada, teleplay.File{Name: names[len(names)-1], Folder: folder, Kind: kind, Size: size}).ID
	}
	languages := func(film int32) (all []string) {
		for _, s := range apitest.Decode[[]struct{ Language string }](t,
			srv.WantStatus(200, apitest.Call{Method: "GET", Token: token, Path: fmt.Sprintf("/api/files/%d/subtitles", film)})) {
			all = append(all, s.Language)
		}
		slices.Sort(all)
		return all
	}
	for i, row := range []struct{ video, files, want string }{
		{"Film.mkv", "Subs/2_English.srt|Subtitles/Film.fr.srt|Sub/German/Film.srt", "de en fr"},
		{"Film.mkv", "Film_en.srt|Film-eng.srt|Film - English.srt|Film (English).srt|Film.en.synced.srt|Film.mkv.en.srt|English.srt", "en en en en en en en"},
		{"Film.mkv", "Film.sc.ass|Film.Deutsch.srt|Film.pl.sub|Film 2.en.srt", "de pl zh-Hans"},
		{"Film - 1080p.mkv", "Film.en.srt", "en"},
		{"Show.S01E01.1080p.WEB.mkv", "Show.S01E01.HDTV.en.srt|Subs/Show.S01E01/2_German.srt|Subtitles/Show.S01E02/2_French.srt", "de en"},
	} {
		folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, fmt.Sprint("Row ", i), 0)
		check.OK(t, err)
		film := add(folder.ID, row.video, 5)
		for path := range strings.SplitSeq(row.files, "|") {
			add(folder.ID, path, 5)
		}
		if got := strings.Join(languages(film), " "); got != row.want {
			t.Errorf("%s beside %s: got the languages %q, want %q", row.files, row.video, got, row.want)
		}
	}

	film := add(0, "Heat (1995).mkv", 5)
	add(0, "Heat (1995).en.srt", subtitle.MaxSize+1)
	offered := languages(film)
	f, err := srv.DB.File(t.Context(), srv.Ada.ID, film)
	check.OK(t, err)
	page := apitest.Decode[struct{ Notes []string }](t,
		srv.WantStatus(200, apitest.Call{Method: "GET", Token: token, Path: fmt.Sprintf("/api/works/%d", f.Work.ID)}))
	if len(offered) != 0 || len(page.Notes) != 1 || !strings.Contains(page.Notes[0], "“Heat (1995).en.srt” is not used. It is larger than 8 MiB.") {
		t.Errorf("a huge file gives the languages %q and the notes %q", offered, page.Notes)
	}
}
