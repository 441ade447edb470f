package store

import (
	"sync"
	"time"
)

// TxLock is a mutex for which open transactions wait, while its holder may read for seconds. The zero value is unlocked.
type TxLock struct {
	once sync.Once
	held chan struct{}
}

// TryLock takes the lock if it is free.
func (l *TxLock) TryLock() bool {
	l.once.Do(func() { l.held = make(chan struct{}, 1) })
	select {
	case l.held <- struct{}{}:
		return true
	default:
		return false
	}
}

// Lock waits for the lock. It fails when the request has ended, or the time limit of the transaction is over.
func (l *TxLock) Lock(t *Tx) error {
	for !l.TryLock() {
		select {
		case l.held <- struct{}{}:
			t.ResetTimeout()
			return nil
		case <-time.After(time.Second): // PostgreSQL ends an idle transaction
			if _, err := t.Exists(`SELECT 1`); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *TxLock) Unlock() { <-l.held }
