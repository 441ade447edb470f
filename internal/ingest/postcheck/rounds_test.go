package postcheck

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

const day = 24 * time.Hour

// library is a world with files in the posts from 1 to size.
type library struct {
	*world
	size  int32
	began time.Time
	next  int32
	told  []int // how many files were missing each time that owners were told
}

func newLibrary(size int32, gone ...int32) *library {
	l := &library{world: &world{gone: map[int32]bool{}, missing: map[int32]bool{}, start: time.Now()}, size: size}
	for _, id := range gone {
		l.gone[id] = true
	}
	return l
}

func (l *library) Round(context.Context) (time.Time, int32, error) { return l.began, l.next, nil }

func (l *library) SetRound(_ context.Context, began time.Time, next int32) error {
	l.began, l.next = began, next
	return nil
}

func (l *library) PostsFrom(_ context.Context, first int32, n int) (ids []int32, _ error) {
	for id := max(first, 1); id <= l.size && len(ids) < n; id++ {
		ids = append(ids, id)
	}
	return ids, nil
}

func (l *library) Suspects(_ context.Context, ids []int32, posts []teleplay.Post) ([]int32, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(ids), func(id int32) bool {
		return l.missing[id] || slices.ContainsFunc(posts, func(p teleplay.Post) bool { return p.Message == id })
	}), nil
}

func (l *library) TellOwners(context.Context, time.Duration, time.Duration, int, func(*texts.Language, []string, int) string) error {
	l.told = append(l.told, len(l.missing))
	return nil
}

func (l *library) rounds() *Rounds {
	return NewRounds(NewChecker(l, l, slog.New(slog.DiscardHandler)), l)
}

// lead runs the rounds of a new leader for some time.
func (l *library) lead(t *testing.T, d time.Duration) {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	defer cancel()
	l.rounds().Run(ctx)
}

func (l *library) wantMissing(t *testing.T, want ...int32) {
	t.Helper()
	if got := slices.Sorted(maps.Keys(l.missing)); !slices.Equal(got, want) {
		t.Errorf("the missing posts are %v, want %v", got, want)
	}
}

func TestRoundsAreWeeklySlowAndSurviveRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(100_000-1, 7, 50_000, 99_999)
		for range 7 { // the node runs for an hour each day
			l.lead(t, time.Hour)
			time.Sleep(day - time.Hour)
		}
		l.wantMissing(t, 7, 50_000, 99_999)
		if n := len(l.times); n < 1003 || n > 1003+3 {
			t.Errorf("the first week took %d requests, want 1,000, one for each missing post, and at most one for each restart", n)
		}
		for i, at := range l.times[1:] {
			if at-l.times[i] < roundPause {
				t.Fatalf("there were requests at %v and %v", l.times[i], at)
			}
		}
		if len(l.told) == 0 || l.told[0] != 3 {
			t.Errorf("the owners were told when %v files were missing, want only after the round", l.told)
		}
		l.gone[8] = true
		l.lead(t, time.Hour)
		l.wantMissing(t, 7, 8, 50_000, 99_999)
	})
}

func TestARoundMarksNothingAfterAWrongAnswerOrAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(3, 1, 2, 3)
		go l.after(idlePause+time.Minute, func() {
			l.gone, l.fail = map[int32]bool{2: true}, teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(time.Hour)
		})
		l.lead(t, time.Hour+idlePause)
		if l.wantMissing(t); len(l.times) != 2 {
			t.Errorf("there were requests at %v, want none during the flood wait", l.times)
		}
		l.gone[1] = true
		go l.after(idlePause+time.Minute, func() { delete(l.gone, 1) })
		l.lead(t, day)
		l.wantMissing(t, 2)
	})
}

func TestARoundFromAWrongClockDoesNotDelayTheNext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(1, 1)
		l.began = time.Now().AddDate(10, 0, 0)
		l.lead(t, time.Hour)
		l.wantMissing(t, 1)
	})
}

func TestConfirmFailsUntilALostPostIsMarked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(3, 2)
		r := l.rounds()
		if good, lost := r.Confirm(t.Context(), []int32{1, 3}), r.Confirm(t.Context(), []int32{1, 2}); good != nil || lost == nil {
			t.Errorf("Confirm returns %v for good posts, and %v with a lost one", good, lost)
		}
		l.wantMissing(t)
		go r.checker.Run(t.Context())
		l.after(time.Second, func() { l.wantMissing(t, 2) })
		if err := r.Confirm(t.Context(), []int32{1, 2}); err != nil {
			t.Error(err)
		}
	})
}

func TestNoticeFitsIntoOneMessage(t *testing.T) {
	for _, l := range append(languages.All(), nil, textstest.Language()) {
		text := noticeText(l, slices.Repeat([]string{strings.Repeat("🎬", 255)}, namesInNotice), 100_000)
		others := l.Plural(99_990, "and {count} more", "and {count} more")
		if n := len(utf16.Encode([]rune(text))); n > 4096 || !strings.Contains(text, others) || (l == nil && !strings.Contains(text, "teleplay upload")) {
			t.Errorf("the notice in %s has %d characters: %s", l.Tag(), n, text)
		}
	}
}
