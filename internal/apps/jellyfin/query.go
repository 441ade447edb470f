package jellyfin

import (
	"bytes"
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/works"
)

// listedTypes are the types that a request can name.
var listedTypes = []itemType{typeFolder, typeMovie, typeSeries, typeSeason, typeEpisode, typeArtist, typeAlbum, typeAudio, typeVideo, typePhoto, typeGenre}

// maxSearch is the length of the longest search text, in bytes.
const maxSearch = 200

// selection returns what the parameters of a list select. An unknown type selects nothing.
func (q *request) selection() (s selection, err error) {
	s = selection{recursive: q.flag("recursive", false), search: strings.TrimSpace(q.text("searchterm"))}
	if len(s.search) > maxSearch {
		return s, badRequest("A search may have at most %d bytes.", maxSearch)
	}
	if q.has("parentid") {
		parent, err := q.reader.parse(q.text("parentid"))
		if err != nil {
			return s, err
		}
		s.parent = &parent
	}
	if q.has("includeitemtypes") || q.has("mediatypes") && s.recursive {
		s.types = slices.DeleteFunc(slices.Clone(listedTypes), func(t itemType) bool { return !q.takes(t) })
	}
	s.favorites = q.flag("isfavorite", q.lists("filters", "isfavorite"))
	isMarkKey := func(key string) bool {
		return slices.Contains([]string{
			"dateplayed", "seriesdateplayed", "playcount", "runtime", "isfavoriteorliked", "isplayed", "isunplayed",
		}, key)
	}
	s.marks = q.has("filters") || q.has("excludeitemids") || q.has("isfavorite") || q.has("isplayed") ||
		slices.ContainsFunc(q.words("sortby"), isMarkKey)
	return s, nil
}

// takes reports whether the parameters about types allow a type.
func (q *request) takes(t itemType) bool {
	return (!q.has("includeitemtypes") || q.lists("includeitemtypes", string(t))) && !q.lists("excludeitemtypes", string(t)) &&
		(!q.has("mediatypes") || q.lists("mediatypes", t.mediaType()))
}

// filter removes the entries that the parameters of a list leave out.
func (q *request) filter(ctx context.Context, all []entry) ([]entry, error) {
	conditions, err := q.markConditions(ctx)
	types := slices.DeleteFunc(append(slices.Clone(listedTypes), typeCollection), func(t itemType) bool { return !q.takes(t) })
	conditions = append(append(conditions, q.workConditions()...), func(e entry) bool { return slices.Contains(types, e.kind) })
	if excluded := q.reader.parseAll(q.words("excludeitemids")); excluded != nil {
		conditions = append(conditions, func(e entry) bool { return !slices.Contains(excluded, e.item) })
	}
	for name, matches := range map[string]func(key, letters string) bool{
		"namestartswith":          strings.HasPrefix,
		"namestartswithorgreater": func(key, letters string) bool { return key >= letters },
		"namelessthan":            func(key, letters string) bool { return key < letters },
	} {
		if q.has(name) {
			letters := works.Key(q.text(name))
			conditions = append(conditions, func(e entry) bool { return matches(works.Key(e.name), letters) })
		}
	}
	return slices.DeleteFunc(all, func(e entry) bool {
		return slices.ContainsFunc(conditions, func(holds condition) bool { return !holds(e) })
	}), err
}

type condition func(entry) bool

func (q *request) markConditions(ctx context.Context) (all []condition, err error) {
	for _, mark := range []struct {
		name, opposite string
		has            condition
	}{
		{"isfavorite", "", func(e entry) bool { return e.favorite }},
		{"isplayed", "isunplayed", func(e entry) bool { return e.watched }},
		{"isfolder", "isnotfolder", entry.isFolder},
		{"ismissing", "", func(entry) bool { return false }},
	} {
		if wanted := q.flag(mark.name, !q.lists("filters", mark.opposite)); q.has(mark.name) || q.lists("filters", mark.name) || !wanted {
			all = append(all, func(e entry) bool { return mark.has(e) == wanted })
		}
	}
	if q.lists("filters", "isfavoriteorlikes") || q.lists("filters", "likes") {
		all = append(all, func(e entry) bool { return e.favorite })
	}
	if q.lists("filters", "isresumable") {
		var started []entry
		started, err = q.reader.started(ctx)
		all = append(all, func(e entry) bool {
			return slices.ContainsFunc(started, func(s entry) bool { return slices.Contains(e.files, s.item.Object) })
		})
	}
	return all, err
}

// workConditions are about the work to which an entry belongs.
func (q *request) workConditions() (all []condition) {
	add := func(names string, matches func(e entry, it access.Item) bool) {
		for name := range strings.FieldsSeq(names) {
			if q.has(name) {
				items := q.reader.parseAll(q.words(name))
				all = append(all, func(e entry) bool {
					return e.work != nil && slices.ContainsFunc(items, func(it access.Item) bool { return matches(e, it) })
				})
			}
		}
	}
	add("albumids", func(e entry, it access.Item) bool { return workItem(e.work.ID) == it })
	add("artistids albumartistids", func(e entry, it access.Item) bool { return namedItem(kindArtist, e.work.Artist) == it })
	add("genreids", entry.hasGenre)
	add("contributingartistids personids person studioids studios tags", func(entry, access.Item) bool { return false }) // TelePlay knows none of them
	if genres := q.words("genres"); genres != nil {
		all = append(all, func(e entry) bool {
			return e.work != nil && slices.ContainsFunc(e.work.Genres, func(name string) bool { return slices.Contains(genres, strings.ToLower(name)) })
		})
	}
	if years := q.words("years"); years != nil {
		all = append(all, func(e entry) bool { return e.work != nil && slices.Contains(years, strconv.Itoa(e.work.Year)) })
	}
	return all
}

// sortValue is the value of an entry for one sort key: a number or a text.
type sortValue struct {
	number int64
	text   string
}

func flagValue(set bool) sortValue {
	if set {
		return sortValue{number: 1}
	}
	return sortValue{}
}

// sortValueOf returns the same value for all entries if the key is unknown.
func sortValueOf(key string, e entry) sortValue {
	w := cmp.Or(e.work, &works.Work{})
	switch key {
	case "sortname":
		if e.work != nil && (e.kind == typeSeason || e.kind == typeEpisode || e.kind == typeAudio) { // they keep their order in their work
			return sortValue{text: w.Title}
		}
		return sortValue{text: e.name}
	case "name":
		return sortValue{text: e.name}
	case "album", "seriessortname":
		return sortValue{text: w.Title}
	case "artist", "albumartist":
		return sortValue{text: w.Artist}
	case "datecreated", "datelastcontentadded":
		return sortValue{number: e.added.UnixMilli()}
	case "dateplayed", "seriesdateplayed":
		return sortValue{number: e.played.UnixMilli()}
	case "premieredate", "productionyear":
		return sortValue{number: int64(w.Year)}
	case "runtime":
		return sortValue{number: ticks(e.duration)}
	case "parentindexnumber":
		return sortValue{number: int64(e.season)}
	case "indexnumber":
		return sortValue{number: int64(e.number)}
	case "playcount", "isplayed":
		return flagValue(e.watched)
	case "isunplayed":
		return flagValue(!e.watched)
	case "isfolder":
		return flagValue(!e.isFolder())
	case "isfavoriteorliked":
		return flagValue(!e.favorite)
	case "random":
		return sortValue{number: rand.Int64()}
	}
	return sortValue{}
}

// maxSortKeys is how many keys count; apps send up to four.
const maxSortKeys = 6

// sortEntries sorts by keys, each with its order or else with the first one. Equal entries keep their order, or
// reverse it if the first key descends.
func sortEntries(all []entry, keys, orders []string) []entry {
	if len(keys) == 0 {
		return all
	}
	descends := func(key int) bool {
		if key >= len(orders) {
			key = 0
		}
		return len(orders) > 0 && orders[key] == "descending"
	}
	if descends(0) {
		slices.Reverse(all)
	}
	type row struct {
		at     int
		number int64
		text   []byte
	}
	collator, buffer := collate.New(language.Und, collate.Loose, collate.Numeric), new(collate.Buffer)
	rows := make([]row, len(all))
	for i := range rows {
		rows[i].at = i
	}
	for k, key := range slices.Backward(keys[:min(len(keys), maxSortKeys)]) {
		buffer.Reset()
		for i, r := range rows {
			value := sortValueOf(key, all[r.at])
			rows[i] = row{r.at, value.number, collator.KeyFromString(buffer, value.text)}
		}
		slices.SortStableFunc(rows, func(a, b row) int {
			if descends(k) {
				a, b = b, a
			}
			return cmp.Or(cmp.Compare(a.number, b.number), bytes.Compare(a.text, b.text))
		})
	}
	return mapped(rows, func(r row) entry { return all[r.at] })
}
