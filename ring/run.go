package ring

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// When this node leaves the cluster, it tells the other nodes so, and waits for that at most
	// leaveTimeout.
	leaveTimeout = 3 * time.Second
)

// errAddressLost ends runAt: this machine no longer has the address that the other nodes use.
var errAddressLost = errors.New("this node's address has changed")

// runMember keeps this node in the cluster until ctx ends. memberlist cannot change the address of
// its node, so a new address needs a new memberlist.
func (r *Ring) runMember(ctx context.Context) error {
	r.addresses.load(time.Now())
	for first := true; ; first = false {
		at, err := r.ownAddress(ctx)
		if err == nil {
			err = r.checkAllowed(at.Addr())
		}
		if err == nil {
			err = r.runAt(ctx, at)
		}
		switch {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, errAddressLost):
			r.log.Warn("this node has lost its address and looks for a new one", "address", at)
		case first && !errors.Is(err, teleplay.ErrUnavailable):
			return err
		default: // the error may end by itself, for example when the machine's network comes up
			r.log.Warn("cannot join the cluster, retrying", "err", err, "retry_in", addressInterval)
			sleep.For(ctx, addressInterval)
		}
	}
}

// runAt keeps this node in the cluster with the address at, until ctx ends or this machine loses
// the address.
func (r *Ring) runAt(ctx context.Context, at netip.AddrPort) error {
	ended := new(atomic.Bool)
	c, err := r.config(at, ended)
	if err != nil {
		return fmt.Errorf("configure the gossip library memberlist: %w", err)
	}
	list, err := createList(c, r.log)
	if err != nil {
		e := teleplay.Fail(teleplay.ErrConflict, "gossip_port", fmt.Sprintf("cannot open the gossip port %s: %v", r.o.Bind, err))
		e.Hint = "stop the program that uses this port (UDP or TCP), or set CLUSTER_BIND to another port"
		return e
	}
	at = netip.AddrPortFrom(at.Addr(), list.LocalNode().Port)
	r.members.editSelf(func(n *memberRecord) { n.gossipAddress = at })
	sleep.Wake(r.membersChanged)
	r.log.Info("gossip port opened", "address", at, "node", r.members.self)

	running, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	wg.Go(func() { r.joinLoop(running, list, at) })
	wg.Go(func() { r.runMDNS(running, at) })
	err = r.sendChanges(ctx, list, at)
	cancel()
	wg.Wait()
	r.noteAddresses() // saves the members' addresses for the next start of this node
	r.members.editSelf(func(n *memberRecord) { n.report.drained = n.draining })
	r.sendReport()
	if err := list.Leave(leaveTimeout); err != nil {
		r.log.Debug("could not tell the other nodes in time that this node leaves", "err", err)
	}
	// After Shutdown the remaining goroutines of memberlist end by themselves, within its
	// TCPTimeout of 5 s.
	err = errors.Join(err, list.Shutdown())
	ended.Store(true)
	r.members.markOthersGone(time.Now())
	sleep.Wake(r.membersChanged)
	return err
}

// sendChanges tells the other members of the cluster each change of this node, until ctx ends or
// this machine loses the address.
func (r *Ring) sendChanges(ctx context.Context, list *memberlist.Memberlist, at netip.AddrPort) error {
	check := time.NewTicker(addressInterval)
	defer check.Stop()
	last := time.Now().Add(-reportInterval)
	var due <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-r.metaChanged:
			r.sendMeta(list)
		case <-r.reportChanged:
			if due == nil {
				due = time.After(time.Until(last.Add(reportInterval)))
			}
		case <-due:
			due, last = nil, time.Now()
			r.sendReport()
		case <-check.C:
			if r.addressLost(at) {
				return errAddressLost
			}
		}
	}
}

// metaSender is the part of memberlist that sendMeta uses.
type metaSender interface {
	UpdateNode(timeout time.Duration) error
	LocalNode() *memberlist.Node
}

// sendMeta queues this node's meta for all members. memberlist drops it without an error if it refutes a message about this
// node at the same moment, as it often does right after a restart. Then sendMeta asks for another try.
func (r *Ring) sendMeta(list metaSender) {
	_ = list.UpdateNode(time.Millisecond) // the timeout only ends its wait until the change has been sent
	// Only UpdateNode writes the local node's Meta, so it can be read without memberlist's lock.
	if !bytes.Equal(list.LocalNode().Meta, r.members.ownMeta()) {
		sleep.Wake(r.metaChanged)
	}
}

// runAlone runs a node without a cluster. It only announces the node by mDNS, so that apps on the
// LAN find the node.
func (r *Ring) runAlone(ctx context.Context) {
	for r.o.Announce != nil && ctx.Err() == nil {
		at, err := r.ownAddress(ctx)
		if err != nil {
			sleep.For(ctx, addressInterval)
			continue
		}
		running, cancel := context.WithCancel(ctx)
		var wg sync.WaitGroup
		wg.Go(func() { r.runMDNS(running, at) })
		for ctx.Err() == nil && !r.addressLost(at) {
			sleep.For(ctx, addressInterval)
		}
		cancel()
		wg.Wait()
	}
	<-ctx.Done()
}

// Run keeps this node in the cluster until ctx ends, and then leaves the cluster. Run returns an
// error only if it cannot start.
func (r *Ring) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	wg.Go(func() { r.rebuildLoop(ctx) })
	if len(r.o.Secrets.list) == 0 {
		r.runAlone(ctx)
		return nil
	}
	return r.runMember(ctx)
}
