package fake

import (
	"io"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/crypto"
)

// keyring has the auth keys of all DCs. Each DC knows only its own keys.
type keyring struct {
	rand io.Reader
	now  func() time.Time
	save atomic.Pointer[saver] // function that saves all auth keys after each change of one; nil = auth keys are not saved

	mu        sync.RWMutex
	keys      map[int]map[[8]byte]*authKey
	byAccount map[int64]map[*authKey]bool
}

func newKeyring(o Options) *keyring {
	return &keyring{
		rand: o.Rand, now: o.Now,
		keys:      map[int]map[[8]byte]*authKey{},
		byAccount: map[int64]map[*authKey]bool{},
	}
}

type saver struct{ save func() }

func (r *keyring) changed() {
	if s := r.save.Load(); s != nil {
		s.save()
	}
}

// find returns the auth key of the DC that has the given id, or nil.
func (r *keyring) find(dc int, id [8]byte) *authKey {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.keys[dc][id]
}

// add adds an auth key that a client has created by a key exchange. first is the server salt from
// that exchange.
func (r *keyring) add(dc int, value crypto.Key, first int64) *authKey {
	k := r.put(keyState{DC: dc, Key: value[:], ExchangeSalt: first, Created: r.now()})
	r.changed()
	return k
}

func (r *keyring) put(s keyState) *authKey {
	k := &authKey{
		key: crypto.Key(s.Key).WithID(), dc: s.DC, keyring: r, exchangeSalt: s.ExchangeSalt, created: s.Created,
		bot: s.Account, revocation: s.Refusal, layer: s.Layer, inited: s.Inited, sessions: map[int64]*mtprotoSession{},
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.keys[s.DC] == nil {
		r.keys[s.DC] = map[[8]byte]*authKey{}
	}
	r.keys[s.DC][k.key.ID] = k
	r.index(k, 0, s.Account)
	return k
}

// index moves an auth key from one account to another in byAccount; 0 means no account. The caller
// must hold r.mu.
func (r *keyring) index(k *authKey, from, to int64) {
	delete(r.byAccount[from], k)
	if to != 0 {
		if r.byAccount[to] == nil {
			r.byAccount[to] = map[*authKey]bool{}
		}
		r.byAccount[to][k] = true
	}
}

// drop deletes an auth key. It returns false if the key was deleted before.
func (r *keyring) drop(k *authKey) bool {
	r.mu.Lock()
	known := r.keys[k.dc][k.key.ID] == k
	if known {
		delete(r.keys[k.dc], k.key.ID)
		r.index(k, k.account(), 0)
	}
	r.mu.Unlock()
	if known {
		r.changed()
	}
	return known
}

func (r *keyring) all() []*authKey {
	r.mu.RLock()
	defer r.mu.RUnlock()
	var list []*authKey
	for _, keys := range r.keys {
		list = slices.AppendSeq(list, maps.Values(keys))
	}
	return list
}

// ofAccount returns the auth keys with which the account is logged in.
func (r *keyring) ofAccount(account int64) []*authKey {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return slices.Collect(maps.Keys(r.byAccount[account]))
}
