package nodes

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

// Admit stores the ids of nodes that belong to the cluster, and the hashes of secrets that a removed machine knows.
func (n Nodes) Admit(ctx context.Context, ids, exposed []string) error {
	return n.DB.Write(ctx, "admit nodes", func(t *store.Tx) error {
		for table, values := range map[string][]string{"admitted_nodes": ids, "exposed_secrets": exposed} {
			for _, value := range values {
				if err := t.NoteUrgentIf(t.Exec(`INSERT INTO `+table+` VALUES ($1) ON CONFLICT DO NOTHING`, value)); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// Admitted returns the ids of the admitted nodes if one of these secrets is exposed. Otherwise it returns nil: each node may join.
func (n Nodes) Admitted(ctx context.Context, secrets []string) (ids []string, err error) {
	err = n.DB.Read(ctx, "list the admitted nodes", func(t *store.Tx) error {
		for i := 0; i < len(secrets) && ids == nil && err == nil; i++ {
			ids, err = store.List(t, store.ScanText, `SELECT node FROM admitted_nodes, exposed_secrets WHERE hash = $1 ORDER BY node`, secrets[i])
		}
		return err
	})
	return ids, err
}
