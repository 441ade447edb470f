package backup

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// readPosts reads the list and the copies, and returns the list. The catalog and the list both say where the
// copies are, and either may be outdated: the catalog after a restore, the list after a crash.
func (s *Scheduler) readPosts(ctx context.Context) (list, error) {
	pinned, err := s.o.Channel.PinnedPost(ctx)
	if err != nil && s.state.List == 0 { // a list that the catalog knows is enough
		return list{}, err
	}
	ids := append([]int32{pinned, s.state.List}, s.state.Copies...)
	posts, err := readByID(ctx, s.o.Channel, ids)
	l := listIn(posts, libraryName(s.state))
	if err == nil && slices.ContainsFunc(l.copies, func(id int32) bool { return !slices.Contains(ids, id) }) {
		posts, err = readByID(ctx, s.o.Channel, append(ids, l.copies...))
	}
	if err != nil {
		return list{}, err
	}
	s.copies = slices.DeleteFunc(copiesIn(posts, KeyOf(s.state).library()), func(c Copy) bool { return c.Message == s.abandoned })
	s.formerCopies = copiesIn(posts, s.state.FormerKeys...)
	s.readings++
	if err := s.checkGeneration(l); err != nil {
		return l, err
	}
	return l, s.checkMoved(ctx, l)
}

// checkList reads the list, and notices another leader. Then it makes sure that the list exists, is pinned, and has
// the posts of the copies and the run of this leader. The copies are useful also if that fails.
func (s *Scheduler) checkList(ctx context.Context) {
	err := s.tryCheckList(ctx)
	s.listFailed = err != nil
	s.warn(ctx, "checking the list of backups failed, retrying in a minute", err)
}

func (s *Scheduler) tryCheckList(ctx context.Context) error {
	l, err := s.readPosts(ctx)
	if err != nil {
		return err
	}
	now, err := s.o.Now(ctx)
	if err != nil {
		return err
	}
	if err := s.checkRun(ctx, l, now); err != nil {
		return err
	}
	s.update(func(*Status) { s.listRead = time.Now() })
	if !s.IsComparing() {
		s.noteChecked()
	}
	if err := errors.Join(s.watchLeaders(ctx, l, now), s.noticeOlderKey(ctx, l)); err != nil {
		return err
	}
	if l.Message != 0 {
		s.newLists = unreadPosts{}
	} else if s.newLists.count > 1 && now.Before(s.newLists.retryAt) { // a person may have deleted the first one
		return errUnreadable
	}
	posts := teleplay.BackupPosts{List: l.Message, Copies: idsOf(slices.Concat(s.copies, s.formerCopies)), Made: s.state.Made}
	if len(s.copies) == 0 || s.copies[0].Made.Before(posts.Made) { // somebody has deleted the newest copy, or changed the key
		posts.Made = time.Time{}
	}
	if text := listText(s.state, posts.Copies, s.own, sealedLine(s.lineage, s.own.id)) + movedLine(s.movingTo.Load()); text != l.Text {
		if posts.List, err = s.replacePost(ctx, l.Message, func(id int32) (int32, error) { return s.o.Channel.WriteText(ctx, id, text) }); err != nil {
			return err
		}
		if l.Message == 0 {
			s.newLists.add(now)
		}
		if s.signedAt.IsZero() {
			s.signedAt = now
		}
	}
	if s.IsComparing() {
		if err := s.checkAfterSigning(ctx); err != nil {
			return err
		}
	}
	if posts.List != s.state.List || !slices.Equal(posts.Copies, s.state.Copies) || !posts.Made.Equal(s.state.Made) {
		s.state.BackupPosts = posts
		if err := s.o.Catalog.SetBackupPosts(ctx, posts); err != nil {
			return err
		}
	}
	if posts.List == l.Message && l.Pinned {
		return nil
	}
	return s.pin(ctx, posts.List)
}

// pin pins the list. A missing right is no failure: restore then only takes longer to find the copies.
func (s *Scheduler) pin(ctx context.Context, id int32) error {
	err := s.o.Channel.Pin(ctx, id)
	if !errors.Is(err, teleplay.ErrDenied) {
		return err
	}
	if !s.pinRefused {
		s.o.Log.Warn("the list of backups is not pinned, because the bot may not edit messages in the storage channel", "hint", "give the bot this right")
	}
	s.pinRefused = true
	return nil
}
