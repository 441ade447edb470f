package follow

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
)

type candidateStore interface {
	AddCandidate(ctx context.Context, person int64, c attach.Candidate) (added bool, err error)
	DropCandidate(ctx context.Context, channel int64) error
	Candidates(ctx context.Context, person int64) ([]attach.Candidate, error)
}

// Apps poll the list of candidates, so Telegram's answers about them are reused.
const (
	checkLife      = time.Minute
	shortCheckLife = 5 * time.Second // after a failure, or an event in the channel
	checkMemory    = time.Hour       // an old answer still counts while Telegram gives no new one
	checksPerList  = 4
	listWait       = 2 * time.Second // for all checks of one list
)

type membership struct{ channel, person int64 }

// check is Telegram's last answer to whether a person can attach a channel.
type check struct {
	title          string // as it was while the person was an administrator; "" = not known
	refused        bool
	asked, expires time.Time
}

// collectCandidates handles the events about the bot's own role until ctx ends.
func (s *Service) collectCandidates(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case e := <-s.joins:
			if err := s.noteJoin(ctx, e); err != nil && ctx.Err() == nil {
				s.o.Log.Warn("offering a channel failed; it can still be attached under Settings", "channel", e.Channel, "err", err)
			}
		}
	}
}

// noteJoin offers a channel once, and not again when the bot's rights change.
func (s *Service) noteJoin(ctx context.Context, e attach.Event) error {
	if e.Channel == s.o.Storage {
		return nil
	}
	if e.Removed {
		return s.o.Catalog.DropCandidate(ctx, e.Channel)
	}
	c := attach.Candidate{TelegramID: e.Channel, Title: cleanTitle(e.Title)}
	if added, err := s.o.Catalog.AddCandidate(ctx, e.AddedBy.ID, c); !added || s.o.Offer == nil {
		return err
	}
	offers, err := s.attachable(ctx, e.AddedBy.ID, []attach.Candidate{c})
	if err != nil || len(offers) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return s.o.Offer(ctx, e.AddedBy, offers[0])
}

func (s *Service) candidates(ctx context.Context, person int64) ([]attach.Candidate, error) {
	stored, err := s.o.Catalog.Candidates(ctx, person)
	if err != nil {
		return nil, err
	}
	return s.attachable(ctx, person, slices.Insert(stored, 0, attach.Candidate{TelegramID: s.o.Storage, Storage: true}))
}

// attachable returns those channels that nobody has attached, and that the person administers as far as is known.
// While Telegram does not answer, a channel has the title that the person has seen before, or is left out.
func (s *Service) attachable(ctx context.Context, person int64, channels []attach.Candidate) (left []attach.Candidate, err error) {
	followed, err := s.o.Catalog.Followed(ctx)
	if err != nil {
		return nil, err
	}
	channels = slices.DeleteFunc(channels, func(c attach.Candidate) bool {
		return slices.ContainsFunc(followed, func(f attach.Followed) bool { return f.TelegramID == c.TelegramID && !f.Detached && !f.Abandoned })
	})
	s.renewChecks(ctx, person, channels)
	for _, c := range channels {
		answer := s.checkOf(c.TelegramID, person)
		if answer.title != "" {
			c.Title = answer.title
		}
		if !answer.refused && c.Title != "" {
			left = append(left, c)
		}
	}
	return left, nil
}

// renewChecks asks Telegram about the channels whose answers have expired first.
func (s *Service) renewChecks(ctx context.Context, person int64, channels []attach.Candidate) {
	ctx, cancel := context.WithTimeout(ctx, listWait)
	defer cancel()
	select {
	case s.checking <- struct{}{}:
		defer func() { <-s.checking }()
	case <-ctx.Done():
		return
	}
	channels = slices.SortedStableFunc(slices.Values(channels), func(a, b attach.Candidate) int {
		return s.checkOf(a.TelegramID, person).expires.Compare(s.checkOf(b.TelegramID, person).expires)
	})
	for _, c := range channels[:min(len(channels), checksPerList)] {
		answer := s.checkOf(c.TelegramID, person)
		if time.Now().Before(answer.expires) {
			return
		}
		title, err := Inspect(ctx, s.telegram, c.TelegramID, person)
		life := shortCheckLife
		if title != "" || isRefusal(err) { // a protected channel is listed, so that the person learns why it is refused
			answer, life = check{title: title, refused: title == ""}, checkLife
		}
		answer.asked, answer.expires = time.Now(), time.Now().Add(life)
		s.setCheck(c.TelegramID, person, answer)
	}
}

// isRefusal reports whether an error of Inspect means attach.NoAccess.
func isRefusal(err error) bool {
	return errors.Is(err, attach.ErrNoAccess) || errors.Is(err, errNotAdmin) || errors.Is(err, errNotAChannel)
}

func (s *Service) checkOf(channel, person int64) check {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.checks[membership{channel, person}]
}

func (s *Service) setCheck(channel, person int64, c check) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.checks, func(_ membership, old check) bool { return time.Since(old.asked) > checkMemory })
	s.checks[membership{channel, person}] = c
}

// expireChecks lets the answers about a channel expire soon, or at once.
func (s *Service) expireChecks(channel int64, atOnce bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for m, c := range s.checks {
		if m.channel != channel {
			continue
		}
		c.expires = c.asked.Add(shortCheckLife)
		s.checks[m] = c
		if atOnce {
			delete(s.checks, m)
		}
	}
}
