package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// LeaveRequest returns the newest request of a login session to leave a child's profile. Its State is "" if there is
// none, or if the session has got another profile since.
func (ps Profiles) LeaveRequest(ctx context.Context, session int32) (r teleplay.LeaveRequest, err error) {
	err = ps.DB.Read(ctx, "read the request to leave a child's profile", func(t *store.Tx) error {
		return sqldb.MapNoRows(t.Row(`SELECT id, leave_number, leave_to, leave_state, leave_expires_at FROM sessions WHERE id = $1`, session).
			Scan(&r.Session, &r.Number, (*sqldb.NullID)(&r.To), &r.State, (*sqldb.Time)(&r.Expires)), noSession)
	})
	return r, err
}

// AskToLeave stores a request, and the question that the bot sends to the session's user. It does nothing unless
// r.Number follows the number of the stored request, so parallel calls ask only once.
func (ps Profiles) AskToLeave(ctx context.Context, r teleplay.LeaveRequest) error {
	return ps.DB.Write(ctx, "store a request to leave a child's profile", func(t *store.Tx) error {
		n, err := t.Exec(`UPDATE sessions SET leave_number = leave_number + 1, leave_to = $3, leave_state = $4, leave_expires_at = $5
			WHERE id = $1 AND leave_number = $2 AND child`, r.Session, r.Number-1, sqldb.NullID(r.To), teleplay.LeaveAsked, sqldb.Time(r.Expires))
		if err != nil || n == 0 {
			return err
		}
		q := teleplay.LeaveQuestion{Session: r.Session, Number: r.Number}
		var chat int64
		if err := t.Row(`SELECT u.telegram_id, s.device_name, child.name, coalesce(wanted.name, '') FROM sessions s JOIN users u ON u.id = s.user_id
			JOIN profiles child ON child.id = s.profile_id LEFT JOIN profiles wanted ON wanted.id = s.leave_to WHERE s.id = $1`, r.Session).
			Scan(&chat, &q.Device, &q.From, &q.To); err != nil {
			return sqldb.MapNoRows(err, noSession)
		}
		return t.AddNotice(chat, store.StoredReply{Leave: &q})
	})
}

// AnswerLeave allows or refuses a request of one of the user's login sessions. The first answer counts. It fails with
// ErrNotFound if the request is answered, replaced or expired.
func (ps Profiles) AnswerLeave(ctx context.Context, user, session, number int32, answer teleplay.LeaveState) error {
	return ps.DB.Write(ctx, "answer a request to leave a child's profile", func(t *store.Tx) error {
		n, err := t.Exec(`UPDATE sessions SET leave_state = $4 WHERE id = $1 AND user_id = $2 AND revoked_at IS NULL
			AND leave_number = $3 AND leave_state = $5 AND leave_expires_at > $6`, session, user, number, answer, teleplay.LeaveAsked, sqldb.Time(t.Now))
		if err == nil && n == 0 {
			return teleplay.Fail(teleplay.ErrNotFound, "", "This question is no longer open. Choose the profile on the device again.")
		}
		return err
	})
}
