package store

import (
	"context"
	"time"
)

// Epoch returns the number of this leader's term. Each new leader of the library gets a higher
// number.
func (d *DB) Epoch() uint64 { return d.Lease.Epoch }

// RenewalTime returns how long the last renewal of the leader's lease took, even if it failed. It
// is 0 before the first renewal, and on SQLite, where the lease does not expire.
func (d *DB) RenewalTime() time.Duration { return d.Lease.RenewalTime() }

// LeaseLeft returns how long the leader's lease lasts without another renewal. It is 0 if the lease
// has expired, and on SQLite, where the lease does not expire.
func (d *DB) LeaseLeft() time.Duration { return d.Lease.Left() }

// Catalog returns the random id of the library, which is stored in its database. A copy of the
// database has the same id.
func (d *DB) Catalog() string { return d.Lease.Catalog }

// Lost returns a channel that is closed when this process stops being the leader, because it could
// not renew its lease in time, or because another process has taken over. After that, all new write
// transactions fail with ErrUnavailable. The caller must Close the catalog and may call Lead again.
func (d *DB) Lost() <-chan struct{} { return d.Lease.Lost() }

// CheckLead fails if this process no longer leads, even if it has not noticed that yet.
func (d *DB) CheckLead(ctx context.Context) error {
	return d.Write(ctx, "check the lease", func(*Tx) error { return nil })
}
