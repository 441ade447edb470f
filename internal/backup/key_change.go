package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A change of the recovery key has these steps. After a crash, the next leader continues with the catalog's state.
//
//  1. A person gets a key from NewKey, and keeps it. Nothing has changed yet.
//  2. ChangeKey stores the key in the catalog. The old key still restores.
//  3. The leader makes a copy in a new post. From now on the new key restores.
//  4. It removes the copies of all former keys. It searches the whole channel for them, because the list lacks
//     posts that could not be edited, and those whose ids were lost in a crash.
//
// The list keeps the name of the first key, so that a second leader with an older key is still noticed.

// NewKey returns a random key for a library in this channel.
func NewKey(channel int64) Key {
	k := Key{Channel: channel}
	rand.Read(k.Secret[:])
	return k
}

// IsFormerKey reports whether a library once had this key, and has replaced it.
func IsFormerKey(s teleplay.BackupState, key Key) bool {
	return slices.Contains(s.FormerKeys, key.library())
}

// libraryName returns the name by which the library's list is known.
func libraryName(s teleplay.BackupState) string {
	if len(s.FormerKeys) > 0 {
		return s.FormerKeys[0]
	}
	return KeyOf(s).library()
}

// ChangeKey makes key the recovery key, and lets Run do the other steps. A repeated call changes nothing.
// It fails with ErrConflict during another change, and needs Options.Store.
func (s *Scheduler) ChangeKey(ctx context.Context, key Key) error {
	state, err := s.o.Catalog.BackupState(ctx)
	switch {
	case err != nil, key == KeyOf(state):
		return err
	case key.Channel != state.Channel:
		return teleplay.Fail(teleplay.ErrInvalid, "", "This recovery key is for another channel. Ask for a new key.")
	case IsFormerKey(state, key):
		return teleplay.Fail(teleplay.ErrInvalid, "", "The library has had this recovery key before. Ask for a new key.")
	case state.ChangingKey:
		return teleplay.Fail(teleplay.ErrConflict, "", "The last change of the recovery key is not complete yet. Keep both keys, and try again when it is.")
	case s.Status().OtherLeader:
		return teleplay.Fail(teleplay.ErrConflict, "other_leader", "Another machine runs this library, too, and would keep the old key. Stop it first.")
	}
	if err := s.o.Catalog.ReplaceKey(ctx, state.Secret, key.Secret, KeyOf(state).library()); err != nil {
		return err
	}
	s.o.Log.Info("the recovery key was changed; the backups of the old key are removed after the next backup")
	s.CopyNow()
	return nil
}

// OldKeyText tells what a replaced key has opened. secrets are the names of the secret settings in the backups.
func OldKeyText(secrets []string) string {
	return "The old key had opened the library's database and these secrets: " + strings.Join(secrets, ", ") +
		". If a stranger may have had the key, change them, too. Backup files that were saved earlier still open with the old key. " +
		"So do the backups in a channel from which the library has moved."
}

// copySearch is the search for the copies of former keys. After a restart it begins again.
type copySearch struct {
	keys    int     // how many former keys the library had when the search began; 0 = it has not begun
	unread  int32   // the posts up to this id were not read yet
	found   []int32 // the posts that must be removed
	retryAt time.Time
	wait    time.Time // the end of a wait that Telegram has demanded
}

// searchRequests is how many requests the search makes in one step, so that the list is checked in between.
const searchRequests = 100

// continueKeyChange does a part of the last step of a change. asked = it does not wait for retryPause after a failure.
func (s *Scheduler) continueKeyChange(ctx context.Context, now time.Time, asked bool) {
	if !s.state.ChangingKey || s.state.Made.IsZero() || s.Status().OtherLeader ||
		now.Before(s.search.wait) || (now.Before(s.search.retryAt) && !asked) {
		return
	}
	err := s.retireFormerKeys(ctx)
	if err != nil {
		if s.search.wait = s.endOfWait(ctx, err); s.search.wait.IsZero() {
			s.search.retryAt = now.Add(retryPause)
		} else {
			s.search.retryAt = s.search.wait
		}
	}
	s.warn(ctx, "removing the backups of the old recovery key failed, retrying after Telegram's wait or in 15 minutes", err)
	s.update(func(status *Status) { status.OldKeyCause = causeOf(err) })
}

func (s *Scheduler) retireFormerKeys(ctx context.Context) error {
	if _, err := s.readPosts(ctx); err != nil || len(s.copies) == 0 { // the old copies stay until the new key has one
		return err
	}
	s.search.found = append(s.search.found, idsOf(s.formerCopies)...)
	if err := s.removeFound(ctx); errors.Is(err, teleplay.ErrUnavailable) { // the second call returns other errors
		return err
	}
	if err := s.searchFormerCopies(ctx); err != nil {
		return err
	}
	err := s.removeFound(ctx)
	s.checkList(ctx)
	if err != nil || s.search.unread > 0 {
		return err
	}
	admins, err := s.o.Admins(ctx)
	if err != nil {
		return err
	}
	return s.o.Catalog.RetireKeys(ctx, s.search.keys, admins,
		"The recovery key was changed, and the old one opens nothing in the storage channel any more. The web app shows the new key under Settings. "+
			OldKeyText(s.o.Secrets))
}

func (s *Scheduler) searchFormerCopies(ctx context.Context) error {
	search := &s.search
	if search.keys != len(s.state.FormerKeys) {
		newest, err := NewestPost(ctx, s.o.Channel)
		if err != nil {
			return err
		}
		search.keys, search.unread = len(s.state.FormerKeys), newest
	}
	for n := 0; n < searchRequests && search.unread > 0; n++ {
		first := max(1, search.unread-postsPerRequest+1)
		posts, err := readRange(ctx, s.o.Channel, first, search.unread)
		if err != nil {
			return err
		}
		search.found, search.unread = append(search.found, idsOf(copiesIn(posts, s.state.FormerKeys...))...), first-1
	}
	return nil
}

// postsPerDelete is how many posts Telegram deletes for one request.
const postsPerDelete = 100

// removeFound deletes the posts that the search has found, or replaces their files if they are too old for that. Then it
// reads them again, because Delete also counts a post as gone that Telegram never lets the bot change.
func (s *Scheduler) removeFound(ctx context.Context) error {
	s.search.found = slices.Compact(slices.Sorted(slices.Values(s.search.found)))
	deleteErr := s.deletePosts(ctx, s.search.found)
	posts, err := readByID(ctx, s.o.Channel, s.search.found)
	if err != nil {
		return cmp.Or(deleteErr, err)
	}
	if s.search.found = idsOf(copiesIn(posts, s.state.FormerKeys...)); deleteErr != nil || len(s.search.found) == 0 {
		return deleteErr
	}
	storage, err := s.o.Catalog.Storage(ctx)
	if err != nil {
		return err
	}
	return teleplay.Fail(teleplay.ErrDenied, "", fmt.Sprintf(
		"Telegram lets the bot neither delete nor replace these posts, so delete them yourself: https://t.me/c/%d/%s",
		channelOffset-storage.Current(), strings.ReplaceAll(idsText(s.search.found), " ", ", ")))
}

// deletePosts sits out short waits, because Telegram allows only about one edit a second. It gives up when the waits
// for one post are longer than checkInterval.
func (s *Scheduler) deletePosts(ctx context.Context, ids []int32) error {
	var waited time.Duration
	for checked := time.Now(); len(ids) > 0; {
		if err := s.o.Catalog.CheckLead(ctx); err != nil {
			return err
		}
		batch := ids[:min(len(ids), postsPerDelete)]
		gone, err := s.o.Channel.Delete(ctx, batch)
		if len(gone) > 0 {
			waited = 0
		}
		if err == nil {
			ids = ids[len(batch):]
			continue
		}
		wait := floodWait(err)
		if waited += wait; wait == 0 || waited > checkInterval {
			return err
		}
		if err := sleep.For(ctx, wait); err != nil {
			return err
		}
		ids = slices.DeleteFunc(slices.Clone(ids), func(id int32) bool { return slices.Contains(gone, id) })
		if time.Since(checked) >= checkInterval { // otherwise a second leader would think that this one has stopped
			s.checkList(ctx)
			checked = time.Now()
		}
	}
	return nil
}

// noticeOlderKey tells the administrators if the list shows that this library has lost a change of its key.
func (s *Scheduler) noticeOlderKey(ctx context.Context, l list) error {
	if !s.signedAt.IsZero() || l.key == "" || l.key == KeyOf(s.state).library() || slices.Contains(s.state.FormerKeys, l.key) || s.toldOlderKey {
		return nil
	}
	const text = "" +
		"This library has an old recovery key again, because it comes from the time before the key was changed. Its next backups open only with that old key. Change the key again, in the web app under Settings."
	s.o.Log.Warn(text)
	err := s.notify(ctx, text)
	s.toldOlderKey = err == nil
	return err
}
