package catalog_test

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

func TestPeople(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"found": testWorksOfPeople, "hidden": testPeopleOfHiddenWorks})
}

// addCreditedFilms adds six films with NFO files, and returns them by their titles.
func (tc *testCatalog) addCreditedFilms(t *testing.T) map[string]works.View {
	const lead, seas, drama = "<actor><name>Léad One</name><role>Keeper</role></actor>", "<set>Seas</set>", "<genre>Drama</genre>"
	var files []teleplay.File
	texts, films := map[string]string{}, map[string]works.View{}
	for name, fields := range map[string]string{
		"Open/Tide (2001)":      lead + seas + drama + "<director>Maker Two</director><rating>7.3</rating><tagline>Run.</tagline><mpaa>G</mpaa>",
		"Open/Oak (2005)":       lead + "<mpaa>G</mpaa>",
		"Open/Ash (1980)":       drama + "<mpaa>G</mpaa>",
		"Open/Night (2002)":     drama + "<mpaa>R</mpaa>",
		"Open/Zoo Drama (2003)": "<mpaa>G</mpaa>",
		"Closed/Ebb (2010)":     seas + "<actor><name>Secret Three</name></actor><rating>9</rating><mpaa>R</mpaa><genre>Horror</genre><tagline>Hide.</tagline><tmdbid>5</tmdbid><originaltitle>Reflux</originaltitle>",
	} {
		files = append(files, tc.addAt(t, tc.a, name+".mkv"))
		tc.addAt(t, tc.a, name+".nfo")
		texts[path.Base(name)+".nfo"] = "<movie>" + fields + "</movie>"
	}
	tc.describe(t, texts)
	for _, f := range files {
		w := tc.viewOfWork(t, f)
		films[w.Title] = w
	}
	return films
}

func (tc *testCatalog) wantTitlesOf(t *testing.T, user int32, q works.Query, want string) {
	t.Helper()
	for _, q.Limit = range []int{1, 50} {
		if got := strings.Join(tc.listedWorks(t, user, q), ", "); got != want {
			t.Errorf("%+v lists %q, want %q", q, got, want)
		}
	}
}

func testWorksOfPeople(t *testing.T, tc *testCatalog) {
	tide := tc.addCreditedFilms(t)["Tide"]
	equal(t, fmt.Sprintln(tide.People, tide.AudienceRating, tide.Tagline, tide.Collection.Name), "[{Maker Two director } {Léad One actor Keeper}] 7.3 Run. Seas\n")
	tc.wantTitlesOf(t, tc.a, works.Query{Person: "LÉAD  one"}, "Oak, Tide")
	tc.wantTitlesOf(t, tc.a, works.Query{Person: "Léad One", Genre: "Drama"}, "Tide")
	tc.wantTitlesOf(t, tc.a, works.Query{Person: "Léad One", Kind: teleplay.WorkSeries}, "")
	tc.wantTitlesOf(t, tc.a, works.Query{Person: "\x00\xff"}, "")
	tc.wantTitlesOf(t, tc.a, works.Query{Collection: tide.Collection.ID}, "Tide, Ebb")
	tc.wantTitlesOf(t, tc.a, works.Query{Collection: tide.Collection.ID, Sort: "title"}, "Ebb, Tide")
	tc.wantTitlesOf(t, tc.a, works.Query{Like: tide.ID}, "Ebb, Oak, Night, Ash")
	for search, want := range map[string]string{
		"lead": "Oak, Tide", "two mak": "Tide", "oak lead": "Oak", "seas": "Ebb, Tide", "secrat": "Ebb",
		"drama": "Zoo Drama, Ash, Night, Tide", "lead two": "", "ead": "",
	} {
		tc.wantTitlesOf(t, tc.a, works.Query{Search: search}, want)
	}

	ok(t, tc.TrashFile(t.Context(), tc.a, tide.Files[1].ID)) // its NFO file
	tc.describe(t, nil)
	tc.wantTitlesOf(t, tc.a, works.Query{Person: "Léad One"}, "Oak")
	tc.wantTitlesOf(t, tc.a, works.Query{Search: "seas"}, "Ebb")
}

func testPeopleOfHiddenWorks(t *testing.T, tc *testCatalog) {
	films := tc.addCreditedFilms(t)
	tide, ebb := films["Tide"], films["Ebb"]
	wantHidden := func(user int32, similar string) {
		t.Helper()
		for _, q := range []works.Query{
			{Person: "Secret Three"}, {Search: "secret"}, {Search: "secrat"}, {Like: ebb.ID},
			{Genre: "Horror"}, {Genre: "Horror", Sort: "rating"}, {Search: "horror"}, {Search: "reflux"},
		} {
			tc.wantTitlesOf(t, user, q, "")
			q.Sections = true
			equal(t, must(tc.WorkLists().List(t.Context(), user, q))(t).Total, 0)
		}
		equal(t, must(tc.WorkLists().Filters(t.Context(), user, ""))(t).Genres, []string{"Drama"})
		for _, w := range must(tc.WorkLists().All(t.Context(), user, teleplay.WorkFilm, ""))(t) {
			equal(t, slices.Contains(w.Genres, "Horror"), false)
		}
		tc.wantList(t, user, tide.Collection.ID, "Tide")
		tc.wantNoItemsOf(t, user, ebb, tide)
		tc.wantTitlesOf(t, user, works.Query{Collection: tide.Collection.ID}, "Tide")
		tc.wantTitlesOf(t, user, works.Query{Search: "seas"}, "Tide")
		tc.wantTitlesOf(t, user, works.Query{Like: tide.ID}, similar)
	}
	wantHidden(tc.profile(t, tc.a, new(6)), "Oak, Ash")
	tc.wantTitlesOf(t, tc.b, works.Query{Person: "Léad One"}, "")
	tc.share(t, tc.a, tide.Play.Folder, teleplay.Share{Member: tc.b})
	wantHidden(tc.b, "Oak, Night, Ash")

	// A member's own file with the name of a hidden film joins its work.
	tc.clock.advance(time.Hour)
	own := tc.addAt(t, tc.a, "Open/Ebb (2010).mkv")
	execute(t, tc.openRaw(t), `UPDATE files SET source_chat = (SELECT telegram_id FROM users WHERE id = $1) WHERE id = $2`, tc.b, own.ID)
	w := must(tc.WorkLists().View(t.Context(), tc.b, ebb.ID))(t)
	equal(t, fmt.Sprint(w.People, w.AudienceRating, w.Collection), "[] 0 {0 }")
	wantHidden(tc.b, "Oak, Night, Ash")
	tc.wantTitlesOf(t, tc.b, works.Query{Search: "ebb"}, "Ebb")
	equal(t, []string{tc.found(t, tc.a, "reflux"), tc.found(t, tc.b, "reflux")}, []string{"Ebb (2010).mkv", ""})
	tc.wantTitlesOf(t, tc.a, works.Query{Genre: "Horror", Search: "reflux"}, "Ebb")
	tc.wantTitlesOf(t, tc.b, works.Query{Sort: "added", YearFrom: 2005}, "Ebb, Oak")
	equal(t, must(tc.WorkLists().All(t.Context(), tc.b, teleplay.WorkFilm, "ebb"))(t)[0].Added.Equal(own.Created), true)
	execute(t, tc.openRaw(t), `INSERT INTO work_episodes (file_id, work_id, title, plot) VALUES ($1, $2, '', 'Secret')`, own.ID, ebb.ID)
	for user, plot := range map[int32]string{tc.a: "Secret", tc.b: ""} {
		equal(t, must(tc.WorkLists().Files(t.Context(), user, []int32{own.ID}))(t)[own.ID].Plot, plot)
	}

	// The details are open while the member sees their NFO file.
	nfo := []int32{ebb.Files[1].ID}
	must(tc.MoveFiles(t.Context(), tc.a, nfo, own.Folder, false))(t)
	tc.wantTitlesOf(t, tc.b, works.Query{Genre: "Horror"}, "Ebb")
	must(tc.MoveFiles(t.Context(), tc.a, nfo, ebb.Play.Folder, false))(t)
	wantHidden(tc.b, "Oak, Night, Ash")
}

// wantNoItemsOf checks that a user's items have the details of only one of two works of a collection.
func (tc *testCatalog) wantNoItemsOf(t *testing.T, user int32, hidden, seen works.View) {
	t.Helper()
	ctx, l := t.Context(), tc.Parts().WorkLists
	equal(t, must(l.Collections(ctx, user))(t)[seen.Collection.ID].Works, []int32{seen.ID})
	equal(t, must(l.Items(ctx, user, items.Source{}, items.Query{Types: items.Person}))(t).Total, len(seen.People))
	equal(t, len(must(l.People(ctx, user, []items.PersonID{items.PersonNamed(hidden.People[0].Name)}))(t)), 0)
	all := must(l.Details(ctx, user, nil, []int32{hidden.ID, seen.ID}, items.AllFields))(t).Outlines
	w := all[hidden.ID]
	equal(t, []any{len(w.People), w.Tagline, w.IDs, all[seen.ID].People}, []any{0, "", teleplay.ProviderIDs{}, seen.People})
	equal(t, must(l.Details(ctx, tc.a, nil, []int32{hidden.ID}, items.AllFields))(t).Outlines[hidden.ID].IDs.TMDB, 5)
}
