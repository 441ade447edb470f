package fake

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/gotd/td/crypto"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// account returns the id of the bot that is logged in with this auth key, or 0.
func (k *authKey) account() int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.bot
}

// lastAccount returns the id of the bot that is logged in with this auth key, or else of the last
// one that was. It returns 0 if there was none since the server's start.
func (k *authKey) lastAccount() int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	return cmp.Or(k.bot, k.lastBot)
}

func (k *authKey) login(account int64) { k.keyring.bind(k, account) }

// logout logs out the bot that is logged in with this auth key. The key's sessions get no more
// updates until they subscribe again.
func (k *authKey) logout() { k.keyring.bind(k, 0) }

// revokeLogin logs out the bot that is logged in with this auth key. Most RPC calls with the key
// then fail with the given error text until a bot logs in with it again.
func (k *authKey) revokeLogin(with string) {
	k.logout()
	k.mu.Lock()
	k.revocation = with
	k.mu.Unlock()
	k.keyring.changed()
}

// revokedWith returns the error text with which most RPC calls with this auth key fail, because the
// key's login was revoked. It returns "" if the login was not revoked.
func (k *authKey) revokedWith() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.revocation
}

// bind logs in the bot with the id account by an auth key. If account is 0, it only logs out the bot
// that was logged in with the key. It does nothing if the key was deleted meanwhile.
func (r *keyring) bind(k *authKey, account int64) {
	r.mu.Lock()
	if r.keys[k.dc][k.key.ID] != k {
		r.mu.Unlock()
		return
	}
	k.mu.Lock()
	old := k.bot
	k.bot = account
	if old != 0 {
		k.lastBot = old
	}
	k.revocation = ""
	if account == 0 {
		for _, s := range k.sessions {
			s.updates.Store(false)
		}
	}
	k.mu.Unlock()
	r.index(k, old, account)
	r.mu.Unlock()
	if old != account {
		r.changed()
	}
}

// newLoggedIn creates an auth key with which the bot is already logged in, so that a client needs
// neither a key exchange nor a login.
func (r *keyring) newLoggedIn(dc int, account int64) (*authKey, error) {
	var value crypto.Key
	if _, err := io.ReadFull(r.rand, value[:]); err != nil {
		return nil, fmt.Errorf("read random bytes for a new auth key: %w", err)
	}
	k := r.put(keyState{DC: dc, Key: value[:], Created: r.now(), Account: account})
	r.changed()
	return k, nil
}

// Key returns a new auth key for the DC with the id dc, and the key's current server salt. The bot
// is already logged in with this key, so a Go program that uses this package needs neither a key
// exchange nor a login. The server's statistics do not count them.
func (s *Server) Key(bot int64, dc int) (value [256]byte, salt int64, err error) {
	k, err := s.loggedInKey(bot, dc)
	if err != nil {
		return value, 0, err
	}
	return k.key.Value, k.salt(s.opt.Now()), nil
}

func (s *Server) loggedInKey(account int64, dc int) (*authKey, error) {
	if !slices.Contains(s.opt.DCs, dc) {
		return nil, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no DC %d", dc))
	}
	if !slices.ContainsFunc(s.world.bots(), func(b bot) bool { return b.ID == account && !b.Revoked }) {
		return nil, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no bot %d with a valid token", account))
	}
	return s.keyring.newLoggedIn(dc, account)
}
