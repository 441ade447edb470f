// Package lazy fetches a value once for all goroutines that need it.
package lazy

import (
	"context"
	"sync"
)

// Value is a value that is fetched at its first use. Callers that need it at the same time
// share one fetch. A failed fetch is repeated at the next use. The zero value is ready.
type Value[T any] struct {
	mu    sync.Mutex
	fetch *attempt[T]
}

type attempt[T any] struct {
	done     chan struct{} // this channel is closed when the fetch has ended; only then are the other fields valid
	value    T
	err      error
	canceled bool // whether the fetch failed because the context of the caller that ran it has ended
}

// Get returns the value. If there is none yet, the first caller fetches it and the others wait. If
// the first caller's context ends, one of the waiting callers fetches the value again.
func (l *Value[T]) Get(ctx context.Context, fetch func(context.Context) (T, error)) (T, error) {
	for {
		l.mu.Lock()
		f := l.fetch
		first := f == nil
		if first {
			f = &attempt[T]{done: make(chan struct{})}
			l.fetch = f
		}
		l.mu.Unlock()
		if first {
			f.value, f.err = fetch(ctx)
			f.canceled = f.err != nil && ctx.Err() != nil
			if f.err != nil {
				l.drop(f)
			}
			close(f.done)
			return f.value, f.err
		}
		select {
		case <-f.done:
			if !f.canceled {
				return f.value, f.err
			}
		case <-ctx.Done():
			var zero T
			return zero, ctx.Err()
		}
	}
}

// Peek returns the value if it has been fetched already. Otherwise ok is false, and no fetch
// begins.
func (l *Value[T]) Peek() (v T, ok bool) {
	l.mu.Lock()
	f := l.fetch
	l.mu.Unlock()
	if f == nil {
		return v, false
	}
	select {
	case <-f.done:
		return f.value, f.err == nil
	default:
		return v, false
	}
}

// Set replaces the value. Callers that wait for a running fetch still get the result of that fetch.
func (l *Value[T]) Set(v T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fetch = fetched(v)
}

// SetIfEmpty sets the value, unless there is one already or one is being fetched.
func (l *Value[T]) SetIfEmpty(v T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fetch == nil {
		l.fetch = fetched(v)
	}
}

func fetched[T any](v T) *attempt[T] {
	f := &attempt[T]{done: make(chan struct{}), value: v}
	close(f.done)
	return f
}

// Forget removes the value, so that the next call of Get fetches it again.
func (l *Value[T]) Forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fetch = nil
}

func (l *Value[T]) drop(f *attempt[T]) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fetch == f {
		l.fetch = nil
	}
}
