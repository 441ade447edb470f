package workstore

import (
	"cmp"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

// beforePerson stands before each person in indexedWork.names. The words of the search index have no such character.
const beforePerson = " |"

func insertPeople(t *store.Tx, work int32, people []works.Person) error {
	var rows [][]any
	for i, p := range people {
		rows = append(rows, []any{work, i, p.Name, works.NameKey(p.Name), p.Job, p.Role})
	}
	return t.InsertRows(`INSERT INTO work_people (work_id, position, name, name_key, job, role) VALUES `, rows, "")
}

func peopleOf(t *store.Tx, ids ...int32) (map[int32][]works.Person, error) {
	all := map[int32][]works.Person{}
	_, err := store.List(t, func(s store.Scanner) (work int32, err error) {
		var p works.Person
		err = s.Scan(&work, &p.Name, &p.Job, &p.Role)
		all[work] = append(all[work], p)
		return work, err
	}, `SELECT work_id, name, job, role FROM work_people WHERE `+t.DB.Dialect.InList("work_id", "$1")+` ORDER BY work_id, position`, sqldb.JSONList(ids...))
	return all, err
}

// readNames sets the field names of works that have their text and genres: these two and the collection, and then each person.
func readNames(t *store.Tx, ids []int32, byID map[int32]*indexedWork) error {
	collections, people := map[int32]string{}, map[int32][]string{}
	listed := t.DB.Dialect.InList("work_id", "$1")
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var name string
		var isPerson bool
		err = s.Scan(&id, &name, &isPerson)
		if isPerson {
			people[id] = append(people[id], beforePerson+" "+fulltext.Texts(name))
		} else {
			collections[id] = name
		}
		return id, err
	}, `SELECT work_id, name, true FROM work_people WHERE `+listed+`
		UNION ALL SELECT work_id, collection, false FROM work_details WHERE collection <> '' AND `+listed, sqldb.JSONList(ids...))
	for id, w := range byID {
		if names := fulltext.Texts(append([]string{collections[id]}, w.genres...)...) + strings.Join(people[id], ""); names != "" {
			w.names = " " + w.text + " " + names
		}
		w.sketch, w.collection = fulltext.SketchOf(cmp.Or(w.names, w.text)), collections[id]
	}
	return err
}

// nameMatcher returns a function that reports whether each word of a search begins a word of a work's titles, genres or
// collection, or of one of its people. So "art" finds no Martin, and a first name is not combined with another person's last name.
func nameMatcher(search string, forgiving bool) func(*indexedWork) bool {
	matches := fulltext.WordStartMatcher(search, forgiving)
	return func(w *indexedWork) bool {
		if !matches(w.names) {
			return false
		}
		general, people, _ := strings.Cut(w.names, beforePerson)
		for person := range strings.SplitSeq(people, beforePerson) {
			if matches(general + person) {
				return true
			}
		}
		return false
	}
}

// wordMatcher does what searchMatcher does, and also finds works by their people, genres and collection.
func (r *workReader) wordMatcher(search string, forgiving bool) (func(*indexedWork) bool, error) {
	hasTitle, err := r.searchMatcher(search, forgiving)
	if err != nil || search == "" {
		return hasTitle, err
	}
	hasName := nameMatcher(search, forgiving)
	return func(w *indexedWork) bool { return hasTitle(w) || hasName(w) }, nil
}
