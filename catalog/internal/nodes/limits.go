package nodes

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

// Limit is a setting for background traffic that an administrator has chosen. An empty Value means its default.
type Limit struct{ Name, Value string }

// Limits returns all that were ever chosen.
func (n Nodes) Limits(ctx context.Context) (list []Limit, err error) {
	scan := func(row store.Scanner) (l Limit, err error) { err = row.Scan(&l.Name, &l.Value); return l, err }
	return store.ReadList(ctx, n.DB, "read the limits for background traffic", scan, `SELECT name, value FROM line_limits ORDER BY name`)
}

// SetLimit stores a choice. It is urgent, because a restored library downloads all kept files again, perhaps on a metered line.
func (n Nodes) SetLimit(ctx context.Context, name, value string) error {
	return n.DB.Write(ctx, "change a limit for background traffic", func(t *store.Tx) error {
		return t.NoteUrgentIf(t.Exec(`INSERT INTO line_limits (name, value) VALUES ($1, $2)
			ON CONFLICT (name) DO UPDATE SET value = excluded.value WHERE line_limits.value <> excluded.value`, name, value))
	})
}
