package fake

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/gotd/td/crypto"

	"github.com/teleplay/teleplay/internal/config/system"
)

// keysFile is the file in the data directory that contains all auth keys. There are few keys and
// they change rarely, so each change writes the whole file.
const keysFile = "keys.json"

// keyState is an auth key as the file keys.json stores it. The key's sessions are not stored: after
// a restart the server tells clients by new_session_created that their session is new.
type keyState struct {
	DC           int       `json:"dc"`
	Key          []byte    `json:"key"`
	ExchangeSalt int64     `json:"first,string,omitempty"`
	Created      time.Time `json:"created"`
	Account      int64     `json:"account,omitempty"`
	Refusal      string    `json:"refusal,omitempty"`
	Layer        int       `json:"layer,omitempty"`
	Inited       bool      `json:"inited,omitempty"`
}

// loadKeys reads the auth keys that an earlier run of the server has stored. From then on the
// server saves every change of the keys. Without a data directory it does nothing.
func (s *Server) loadKeys() error {
	if s.opt.Data == "" {
		return nil
	}
	path := filepath.Join(s.opt.Data, keysFile)
	b, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err == nil {
		var list []keyState
		if err := json.Unmarshal(b, &list); err != nil {
			return fmt.Errorf("read the auth keys in %s: %w", path, err)
		}
		// Also keep the auth keys that exist already: a test can create some by Server.Key before
		// it starts the server.
		if err := s.keyring.restore(append(list, s.keyring.snapshot()...)); err != nil {
			return fmt.Errorf("read the auth keys in %s: %w", path, err)
		}
	}
	s.keyring.save.Store(&saver{func() { s.saveKeys(path) }})
	s.saveKeys(path)
	return nil
}

// saveKeys replaces the file of auth keys in one step. Unlike atomicfile.Write it does not sync the
// file, because that would delay each key exchange, and a fake server need not survive a power
// failure.
func (s *Server) saveKeys(path string) {
	s.saving.Lock()
	defer s.saving.Unlock()
	b, err := json.Marshal(s.keyring.snapshot())
	if err == nil {
		if err = os.WriteFile(path+".new", b, 0o600); err == nil {
			err = system.Rename(path+".new", path)
		}
	}
	if err != nil {
		s.log.Error("auth keys not saved", "err", err)
	}
}

// snapshot returns all auth keys as the file keys.json stores them, oldest first.
func (r *keyring) snapshot() []keyState {
	list := []keyState{}
	for _, k := range r.all() {
		k.mu.Lock()
		list = append(list, keyState{DC: k.dc, Key: k.key.Value[:], ExchangeSalt: k.exchangeSalt, Created: k.created,
			Account: k.bot, Refusal: k.revocation, Layer: k.layer, Inited: k.inited})
		k.mu.Unlock()
	}
	slices.SortFunc(list, func(a, b keyState) int { return a.Created.Compare(b.Created) })
	return list
}

// restore replaces all auth keys by those in the list. If a key in the list has a wrong length,
// restore returns an error and changes nothing.
func (r *keyring) restore(list []keyState) error {
	for _, s := range list {
		if len(s.Key) != len(crypto.Key{}) {
			return errors.New("an auth key must have 256 bytes")
		}
	}
	r.mu.Lock()
	clear(r.keys)
	clear(r.byAccount)
	r.mu.Unlock()
	for _, s := range list {
		r.put(s)
	}
	r.changed()
	return nil
}
