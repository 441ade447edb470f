// Package catalog stores the data about the library: users, folders, files, playback positions,
// logins, public links, and the messages that the bot still has to send. The content of the files
// stays in Telegram. The database is SQLite or PostgreSQL.
//
// Rules for the whole catalog:
//
//   - A method that takes a user finds only objects of this user, and files and folders that are
//     shared with the user (internal/store/view.go). Any other object gives the same error as an object that does
//     not exist. A change of a shared file or folder fails with teleplay.ErrOwnerOnly.
//   - A method that reads the library or stores a user's own marks also takes the id of a profile as the
//     user (internal/logins/profiles.go).
//   - Import, PurgeFolder, EmptyTrash and SweepTrash make their changes in several transactions. If
//     one of them is interrupted, a part of its work may be done.
//   - Every other method makes its changes in one transaction, so after an error nothing has
//     changed. But if PostgreSQL becomes unreachable during the commit, the result is unknown: after
//     ErrUnavailable the caller must check whether the change was made.
//   - Events for the user's apps and replies that the bot has to send are stored in the transaction
//     of the change that they report, so neither exists without the other.
//
// This package opens the catalog, connects its parts, preloads their indexes, and deletes what has expired in any of them. The parts
// are in its folder internal, and docs/ARCHITECTURE.md lists them. The comment of internal/store explains the caches.
//
// Each part has its tests in its folder; see internal/catalogtest. This folder has those that concern all parts, and benchmarks.
package catalog

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// Options configures Open and Lead. Only URL is required.
type Options struct {
	// URL is the address of the database: sqlite:///PATH or postgres://USER:PASSWORD@HOST/NAME.
	// postgresql:// works, too.
	//
	// SQLite: the URL of an absolute path has four slashes. The database file is created if it does
	// not exist, but its directory is not.
	//
	// PostgreSQL: the database must use UTF-8 and belong to TelePlay alone. Open refuses the
	// address of a connection pooler that shares connections between its clients, because some
	// connections hold a lock or wait for notifications.
	URL string
	// Holder is the id or name of this node, which is stored with the lease. On PostgreSQL, the error
	// of another process that cannot open the catalog names the node that leads.
	Holder string
	// LeaseFile is the path of a file in which this node stores the last lease that it has taken on
	// PostgreSQL. Only one process at a time may use the file. After a crash the node finds its own
	// lease there and leads again at once, instead of waiting until the lease expires. "" = no
	// file.
	LeaseFile string
	// KnownEpoch returns the highest epoch (number of a leader's term) of the library that this
	// node knows of. Open begins a higher one, even if the database was restored from an old copy.
	// nil = the node knows of none.
	KnownEpoch func() uint64
	// Allowed reports whether the person with a Telegram id may use the library without a join request. The keeps of
	// other people count only while an administrator allows them. nil = everybody's count.
	Allowed func(account int64) bool
	// TrashLife is how long files and folders must have been in the trash before SweepTrash deletes
	// them for good. 0 = 30 days.
	TrashLife time.Duration
	Now       func() time.Time // returns the current time; nil = time.Now
	// TrustedTime returns the time from a second source, or the zero time while this source does
	// not know the time. Files and folders in the trash only expire when they are old enough by
	// both Now and TrustedTime. nil = Now.
	TrustedTime func() time.Time
	Rand        io.Reader    // source of random bytes for ids and codes; only one goroutine at a time reads from it; nil = crypto/rand
	Log         *slog.Logger // log of the catalog; nil = no log

	life time.Duration // how long the leader's lease lasts without a renewal; 0 = lease.Duration; only tests set this time
}

func (o Options) forStore() store.Options {
	return store.Options{
		LeaseOptions: sqldb.LeaseOptions{
			Holder:     o.Holder,
			LeaseFile:  o.LeaseFile,
			KnownEpoch: o.KnownEpoch,
			Life:       o.life,
			Log:        o.Log,
		},
		URL:         o.URL,
		Allowed:     o.Allowed,
		TrashLife:   o.TrashLife,
		Now:         o.Now,
		TrustedTime: o.TrustedTime,
		Rand:        o.Rand,
	}
}

// Open opens the catalog, creates or migrates its tables, and makes this process the leader. The
// leader is the only TelePlay process that can write to the database, until it closes the catalog
// or loses its lease (see Lost).
//
// Open fails while another process leads. On PostgreSQL it also fails for up to 8 s after such a
// process has crashed, unless both have the same LeaseFile. Open also fails if the database cannot
// be used, for example because a newer version of TelePlay has written it. It never replaces an
// existing database.
func Open(ctx context.Context, o Options) (*DB, error) {
	return open(ctx, o.forStore())
}

func open(ctx context.Context, o store.Options) (*DB, error) {
	db, err := store.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	return newDB(db), nil
}

// CheckURL returns the URL of a database with a plain scheme: sqlite, postgres or postgresql. The
// text of an error continues a sentence that begins with the name of the URL, and contains no part
// of the password.
func CheckURL(url string) (string, error) { return sqldb.CheckURL(url) }

// Checkup has what Check has found out about a database.
type Checkup = store.Checkup

// Check inspects a database without changing its data. It fails if it finds a reason why Open could
// not use the database. Unlike Open, it succeeds while another process leads.
func Check(ctx context.Context, url string) (Checkup, error) {
	return store.Check(ctx, url)
}
