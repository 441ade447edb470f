package recovery

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The recovery key names the library's first channel. A restore learns the later ones from the backups and the data
// directory of this machine, from the list of backups in each former channel, and from the operator.

// VisitedChannel is what a restore has found in a storage channel.
type VisitedChannel struct {
	ID      int64
	refusal error // why the bot cannot use it; nil = it can
	posts   teleplay.BackupPosts
	copies  []backup.Copy
	oldest  time.Time // of the key's backups
	movedTo int64
}

// Target returns the storage channel of the restored library.
func (r *Restore) Target() VisitedChannel { return r.channels[len(r.channels)-1] }

// UsableChannel returns the id of the target, or 0 if it refuses the bot.
func (r *Restore) UsableChannel() int64 {
	if r.Target().refusal != nil {
		return 0
	}
	return r.Target().ID
}

const movedText = "The library has moved from the channel %d to the channel %d.\n"

var ErrNoBackup = errors.New("the channel has no whole backup for this recovery key")

// ErrWrongChannel means that the operator has probably named the channel of another library.
var ErrWrongChannel = errors.New("the recovery key is for another channel")

// ReadChannel visits the library's channels, and downloads their newest whole backup unless a better one was found. It
// fails with a BotRefused if the bot cannot use the last channel; MayGoWithoutChannel then says whether finish can follow.
func (r *Restore) ReadChannel(ctx context.Context, before time.Time) error {
	r.channels = nil
	later, err := r.laterChannels(ctx, r.OnlyFile || !before.IsZero())
	if err != nil {
		return err
	}
	if err := r.visitAll(ctx, append([]int64{r.Settings.Key.Channel}, later...), before); err != nil {
		return err
	}
	if err := r.followOtherKey(ctx, before); err != nil {
		return err
	}
	if named := r.Settings.Named; named != 0 && !r.hasVisited(named) {
		healthy := r.Target().refusal == nil
		if err := r.visitAll(ctx, []int64{named}, before); err != nil {
			return err
		}
		if t := r.Target(); t.ID == named && t.posts.Copies == nil {
			if err := r.checkNewChannel(ctx, healthy); err != nil {
				return err
			}
		}
	}
	if t := r.Target(); t.refusal == nil && t.posts.Copies == nil && !r.OnlyFile && before.IsZero() {
		if has, _, err := backup.HasBackups(ctx, r.Bot); err != nil {
			return err
		} else if has { // they have another key, so what this one opens elsewhere is probably outdated
			return ErrNoBackup
		}
	}
	if err := r.Target().refusal; err != nil || !r.found.made.IsZero() {
		return err
	}
	for _, c := range r.channels {
		if !before.IsZero() && !c.oldest.Before(before) {
			return cli.Exit(1, "teleplay: the oldest backup in the channel was made on "+cli.LocalTime(c.oldest)+". Choose a later day.")
		}
	}
	return ErrNoBackup
}

// laterChannels returns the moves of which this machine knows. isOlder says that it may have newer backups than the chosen one.
func (r *Restore) laterChannels(ctx context.Context, isOlder bool) ([]int64, error) {
	later := r.found.storage.Later
	saved, isSaved := r.Settings.Settings.SavedStorage()
	if saved.First == r.Settings.Key.Channel && (len(later) == 0 || saved.Has(r.found.storage.Current())) {
		later = saved.Later
	}
	if present := r.Replaced.LaterChannels; r.Replaced.Channel == r.Settings.Key.Channel && len(present) > len(later) {
		later = present
	}
	if isSaved || !isOlder {
		return later, nil
	}
	err := r.eachNewerBackup(ctx, r.found.made, func(newer *catalog.DB) error {
		storage, err := newer.Storage(ctx)
		if len(storage.Later) > len(later) {
			later = storage.Later
		}
		return err
	})
	return later, err
}

// followOtherKey is for a key that is newer than a move, after a change of the key or a rebuild. The old channel then has
// only the list of another key. The move that it names counts if it leads to a backup of this one.
func (r *Restore) followOtherKey(ctx context.Context, before time.Time) error {
	known := len(r.channels)
	for t := r.Target(); r.found.made.IsZero() && t.refusal == nil && t.posts.Copies == nil; t = r.Target() {
		to, err := backup.MovedTo(ctx, r.Bot, backup.Key{}, 0)
		if err != nil {
			return err
		}
		if to == 0 || r.hasVisited(to) {
			break
		}
		fmt.Fprintf(r.Program.Stdout, movedText, t.ID, to)
		if err := r.visitAll(ctx, []int64{to}, before); err != nil {
			return err
		}
	}
	hasBackup := slices.ContainsFunc(r.channels[known:], func(c VisitedChannel) bool { return c.posts.Copies != nil })
	if hasBackup || len(r.channels) == known {
		return nil
	}
	r.channels = r.channels[:known]
	return r.connect(ctx, r.Target().ID)
}

// MayGoWithoutChannel reports whether there is a backup, and the library's last channel may have been deleted.
func (r *Restore) MayGoWithoutChannel() bool {
	refused, _ := errors.AsType[BotRefused](r.Target().refusal)
	return refused.isOutside() && !r.found.made.IsZero() && (r.Target().ID != r.Settings.Named || r.found.storage.Has(r.Settings.Named))
}

func (r *Restore) hasVisited(id int64) bool {
	return slices.ContainsFunc(r.channels, func(c VisitedChannel) bool { return c.ID == id })
}

// visitAll visits channels, and then those to which the library has moved from the last one.
func (r *Restore) visitAll(ctx context.Context, ids []int64, before time.Time) error {
	for len(ids) > 0 {
		c, err := r.visit(ctx, ids[0], before)
		if err != nil {
			return err
		}
		r.channels, ids = append(r.channels, c), ids[1:]
		if len(ids) == 0 && c.movedTo != 0 && !r.hasVisited(c.movedTo) {
			fmt.Fprintf(r.Program.Stdout, movedText, c.ID, c.movedTo)
			ids = []int64{c.movedTo}
		}
	}
	return nil
}

func (r *Restore) visit(ctx context.Context, id int64, before time.Time) (c VisitedChannel, err error) {
	c.ID = id
	if err := r.connect(ctx, id); lacksRights(err) {
		c.refusal = err
		return c, nil
	} else if err != nil {
		return c, err
	}
	var copies []backup.Copy
	if !r.OnlyFile || id == r.Settings.Named {
		progress := cli.ProgressLines(r.Program.Stderr, searchProgress)
		if copies, c.posts.List, err = backup.Find(ctx, r.Bot, r.Settings.Key, progress); err != nil {
			return c, err
		}
	}
	if len(copies) == 0 || c.posts.List != 0 { // otherwise Find has read all posts, and met no list
		if c.movedTo, err = backup.MovedTo(ctx, r.Bot, r.Settings.Key, c.posts.List); err != nil {
			fmt.Fprintf(r.Program.Stdout, "Telegram does not tell whether the library has moved (%v). If it has, restore again with its new channel.\n", err)
		}
	}
	c.copies = copies
	for _, b := range copies {
		c.posts.Copies, c.oldest = append(c.posts.Copies, b.Message), b.Made
		if !r.OnlyFile && r.prefers(b.Generation, b.Made, before) {
			if err := r.readPost(ctx, b); err != nil {
				return c, err
			}
		}
	}
	return c, nil
}

// readPost takes the backup in a post, unless it is damaged.
func (r *Restore) readPost(ctx context.Context, c backup.Copy) error {
	err := r.Bot.Download(ctx, c.File, r.readCandidate)
	if err == nil {
		return r.takeCandidate(foundBackup{made: c.Made, generation: c.Generation})
	} else if !isUnreadable(err) {
		return fmt.Errorf("download the backup: %w", err)
	}
	fmt.Fprintf(r.Program.Stdout, "The backup of %s is damaged.\n", cli.LocalTime(c.Made))
	return nil
}

// checkNewChannel fails if the library must not move to the target, which has no backup of the key. healthy says that
// the channel before it works.
func (r *Restore) checkNewChannel(ctx context.Context, healthy bool) error {
	if healthy {
		return ErrWrongChannel
	}
	if err := r.Target().refusal; err != nil {
		return err
	}
	if has, _, err := backup.HasBackups(ctx, r.Bot); err != nil {
		return err
	} else if has {
		return ErrWrongChannel
	}
	return leader.NewChannelError(r.Bot.Checkup)
}

// staleAfter is the age at which the newest backup is suspicious, because a running library makes one each night.
const staleAfter = 48 * time.Hour

// ChannelWarning tells the operator what may be wrong with the target; "" = nothing.
func (r *Restore) ChannelWarning() string {
	switch t := r.Target(); {
	case t.refusal != nil:
		return fmt.Sprintf("The bot is not in the storage channel %d, or that channel was deleted. So only the files at home play, "+
			"and files that were added after the backup are in the library only if this machine knows them. "+
			"Do not erase an earlier machine: invite it, so that its files play again. "+
			"If the channel exists, make the bot its administrator, and restore again. "+
			"If the library has moved, restore again with the new channel. "+
			"Otherwise create a new channel with the bot as its administrator, and move the library there on the Server page.", t.ID)
	case r.Settings.Named == 0 && time.Since(r.found.made) > staleAfter:
		return "This backup is more than two days old. If the library has moved to another channel since, restore again with that channel."
	}
	return ""
}
