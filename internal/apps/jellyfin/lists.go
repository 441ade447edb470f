package jellyfin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// page is a part of a list of items.
type page struct {
	TotalRecordCount int
	StartIndex       int
	Items            []item
}

// itemsAtOnce is how many items are described together. A longer page is sent in pieces, so that it needs no more memory.
const itemsAtOnce = 250

// send describes the entries of a page.
func (q *request) send(ctx context.Context, found items.Page, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	r, sources, start := q.reader, q.wantsSources(), q.count("startindex", 0)
	unsent, separator := slicesx.Map(found.Entries, itemOf), ""
	if len(unsent) <= itemsAtOnce || q.invalid != nil {
		described, err := r.describe(ctx, sources, unsent[:min(len(unsent), itemsAtOnce)]...)
		return page{found.Total, start, described}, err
	}
	head := fmt.Appendf(nil, `{"TotalRecordCount":%d,"StartIndex":%d,"Items":[`, found.Total, start)
	d, loaded := describer{reader: r}, 0 // loaded counts the unsent items that d can describe
	return sent{}, q.SendPieces(jsonType, func(ctx context.Context) (piece []byte, err error) {
		if len(unsent) == 0 {
			return []byte("]}"), io.EOF
		}
		if loaded == 0 {
			d, loaded = describer{reader: r}, loadedTogether(found.Entries[len(found.Entries)-len(unsent):])
			if err := d.load(ctx, unsent[:loaded]); err != nil {
				return nil, err
			}
		}
		n := min(loaded, itemsAtOnce)
		described, err := d.describeLoaded(ctx, sources, unsent[:n])
		piece, head, unsent, loaded = head, nil, unsent[n:], loaded-n
		for _, it := range described {
			b, failed := json.Marshal(it)
			piece, separator, err = append(append(piece, separator...), b...), ",", cmp.Or(err, failed)
		}
		return piece, err
	})
}

// loadedTogether returns how many entries to load next: one piece, and the entries of its last work that follow. Each load reads a whole series.
func loadedTogether(entries []*items.Entry) int {
	n := min(len(entries), itemsAtOnce)
	for n < len(entries) && entries[n].Work != nil && entries[n-1].Work != nil && entries[n].Work.ID == entries[n-1].Work.ID {
		n++
	}
	return n
}

// page returns the entries that StartIndex and Limit select.
func (q *request) page(ctx context.Context, all []entry) (any, error) {
	return q.send(ctx, pageOf(all, q.unfiltered()), nil)
}

func entriesOf(described []item) []entry {
	return slicesx.Map(described, func(it item) entry { return it.entry })
}

func (q *request) wantsSources() bool {
	return q.lists("fields", "MediaSources") || q.lists("fields", "MediaStreams")
}

// list filters and sorts entries, and returns their page.
func (q *request) list(ctx context.Context, all []entry, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	query, err := q.query(ctx)
	if err != nil {
		return nil, err
	}
	found, err := q.reader.findAmong(ctx, all, query)
	return q.send(ctx, found, err)
}

// collectionEntries returns the collections in which the viewer sees something, and always that of the folders.
func (r reader) collectionEntries(ctx context.Context) (all []entry, err error) {
	for _, c := range collections[:boxSetsView.Object] {
		if c.kind != "" {
			first, err := r.view.Works().List(ctx, works.Query{Kind: c.kind, Limit: 1})
			if err != nil {
				return nil, err
			} else if len(first.Works) == 0 {
				continue
			}
		}
		all = append(all, entry{item: collectionItem(c.kind), kind: typeCollection, name: c.name})
	}
	ofSets, err := r.setViews(ctx)
	return append(all, ofSets...), err
}

func listCollections(ctx context.Context, q *request) (any, error) {
	all, err := q.reader.collectionEntries(ctx)
	if err != nil {
		return nil, err
	}
	return q.page(ctx, all)
}

func virtualFolders(ctx context.Context, q *request) (any, error) {
	all, err := q.reader.collectionEntries(ctx)
	all = slices.DeleteFunc(all, func(e entry) bool { return e.item == playlistsView }) // the model has no such type
	return slicesx.Map(all, func(e entry) object {
		return object{
			"Name":           e.name,
			"ItemId":         q.reader.id(e.item),
			"CollectionType": collections[e.item.Object].collectionType,
			"Locations":      []string{"/" + e.name},
		}
	}), err
}

func listItems(ctx context.Context, q *request) (any, error) {
	if q.has("ids") {
		return listByIDs(ctx, q)
	}
	s, err := q.selection()
	switch {
	case err != nil:
		return nil, err
	case s.parent == nil && !s.namesTypes && s.search == "" && !s.recursive:
		all, err := q.reader.collectionEntries(ctx)
		return q.list(ctx, all, err)
	}
	query, err := q.query(ctx)
	if err != nil {
		return nil, err
	}
	found, err := q.reader.find(ctx, s, query)
	return q.send(ctx, found, err)
}

// listByIDs also applies ParentId, with which Kodi's add-on finds the library of an item.
func listByIDs(ctx context.Context, q *request) (any, error) {
	described, err := q.reader.describe(ctx, false, q.reader.parseAll(q.words("ids"))...)
	if err != nil {
		return nil, err
	}
	all, err := q.below(entriesOf(described))
	return q.list(ctx, all, err)
}

// listOfType lists the artists or the genres.
func listOfType(t itemType) handler {
	return func(ctx context.Context, q *request) (any, error) {
		kinds := q.takeKinds() // of the works that have the artist or the genre
		query, err := q.query(ctx)
		if err != nil {
			return nil, err
		}
		if kinds != nil {
			query.WorkConditions = append(query.WorkConditions, func(w *items.Work) bool { return slices.Contains(kinds, w.Kind) })
		}
		found, err := q.findNamed(ctx, libraryTypes[t], query)
		return q.send(ctx, found, err)
	}
}

// findNamed finds artists or genres. Their names decide where the query has no other order.
func (q *request) findNamed(ctx context.Context, t items.Type, query items.Query) (items.Page, error) {
	s, err := q.selection()
	if err != nil {
		return items.Page{}, err
	}
	s.namesTypes, s.types = true, t
	query.Orders = append(query.Orders, items.Order{Key: items.ByName, Descending: query.Orders != nil && query.Orders[0].Descending})
	return q.reader.find(ctx, s, query)
}

// takeKinds removes the parameter IncludeItemTypes, and returns the kinds of the works that have such items.
func (q *request) takeKinds() (kinds []teleplay.WorkKind) {
	for kind, types := range workTypes {
		if q.lists("includeitemtypes", string(types.work)) || q.lists("includeitemtypes", string(types.step)) {
			kinds = append(kinds, kind)
		}
	}
	delete(q.values, "includeitemtypes")
	return kinds
}

func listMusicGenres(ctx context.Context, q *request) (any, error) {
	q.values["includeitemtypes"] = []string{string(typeAlbum)}
	return listOfType(typeGenre)(ctx, q)
}

// listLatest returns the newest works. A series stands for its new episodes, and an album for its songs.
func listLatest(ctx context.Context, q *request) (any, error) {
	s, err := q.selection()
	if err != nil || (s.parent != nil && s.parent.Kind == kindCollection && collections[s.parent.Object].kind == "") {
		return []any{}, err // not []item, for which logUnsupported would report the unread filters
	}
	s.recursive = false
	hasWorks := s.parent == nil || !slices.Contains([]access.ItemKind{kindWork, kindSeason, kindFolder}, s.parent.Kind)
	if hasWorks && s.namesTypes && q.flag("groupitems", true) {
		for _, types := range workTypes {
			if step := libraryTypes[types.step]; s.types.Has(step) {
				s.types = s.types&^step | libraryTypes[types.work]
			}
		}
		delete(q.values, "includeitemtypes")
	}
	query, err := q.filter(ctx)
	if err != nil {
		return nil, err
	}
	query.Orders, query.Offset, query.Limit = []items.Order{{Key: items.ByAdded, Descending: true}}, 0, min(q.count("limit", 20), itemsAtOnce)
	found, err := q.reader.find(ctx, s, query)
	if err != nil {
		return nil, err
	}
	return q.reader.describe(ctx, q.wantsSources(), slicesx.Map(found.Entries, itemOf)...)
}

// maxContinued is how many files the lists of started files and of next episodes have.
const maxContinued = 100

// started returns what the viewer can resume, each in the version that was played last.
func (r reader) started(ctx context.Context) (all []item, err error) {
	files, err := r.view.Started(ctx, maxContinued)
	if err != nil {
		return nil, err
	}
	described, err := r.describe(ctx, false, slicesx.Map(files, func(f teleplay.File) access.Item { return fileItem(f.ID) })...)
	for _, it := range described {
		isVersion := func(other item) bool { return slices.Contains(other.entry.files, it.entry.item.Object) }
		if it.UserData.PlaybackPositionTicks > 0 && !slices.ContainsFunc(all, isVersion) {
			all = append(all, it)
		}
	}
	return all, err
}

func listResume(ctx context.Context, q *request) (any, error) {
	started, err := q.reader.started(ctx)
	if err != nil {
		return nil, err
	}
	all, err := q.below(entriesOf(started))
	if err != nil {
		return nil, err
	}
	query, err := q.filter(ctx)
	if err != nil {
		return nil, err
	}
	found, err := q.reader.findAmong(ctx, all, query)
	if q.wantsSources() {
		return q.send(ctx, found, err)
	}
	return page{found.Total, query.Offset, slicesx.Map(found.Entries, func(e *items.Entry) item {
		return started[slices.IndexFunc(started, func(it item) bool { return it.entry.item == itemOf(e) })]
	})}, err
}

// below removes the entries that are not in the collection, the work or the season of the parameter ParentId.
func (q *request) below(all []entry) ([]entry, error) {
	parent, err := q.parent()
	if err != nil || parent == nil || *parent == collectionItem("") {
		return all, err
	}
	if !slices.Contains([]access.ItemKind{kindCollection, kindWork, kindSeason}, parent.Kind) {
		q.noteUnsupported("parentid")
		return all, nil
	}
	views := map[itemType]access.Item{typeArtist: collectionItem(teleplay.WorkAlbum), typeBoxSet: boxSetsView, typePlaylist: playlistsView}
	return slices.DeleteFunc(all, func(e entry) bool {
		if e.work == nil {
			return views[e.kind] != *parent
		}
		season := access.Item{Kind: kindSeason, Object: e.work.ID, Part: uint16(e.season)}
		return !slices.Contains([]access.Item{collectionItem(e.work.Kind), workItem(e.work.ID), season}, *parent)
	}), nil
}

func listNextUp(ctx context.Context, q *request) (any, error) {
	files, err := nextEpisodes(ctx, q)
	if err != nil {
		return nil, err
	}
	all, err := q.below(slices.DeleteFunc(fileEntries(files), func(e entry) bool { return e.kind != typeEpisode }))
	if err != nil {
		return nil, err
	}
	return q.page(ctx, all)
}

func nextEpisodes(ctx context.Context, q *request) ([]teleplay.File, error) {
	if !q.has("seriesid") {
		return q.View.NextUp(ctx, maxContinued)
	}
	series, err := q.reader.parse(q.text("seriesid"))
	if err != nil {
		return nil, err
	}
	w, err := q.reader.outline(ctx, series)
	if err != nil || (w.Watched && !w.OnHome) {
		return nil, err
	}
	return []teleplay.File{w.Play}, nil
}

func listSeasons(ctx context.Context, q *request) (any, error) {
	series, err := q.item()
	if err != nil {
		return nil, err
	}
	w, err := q.reader.outline(ctx, series)
	if err == nil && w.Kind != teleplay.WorkSeries {
		err = teleplay.ErrNotFound
	}
	return q.list(ctx, seasonEntries(&w.Work, w.Steps), err)
}

// listEpisodes also makes the queue of a player. The path may have the id of a season.
func listEpisodes(ctx context.Context, q *request) (any, error) {
	parent, err := q.reader.parse(cmp.Or(q.text("seasonid"), q.Param("id")))
	if err != nil {
		return nil, err
	}
	if q.has("season") && parent.Kind == kindWork {
		parent = access.Item{Kind: kindSeason, Object: parent.Object, Part: uint16(min(q.count("season", 0), 1<<16-1))}
	}
	w, err := q.reader.outline(ctx, parent)
	all := stepEntries(&w.Work, stepsIn(parent, w.Steps))
	if id := cmp.Or(q.text("startitemid"), q.text("adjacentto")); id != "" {
		file, _ := parseFile(q.reader.keys, id)
		at := slices.IndexFunc(all, func(e entry) bool { return slices.Contains(e.files, file) })
		if at < 0 {
			return q.list(ctx, nil, err)
		}
		all[at].item = fileItem(file) // apps look for the id that they have sent, also for a further version
		if q.has("startitemid") {
			all = all[at:]
		} else {
			all = all[max(at-1, 0):min(at+2, len(all))]
		}
	}
	return q.list(ctx, all, err)
}

// listParts returns the parts of a film that follow this one.
func listParts(ctx context.Context, q *request) (any, error) {
	it, err := q.describeItem(ctx, false)
	if err != nil {
		return nil, err
	}
	return q.page(ctx, slicesx.Map(it.laterParts, func(file int32) entry { return entry{item: fileItem(file), kind: typeMovie} }))
}

// describeItem returns the item whose id is in the path.
func (q *request) describeItem(ctx context.Context, sources bool) (item, error) {
	it, err := q.item()
	if err != nil {
		return item{}, err
	}
	described, err := q.reader.describe(ctx, sources, it)
	if len(described) == 0 {
		return item{}, cmp.Or(err, teleplay.ErrNotFound)
	}
	return described[0], err
}

// getItem also lets the device fetch the item's files without its token.
func getItem(ctx context.Context, q *request) (any, error) {
	q.reader.fields = items.AllFields
	it, err := q.describeItem(ctx, true)
	if err == nil && it.Type == typeAudio {
		err = q.reader.addSongDetails(ctx, &it)
	}
	if err == nil {
		err = q.Accounts().Apps.NoteOpened(ctx, q.Viewer, it.entry.files...)
	}
	return it, err
}
