package catalog_test

import (
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

type (
	leaseOperation struct {
		what  string // operation on the lease: take, renew, write, resign or "time runs out"
		epoch uint64 // number of the node's current lease; 0 before the node takes a lease
	}
	leaseResult struct {
		ok    bool
		epoch uint64 // number of the new lease after the operation take; 0 after all other operations
	}
)

// leaseState is the state of the lease in a simple model: the last epoch (number of a lease), and
// whether another node can take the lease.
type leaseState struct {
	epoch uint64
	free  bool
}

func (r leaseState) step(d leaseOperation, c leaseResult) (bool, leaseState) {
	switch d.what {
	case "take":
		if c.ok {
			return r.free && c.epoch == r.epoch+1, leaseState{c.epoch, false}
		}
		return !r.free, r
	case "renew":
		return c.ok == (d.epoch == r.epoch && !r.free), r
	case "write": // a node can still write after its lease has expired, until another node leads
		return c.ok == (d.epoch == r.epoch), r
	case "resign":
		return true, leaseState{r.epoch, r.free || d.epoch == r.epoch}
	}
	return true, leaseState{r.epoch, true}
}

// leaseNode is a node that does not notice when it has lost the lease.
type leaseNode struct {
	options catalog.Options
	db      *catalog.DB // the node's catalog, from taking the lease until giving it up; otherwise nil
	raw     *sql.DB
	user    int32
}

func (a *leaseNode) do(t *testing.T, what string) (c leaseResult) {
	var err error
	switch what {
	case "take":
		if a.db, err = catalog.Open(t.Context(), a.options); err == nil {
			a.db.StopRenewals()
			return leaseResult{true, a.db.Epoch()}
		}
		if strings.Contains(err.Error(), "in use by another teleplay process: node") {
			return leaseResult{}
		}
	case "renew":
		c.ok, err = a.db.RenewLease(t.Context())
	case "write":
		_, err = a.db.AddFolder(t.Context(), a.user, fmt.Sprint(a.options.Holder, time.Now().UnixNano()), 0)
		if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "no_leader" {
			return leaseResult{}
		}
		c.ok = true
	case "resign":
		err = a.db.Close()
		a.db = nil
	default:
		_, err = a.raw.Exec(`UPDATE lease SET expires_at = 'epoch'`)
	}
	if err != nil {
		t.Errorf("the operation %q on the lease failed: %v", what, err)
	}
	return c
}

// Several nodes take, renew, lose and give up the lease at random, and still try to write after
// they have lost it. The results must be possible with only one leader at a time and only the
// leader writing.
func TestPostgresLeaseHistories(t *testing.T) {
	t.Parallel()
	runs := uint64(2)
	if needs.LongVariant() {
		runs = 100
	}
	tc := newLeader(t, catalogtest.Postgres(t, true))
	raw, written := tc.OpenRaw(t), 0
	for seed := range runs {
		start := leaseState{tc.Epoch(), true}
		check.OK(t, tc.Close())
		var mu sync.Mutex
		var history []porcupine.Operation
		var nodes sync.WaitGroup
		began := time.Now()
		for n := range 4 {
			nodes.Go(func() {
				random := rand.New(rand.NewPCG(seed, uint64(n)))
				a := &leaseNode{options: tc.Options, raw: raw, user: tc.A}
				a.options.Holder, a.options.Rand = fmt.Sprint("node", n), rand.NewChaCha8([32]byte{byte(seed), byte(n)})
				for step := 0; step < 25 || a.db != nil; step++ {
					d := leaseOperation{what: "take"}
					if a.db != nil {
						d = leaseOperation{[]string{"renew", "write", "write", "write", "write", "resign", "time runs out"}[random.IntN(7)], a.db.Epoch()}
					}
					op := porcupine.Operation{ClientId: n, Input: d, Call: int64(time.Since(began))}
					op.Output = a.do(t, d.what)
					op.Return = int64(time.Since(began))
					mu.Lock()
					history = append(history, op)
					mu.Unlock()
				}
			})
		}
		nodes.Wait()
		if !porcupine.CheckOperations(porcupine.Model{
			Init: func() any { return start },
			Step: func(r, d, c any) (bool, any) { return r.(leaseState).step(d.(leaseOperation), c.(leaseResult)) },
		}, history) {
			t.Errorf("seed %d: with one leader at a time, these results of the operations on the lease are impossible: %+v", seed, history)
		}
		for _, op := range history {
			if op.Input.(leaseOperation).what == "write" && op.Output.(leaseResult).ok {
				written++
			}
		}
		tc.Open(t)
		check.Equal(t, len(check.Must(tc.Folders(t.Context(), tc.A, nil))(t)), written)
		if leaders := tc.Epoch() - start.epoch; leaders < 4 || written == 0 {
			t.Errorf("seed %d: only %d leaders and %d folders, too few for a useful test", seed, leaders, written)
		}
	}
}
