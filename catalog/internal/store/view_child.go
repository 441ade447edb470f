package store

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// child has what narrows the view of a child's profile.
type child struct {
	Chosen    []int32 // the chosen folders that the person sees, without those inside another one
	maxAge    *int
	lookups   bool                  // a provider may be asked about works
	lookedUp  []int32               // the folders in and below which their owners allow that
	trees     map[int32]*FolderTree // all folders of each owner
	dialect   sqldb.Dialect
	condition string // see childCondition
}

// errUngrouped makes DB.Read group the changed files and try again. A child sees no file before it is grouped.
var errUngrouped = errors.New("files must be grouped first")

// newChild returns the limits of a child's profile, for the view of its person.
func newChild(t *Tx, v *View, p teleplay.Profile) (*child, error) {
	if p.MaxAge != nil && !t.Writes && !t.caughtUp {
		query := `SELECT 1 FROM changed_folders WHERE ` + t.DB.Dialect.InList("user_id", "$1") + ` LIMIT 1`
		if due, err := t.Exists(query, sqldb.JSONList(v.Owners()...)); err != nil {
			return nil, err
		} else if due {
			return nil, errUngrouped
		}
	}
	own, err := t.Tree(v.Person)
	if err != nil {
		return nil, err
	}
	treeOf := map[int32]*FolderTree{}
	for _, id := range p.Folders {
		if at, shared := v.Shared(id); shared {
			treeOf[id] = v.Trees[at.Owner]
		} else if own.Folder(id) != nil {
			treeOf[id] = own
		}
	}
	c := &child{maxAge: p.MaxAge, trees: maps.Clone(v.Trees), dialect: t.DB.Dialect}
	c.trees[v.Person] = own
	for _, id := range slices.Sorted(maps.Keys(treeOf)) {
		if !slices.ContainsFunc(treeOf[id].ParentsOf(id), func(above int32) bool { return treeOf[above] != nil }) {
			c.Chosen = append(c.Chosen, id)
		}
	}
	if p.MaxAge != nil {
		err = c.readLookups(t)
	}
	c.condition = c.childCondition(isWithin("f.folder_id", c.Chosen), isWithin)
	return c, err
}

// conditionFor returns childCondition for the files of a part. All files of a single folder have the same folders above them.
func (c *child) conditionFor(p Part) string {
	if tr := c.trees[p.Owner]; tr != nil && len(p.Listed) == 1 {
		return c.childCondition(fmt.Sprint(tr.IsWithin(p.Listed[0], c.Chosen)), isWithin)
	}
	return c.condition
}

// Forbids returns an SQL condition: the file f is not for this view's child, even as a picture of a work that it sees. Outside
// its folders that includes what an edit has put into a post, until a person sets the work's age.
func (v *View) Forbids() string {
	if v.Child == nil {
		return `false`
	}
	unchecked := `f.unapproved OR f.was_attached AND f.age_inherited AND NOT ` + isWithin("f.folder_id", v.Child.Chosen)
	if v.Child.maxAge == nil {
		return `(` + unchecked + `)`
	}
	return fmt.Sprintf(`(%s OR f.min_age > %d)`, unchecked, *v.Child.maxAge)
}

// isWithin returns an SQL condition: the folder in a column is one of tops, or below one.
func isWithin(column string, tops []int32) string {
	if len(tops) == 0 {
		return `false`
	}
	return fmt.Sprintf(`EXISTS (WITH RECURSIVE way (folder, height) AS (SELECT %s, 1
		UNION ALL SELECT (SELECT step.parent_id FROM folders step WHERE step.id = way.folder), way.height + 1 FROM way WHERE NOT %s AND way.height < %d)
		SELECT 1 FROM way WHERE %[2]s)`, column, isAmong("way.folder", tops), MaxDepth)
}

// isAmong returns an SQL condition: a column has one of these ids. The ids are in its text.
func isAmong(column string, ids []int32) string {
	if len(ids) == 0 {
		return `false`
	}
	return column + ` IN (` + strings.Trim(sqldb.JSONList(ids...), "[]") + `)`
}

// hideEvents leaves only the number of each event whose file or folder a child does not see. complete is false if such an
// object may have been on the screen, or if the profile has changed: Profiles.Change stores an event for folder 0.
func (v *View) hideEvents(t *Tx, events []teleplay.Event) (complete bool, err error) {
	if v.Child == nil {
		return !slices.ContainsFunc(events, func(e teleplay.Event) bool { return e.ID == 0 }), nil
	}
	ids := slicesx.Map(events, func(e teleplay.Event) int32 { return e.ID })
	seen := map[string][]int32{}
	if seen["file"], err = v.SeenOf(t, ids); err != nil {
		return false, err
	}
	seen["progress"] = seen["file"]
	for _, e := range events {
		if e.Kind != "folder" || e.ID == 0 {
			continue
		}
		if _, err := t.Place(v, e.ID); err == nil {
			seen["folder"] = append(seen["folder"], e.ID)
		} else if !errors.Is(err, teleplay.ErrNotFound) {
			return false, err
		}
	}
	complete = true
	for i, e := range events {
		if e.Kind != "session" && e.Kind != "list" && !slices.Contains(seen[e.Kind], e.ID) {
			complete = complete && e.Action == "added"
			events[i] = teleplay.Event{Rev: e.Rev, User: e.User}
		}
	}
	return complete, nil
}

// childCondition returns an SQL condition for the files f that a child sees, among those that its person sees.
// With an age limit, the age of a file must be within it (works_ages.go). Outside the folders, a rating or a person must
// also have described this very file. A file is hidden while its age may be higher than the catalog knows: before it is
// grouped, and in the cases of view_child_unrated.go.
//
// inFolders is the condition for the chosen folders, and within does what isWithin does. fileTreeUpdate.affectedFiles must
// know each row that the result reads.
func (c *child) childCondition(inFolders string, within func(column string, tops []int32) string) string {
	inFolders = `(NOT f.unapproved AND ` + inFolders + `)`
	if c.maxAge == nil {
		return inFolders
	}
	awaitsAnswer := `false`
	if c.lookups {
		awaitsAnswer = awaitsLookup(within("g.folder_id", c.lookedUp))
	}
	return fmt.Sprintf(`(f.role <> '' AND (f.age_basis <> '' AND f.min_age <= %[1]d OR coalesce(f.min_age, 0) <= %[1]d AND %[2]s)
		AND (f.age_basis = 'person' OR NOT %[3]s AND (f.min_age IS NOT NULL AND NOT f.age_inherited OR NOT %[4]s AND NOT %[5]s AND NOT %[6]s)))`,
		*c.maxAge, inFolders, awaitsNFO(c.dialect), isDiscImage, awaitsVideo, awaitsAnswer)
}
