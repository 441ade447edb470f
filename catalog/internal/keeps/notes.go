package keeps

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// Notes returns all machines that the library has met, with their houses and their kept chunks.
func (k Keeps) Notes(ctx context.Context) (notes []inventory.Note, err error) {
	err = k.readAtGate(ctx, "read where copies are", func(g gate) error {
		notes, err = store.List(g.t, func(s store.Scanner) (n inventory.Note, err error) {
			var address string
			if err := s.Scan(&n.ID, &n.Name, &n.Site, &address, &n.Cache, &n.Reported); err != nil {
				return n, err
			}
			n.Kept = map[posts.Key]inventory.Post{}
			err = n.Address.UnmarshalText([]byte(address))
			return n, err
		}, `SELECT node, name, site, address, cache, reported FROM noted_machines ORDER BY node`)
		for i := 0; i < len(notes) && err == nil; i++ {
			_, err = store.List(g.t, func(s store.Scanner) (key posts.Key, err error) {
				var chunks []byte
				err = s.Scan(&key.Number, &key.Tag, &chunks)
				notes[i].Kept[key] = chunks
				return key, err
			}, `SELECT number, tag, chunks FROM noted_posts WHERE node = $1`, notes[i].ID)
			g.t.ResetTimeout()
		}
		return err
	})
	return notes, err
}

// ReplaceNotes stores the differences between the stored notes and the next ones.
func (k Keeps) ReplaceNotes(ctx context.Context, before, after []inventory.Note) error {
	return k.DB.Write(ctx, "note where copies are", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		stored := slicesx.ByKey(before, func(n inventory.Note) string { return n.ID })
		for _, n := range after {
			old, known := stored[n.ID]
			delete(stored, n.ID)
			if !known && len(before) > 0 { // a restored library waits only for the machines in its backup
				if err := t.NoteUrgent(); err != nil {
					return err
				}
			}
			if err := storeNote(t, old, n); err != nil {
				return err
			}
		}
		for _, id := range slices.Sorted(maps.Keys(stored)) {
			for _, table := range []string{"noted_posts", "noted_machines"} {
				if _, err := t.Exec(`DELETE FROM `+table+` WHERE node = $1`, id); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func storeNote(t *store.Tx, old, n inventory.Note) error {
	address, _ := n.Address.MarshalText() // it never fails
	if _, err := t.Exec(`INSERT INTO noted_machines (node, name, site, address, cache, reported) VALUES ($1, $2, $3, $4, $5, $6)
		ON CONFLICT (node) DO UPDATE SET name = $2, site = $3, address = $4, cache = $5, reported = $6`,
		n.ID, n.Name, n.Site, string(address), n.Cache, n.Reported); err != nil {
		return err
	}
	for key := range old.Kept {
		if n.Kept[key] != nil {
			continue
		}
		if _, err := t.Exec(`DELETE FROM noted_posts WHERE node = $1 AND number = $2 AND tag = $3`, n.ID, key.Number, int32(key.Tag)); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	var rows [][]any
	for key, p := range n.Kept {
		if !bytes.Equal(p, old.Kept[key]) {
			rows = append(rows, []any{n.ID, key.Number, int32(key.Tag), []byte(p)})
		}
	}
	for batch := range slices.Chunk(rows, store.FilesPerQuery) {
		if err := t.InsertRows(`INSERT INTO noted_posts (node, number, tag, chunks) VALUES `, batch,
			` ON CONFLICT (node, number, tag) DO UPDATE SET chunks = excluded.chunks`); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

// CarryNotes adds the notes of another catalog to those of a restored library.
func (k Keeps) CarryNotes(ctx context.Context, other Keeps) error {
	more, err := other.Notes(ctx)
	if err != nil {
		return err
	}
	own, err := k.Notes(ctx)
	if err != nil {
		return err
	}
	return k.ReplaceNotes(ctx, own, inventory.Unite(own, more))
}
