package store

import (
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// Selection is the WHERE clause of a query for files, which have the alias f. $1 is the user who asks.
type Selection struct {
	Where string
	Args  []any
	ByID  bool   // true = the clause has a list of ids, by which the database finds the files
	Index string // from Dialect.IndexedBy; "" = the database chooses
}

// And returns s with a further condition, in which each $%d stands for one of the values.
func (s Selection) And(condition string, values ...any) Selection {
	numbers := make([]any, len(values))
	for i := range values {
		numbers[i] = len(s.Args) + i + 1
	}
	s.Where, s.Args = s.Where+" AND "+fmt.Sprintf(condition, numbers...), slices.Concat(s.Args, values)
	return s
}

// FilesIn selects the files of a part that the user sees. If ByID is true, the caller adds a list of ids.
func (t *Tx) FilesIn(user int32, p Part, byID bool) Selection {
	s, owner := Selection{Where: `WHERE f.deleted_at IS NULL`, Args: []any{user}, ByID: byID}, `f.user_id`
	if byID {
		owner += ` + 0` // no index matches this sum, so the database cannot decide to read all files of the owner
	}
	if p.Owner == user {
		s = s.And(owner + ` = $1`)
	} else {
		s = s.And(owner+` = $%d AND CAST($1 AS INTEGER) IS NOT NULL`, p.Owner) // PostgreSQL refuses a query that does not use $1
	}
	if p.Child != nil {
		s.Where += ` AND ` + p.Child.conditionFor(p)
	}
	folders := p.Folders()
	switch len(folders) {
	case 0:
		return s
	case 1:
		return s.And(`coalesce(f.folder_id, 0) = $%d`, folders[0])
	}
	return s.And(t.DB.Dialect.InList("f.folder_id", "$%d"), sqldb.JSONList(folders...))
}

func Limit(skip, take int) string { return fmt.Sprintf(" LIMIT %d OFFSET %d", take, skip) }
