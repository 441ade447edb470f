package logins

import (
	"context"
	"database/sql"
	"errors"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const selectJoinRequest = `SELECT id, telegram_id, username, first_name, last_name, state, decided_by, chosen FROM join_requests `

func scanJoinRequest(s store.Scanner) (r teleplay.JoinRequest, err error) {
	err = s.Scan(&r.ID, &r.Person.ID, &r.Person.Username, &r.Person.FirstName, &r.Person.LastName, &r.State, &r.DecidedBy, &r.Chosen)
	return r, err
}

// JoinRequests returns all requests to use the library: first the waiting ones, then the allowed
// ones, then the refused ones. In each group the newest comes first.
func (ls Logins) JoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error) {
	return store.ReadList(ctx, ls.DB, "list join requests", scanJoinRequest, selectJoinRequest+`ORDER BY state <> 'waiting', state, created_at DESC, id`)
}

func readJoinRequest(t *store.Tx, id int32) (teleplay.JoinRequest, error) {
	return scanJoinRequest(t.Row(selectJoinRequest+`WHERE id = $1`, id))
}

// AddJoinRequest stores that the sender of a message asks to use the library. The request, the
// reply to the sender, a notice to each administrator and the position in Telegram's updates are
// stored in one commit. If the sender already has a request, or the message was handled before,
// only the position and the sender's language are stored.
func (ls Logins) AddJoinRequest(ctx context.Context, u teleplay.Update, admins []int64) error {
	return ls.DB.Write(ctx, "add join request", func(t *store.Tx) error {
		if err := t.AdvanceMark(u.Mark); err != nil {
			return err
		}
		if err := t.SaveTelegramLanguage(u.From); err != nil {
			return err
		}
		if known, err := t.Exists(`SELECT 1 FROM join_requests WHERE telegram_id = $1`, u.From.ID); known || err != nil {
			return err
		}
		id, err := t.NewID("join_requests")
		if err != nil {
			return err
		}
		if first, err := t.AddInboxRow(u.From.ID, u.Message, 0, nil, store.StoredReply{Join: id}); !first || err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO join_requests (id, telegram_id, username, first_name, last_name, state, decided_by, created_at)
			VALUES ($1, $2, $3, $4, $5, 'waiting', '', $6)`, id, u.From.ID, u.From.Username, u.From.FirstName, u.From.LastName, sqldb.Time(t.Now)); err != nil {
			return err
		}
		return addJoinNotices(t, id, admins)
	})
}

// DecideJoinRequest changes the state of a request, and stores notices to the person and to the
// other administrators in the same commit. If the request no longer has the state c.From, it
// changes nothing and returns changed = false, so the first of two answers counts. It returns the
// request as it is afterwards, and fails with ErrNotFound if there is no such request. An allowed person
// is a user from then on, so that others can share folders with the person. If one of c.Shares is not
// possible, DecideJoinRequest fails and changes nothing.
func (ls Logins) DecideJoinRequest(ctx context.Context, c teleplay.JoinDecision) (r teleplay.JoinRequest, changed bool, err error) {
	err = ls.DB.Write(ctx, "decide join request", func(t *store.Tx) error {
		const update = `UPDATE join_requests SET state = $3, decided_by = $4, chosen = false WHERE id = $1 AND state = $2`
		n, err := t.Exec(update, c.Request, string(c.From), string(c.To), c.By)
		if err != nil {
			return err
		}
		if r, err = readJoinRequest(t, c.Request); err != nil {
			return sqldb.MapNoRows(err, "There is no such request.")
		}
		if r.State == teleplay.JoinAllowed {
			err = addMember(t, r.Person, c)
		}
		if changed = n > 0; err != nil || !changed {
			return err
		}
		if c.From == teleplay.JoinAllowed {
			if err := t.NoteUrgent(); err != nil {
				return err
			}
		}
		if c.To == teleplay.JoinRefused {
			if err := t.EndAdding(r.Person.ID); err != nil {
				return err
			}
		}
		return addJoinNotices(t, r.ID, append([]int64{r.Person.ID}, c.Notify...))
	})
	return r, changed && err == nil, err
}

// addMember makes an allowed person a user, and shares the folders of a decision with this user.
func addMember(t *store.Tx, p teleplay.Person, c teleplay.JoinDecision) error {
	u, err := store.ScanUser(t.Row(store.SelectUser+`WHERE telegram_id = $1`, p.ID))
	if errors.Is(err, sql.ErrNoRows) {
		u = teleplay.User{TelegramID: p.ID, Username: p.Username, FirstName: p.FirstName, LastName: p.LastName, Version: 1, Created: t.Now, LastActive: t.Now}
		if u.ID, err = t.NewID("users"); err == nil {
			err = t.UpsertUser(u)
		}
	}
	if err != nil {
		return err
	}
	for _, folder := range slices.Sorted(maps.Keys(c.Shares)) {
		shares, err := t.SharesOf(c.Owner, folder)
		if err != nil {
			return err
		}
		shares = slices.DeleteFunc(shares, func(s teleplay.Share) bool { return s.Member == u.ID })
		shares = append(shares, teleplay.Share{Member: u.ID, CanAdd: c.Shares[folder]})
		if err := t.CheckShares(c.Owner, shares); err != nil {
			return err
		}
		if err := t.SetShares(c.Owner, folder, shares); err != nil {
			return err
		}
	}
	return nil
}

// addJoinNotices stores one notice about a request for each of the chats.
func addJoinNotices(t *store.Tx, request int32, chats []int64) error {
	for _, chat := range slices.Compact(slices.Sorted(slices.Values(chats))) {
		if err := t.AddNotice(chat, store.StoredReply{Join: request}); err != nil {
			return err
		}
	}
	return nil
}

// JoinRequestOfReply returns the request that an unsent reply is about, or nil if the request was
// deleted in the meantime.
func JoinRequestOfReply(t *store.Tx, id int32) (*teleplay.JoinRequest, error) {
	r, err := readJoinRequest(t, id)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, nil
	}
	return &r, err
}
