package nodes

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/cluster/machines"
)

// NoteReaddressing stores what an invitation changes. The use of any invitation deletes these notes, because it shows that the addresses work.
func (n Nodes) NoteReaddressing(ctx context.Context, invitation int32, r machines.Readdressing) error {
	return store.Exec(ctx, n.DB, "note the addresses of an invitation", `UPDATE invitations SET readdressing = $2 WHERE id = $1`, invitation, sqldb.AsJSON(&r))
}

// UndoReaddressings calls undo with the notes that no open invitation needs, the oldest first, if there are any. It deletes them unless undo fails.
func (n Nodes) UndoReaddressings(ctx context.Context, undo func([]machines.Readdressing) error) error {
	var ended []machines.Readdressing
	var ids []int32
	err := n.DB.Read(ctx, "read the addresses of ended invitations", func(t *store.Tx) (err error) {
		ended, err = store.List(t, func(s store.Scanner) (r machines.Readdressing, err error) {
			ids = append(ids, 0)
			err = s.Scan(sqldb.AsJSON(&r), &ids[len(ids)-1])
			return r, err
		}, `SELECT readdressing, id FROM invitations i WHERE readdressing <> '' AND NOT EXISTS (SELECT 1 FROM invitations later
			WHERE later.expires_at >= i.expires_at AND later.state = 'open' AND later.expires_at > $1) ORDER BY expires_at`, sqldb.Time(t.Now))
		return err
	})
	if err != nil || len(ended) == 0 {
		return err
	}
	if err := undo(ended); err != nil {
		return err
	}
	return n.DB.Write(context.WithoutCancel(ctx), "forget the addresses of ended invitations", func(t *store.Tx) error { // undo may restart this node
		_, err := t.Exec(`UPDATE invitations SET readdressing = '' WHERE `+t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...))
		return err
	})
}
