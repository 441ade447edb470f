// Package nodes stores the invitations for new nodes, which nodes were admitted and removed, which of their problems the bot has told,
// and the limits for their background traffic.
package nodes

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// An invitation stays stored for rememberFor after its end, so that a late machine hears the reason.
const rememberFor, maxOpen = 30 * 24 * time.Hour, 20

// Nodes implements machines.Catalog.
type Nodes struct{ DB *store.DB }

// AddInvitation stores an open invitation.
func (n Nodes) AddInvitation(ctx context.Context, tokenHash, site string, life time.Duration) (i machines.Invitation, err error) {
	err = n.DB.Write(ctx, "add an invitation", func(t *store.Tx) error {
		if _, err := t.Exec(`DELETE FROM invitations WHERE expires_at < $1`, sqldb.Time(t.Now.Add(-rememberFor))); err != nil {
			return err
		}
		open, err := openInvitations(t)
		if err != nil {
			return err
		}
		if len(open) >= maxOpen {
			return teleplay.Fail(teleplay.ErrConflict, "", "There are too many open invitations. Withdraw one first.")
		}
		i = machines.Invitation{Site: site, Expires: t.Now.Add(life)}
		if i.ID, err = t.NewID("invitations"); err != nil {
			return err
		}
		_, err = t.Exec(`INSERT INTO invitations (id, token_hash, site, state, expires_at) VALUES ($1, $2, $3, 'open', $4)`,
			i.ID, tokenHash, site, sqldb.Time(i.Expires))
		return err
	})
	return i, err
}

// OpenInvitations returns those that still work, the oldest first.
func (n Nodes) OpenInvitations(ctx context.Context) ([]machines.Invitation, error) {
	return store.Read(ctx, n.DB, "list the invitations", openInvitations)
}

func openInvitations(t *store.Tx) ([]machines.Invitation, error) {
	return store.List(t, func(s store.Scanner) (i machines.Invitation, err error) {
		err = s.Scan(&i.ID, &i.Site, (*sqldb.Time)(&i.Expires))
		return i, err
	}, `SELECT id, site, expires_at FROM invitations WHERE state = 'open' AND expires_at > $1 ORDER BY expires_at, id`, sqldb.Time(t.Now))
}

// Withdraw ends an invitation. It fails if a machine has been faster.
func (n Nodes) Withdraw(ctx context.Context, id int32) error {
	return n.DB.Write(ctx, "withdraw an invitation", func(t *store.Tx) error {
		err := t.Row(`UPDATE invitations SET state = 'withdrawn' WHERE id = $1 AND state <> 'used' RETURNING id`, id).Scan(&id)
		return sqldb.MapNoRows(err, "This invitation is no longer open. A machine may have used it.")
	})
}

// CheckInvitation returns the site of an open invitation, and may use it up. For any other, it fails with the reason.
func (n Nodes) CheckInvitation(ctx context.Context, tokenHash string, use bool) (site string, err error) {
	run := n.DB.Read
	if use {
		run = n.DB.Write
	}
	refuse := func(reason string) error {
		return teleplay.Fail(teleplay.ErrDenied, "", "This invitation "+reason+". Ask an administrator for a new one.")
	}
	err = run(ctx, "check an invitation", func(t *store.Tx) error {
		var state string
		var expires time.Time
		err := t.Row(`SELECT site, state, expires_at FROM invitations WHERE token_hash = $1`, tokenHash).Scan(&site, &state, (*sqldb.Time)(&expires))
		switch {
		case errors.Is(err, sql.ErrNoRows):
			return refuse("is unknown to the leader: it was altered, is very old, or is from before a restore or a new JWT_SECRET")
		case err != nil:
		case state == "used":
			return refuse("has been used already, and works only once")
		case state == "withdrawn":
			return refuse("was withdrawn")
		case !t.Now.Before(expires):
			return refuse("has expired, because it works only for a day")
		case use:
			_, err = t.Exec(`UPDATE invitations SET readdressing = '', state = CASE WHEN token_hash = $1 THEN 'used' ELSE state END`, tokenHash)
		}
		return err
	})
	return site, err
}

// AddRemoved stores that a node is out for good. A machine that joins again has another id.
func (n Nodes) AddRemoved(ctx context.Context, r machines.Removed) error {
	return n.DB.Write(ctx, "store a removed node", func(t *store.Tx) error {
		return t.NoteUrgentIf(t.Exec(`INSERT INTO removed_nodes (node, address) VALUES ($1, $2) ON CONFLICT DO NOTHING`, r.Node, r.Address))
	})
}

// Removed returns all removed nodes.
func (n Nodes) Removed(ctx context.Context) ([]machines.Removed, error) {
	return store.ReadList(ctx, n.DB, "list the removed nodes", func(s store.Scanner) (r machines.Removed, err error) {
		err = s.Scan(&r.Node, &r.Address)
		return r, err
	}, `SELECT node, address FROM removed_nodes ORDER BY node`)
}
