package keep

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func attachedFile(number int32, tag uint16, size int64) teleplay.File {
	return teleplay.File{Message: number, Size: size, Address: posts.Address{Channel: -1001, Message: 1, Tag: tag, Attached: true}}
}

func TestAPostWithAForgottenNumberIsAnotherPost(t *testing.T) {
	simulate(t, equalNodes(2, 64, 40), func(s *simulation) {
		s.start()
		for tag := range uint16(2) {
			s.keep(attachedFile(-7, 1+tag, 20*mib))
			s.wait(time.Minute)
			s.wantKept(-7)
			s.wantKeptChunks(20)
		}
		s.wantDownloads(40)
	})
}

// The lost channel has a kept film, one that nobody keeps any more, and hundreds that wait before a film of another channel.
func TestALostChannelHoldsUpNothingAndLosesNothing(t *testing.T) {
	simulate(t, equalNodes(2, 64, 1000), func(s *simulation) {
		var lost atomic.Bool
		refusal := func(number int32) error {
			if lost.Load() && number < 0 {
				return attach.ErrUnavailable
			}
			return nil
		}
		s.refuse = func(id teleplay.ChunkID) error { return refusal(id.Message) }
		s.options.Releasable = func(_ context.Context, keys []posts.Key) ([]posts.Key, error) {
			return slices.DeleteFunc(keys, func(post posts.Key) bool { return refusal(post.Number) != nil }), nil
		}
		files := []teleplay.File{attachedFile(-1, 1, 20*mib)}
		s.keep(files[0], attachedFile(-2, 1, 20*mib), fileOf(1, 20*mib))
		s.start()
		s.wait(time.Minute)

		lost.Store(true)
		for n := range int32(300) {
			files = append(files, attachedFile(-3-n, 1, mib))
		}
		s.keep(append(files, fileOf(2, 20*mib))...)
		s.wait(10 * time.Second)
		s.wantKept(-1, 2)
		s.wantProblem("No bot can download", files...)
		before := s.tries()
		s.wait(15 * time.Minute)
		s.wantKeptChunks(60)
		if n := s.tries() - before; n > 15*maxChunks {
			s.t.Errorf("the lost channel got %d requests in 15 minutes", n)
		}

		lost.Store(false)
		s.wait(withholdTime + time.Minute)
		s.wantKeptChunks(340)
	})
}

func TestNothingIsFetchedFromAForbiddenChannel(t *testing.T) {
	simulate(t, equalNodes(1, 64, 100), func(s *simulation) {
		var allowed atomic.Bool
		s.options.Forbidden = func(context.Context, posts.Key) bool { return !allowed.Load() }
		s.night, s.fetchNight = []Wish{wishFrom(attachedFile(-2, 1, 8*mib), 0)}, true
		s.keep(attachedFile(-1, 1, 8*mib), fileOf(1, 4*mib))
		s.start()
		s.wait(3 * time.Minute)
		s.wantDownloads(4)
		allowed.Store(true)
		s.wait(3 * time.Minute)
		s.wantDownloads(20)
	})
}

func TestADeletedPostIsFetchedAtItsNewAddress(t *testing.T) {
	simulate(t, equalNodes(1, 64, 100), func(s *simulation) {
		s.refuseWith(func(teleplay.ChunkID) error { return teleplay.ErrNotFound })
		file := fileOf(1, 4*mib)
		s.keep(file)
		s.start()
		s.wait(time.Minute)
		s.refuseWith(nil)
		file.Address = posts.Address{Channel: -1002, Message: 7}
		s.keep(file)
		s.wait(10 * time.Second)
		s.wantKept(1)
	})
}
