// Package recovery has the commands that keep a library from being lost: backup, restore, rebuild and recovery-key.
// The guided set-up runs the steps of a Restore itself.
package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// Bot is the main bot while restore or rebuild runs. It answers nobody.
type Bot struct {
	*telegram.MainBot
	Options telegram.Options
	Token   config.BotToken
	Checkup telegram.Checkup
	Stop    func()
}

// BotRefused is the error of a bot that has failed its check.
type BotRefused struct {
	Checkup telegram.Checkup
}

func (e BotRefused) Error() string { return e.Unwrap().Error() }

func (e BotRefused) Unwrap() error { return settings.MainBotError(e.Checkup) }

// isOutside reports whether the bot is not in the channel at all, which may have been deleted.
func (e BotRefused) isOutside() bool { return e.Checkup.Problem == posts.NotInStorage }

// lacksRights reports whether a bot has logged in, but cannot use the channel.
func lacksRights(err error) bool {
	refused, _ := errors.AsType[BotRefused](err)
	return refused.Checkup.LacksRights
}

// StartBot fails if the bot is no administrator of the channel. Otherwise the caller must call Stop.
func StartBot(ctx context.Context, o telegram.Options, token config.BotToken) (*Bot, error) {
	c := settings.CheckBot(ctx, o, token, true)
	if settings.MainBotError(c) != nil {
		return nil, BotRefused{c}
	}
	b := &Bot{MainBot: telegram.NewMainBot(o, string(token), NoState{}), Options: o, Token: token, Checkup: c}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { _ = b.Run(ctx) }) // Run fails only for wrong options, and settings.CheckBot has accepted them
	running.Go(func() {
		for ctx.Err() == nil {
			select {
			case <-b.Updates(): // the node will get these messages again
			case <-ctx.Done():
			}
		}
	})
	b.Stop = func() { cancel(); running.Wait() }
	return b, nil
}

// withLibrary calls f with the node's library and the options for its bots, for a command that needs both for itself. If a
// node uses the library, the error ends with whileRunning.
func withLibrary(ctx context.Context, s *config.Settings, log *slog.Logger, whileRunning string, f func(*catalog.DB, telegram.Options) error) (err error) {
	unlock, err := config.LockDataDir(string(s.DataDir))
	if err != nil {
		return fmt.Errorf("%w%s", err, whileRunning)
	}
	defer unlock()
	db, err := catalog.Open(ctx, ownOptions(s, log))
	if err != nil {
		return fmt.Errorf("%w%s", err, whileRunning)
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	storage, err := db.Storage(ctx)
	if err != nil {
		return err
	}
	// This node may have been off during a move.
	if len(storage.Later) > 0 && storage.Has(int64(s.Channel)) && len(leader.ForgottenMoves(s.Storage(), storage)) == 0 {
		if err := s.SaveStorage(storage); err != nil {
			return err
		}
		s.UseFirstChannel()
	}
	o, err := settings.OpenTelegram(s, log)
	if err != nil {
		return err
	}
	return f(db, o)
}

func ownOptions(s *config.Settings, log *slog.Logger) catalog.Options {
	return catalog.Options{URL: s.CatalogURL(), LeaseFile: filepath.Join(string(s.DataDir), config.LeaseFile), Log: log}
}

// bind binds a library to this bot, which StartBot has checked, and to its first channel.
func (b *Bot) bind(ctx context.Context, s *config.Settings, db *catalog.DB) error {
	return db.Bind(ctx, b.Token.Bot(), int64(s.Channel), func() error { return nil })
}

// maxPostsWait is how long Posts waits in all for one request.
const maxPostsWait = time.Hour

// Posts waits when Telegram demands it, because reading a large channel can reach its limits.
func (b *Bot) Posts(ctx context.Context, ids []int32) ([]teleplay.Post, error) {
	for end := time.Now().Add(maxPostsWait); ; {
		posts, err := b.MainBot.Posts(ctx, ids)
		e := (*teleplay.Error)(nil)
		if !errors.As(err, &e) || e.Code != "upstream_busy" || e.Hint != "" || e.Retry > time.Until(end) {
			return posts, err
		}
		b.Options.Log.Warn("waiting, because Telegram limits the number of requests", "wait", e.Retry)
		sleep.For(ctx, e.Retry)
	}
}

// Download calls f with the content of a post's file.
func (b *Bot) Download(ctx context.Context, file teleplay.File, f func(io.Reader) error) error {
	pool := telegram.NewPool(b.Options, []string{string(b.Token)})
	defer cli.Background(ctx, pool.Run)() // see StartBot
	chunks := cache.Open(cache.Options{Memory: 32 << 20})
	defer chunks.Close()
	engine := node.New(node.Options{Source: pool, Cache: chunks})
	defer engine.Close()
	r := engine.Open(file, teleplay.Range{Length: file.Size})
	defer r.Close()
	defer context.AfterFunc(ctx, func() { r.Close() })()
	return f(r)
}

// recoverPosts runs r with the channel of this bot and the library db. It leaves the files that nobody has answered to the node.
func (b *Bot) recoverPosts(ctx context.Context, s *config.Settings, db *catalog.DB, r backup.Recovery) (backup.Result, error) {
	if admins, err := leader.Administrators(ctx, s, db); err != nil {
		return backup.Result{}, err
	} else if len(admins) > 0 {
		r.Admin = admins[0]
	}
	if storage, err := db.Storage(ctx); err != nil {
		return backup.Result{}, err
	} else if storage.Current() != b.Options.Channel { // its message ids would name other files
		return backup.Result{}, fmt.Errorf("the database is for the storage channel %d, not for %d", storage.Current(), b.Options.Channel)
	}
	r.Channel, r.Library = b, db
	result, err := r.Run(ctx)
	if err != nil {
		return result, err
	}
	missed, err := b.findMissedFiles(ctx, db, r.Received, !r.Made.IsZero())
	result.NotInChannel = slices.DeleteFunc(result.NotInChannel, func(u teleplay.Update) bool { return missed[u.Message] })
	return result, err
}

// addResult adds what a further channel of the library has given.
func addResult(all *backup.Result, r backup.Result) {
	all.WithSender += r.WithSender
	all.WithoutSender += r.WithoutSender
	all.Repaired += r.Repaired
	all.NewestPost = r.NewestPost
	all.NotInChannel, all.Incomplete = append(all.NotInChannel, r.NotInChannel...), append(all.Incomplete, r.Incomplete...)
}

// withoutKnown leaves in a result only the losses for which the library has no file, each once. Another channel, or another
// copy of the catalog, may have given it.
func withoutKnown(ctx context.Context, db *catalog.DB, r backup.Result, missing []teleplay.File) (backup.Result, error) {
	documents, names := map[int64]bool{}, map[string]bool{}
	for _, f := range missing {
		names[f.Name] = true
		for _, s := range f.Posts() {
			documents[s.Document] = true
		}
	}
	r.Incomplete = slices.DeleteFunc(r.Incomplete, func(f backup.IncompleteFile) bool { return names[f.Name] })
	var unknown []teleplay.Update
	listed := map[int32]bool{}
	for _, u := range r.NotInChannel {
		_, has, err := db.HasDocument(ctx, u.From.ID, u.Media.Document)
		if err != nil {
			return r, err
		}
		if !has && !documents[u.Media.Document] && !listed[u.Message] {
			unknown, listed[u.Message] = append(unknown, u), true
		}
	}
	r.NotInChannel = unknown
	return r, nil
}

// printRecovered prints which posts have become files, and everything that is missing.
func printRecovered(ctx context.Context, w io.Writer, db *catalog.DB, result backup.Result) error {
	missing, err := db.MissingFiles(ctx)
	if err != nil {
		return err
	}
	if result, err = withoutKnown(ctx, db, result, missing); err != nil {
		return err
	}
	all := len(missing)
	missing = slices.DeleteFunc(missing, func(f teleplay.File) bool { return f.Address.Attached })
	lastCopies, err := db.Keeps.AllLastCopies(ctx)
	if err != nil {
		return err
	}
	trashed, err := db.RestoredTrashFiles(ctx)
	if err != nil {
		return err
	}
	if trashed > 0 {
		fmt.Fprintf(w, "Files in the trash of the backup, which stay until their owners restore or delete them: %d\n", trashed)
	}
	fmt.Fprintf(w, "Files from the channel that are back with their senders: %d\n", result.WithSender)
	fmt.Fprintf(w, "Files with unknown senders, in the administrator's folder %q: %d\n", teleplay.RecoveredFolder, result.WithoutSender)
	if result.WithoutSender > 0 {
		fmt.Fprintln(w, "  These files are attached: a person may have posted them, so TelePlay never deletes their posts.")
	}
	if result.Repaired > 0 {
		fmt.Fprintf(w, "Files whose posts were gone, and which now use another post with the same content: %d\n", result.Repaired)
	}
	if all > len(missing) {
		fmt.Fprintf(w, "Attached files whose posts were deleted or changed: %d\n", all-len(missing))
	}
	fmt.Fprintf(w, "Files that the channel no longer has: %d\n", len(missing)+len(result.NotInChannel)+len(result.Incomplete))
	isKept := map[int32]bool{}
	for _, c := range lastCopies {
		isKept[c.ID] = true
	}
	for _, f := range slices.DeleteFunc(missing, func(f teleplay.File) bool { return isKept[f.ID] }) {
		fmt.Fprintf(w, "  %q is in the library, but does not play unless a node still has it on its disk. "+
			"Run teleplay upload again, or send it to the bot again.\n", f.Name)
	}
	for _, u := range result.NotInChannel {
		fmt.Fprintf(w, "  %q, sent on %s, is not in the library. Somebody has deleted it, or the bot has refused it.\n",
			u.Media.FileName, cli.LocalTime(u.Date))
	}
	for _, f := range result.Incomplete {
		fmt.Fprintf(w,
			"  %q, uploaded on %s, is not in the library. The channel has only %d of its %d segments. Upload it again.\n",
			f.Name, cli.LocalTime(f.Date), f.Found, f.Count)
	}
	printLastCopies(w, lastCopies)
	return nil
}

func printLastCopies(w io.Writer, lastCopies []athome.LastCopy) {
	if len(lastCopies) > 0 {
		fmt.Fprintf(w, "Files that only the disks at home have: %d. Do not erase an earlier machine that has them. If it has not joined, invite it.\n",
			len(lastCopies))
	}
	list := func(names []string) string { return cli.Printable(cmp.Or(strings.Join(names, ", "), "unknown")) }
	for _, c := range lastCopies {
		fmt.Fprintf(w, "  %q is kept at home, and plays only while its machines run: %s. Houses that have it: %s\n", c.Name, list(c.Machines), list(c.Houses))
	}
}

// findMissedFiles returns the ids of the received messages whose files were neither stored nor answered, and makes the
// node handle them. It would skip them if a new library has run in between, which begins with the messages of its own time.
// afterBackup says that the messages are newer than a backup.
func (b *Bot) findMissedFiles(ctx context.Context, db *catalog.DB, received []teleplay.Update, afterBackup bool) (map[int32]bool, error) {
	var unknown []teleplay.Update
	for _, u := range received {
		handled, err := db.Received(ctx, u.From.ID, u.Message)
		if err == nil && !handled {
			_, handled, err = db.HasDocument(ctx, u.From.ID, u.Media.Document)
		}
		if err != nil {
			return nil, err
		}
		if !handled {
			unknown = append(unknown, u)
		}
	}
	if len(unknown) == 0 {
		return nil, nil
	}
	unanswered := bot.Unanswered{Quoting: afterBackup}
	var later []teleplay.Update // what people have written since the first unknown file
	err := b.ChatMessages(ctx, received[0].Message-1, func(m teleplay.ChatMessage) {
		unanswered.Add(m)
		if !m.FromBot && m.Message > unknown[0].Message {
			later = append(later, teleplay.Update{From: teleplay.Person{ID: m.From.ID}, Message: m.Message})
		}
	})
	missed := map[int32]bool{}
	for _, u := range unknown {
		if unanswered.Has(u) {
			missed[u.Message] = true
		} else if err == nil && unanswered.IsFinished(u) { // the node must not store a file that was a duplicate then, or is deleted by now
			err = db.Reply(ctx, teleplay.Answer{Chat: u.From.ID, Message: u.Message})
		}
	}
	if err != nil || len(missed) == 0 {
		return nil, err
	}
	first := slices.Min(slices.Collect(maps.Keys(missed)))
	return missed, db.ReadAgain(ctx, first, slices.DeleteFunc(later, func(u teleplay.Update) bool { return u.Message < first || missed[u.Message] }))
}

// NoState makes a main bot get only new updates.
type NoState struct{}

func (NoState) Mark(context.Context) (teleplay.Mark, bool, error)      { return teleplay.Mark{}, false, nil }
func (NoState) Newest(context.Context) (box, storage int32, err error) { return 0, 0, nil }
