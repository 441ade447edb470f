package access

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Catalog has the methods of the catalog that Accounts uses.
type Catalog interface {
	Users
	PublicLinks
	LoginCodes
	AppPasswords
	OneTimeKeys
	Sessions
	EndedReads(ctx context.Context, user, folder int32, ids []int32) (map[int32]teleplay.AccessEnd, error)
	Changed() <-chan struct{}
}

// Users reads and saves users, and returns how much storage the files of a user need, and who has
// asked to become a user.
type Users interface {
	JoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error)
	User(ctx context.Context, id int32) (teleplay.User, error)
	SaveUser(ctx context.Context, p teleplay.Person) (teleplay.User, error)
	// NeedsStart reports whether the person with this Telegram id has not yet written to the library's new bot.
	NeedsStart(ctx context.Context, person int64) (bool, error)
	Usage(ctx context.Context, user int32) ([]teleplay.Usage, error)
}

// PublicLinks finds a public link by the SHA-256 of its token, and a file in the link's folder or
// below it.
type PublicLinks interface {
	Link(ctx context.Context, hash []byte) (teleplay.Link, error)
	FileIn(ctx context.Context, user, folder, id int32) (teleplay.File, error)
}

// LoginCodes stores login codes. A user confirms a login code in the chat with the bot.
type LoginCodes interface {
	AddCode(ctx context.Context, c teleplay.LoginCode) (teleplay.LoginCode, error)
	Code(ctx context.Context, c teleplay.CodeClaim) (teleplay.LoginCode, error)
	// If the bot has created this login code, EnterCode assigns it to the first device that sends
	// it. EnterCode returns true only for this first request.
	EnterCode(ctx context.Context, c teleplay.CodeClaim, device string) (bool, error)
	SpendCode(ctx context.Context, id int32, s teleplay.Session) (teleplay.Session, error)
}

// AppPasswords lists, deletes and finds app passwords, which are stored as their SHA-256.
type AppPasswords interface {
	AppPasswords(ctx context.Context, user int32) ([]teleplay.AppPassword, error)
	DropAppPassword(ctx context.Context, user, id int32) error
	AppPassword(ctx context.Context, hash []byte) (teleplay.AppPassword, error)
}

// OneTimeKeys stores what can be used for only one login: the SHA-256 of the key in each login link from
// the bot, and the signatures of Mini App data.
type OneTimeKeys interface {
	KeyUser(ctx context.Context, hash []byte) (teleplay.User, error)
	SpendKey(ctx context.Context, hash []byte, s teleplay.Session) (teleplay.Session, error)
	// LoginWithTelegram creates a login session for the user of a Mini App. hash is the signature
	// of the Mini App's data and works only once. The library may forget the hash after expires.
	LoginWithTelegram(ctx context.Context, hash []byte, expires time.Time, s teleplay.Session) (teleplay.Session, error)
}

// Sessions stores the login sessions of all users.
type Sessions interface {
	Session(ctx context.Context, id int32) (teleplay.Session, error)
	RotateSession(ctx context.Context, id int32, from int, hash []byte, expires time.Time) (teleplay.Session, error)
	Sessions(ctx context.Context, user int32) ([]teleplay.Session, error)
	EndSession(ctx context.Context, user, id int32) error
	// EndStolen ends a login session whose refresh token was probably stolen. The bot tells the
	// user about it.
	EndStolen(ctx context.Context, id int32) error
	EndSessions(ctx context.Context, user int32) error
	Revoked(ctx context.Context, since time.Time) ([]teleplay.Session, error)
}
