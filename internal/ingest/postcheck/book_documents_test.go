package postcheck

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestUnknownDocumentIsAskedForAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b Book
		asked := 0
		for _, c := range []struct {
			after        time.Duration
			answer, want int64
			err          error
			asked        int
		}{
			{0, 0, 0, errors.New("no leader"), 1}, {unknownTime - 1, 7, 0, nil, 1}, {1, 0, 0, nil, 2}, {unknownTime, 7, 7, nil, 3}, {time.Hour, 8, 7, nil, 3},
		} {
			time.Sleep(c.after)
			got := b.Document(t.Context(), 5, func(context.Context, int32) (int64, error) { asked++; return c.answer, c.err })
			if got != c.want || asked != c.asked {
				t.Errorf("got %d after %d questions, want %+v", got, asked, c)
			}
		}
	})
}
