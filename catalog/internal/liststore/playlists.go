package liststore

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// maxPlaylists is how many playlists one user can have.
const maxPlaylists = 500

// Create makes a playlist with these entries.
func (ls Lists) Create(ctx context.Context, user int32, name string, refs ...lists.Ref) (l lists.List, err error) {
	if name, err = store.ValidName(name); err != nil {
		return l, err
	}
	err = ls.write(ctx, "add playlist", user, func(t userTx) error {
		if full, err := t.Exists(`SELECT 1 FROM playlists WHERE user_id = $1 LIMIT 1 OFFSET $2`, user, maxPlaylists-1); err != nil || full {
			return cmp.Or(err, noRoom(texts.Plural(maxPlaylists,
				"You have {count} playlist. Delete one first.",
				"You have {count} playlists. Delete one first.")))
		}
		id, err := t.NewID("playlists")
		if err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO playlists (id, user_id, name) VALUES ($1, $2, $3)`, id, user, name); err != nil {
			return err
		}
		if err := t.AddOwnEvents(user, "list", "added", id); err != nil {
			return err
		}
		if err := t.add(id, refs); err != nil {
			return err
		}
		l, _, err = t.page(id, lists.Query{})
		return err
	})
	return l, err
}

// Rename gives a playlist another name.
func (ls Lists) Rename(ctx context.Context, user, id int32, name string) (l lists.List, err error) {
	if name, err = store.ValidName(name); err != nil {
		return l, err
	}
	err = ls.write(ctx, "rename playlist", user, func(t userTx) error {
		if err := t.requirePlaylist(id); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE playlists SET name = $2 WHERE id = $1`, id, name); err != nil {
			return err
		}
		if err := t.announce(id, nil); err != nil {
			return err
		}
		l, _, err = t.page(id, lists.Query{})
		return err
	})
	return l, err
}

// Delete deletes a playlist. If it is kept at home, its keeps end too.
func (ls Lists) Delete(ctx context.Context, user, id int32) error {
	return ls.write(ctx, "delete playlist", user, func(t userTx) error {
		if err := t.requirePlaylist(id); err != nil {
			return err
		}
		keeps, err := store.List(t.Tx, store.ScanID, `SELECT id FROM keeps WHERE list_user = $1 AND list_id = $2`, t.view.User, id)
		if err != nil {
			return err
		}
		for _, keep := range keeps {
			if err := ls.EndKeep(t.Tx, t.view.Person, keep); err != nil {
				return err
			}
		}
		for _, rows := range []string{"list_entries WHERE list_id", "playlists WHERE id"} {
			if _, err := t.Exec(`DELETE FROM `+rows+` = $2 AND user_id = $1`, user, id); err != nil {
				return err
			}
		}
		t.cache().Delete(id)
		return t.AddOwnEvents(user, "list", "removed", id)
	})
}

// requireOwn fails unless the user may change the entries of a list.
func (t userTx) requireOwn(id int32) error {
	if id < 0 {
		_, err := t.collection(id)
		return cmp.Or[error](err, teleplay.Fail(teleplay.ErrDenied, "forbidden", "A collection cannot be changed. Make a playlist instead."))
	}
	_, err := t.nameOf(id)
	return err
}

func (t userTx) requirePlaylist(id int32) error {
	if fixedNames[id] != "" {
		return teleplay.Fail(teleplay.ErrDenied, "forbidden", "Watch later and the favourites cannot be renamed or deleted.")
	}
	return t.requireOwn(id)
}

func noRoom(detail texts.Message) error {
	return wording.Fail(teleplay.ErrConflict, "no_room", detail)
}
