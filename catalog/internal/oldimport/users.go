package oldimport

import (
	"context"
	"database/sql"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (i *importRun) importUsers(ctx context.Context) error {
	rows, err := i.old.rows(ctx, "users", "ORDER BY id")
	if err != nil {
		return err
	}
	for page := range slices.Chunk(rows, importBatchSize) {
		if err := i.db.Write(ctx, "import users", func(t *store.Tx) error {
			for _, r := range page {
				id, telegram := r.rowID(), r.number("telegram_id", 1, math.MaxInt64)
				if len(r.problems) > 0 {
					i.skip(&i.result.Users, r, strings.Join(r.problems, ", "))
					continue
				}
				u, err := store.ScanUser(t.Row(store.SelectUser+`WHERE telegram_id = $1`, telegram))
				switch {
				case err == nil:
					i.result.Users.Known++
				case errors.Is(err, sql.ErrNoRows):
					u = teleplay.User{TelegramID: telegram, Username: r.text("username"), FirstName: r.text("first_name"), LastName: r.text("last_name"),
						Version: 1, Created: r.time("created_at", t.Now), LastActive: r.time("last_active", t.Now)}
					if u.ID, err = t.NewID("users"); err == nil {
						err = t.UpsertUser(u)
					}
					if err == nil { // the next leader decides whether the person may stay
						_, err = t.Exec(`UPDATE users SET standing = 'earlier' WHERE id = $1`, u.ID)
					}
					if err != nil {
						return err
					}
					i.result.Users.Added++
				default:
					return err
				}
				i.users[id] = u.ID
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}
