package jellyfin

import (
	"context"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// maxSearch is the length of the longest search text, in bytes.
const maxSearch = 200

// maxResumable is how many titles the filter IsResumable finds. Programs that copy a history need all of them.
const maxResumable = 2000

// selection says where a list looks for its items.
type selection struct {
	parent     *access.Item // nil = the whole library
	recursive  bool
	namesTypes bool // false = the list has the types that its parent has
	types      items.Type
	search     string
}

func (q *request) selection() (s selection, err error) {
	s = selection{recursive: q.flag("recursive", false), types: q.types(), search: strings.TrimSpace(q.text("searchterm"))}
	if len(s.search) > maxSearch {
		return s, badRequest("A search may have at most %d bytes.", maxSearch)
	}
	s.namesTypes = q.has("includeitemtypes") || (q.has("mediatypes") && s.recursive)
	s.parent, err = q.parent()
	return s, err
}

// parent returns the item of the parameter ParentId, or nil.
func (q *request) parent() (*access.Item, error) {
	if !q.has("parentid") {
		return nil, nil
	}
	parent, err := q.reader.parse(q.text("parentid"))
	if err != nil || parent == rootItem {
		return nil, err
	}
	return &parent, nil
}

// types returns the types that the parameters allow. An unknown type allows nothing.
func (q *request) types() (all items.Type) {
	included, excluded, media := q.names("includeitemtypes"), q.names("excludeitemtypes"), q.names("mediatypes")
	for name, t := range libraryTypes {
		if (included == nil || included(string(name))) && (excluded == nil || !excluded(string(name))) && (media == nil || media(name.mediaType())) {
			all |= t
		}
	}
	return all | q.playlistTypes()
}

// find returns the page of a query among the items of a selection.
func (r reader) find(ctx context.Context, s selection, q items.Query) (items.Page, error) {
	from := items.Source{Search: s.search}
	q.Types &= s.types
	switch p := s.parent; {
	case p == nil:
	case *p == collectionItem(""):
		from.Folder = new(int32)
	case *p == boxSetsView:
		q.Types, s.namesTypes = q.Types&items.Collection, true
	case *p == playlistsView:
		q.Types, s.namesTypes = q.Types&items.Playlist, true
	case p.Kind == kindPlaylist:
		return r.findInPlaylist(ctx, s, q)
	case p.Kind == kindBoxSet:
		if err := r.requireBoxSet(ctx, &q, p.Object); err != nil {
			return items.Page{}, err
		}
	case p.Kind == kindPerson:
		if err := r.requirePeople(ctx, &q, *p); err != nil {
			return items.Page{}, err
		}
	case p.Kind == kindFolder:
		from.Folder = &p.Object
	case p.Kind == kindCollection:
		from.Kind = collections[p.Object].kind
	case p.Kind == kindArtist:
		from.Kind, q.WorkConditions = teleplay.WorkAlbum, append(q.WorkConditions, hasArtist(*p))
	case p.Kind == kindGenre:
		q.WorkConditions = append(q.WorkConditions, hasGenre(*p))
	case p.Kind == kindYear:
		q.WorkConditions = append(q.WorkConditions, func(w *items.Work) bool { return w.Year == int(p.Object) })
	case p.Kind == kindWork, p.Kind == kindSeason:
		children, err := r.childEntries(ctx, *p, s)
		if err != nil {
			return items.Page{}, err
		}
		return r.findAmong(ctx, children, q)
	default:
		return items.Page{}, nil
	}
	switch {
	case from.Folder != nil:
		from.Recursive = s.search != "" || (s.recursive && !(s.namesTypes && s.types.Has(items.Folder)))
		from.Photos = s.namesTypes && !s.types.Has(items.Film|items.Episode|items.Song)
	case s.namesTypes:
	case s.recursive:
		q.Types &= items.Film | items.Series | items.Season | items.Episode | items.Album | items.Song
	default:
		q.Types &= items.Film | items.Series | items.Album
	}
	return r.findWithSets(ctx, from, q)
}

// findAmong applies a query to a short list.
func (r reader) findAmong(ctx context.Context, all []entry, q items.Query) (items.Page, error) {
	if !q.NeedsWorks() && q.Features == nil {
		return pageOf(all, q), nil
	}
	return r.view.Items(ctx, items.Source{Only: slicesx.Map(all, entry.listed)}, q)
}

// pageOf is findAmong for a query that depends only on the entries themselves.
func pageOf(all []entry, q items.Query) items.Page {
	s := items.NewSelector(q)
	for _, e := range all {
		s.Add(e.listed())
	}
	return s.Page()
}

// unfiltered returns the query for StartIndex and Limit alone.
func (q *request) unfiltered() items.Query {
	q.isList = true
	return items.Query{Types: ^items.Type(0), Offset: q.count("startindex", 0), Limit: q.count("limit", math.MaxInt32)}
}

// query translates the parameters that filter, sort and page a list.
func (q *request) query(ctx context.Context) (items.Query, error) {
	out, err := q.filter(ctx)
	out.Orders = q.orders()
	return out, err
}

// filter is query for a list that has an order of its own.
func (q *request) filter(ctx context.Context) (items.Query, error) {
	out := q.unfiltered()
	out.Types, out.WorkConditions = q.types(), q.workConditions()
	q.noteUnknownWords()
	q.addRatings(&out)
	q.addFeatures(&out)
	q.addNumbers(&out)
	q.addMarks(&out)
	if err := q.addPeople(ctx, &out); err != nil {
		return out, err
	}
	if excluded := q.reader.parseAll(q.words("excludeitemids")); excluded != nil {
		out.Files = slicesx.Map(excluded, func(it access.Item) int32 { return it.Object })
		out.Conditions = append(out.Conditions, func(e *items.Entry) bool { return !slices.Contains(excluded, itemOf(e)) })
	}
	for name, matches := range map[string]func(key, letters string) bool{
		"namestartswith":          strings.HasPrefix,
		"namestartswithorgreater": func(key, letters string) bool { return key >= letters },
		"namelessthan":            func(key, letters string) bool { return key < letters },
	} {
		if q.has(name) {
			letters := works.Key(q.text(name))
			out.Conditions = append(out.Conditions, func(e *items.Entry) bool { return matches(works.Key(e.Type.SortText(e.Name.Text)), letters) })
		}
	}
	if !q.lists("filters", "isresumable") {
		return out, nil
	}
	started, err := q.reader.view.Started(ctx, maxResumable)
	resumable := map[int32]bool{}
	for _, f := range started {
		if f.Progress != nil && f.Progress.Start > 0 {
			resumable[f.ID], out.Files = true, append(out.Files, f.ID)
		}
	}
	out.Conditions = append(out.Conditions, func(e *items.Entry) bool {
		return slices.ContainsFunc(e.Files, func(id int32) bool { return resumable[id] })
	})
	return out, err
}

func (q *request) addMarks(out *items.Query) {
	out.Favorite, out.Watched = q.wantedMark("isfavorite", ""), q.wantedMark("isplayed", "isunplayed")
	if folder := q.wantedMark("isfolder", "isnotfolder"); folder != nil && *folder {
		out.Types &= items.Groups
	} else if folder != nil {
		out.Types &^= items.Groups
	}
	if missing := q.wantedMark("ismissing", ""); q.wantsNoFiles() || (missing != nil && *missing) {
		out.Types = 0
	}
	if q.lists("filters", "isfavoriteorlikes") || q.lists("filters", "likes") {
		if out.Favorite != nil && !*out.Favorite {
			out.Types = 0
		}
		out.Favorite = new(true)
	}
}

// wantedMark returns the value that a parameter or one of two filters asks for, or nil.
func (q *request) wantedMark(name, opposite string) *bool {
	if wanted := q.flag(name, !q.lists("filters", opposite)); q.has(name) || q.lists("filters", name) || !wanted {
		return &wanted
	}
	return nil
}

type workCondition = func(*items.Work) bool

func (q *request) workConditions() (all []workCondition) {
	add := func(names string, condition func(...access.Item) workCondition) {
		for name := range strings.FieldsSeq(names) {
			if q.has(name) {
				all = append(all, condition(q.reader.parseAll(q.words(name))...))
			}
		}
	}
	add("albumids", isWork)
	add("artistids albumartistids", hasArtist)
	add("genreids", hasGenre)
	add("excludeartistids", func(excluded ...access.Item) workCondition {
		isExcluded := hasArtist(excluded...)
		return func(w *items.Work) bool { return !isExcluded(w) }
	})
	for name := range strings.FieldsSeq("contributingartistids studioids studios tags") { // no item has them
		if q.has(name) {
			all = append(all, isWork())
			q.noteUnsupported(name)
		}
	}
	if isWanted := q.names("artists"); isWanted != nil {
		all = append(all, func(w *items.Work) bool { return isWanted(w.Artist.Text) })
	}
	if isWanted := q.names("albums"); isWanted != nil {
		all = append(all, func(w *items.Work) bool { return w.Kind == teleplay.WorkAlbum && isWanted(w.Title.Text) })
	}
	if isWanted := q.names("genres"); isWanted != nil {
		all = append(all, func(w *items.Work) bool { return slices.ContainsFunc(w.Genres, isWanted) })
	}
	if years := q.words("years"); years != nil {
		all = append(all, func(w *items.Work) bool { return slices.Contains(years, strconv.Itoa(w.Year)) })
	}
	return all
}

func isWork(wanted ...access.Item) workCondition {
	return func(w *items.Work) bool { return slices.Contains(wanted, workItem(w.ID)) }
}

func hasArtist(wanted ...access.Item) workCondition {
	isWanted := remembered(func(name string) bool { return slices.Contains(wanted, namedItem(kindArtist, name)) })
	return func(w *items.Work) bool { return isWanted(w.Artist.Text) }
}

func hasGenre(wanted ...access.Item) workCondition {
	isWanted := remembered(func(name string) bool { return slices.Contains(wanted, namedItem(kindGenre, name)) })
	return func(w *items.Work) bool { return slices.ContainsFunc(w.Genres, isWanted) }
}

// remembered returns a function that calls test only once for each name.
func remembered(test func(string) bool) func(string) bool {
	results := map[string]bool{}
	return func(name string) bool {
		result, known := results[name]
		if !known {
			result = test(name)
			results[name] = result
		}
		return result
	}
}

var sortKeys = map[string]items.Key{
	"sortname": items.ByNameOrWork, "name": items.ByName,
	"album": items.ByWork, "seriessortname": items.ByWork,
	"artist": items.ByArtist, "albumartist": items.ByArtist,
	"datecreated": items.ByAdded, "datelastcontentadded": items.ByAdded,
	"dateplayed": items.ByPlayed, "seriesdateplayed": items.ByPlayed,
	"premieredate": items.ByYear, "productionyear": items.ByYear,
	"parentindexnumber": items.BySeason, "indexnumber": items.ByNumber,
	"playcount": items.UnwatchedFirst, "isplayed": items.UnwatchedFirst, "isunplayed": items.WatchedFirst,
	"isfolder": items.GroupsFirst, "isfavoriteorliked": items.FavoritesFirst,
	"runtime": items.ByDuration, "random": items.AtRandom,
	"officialrating": items.ByMinAge, "communityrating": items.ByAudienceRating,
	"default": items.NoKey, "airedepisodeorder": items.NoKey, // the library lists episodes as they play
}

// maxSortKeys is how many keys count; apps send up to four.
const maxSortKeys = 6

// orders gives each key its own direction, or else the first one. All items are equal by an unknown key.
func (q *request) orders() (all []items.Order) {
	keys, directions := q.words("sortby"), q.words("sortorder")
	for _, word := range directions {
		if word != "ascending" && word != "descending" {
			q.noteUnsupported("sortorder=" + word)
		}
	}
	for i, key := range keys {
		if _, known := sortKeys[key]; !known || i >= maxSortKeys {
			q.noteUnsupported("sortby=" + key)
		}
		if i >= len(directions) {
			i = 0
		}
		all = append(all, items.Order{Key: sortKeys[key], Descending: len(directions) > 0 && directions[i] == "descending"})
	}
	return all[:min(len(all), maxSortKeys)]
}
