package items

import (
	"slices"
	"strings"
)

// MaxMix is the number of songs in the longest mix.
const MaxMix = 200

// Mix returns a random list of songs that go with some chosen ones, which are named by their files. find lists the music that
// the viewer sees. The mix begins with a chosen song, and these alternate with others of their albums, artists and genres.
// Any music fills the rest only if the chosen songs have no genre. A mix has no audiobooks, and no song twice.
func Mix(chosen []int32, limit int, find func(Query) (Page, error)) (mix []*Entry, err error) {
	limit = min(limit, MaxMix)
	pick := func(wanted func(*Entry) bool) []*Entry {
		var page Page
		if err == nil {
			isMusic := func(e *Entry) bool { return !e.Book && e.Work != nil }
			page, err = find(Query{Types: Song, Conditions: []func(*Entry) bool{isMusic, wanted}, Orders: []Order{{Key: AtRandom}}, Limit: limit})
		}
		return page.Entries
	}
	files := map[int32]bool{}
	for _, id := range chosen {
		files[id] = true
	}
	isChosen := func(e *Entry) bool { return slices.ContainsFunc(e.Files, func(id int32) bool { return files[id] }) }
	own := pick(isChosen)
	if len(own) == 0 {
		return nil, err
	}
	t := tasteOf(own)
	related := pick(func(e *Entry) bool { return t.likes(e.Work) && !isChosen(e) })
	for i := range limit {
		for _, list := range [][]*Entry{own, related} {
			if i < len(list) {
				mix = append(mix, list[i])
			}
		}
	}
	if len(mix) < limit && len(t.genres) == 0 {
		mix = append(mix, pick(func(e *Entry) bool { return !t.likes(e.Work) })...)
	}
	return mix[:min(len(mix), limit)], err
}

// taste has what some songs belong to.
type taste struct {
	albums          map[int32]bool // also has the earlier results of likes
	artists, genres map[string]bool
}

func tasteOf(songs []*Entry) taste {
	t := taste{map[int32]bool{}, map[string]bool{}, map[string]bool{}}
	for _, e := range songs {
		t.albums[e.Work.ID], t.artists[e.Work.Artist.key] = true, e.Work.Artist.Text != ""
		for _, name := range e.Work.Genres {
			t.genres[strings.ToLower(name)] = true
		}
	}
	return t
}

func (t taste) likes(w *Work) bool {
	liked, known := t.albums[w.ID]
	if !known {
		liked = t.artists[w.Artist.key] || slices.ContainsFunc(w.Genres, func(name string) bool { return t.genres[strings.ToLower(name)] })
		t.albums[w.ID] = liked
	}
	return liked
}
