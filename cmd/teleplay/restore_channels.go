package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/server"
)

// The recovery key names the library's first channel. A restore learns the later ones from the backups and the data
// directory of this machine, from the list of backups in each former channel, and from the operator.

// visitedChannel is what a restore has found in a storage channel.
type visitedChannel struct {
	id      int64
	refusal error // why the bot cannot use it; nil = it can
	posts   teleplay.BackupPosts
	oldest  time.Time // of the key's backups
	movedTo int64
}

// target returns the storage channel of the restored library.
func (r *restore) target() visitedChannel { return r.channels[len(r.channels)-1] }

// usableChannel returns the id of the target, or 0 if it refuses the bot.
func (r *restore) usableChannel() int64 {
	if r.target().refusal != nil {
		return 0
	}
	return r.target().id
}

const movedText = "The library has moved from the channel %d to the channel %d.\n"

var errNoBackup = errors.New("the channel has no whole backup for this recovery key")

// errWrongChannel means that the operator has probably named the channel of another library.
var errWrongChannel = errors.New("the recovery key is for another channel")

// readChannel visits the library's channels, and downloads their newest whole backup unless a better one was found. It
// fails with a botRefused if the bot cannot use the last channel; mayGoWithoutChannel then says whether finish can follow.
func (r *restore) readChannel(ctx context.Context, before time.Time) error {
	r.channels = nil
	later, err := r.laterChannels(ctx, r.onlyFile || !before.IsZero())
	if err != nil {
		return err
	}
	if err := r.visitAll(ctx, append([]int64{r.settings.key.Channel}, later...), before); err != nil {
		return err
	}
	if err := r.followOtherKey(ctx, before); err != nil {
		return err
	}
	if named := r.settings.named; named != 0 && !r.hasVisited(named) {
		healthy := r.target().refusal == nil
		if err := r.visitAll(ctx, []int64{named}, before); err != nil {
			return err
		}
		if t := r.target(); t.id == named && t.posts.Copies == nil {
			if err := r.checkNewChannel(ctx, healthy); err != nil {
				return err
			}
		}
	}
	if t := r.target(); t.refusal == nil && t.posts.Copies == nil && !r.onlyFile && before.IsZero() {
		if has, _, err := backup.HasBackups(ctx, r.bot); err != nil {
			return err
		} else if has { // they have another key, so what this one opens elsewhere is probably outdated
			return errNoBackup
		}
	}
	if err := r.target().refusal; err != nil || !r.found.made.IsZero() {
		return err
	}
	for _, c := range r.channels {
		if !before.IsZero() && !c.oldest.Before(before) {
			return &exitError{1, "teleplay: the oldest backup in the channel was made on " + localTime(c.oldest) + ". Choose a later day."}
		}
	}
	return errNoBackup
}

// laterChannels returns the moves of which this machine knows. isOlder says that it may have newer backups than the chosen one.
func (r *restore) laterChannels(ctx context.Context, isOlder bool) ([]int64, error) {
	later := r.found.storage.Later
	saved, isSaved := r.settings.settings.SavedStorage()
	if saved.First == r.settings.key.Channel && (len(later) == 0 || saved.Has(r.found.storage.Current())) {
		later = saved.Later
	}
	if present := r.replaced.LaterChannels; r.replaced.Channel == r.settings.key.Channel && len(present) > len(later) {
		later = present
	}
	if isSaved || !isOlder {
		return later, nil
	}
	err := r.eachNewerBackup(ctx, r.found.made, func(newer *catalog.DB) error {
		storage, err := newer.Parts().Storage(ctx)
		if len(storage.Later) > len(later) {
			later = storage.Later
		}
		return err
	})
	return later, err
}

// followOtherKey is for a key that is newer than a move, after a change of the key or a rebuild. The old channel then has
// only the list of another key. The move that it names counts if it leads to a backup of this one.
func (r *restore) followOtherKey(ctx context.Context, before time.Time) error {
	known := len(r.channels)
	for t := r.target(); r.found.made.IsZero() && t.refusal == nil && t.posts.Copies == nil; t = r.target() {
		to, err := backup.MovedTo(ctx, r.bot, backup.Key{}, 0)
		if err != nil {
			return err
		}
		if to == 0 || r.hasVisited(to) {
			break
		}
		fmt.Fprintf(r.program.stdout, movedText, t.id, to)
		if err := r.visitAll(ctx, []int64{to}, before); err != nil {
			return err
		}
	}
	hasBackup := slices.ContainsFunc(r.channels[known:], func(c visitedChannel) bool { return c.posts.Copies != nil })
	if hasBackup || len(r.channels) == known {
		return nil
	}
	r.channels = r.channels[:known]
	return r.connect(ctx, r.target().id)
}

// mayGoWithoutChannel reports whether there is a backup, and the library's last channel may have been deleted.
func (r *restore) mayGoWithoutChannel() bool {
	refused, _ := errors.AsType[botRefused](r.target().refusal)
	return refused.isOutside() && !r.found.made.IsZero() && (r.target().id != r.settings.named || r.found.storage.Has(r.settings.named))
}

func (r *restore) hasVisited(id int64) bool {
	return slices.ContainsFunc(r.channels, func(c visitedChannel) bool { return c.id == id })
}

// visitAll visits channels, and then those to which the library has moved from the last one.
func (r *restore) visitAll(ctx context.Context, ids []int64, before time.Time) error {
	for len(ids) > 0 {
		c, err := r.visit(ctx, ids[0], before)
		if err != nil {
			return err
		}
		r.channels, ids = append(r.channels, c), ids[1:]
		if len(ids) == 0 && c.movedTo != 0 && !r.hasVisited(c.movedTo) {
			fmt.Fprintf(r.program.stdout, movedText, c.id, c.movedTo)
			ids = []int64{c.movedTo}
		}
	}
	return nil
}

func (r *restore) visit(ctx context.Context, id int64, before time.Time) (c visitedChannel, err error) {
	c.id = id
	if err := r.connect(ctx, id); lacksRights(err) {
		c.refusal = err
		return c, nil
	} else if err != nil {
		return c, err
	}
	var copies []backup.Copy
	if !r.onlyFile || id == r.settings.named {
		progress := progressLines(r.program.stderr, "looking for the backups: read %d of %d posts")
		if copies, c.posts.List, err = backup.Find(ctx, r.bot, r.settings.key, progress); err != nil {
			return c, err
		}
	}
	if len(copies) == 0 || c.posts.List != 0 { // otherwise Find has read all posts, and met no list
		if c.movedTo, err = backup.MovedTo(ctx, r.bot, r.settings.key, c.posts.List); err != nil {
			fmt.Fprintf(r.program.stdout, "Telegram does not tell whether the library has moved (%v). If it has, restore again with its new channel.\n", err)
		}
	}
	for _, b := range copies {
		c.posts.Copies, c.oldest = append(c.posts.Copies, b.Message), b.Made
		if !r.onlyFile && r.prefers(b.Made, before) {
			if err := r.readPost(ctx, b); err != nil {
				return c, err
			}
		}
	}
	return c, nil
}

// readPost takes the backup in a post, unless it is damaged.
func (r *restore) readPost(ctx context.Context, c backup.Copy) error {
	err := r.bot.download(ctx, c.File, r.readCandidate)
	if err == nil {
		return r.takeCandidate(foundBackup{made: c.Made})
	} else if !errors.Is(err, backup.ErrDamaged) && !errors.Is(err, backup.ErrOtherKey) && !errors.Is(err, teleplay.ErrNotFound) {
		return fmt.Errorf("download the backup: %w", err)
	}
	fmt.Fprintf(r.program.stdout, "The backup of %s is damaged.\n", localTime(c.Made))
	return nil
}

// checkNewChannel fails if the library must not move to the target, which has no backup of the key. healthy says that
// the channel before it works.
func (r *restore) checkNewChannel(ctx context.Context, healthy bool) error {
	if healthy {
		return errWrongChannel
	}
	if err := r.target().refusal; err != nil {
		return err
	}
	if has, _, err := backup.HasBackups(ctx, r.bot); err != nil {
		return err
	} else if has {
		return errWrongChannel
	}
	return server.NewChannelError(r.bot.checkup)
}

// staleAfter is the age at which the newest backup is suspicious, because a running library makes one each night.
const staleAfter = 48 * time.Hour

// channelWarning tells the operator what may be wrong with the target; "" = nothing.
func (r *restore) channelWarning() string {
	switch t := r.target(); {
	case t.refusal != nil:
		return fmt.Sprintf("The bot is not in the storage channel %d, or that channel was deleted. So only the files at home play, "+
			"and files that were added after the backup are in the library only if this machine knows them. "+
			"If the channel exists, make the bot its administrator, and restore again. "+
			"If the library has moved, restore again with the new channel. "+
			"Otherwise create a new channel with the bot as its administrator, and move the library there on the Server page.", t.id)
	case r.settings.named == 0 && time.Since(r.found.made) > staleAfter:
		return "This backup is more than two days old. If the library has moved to another channel since, restore again with that channel."
	}
	return ""
}
