package simulated_test

import (
	"fmt"
	"path"
	"strings"
)

// stremioOffersTheSeenFilmsAndNothingElse: the add-on offers the child and a member exactly the films and episodes that they
// may open. Their keys open no other file but subtitles. The promise is checked at every third step.
func stremioOffersTheSeenFilmsAndNothingElse(h *household) {
	if h.step%3 != 0 {
		return
	}
	h.checkAddOn("the child", h.childsKey, h.forChild)
	h.checkAddOn("the member", h.membersKey, func(f *lifeFile) verdict {
		if h.sees(h.adults[1-childsParent], f) {
			return mustOpen
		}
		return mustNotOpen
	})
}

func (h *household) checkAddOn(who, key string, allowed func(*lifeFile) verdict) {
	base := "/stremio/" + key
	offered := h.offeredByAddOn(base)
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists }) {
		want := allowed(f)
		if !f.video || f.work == 0 {
			want = mustNotOpen
		} else if !f.isMain() && want == mustOpen { // it is an extra, or an episode without a number
			want = mayOpen
		}
		switch url := offered[fmt.Sprint(f.id)]; {
		case url != "" && want == mustNotOpen, url == "" && want == mustOpen:
			h.t.Errorf("Stremio offers %s %v: %v, want %v", who, f, url != "", url == "")
		case !h.isDue(who+" in Stremio", f, url != ""), strings.HasSuffix(f.name, ".srt"):
		case url == "" && f.replaced && f.viewers != nil: // it plays to its end, in each app of a viewer
		case url == "":
			if status, _ := h.request("", "HEAD", fmt.Sprintf("%s/video/%d/a", base, f.id), nil); status != 404 {
				h.t.Errorf("Stremio does not offer %s %v, but its address has the status %d", who, f, status)
			}
		case h.mustPlay(f):
			if status, body := h.request("", "GET", h.pathIn(url), nil); string(body) != string(f.bytes) {
				h.t.Errorf("in Stremio, %s does not get the original's bytes of %v: status %d: %.100q", who, f, status, body)
			}
		}
	}
}

// offeredByAddOn goes through both catalogs, and returns the URLs of all streams by the ids of their files.
func (h *household) offeredByAddOn(base string) map[string]string {
	type item struct{ ID string }
	get := func(path string) (out struct {
		Metas   []item
		Meta    struct{ Videos []item }
		Streams []struct{ URL string }
	}) {
		h.call("", "GET", base+path+".json", nil, &out)
		return out
	}
	var playable []string
	for _, film := range get("/catalog/movie/films").Metas {
		playable = append(playable, "movie/"+film.ID)
	}
	for _, series := range get("/catalog/series/series").Metas {
		for _, episode := range get("/meta/series/" + series.ID).Meta.Videos {
			playable = append(playable, "series/"+episode.ID)
		}
	}
	urls := map[string]string{}
	for _, id := range playable {
		for _, s := range get("/stream/" + id).Streams {
			urls[path.Base(path.Dir(s.URL))] = s.URL
		}
	}
	return urls
}
