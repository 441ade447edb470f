package telegram

import (
	"context"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/config/sealed"
	"github.com/teleplay/teleplay/internal/telegram/internal/dial"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/readpace"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// KeyStore holds the auth keys of a process in one encrypted file: one key for each bot and data
// centre. Telegram invalidates a key that is used from two places. A new key usually costs a login,
// and Telegram blocks bots that log in too often. So every change is on the disk before it is used.
// All methods may be called from any goroutine.
//
// File format: the bytes "tpkeys1\n", then one record for each bot and data centre. A record
// contains the id of the bot and the number of the data centre, a nonce, and the key. Only the key
// is encrypted, by AES-256-GCM with the node, the bot and the data centre as associated data. At
// the end a nonce and an authentication tag cover everything before them, so that a truncated or
// mixed file is detected.
type KeyStore struct {
	path         string
	node         string        // id of the node that owns the key store
	aead         cipher.AEAD   // cipher with the present secret, which encrypts the keys
	exchangeSlot chan struct{} // holds a value while an auth key is made; only one is made at a time, because that takes much CPU time
	waits        methodWaits
	reads        downloadReads
	pace         readpace.Pace
	sessions     mainSessions

	mu             sync.Mutex
	oldSecret      bool // whether the key store's file is still encrypted with a former secret
	keys           map[keyID]Key
	loginSlots     map[int64]chan struct{} // for each bot, a channel that holds a value while the bot logs in
	noNewKeyBefore map[keyID]time.Time
	dataCentres    map[int]*dial.DataCentre
	clients        map[int64][]*botClient
	duplicated     map[int64]bool // contains the bots whose auth key was used from two places at once
	stats          KeyStats
}

// KeyStats has the numbers of auth keys that were made or deleted since the key store was opened.
type KeyStats struct {
	Made       int64
	Dead       int64 // number of auth keys that were deleted because the bot could no longer use them
	Duplicated int64 // number of auth keys that Telegram no longer accepted because they were used from two places at once
}

type keyID struct {
	bot int64
	dc  int32
}

const keysMagic = "tpkeys1\n"

// OpenKeys opens the key store at path, or an empty one if the file does not exist. It writes
// nothing. Each secret has 32 bytes. The first secret encrypts the file from now on; the others are
// former secrets that may have encrypted it. If the file is damaged, or belongs to another node or
// secret, OpenKeys returns an error that names the file. It never replaces the file.
func OpenKeys(path string, secrets [][]byte, node string) (*KeyStore, error) {
	if len(secrets) == 0 {
		return nil, fmt.Errorf("open key store %s: no secret was given to decrypt it", path)
	}
	seals := make([]cipher.AEAD, 0, len(secrets))
	for _, secret := range secrets {
		if len(secret) != 32 {
			return nil, fmt.Errorf("open key store %s: the secret has %d bytes, want 32", path, len(secret))
		}
		seals = append(seals, sealed.Cipher(secret))
	}
	s := &KeyStore{
		path:           path,
		node:           node,
		aead:           seals[0],
		exchangeSlot:   make(chan struct{}, 1),
		loginSlots:     map[int64]chan struct{}{},
		noNewKeyBefore: map[keyID]time.Time{},
		dataCentres:    map[int]*dial.DataCentre{},
		duplicated:     map[int64]bool{},
		clients:        map[int64][]*botClient{},
	}
	s.sessions.lanes = map[keyID]*lane{}
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		s.keys = map[keyID]Key{}
		return s, nil
	case err != nil:
		return nil, fmt.Errorf("open key store: %w", err)
	}
	for i, seal := range seals {
		if s.keys, err = s.open(b, seal); err == nil {
			s.oldSecret = i > 0
			return s, nil
		}
	}
	e := teleplay.Fail(teleplay.ErrInvalid, "keys_unreadable",
		fmt.Sprintf("cannot read the key store %s: %v", path, err))
	e.Hint = "restore the file, or the secret and node name that it was written with; delete the file only if all bots may log in again"
	return nil, e
}

// Reseal encrypts the key store's file with the present secret, if a former secret encrypted it.
// After that the former secret is not needed any more.
func (s *KeyStore) Reseal() error {
	return s.change(func(map[keyID]Key) bool { return s.oldSecret })
}

func (s *KeyStore) Key(bot int64, dc int) (Key, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k, ok := s.keys[keyID{bot, int32(dc)}]
	return k, ok
}

// Home returns a bot's home data centre; 0 = no auth key of the bot is marked as its home key.
func (s *KeyStore) Home(bot int64) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	for p, k := range s.keys {
		if p.bot == bot && k.Home {
			return int(p.dc)
		}
	}
	return 0
}

// Put stores the auth key k of a bot in data centre dc, and returns when k is on the disk. If
// k.Home is set, the bot's other keys lose this mark.
func (s *KeyStore) Put(bot int64, dc int, k Key) error {
	return s.change(func(keys map[keyID]Key) bool {
		if k.Home {
			clearHome(keys, bot)
		}
		keys[keyID{bot, int32(dc)}] = k
		return true
	})
}

// newKeyInterval is the minimum time between two new auth keys of one bot in one data centre. Two
// data centres do not share the limit, because a bot that starts for the first time may need keys
// in two of them at once.
const newKeyInterval = time.Minute

// putNew stores a new auth key. No other one may replace it for newKeyInterval (1 minute).
func (s *KeyStore) putNew(bot int64, dc int, k Key) error {
	s.mu.Lock()
	s.stats.Made++
	s.noNewKeyBefore[keyID{bot, int32(dc)}] = time.Now().Add(newKeyInterval)
	s.mu.Unlock()
	return s.Put(bot, dc, k)
}

func (s *KeyStore) newKeyWait(bot int64, dc int) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return max(0, time.Until(s.noNewKeyBefore[keyID{bot, int32(dc)}]))
}

func (s *KeyStore) dataCentre(dc int) *dial.DataCentre {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.dataCentres[dc]
	if d == nil {
		d = &dial.DataCentre{}
		s.dataCentres[dc] = d
	}
	return d
}

func (s *KeyStore) Stats() KeyStats {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.stats
}

func clearHome(keys map[keyID]Key, bot int64) {
	for p, k := range keys {
		if p.bot == bot && k.Home {
			k.Home = false
			keys[p] = k
		}
	}
}

// Edit changes the stored data of a bot's auth key in data centre dc, for example its salt. It
// changes nothing if the stored auth key has another value by now.
func (s *KeyStore) Edit(bot int64, dc int, value [256]byte, edit func(*Key)) error {
	id := keyID{bot, int32(dc)}
	return s.change(func(keys map[keyID]Key) bool {
		k, ok := keys[id]
		if !ok || k.Value != value {
			return false
		}
		before := k
		edit(&k)
		if k.Home && !before.Home {
			clearHome(keys, bot)
		}
		keys[id] = k
		return k != before
	})
}

// Delete deletes the auth key of a bot in data centre dc. It deletes nothing if the stored auth key
// has another value by now.
func (s *KeyStore) Delete(bot int64, dc int, value [256]byte) error {
	id := keyID{bot, int32(dc)}
	return s.change(func(keys map[keyID]Key) bool {
		k, ok := keys[id]
		if !ok || k.Value != value {
			return false
		}
		delete(keys, id)
		return true
	})
}

// Forget deletes all auth keys of a bot, so that its next login sends its token to Telegram. No
// connection may use the keys meanwhile.
func (s *KeyStore) Forget(bot int64) error {
	return s.change(func(keys map[keyID]Key) bool {
		before := len(keys)
		maps.DeleteFunc(keys, func(id keyID, _ Key) bool { return id.bot == bot && id.dc > floodDC })
		maps.DeleteFunc(s.noNewKeyBefore, func(id keyID, _ time.Time) bool { return id.bot == bot })
		return len(keys) < before
	})
}

// floodDC is the number 0, which no data centre has. For each bot, the key store's record with this
// number holds the time before which the bot must not log in. Deleting auth keys does not delete
// this record.
const floodDC = 0

// Flood returns the time before which a bot must not log in; zero = it may log in now.
func (s *KeyStore) Flood(bot int64) time.Time {
	k, _ := s.Key(bot, floodDC)
	return k.Flood
}

// SetFlood stores the time before which a bot must not log in; zero = it may log in now.
func (s *KeyStore) SetFlood(bot int64, until time.Time) error {
	id := keyID{bot, floodDC}
	return s.change(func(keys map[keyID]Key) bool {
		if keys[id].Flood.Equal(until) {
			return false
		}
		if until.IsZero() {
			delete(keys, id)
		} else {
			keys[id] = Key{Flood: until}
		}
		return true
	})
}

// acquireExchange waits until no other auth key is being made. Call release after making the key.
func (s *KeyStore) acquireExchange(ctx context.Context) (release func(), err error) {
	return acquire(ctx, s.exchangeSlot)
}

func acquire(ctx context.Context, slot chan struct{}) (release func(), err error) {
	select {
	case slot <- struct{}{}:
		return sync.OnceFunc(func() { <-slot }), nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// change applies edit to a copy of the auth keys, writes the copy to the disk and then uses it. If
// edit returns false, nothing changes.
func (s *KeyStore) change(edit func(map[keyID]Key) bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	keys := maps.Clone(s.keys)
	if !edit(keys) {
		return nil
	}
	if err := atomicfile.Write(s.path, s.seal(keys)); err != nil {
		return fmt.Errorf("write key store %s: %w: %w", s.path, errpolicy.ErrStore, err)
	}
	s.keys, s.oldSecret = keys, false
	return nil
}

func (s *KeyStore) seal(keys map[keyID]Key) []byte {
	b := []byte(keysMagic)
	ids := slices.SortedFunc(maps.Keys(keys), func(a, b keyID) int {
		if a.bot != b.bot {
			return int(a.bot - b.bot)
		}
		return int(a.dc - b.dc)
	})
	for _, id := range ids {
		start := len(b)
		b = binary.BigEndian.AppendUint64(b, uint64(id.bot))
		b = binary.BigEndian.AppendUint32(b, uint32(id.dc))
		b = s.aead.Seal(b, nil, keys[id].append(nil), s.associatedData(b[start:]))
	}
	return s.aead.Seal(b, nil, nil, s.associatedData(b))
}

// associatedData returns the associated data for encrypting a record, or for the tag of the whole
// file: the length of the node's id, the id itself, and then b.
func (s *KeyStore) associatedData(b []byte) []byte {
	d := binary.BigEndian.AppendUint32(nil, uint32(len(s.node)))
	return append(append(d, s.node...), b...)
}

func (s *KeyStore) open(b []byte, seal cipher.AEAD) (map[keyID]Key, error) {
	record := 12 + keyLen + seal.Overhead() // the overhead is the nonce and the tag
	rest := len(b) - len(keysMagic) - seal.Overhead()
	if rest < 0 || string(b[:len(keysMagic)]) != keysMagic {
		return nil, errors.New("the file is not a key store, or is incomplete")
	}
	if rest%record != 0 {
		return nil, errors.New("the key store's file is incomplete")
	}
	end := len(keysMagic) + rest
	if _, err := seal.Open(nil, nil, b[end:], s.associatedData(b[:end])); err != nil {
		return nil, errors.New("the key store's file is damaged, or was written by another node or with another secret")
	}
	keys := map[keyID]Key{}
	for r := b[len(keysMagic):end]; len(r) > 0; r = r[record:] {
		plain, err := seal.Open(nil, nil, r[12:record], s.associatedData(r[:12]))
		if err != nil {
			return nil, errors.New("the key store's file has a damaged record")
		}
		k, err := readKey(plain)
		if err != nil {
			return nil, err
		}
		keys[keyID{int64(binary.BigEndian.Uint64(r)), int32(binary.BigEndian.Uint32(r[8:]))}] = k
	}
	return keys, nil
}
