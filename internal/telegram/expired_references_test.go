package telegram

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/gotd/td/tgerr"
)

func TestLaterRefusalReplacesAnOldExpiry(t *testing.T) {
	var (
		p     Pool
		post  locatedPost
		start = time.Unix(1e9, 0)
	)
	fetchedAt := func(at time.Time) *document { return &document{fetchedAt: at, worked: new(atomic.Bool)} }
	refusal := tgerr.New(400, "FILE_REFERENCE_EXPIRED")
	p.learnExpiry(post, fetchedAt(start), refusal, start.Add(sameAgeTime/4))
	renewed := fetchedAt(start.Add(sameAgeTime / 2))
	if p.likelyExpired(post, renewed) {
		t.Error("a reference that was fetched after the refusal counts as expired")
	}
	p.learnExpiry(post, renewed, refusal, start.Add(time.Hour))
	if !p.likelyExpired(post, fetchedAt(renewed.fetchedAt)) {
		t.Error("another bot's reference of the same age as the refused one does not count as expired")
	}
}
