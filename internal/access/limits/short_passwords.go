package limits

import (
	"context"
	"errors"
	"math"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxWrongPasswords is how many different wrong short app passwords one address may try in guessWindow.
const maxWrongPasswords = 10

// shortPasswords limits how many short app passwords an address can try. The same wrong password counts only once,
// because a device sends a deleted one forever. A password that has worked for an address is not limited there, so
// guesses do not stop the devices that share the address.
type shortPasswords struct {
	wrong codeGuesses
	turn  Slots // guesses take turns, because parallel ones would all pass the limit

	mu    sync.Mutex
	right map[addressPassword]time.Time // when each was last used; guarded by mu
}

type addressPassword struct{ address, hash string }

func newShortPasswords(off bool, now func() time.Time) *shortPasswords {
	return &shortPasswords{
		// All addresses together have no limit, because a stranger could reach it and so refuse everybody.
		wrong: codeGuesses{off: off, maxPerAddress: maxWrongPasswords, maxPerMinute: math.MaxInt, now: now, byAddress: map[string]*addressGuesses{}},
		turn:  make(Slots, 1), right: map[addressPassword]time.Time{},
	}
}

// Try returns the result of find, which looks a password up and returns ErrNotFound for a wrong one. If the address
// has reached its limit, Try returns ErrReached and does not call find.
func (s *shortPasswords) Try(ctx context.Context, address, hash string, find func() error) error {
	key := addressPassword{address, hash}
	s.mu.Lock()
	_, known := s.right[key]
	s.mu.Unlock()
	if !known {
		release, err := s.turn.Wait(ctx)
		if err != nil {
			return err
		}
		defer release()
		if err := s.wrong.Check(address, hash); err != nil {
			return err
		}
	}
	err, now := find(), s.wrong.now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		evict(s.right, func(used time.Time) bool { return now.Sub(used) > 24*time.Hour })
		s.right[key] = now
	} else if errors.Is(err, teleplay.ErrNotFound) {
		delete(s.right, key)
		s.wrong.Add(address, hash)
	}
	return err
}
