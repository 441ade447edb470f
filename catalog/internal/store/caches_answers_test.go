package store_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// compare checks the answers for one of l.people.
func (l *changingLibrary) compare(person int) {
	t, user := l.T, l.people[person]
	cached := l.answers(t.Context(), user)
	store.WithoutCaches(l.DB.DB, func() {
		fresh := l.answers(t.Context(), user)
		for _, question := range slices.Sorted(maps.Keys(fresh)) {
			if cached[question] != fresh[question] {
				t.Fatalf("person %d, %s: the tables say -, the caches +:\n%s", person, question, cmp.Diff(fresh[question], cached[question]))
			}
		}
	})
	l.compareWithQueries(user)
}

// answers asks each cache, and returns JSON by question.
func (l *changingLibrary) answers(ctx context.Context, user int32) map[string]string {
	db, all := l.DB, map[string]string{}
	note := func(question ...any) func(any, error) {
		return func(answer any, err error) {
			if l.refused(err) {
				check.Error(l.T, err, teleplay.ErrNotFound, "")
			}
			all[fmt.Sprint(question...)] = fmt.Sprintf("%v %s", err, check.Must(json.Marshal(answer))(l.T))
		}
	}
	note("folders")(db.Folders(ctx, user, nil))
	note("revision")(db.Revision(ctx, user))
	for search, order := range map[string]string{"harbour": "name", "strom": "created_at", "m": "watched_at"} {
		note("search for ", search)(db.Files(ctx, user, teleplay.FileQuery{Search: search, Sort: order, PerPage: 2}))
	}
	note("search for folders")(db.FindFolders(ctx, user, "storm", 99))
	for i, q := range []works.Query{{Sort: "length", Sections: true}, {Kind: teleplay.WorkFilm, Sort: "added", Sections: true}, {Search: "thunder"}} {
		note("works ", i)(db.WorkLists.List(ctx, user, q))
	}
	note("filters")(db.WorkLists.Filters(ctx, user, ""))
	root, everything := new(int32), items.Query{Types: ^items.Type(0), Limit: 1000}
	for i, from := range []items.Source{{}, {Search: "i"}, {Folder: root}, {Folder: root, Recursive: true}, {Folder: &l.folders[sharedFolder]}} {
		note("items ", i)(db.WorkLists.Items(ctx, user, from, everything))
	}
	everything.Features, everything.Tally = []func(items.Features) bool{func(f items.Features) bool { return f != 0 }}, true
	for i, from := range []items.Source{{}, {Folder: root, Recursive: true}} {
		page, err := db.WorkLists.Items(ctx, user, from, everything)
		note("items with features ", i)([]any{page.Total, page.Tally.Years()}, err)
	}
	for _, p := range check.Must(db.WorkLists.People(ctx, user, []items.PersonID{items.PersonNamed("Ann"), items.PersonNamed("Bob")}))(l.T) {
		for _, credit := range p.Credits {
			note("credit of ", p.Name, credit)(true, nil)
		}
	}
	note("number of credits")(len(all), nil)
	note("collections")(db.WorkLists.Collections(ctx, user))
	note("list")(db.Lists.Refs(ctx, user, lists.WatchLater))
	note("files of the list")(db.Lists.Flat(ctx, user, []int32{lists.WatchLater}))
	// Nearly each change outdates these caches, so a missed one shows only if the same is asked before and after it.
	note("the owner's list")(db.Lists.Refs(ctx, l.A, lists.WatchLater))
	note("keeps")(db.Keeps.List(ctx, l.A, true))
	for _, id := range l.streamed() {
		note("recent read ", id)(db.File(ctx, l.A, id))
		note("the member's recent read ", id)(db.File(ctx, l.B, id))
	}
	return all
}

// streamed returns the files that are played, and read after each change.
func (l *changingLibrary) streamed() []int32 { return l.files[4:7] }

// seenBy returns the files that a user sees, the oldest first. The database selects these.
func (l *changingLibrary) seenBy(user int32) []int32 {
	return check.Must(l.Files(l.T.Context(), user, teleplay.FileQuery{IDsOnly: true, Asc: true}))(l.T).IDs
}

// compareWithQueries finds what a new cache would get wrong, too.
func (l *changingLibrary) compareWithQueries(user int32) {
	t, ctx := l.T, l.T.Context()
	q := oneOf(l, []teleplay.FileQuery{{}, {HideCompanions: true}, {Photos: true, Sort: "taken_at"}, {Kind: teleplay.Video}, {MinSize: 1}}...)
	q.Asc, q.PerPage = true, 100
	files := check.Must(l.Files(ctx, user, q))(t).Files
	q.Asc, q.IDsOnly = false, true
	for _, q.Search = range []string{"", oneOf(l, "mkv", "rger mp3", "jpg")} {
		var want []int32
		for _, f := range slices.Backward(files) {
			if strings.Contains(strings.ReplaceAll(f.Name, ".", " "), q.Search) {
				want = append(want, f.ID)
			}
		}
		got := check.Must(l.Files(ctx, user, q))(t)
		check.Equal(t, []any{q.Search, got.IDs, got.Total}, []any{q.Search, want, len(want)})
	}
	seen := l.seenBy(user)
	check.Equal(t, check.Must(l.FolderView(ctx, user, 0, teleplay.FolderQuery{PerPage: 1}))(t).Folder.Total, len(seen))
	from := oneOf(l, items.Source{}, items.Source{Search: "i"}, items.Source{Folder: new(int32), Recursive: true})
	for _, e := range check.Must(l.WorkLists.Items(ctx, user, from, items.Query{Types: ^items.Type(0), Limit: 1000}))(t).Entries {
		if slices.ContainsFunc(e.Files, func(id int32) bool { return !slices.Contains(seen, id) }) {
			t.Fatalf("the item %q has a file that the user does not see", e.Name.Text)
		}
	}
}

// compareCounts checks the tables in which triggers count the files, and the previews that follow from them.
func (l *changingLibrary) compareCounts() {
	for _, pair := range [][2]string{
		{`SELECT user_id, folder_id, files, newest FROM shelves`,
			`SELECT user_id, coalesce(folder_id, 0), count(*), max(created_at) FROM files WHERE deleted_at IS NULL GROUP BY 1, 2`},
		{`SELECT user_id, file_type, trashed, files, size FROM kinds WHERE files > 0`,
			`SELECT user_id, file_type, deleted_at IS NOT NULL, count(*), sum(file_size) FROM files GROUP BY 1, 2, 3`},
	} {
		var differs bool
		check.OK(l.T, l.Reader.QueryRow(fmt.Sprintf(`SELECT EXISTS (%s EXCEPT %s) OR EXISTS (%[2]s EXCEPT %[1]s)`, pair[0], pair[1])).Scan(&differs))
		if differs {
			l.T.Fatalf("%s does not match the files", pair[0])
		}
	}
	newest := check.Must(l.Files(l.T.Context(), l.A, teleplay.FileQuery{PerPage: 5}))(l.T).Files
	newest = slices.DeleteFunc(newest, func(f teleplay.File) bool { return f.User != l.A })
	previews := check.Must(l.FolderView(l.T.Context(), l.A, 0, teleplay.FolderQuery{PerPage: 1}))(l.T).Folder.Preview
	if !slices.EqualFunc(previews, newest[:min(4, len(newest))], func(a, b teleplay.File) bool { return a.Created.Equal(b.Created) }) {
		l.T.Fatal("the previews of the root folder are not its newest files")
	}
}
