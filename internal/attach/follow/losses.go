package follow

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// alarmDelay is how long a channel must refuse the bot until the person is told, so that one wrong answer alarms nobody.
const alarmDelay = time.Minute

type lossStore interface {
	TellLoss(ctx context.Context, c attach.Followed, write func(*texts.Language) teleplay.Outgoing) error
	EndLoss(ctx context.Context, id int32) error
}

// Surveys say whether most posts of a channel have lost their files; postcheck.Surveys describes the methods.
type Surveys interface {
	Loss(ctx context.Context, channel int64) (attach.Loss, error)
	LossNow(ctx context.Context, channel int64) (attach.Loss, error)
}

// checkPosts fails with attach.ErrNoAccess if a survey finds the channel blocked. One that fails neither begins nor ends a refusal.
func (s *Service) checkPosts(ctx context.Context, c attach.Followed) error {
	if s.o.Surveys == nil {
		return nil
	}
	loss, err := s.o.Surveys.Loss(ctx, c.TelegramID)
	if c.Refusal != attach.NoAccess && !errors.Is(err, attach.ErrNoAccess) {
		err = nil
	}
	return cmp.Or(loss.BlockError(), err)
}

// checkNotices fails if some of the stored posts were read without their files because the channel is blocked.
func (s *Service) checkNotices(ctx context.Context, channel int64, stored, read []teleplay.Update) error {
	isNotice := func(u teleplay.Update) bool {
		return u.Media == nil && slices.ContainsFunc(stored, func(old teleplay.Update) bool { return old.Message == u.Message && hasFile(old) })
	}
	if s.o.Surveys == nil || !slices.ContainsFunc(read, isNotice) {
		return nil
	}
	loss, err := s.o.Surveys.LossNow(ctx, channel)
	return cmp.Or(loss.BlockError(), err)
}

// isLost reports whether a channel needs an alarm. The storage channels have their own.
func (s *Service) isLost(c attach.Followed) bool {
	return c.Refusal == attach.NoAccess && c.Allowed && !c.Detached && !s.isStorage(c.TelegramID)
}

func (s *Service) isStorage(channel int64) bool {
	return channel == s.o.Storage || s.o.StorageChannels.Has(channel)
}

// noteRefusal stores that a request has failed with an error that means attach.NoAccess, and tells the person if that lasts.
func (s *schedule) noteRefusal(ctx context.Context, c attach.Followed, p *plan, refusal error) error {
	c.Loss = attach.LossOf(refusal)
	s.mu.Lock()
	s.losses[c.ID] = c.Loss
	s.mu.Unlock()
	if err := s.setAccess(ctx, c, c.Title, attach.NoAccess); err != nil {
		return err
	}
	p.refused = cmp.Or(p.refused, time.Now())
	if s.o.Alarm == nil || c.LossTold || s.isStorage(c.TelegramID) || time.Since(p.refused) < alarmDelay {
		return nil
	}
	return s.o.Catalog.TellLoss(ctx, c, func(l *texts.Language) teleplay.Outgoing { return s.o.Alarm(l, c.Channel) })
}

// endLoss is called when a channel has been read. After a block it asks for a scan, because new posts may have been stored as notices.
func (s *schedule) endLoss(ctx context.Context, c attach.Followed, p *plan) (err error) {
	p.refused = time.Time{}
	s.mu.Lock()
	loss := s.losses[c.ID]
	delete(s.losses, c.ID)
	s.mu.Unlock()
	if loss.Cause == attach.Blocked {
		err = s.o.Catalog.Rescan(ctx, c.User, c.ID)
	}
	if c.LossTold {
		err = errors.Join(err, s.o.Catalog.EndLoss(ctx, c.ID))
	}
	return err
}

// Lost returns those of the user's channels that need an alarm. It does not ask Telegram.
func (s *Service) Lost(ctx context.Context, user teleplay.User) (lost []attach.Channel, _ error) {
	all, err := s.o.Catalog.Followed(ctx)
	for _, f := range all {
		if f.User != user.ID || !s.isLost(f) {
			continue
		}
		if c, err := s.Channel(ctx, user, f.ID); err == nil {
			lost = append(lost, c)
		} else if !errors.Is(err, teleplay.ErrNotFound) {
			return nil, err
		}
	}
	return lost, err
}

// Alarms returns for how many lost channels people have got an alarm.
func (s *Service) Alarms() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.alarms
}

// LookAt asks for a look at a channel, if it is attached. It does not block.
func (s *Service) LookAt(channel int64) { s.onEvent(attach.Event{Channel: channel}) }
