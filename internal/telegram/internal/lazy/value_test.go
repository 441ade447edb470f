package lazy

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestLazyValue: all callers of Value.Get that wait at the same time get the value from one
// fetch. If the context of the fetching caller ends, another caller fetches again. The error of a
// fetch is returned, but not kept.
func TestLazyValue(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		var s Value[int]
		fetches, answer := 0, make(chan int)
		fetch := func(ctx context.Context) (int, error) {
			fetches++
			select {
			case v := <-answer:
				if v < 0 {
					return 0, errors.New("no")
				}
				return v, nil
			case <-ctx.Done():
				return 0, ctx.Err()
			}
		}
		type result struct {
			v   int
			err error
		}
		get := func(ctx context.Context) <-chan result {
			out := make(chan result, 1)
			go func() {
				v, err := s.Get(ctx, fetch)
				out <- result{v, err}
			}()
			synctest.Wait()
			return out
		}
		impatient, giveUp := context.WithCancel(t.Context())
		first, second := get(impatient), get(t.Context())
		giveUp()
		if r := <-first; !errors.Is(r.err, context.Canceled) {
			t.Errorf("a caller whose context had ended got %+v, want context.Canceled", r)
		}
		synctest.Wait()
		third := get(t.Context())
		answer <- 7
		for _, c := range []<-chan result{second, third} {
			if r := <-c; r.v != 7 || r.err != nil {
				t.Errorf("a waiting caller got %+v, want the fetched value 7", r)
			}
		}
		if v, ok := s.Peek(); fetches != 2 || v != 7 || !ok {
			t.Errorf("the value was fetched %d times, want 2; Peek returned %d, %v, want 7, true", fetches, v, ok)
		}
		s.Forget()
		failed := get(t.Context())
		answer <- -1
		if r := <-failed; r.err == nil {
			t.Error("the caller got no error after the fetch of the value had failed, want the error of the fetch")
		}
		if _, ok := s.Peek(); ok {
			t.Error("Peek reports a value after a failed fetch, want none")
		}
	})
}
