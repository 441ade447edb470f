package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// lockTimeout is how long a command waits for another one, which has the lock for one request.
const lockTimeout = 2 * refreshTimeout

// Logins is a file with the login for each server. Several commands may use it at once.
type Logins struct {
	Dir string // the file's directory; "" = this user has none
}

type savedLogins struct {
	Server string           `json:"server"` // the server of the last run
	Logins map[string]login `json:"logins"` // by the address of the server
}

type login struct {
	AccessToken  string    `json:"access_token"`
	RefreshToken string    `json:"refresh_token"`
	RefreshAt    time.Time `json:"refresh_at"` // some time before the access token expires
}

func (l Logins) path() string { return filepath.Join(l.Dir, "logins.json") }

// LastServer returns the server of the last run with a saved login, or "".
func (l Logins) LastServer() string { return l.read().Server }

// Has reports whether a login for the server is saved.
func (l Logins) Has(server string) bool { return l.read().Logins[server].RefreshToken != "" }

// Remember makes server the result of LastServer.
func (l Logins) Remember(ctx context.Context, server string) error {
	if l.LastServer() == server {
		return nil
	}
	return l.update(ctx, func(s *savedLogins) error { s.Server = server; return nil })
}

// read returns no logins if the file is missing or damaged. A new login then replaces it.
func (l Logins) read() (s savedLogins) {
	if b, err := os.ReadFile(l.path()); l.Dir == "" || err != nil || json.Unmarshal(b, &s) != nil || s.Logins == nil {
		return savedLogins{Logins: map[string]login{}}
	}
	return s
}

// update reads the file, lets change change it, and writes it unless change fails. No other command does
// this meanwhile.
func (l Logins) update(ctx context.Context, change func(*savedLogins) error) error {
	failed := func(err error) error {
		return fmt.Errorf("%w: %v; fix that, or set TELEPLAY_TOKEN to an app password", ErrLoginFile, err)
	}
	if l.Dir == "" {
		return failed(errors.New("this user has no home directory"))
	}
	if err := os.MkdirAll(l.Dir, 0o700); err != nil {
		return failed(err)
	}
	waiting, cancel := context.WithTimeout(ctx, lockTimeout)
	defer cancel()
	lock := flock.New(filepath.Join(l.Dir, "logins.lock"), flock.SetPermissions(0o600))
	if _, err := lock.TryLockContext(waiting, 50*time.Millisecond); ctx.Err() != nil && err != nil {
		return context.Cause(ctx)
	} else if errors.Is(err, context.DeadlineExceeded) {
		// In an outage, many requests take the lock in turn for a refresh that gets no answer.
		return &NetworkError{fmt.Errorf("another request still has the lock %s", lock.Path())}
	} else if err != nil {
		return failed(fmt.Errorf("lock %s: %w", lock.Path(), err))
	}
	defer lock.Unlock()
	s := l.read()
	if err := change(&s); err != nil {
		return err
	}
	b, err := json.MarshalIndent(s, "", "  ")
	if err == nil {
		err = atomicfile.Write(l.path(), b)
	}
	if err != nil {
		return failed(err)
	}
	return nil
}
