package bot

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// handleUpload stores the file in u, unless the user's library already has it. It posts the
// file in the storage channel; then one commit adds the file to the library and stores the
// reply. If the library already has the file, but the storage channel has lost it or will lose it,
// the file gets the new copy.
func (b *Bot) handleUpload(ctx context.Context, user viewer, u teleplay.Update) error {
	if err := b.summaries.count(ctx, u); err != nil {
		return err
	}
	if why := uploadProblem(user.Language, u); why != "" {
		return b.saveReply(ctx, u, teleplay.Outgoing{Text: why, ReplyTo: u.Message})
	}
	if skipped, err := b.skipMetadata(ctx, user, u); skipped || err != nil {
		return err
	}
	old, kept, err := b.findDuplicate(ctx, user.ID, u.Media.Document)
	if err != nil {
		return err
	}
	if kept {
		return b.answerDuplicate(ctx, user, u, old)
	}
	forward := b.forwardOf(u)
	if p := b.retrying; p != nil {
		forward.Postponed, forward.After = true, p.After
	}
	stored, err := b.forwardOnce(ctx, u.From.ID, forward)
	switch {
	case isRefusal(err):
		b.o.Log.Error("file that a user sent was not stored", "user", u.From.ID, "message", u.Message, "err", err)
		return b.saveReply(ctx, u, teleplay.Outgoing{Text: notStoredText(user.Language, err), ReplyTo: u.Message})
	case err != nil:
		return err
	}
	b.groups.add(u, b.o.Now())
	upload := ingest.UploadOf(u, stored)
	upload.File.User, upload.Chat, upload.Source = user.ID, u.From.ID, u.Message
	upload.Random, upload.Mark, upload.Replaces = forward.Random, u.Mark, old.ID
	upload.ReadsAs = b.recent.read(u)
	f, err := b.addFile(ctx, upload)
	if err != nil {
		b.groups.remove(messageKey{u.From.ID, u.Message})
	}
	if errors.Is(err, teleplay.ErrConflict) {
		// Another file in the library already uses the copy that StoreFile has found in the
		// storage channel.
		b.o.Log.Error("file that a user sent was not stored", "user", u.From.ID, "message", u.Message, "err", err)
		return b.saveReply(ctx, u, teleplay.Outgoing{Text: notStoredText(user.Language, err), ReplyTo: u.Message})
	}
	if err == nil {
		b.o.Log.Info("file added to the library", "user", user.ID, "file", f.ID)
		b.readEarlierFiles(ctx, u, f)
		if b.o.Storage.OtherProgram() {
			b.sendOtherProgramNotice(ctx, user.Language, u)
		}
	}
	return err
}

// forwardOf returns the request that posts the file of a message. Its random id is another one in each storage
// channel, because Telegram would answer a repeated id with the post in the old channel.
func (b *Bot) forwardOf(u teleplay.Update) teleplay.Forward {
	purpose := "forward"
	if channels := b.o.StorageChannels; len(channels.Later) > 0 {
		purpose += strconv.FormatInt(channels.Current(), 10)
	}
	return teleplay.Forward{Message: u.Message, Random: randomID(purpose, u.From.ID, u.Message), Document: u.Media.Document, Name: ingest.FileName(u)}
}

// forwardOnce posts a person's file in the storage channel, or returns the post if the bot has
// already made it. The bot remembers a post until the message is finished.
func (b *Bot) forwardOnce(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
	if s, ok := b.stored[f.Random]; ok {
		return s, nil
	}
	s, err := b.o.StoreFile(ctx, chat, f)
	if err == nil {
		b.stored[f.Random] = s
	}
	return s, err
}

// uploadProblem returns a text for the sender that says why the bot cannot accept the file in the
// message u, or "" if the bot can accept it.
func uploadProblem(l *texts.Language, u teleplay.Update) string {
	switch {
	case u.Locked:
		return l.T("Not saved: this message is protected, so I can't forward it. Download the file and send it to me yourself.")
	case u.Media.Size > teleplay.MaxFileSize:
		return l.T("Not saved: this file is too large. Telegram stores at most 4 GB in one file. Send a smaller version.")
	}
	return ""
}

// notStoredText returns a text for the sender that says why the bot could not store a file.
func notStoredText(l *texts.Language, err error) string {
	switch teleplay.CodeOf(err) {
	case "protected":
		return l.T("Not saved: this message is protected, so I can't forward it. Download the file and send it to me yourself.")
	case "channel_full", "unsafe_channel":
		return l.T("Not saved.") + " " + errorText(l, err)
	case "channel_admin_required":
		return l.T("Not saved: I'm not allowed to post in the storage channel. " +
			"Ask the owner of this library to make me an admin there. Then send the file again.")
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		return l.T("Not saved: the message was deleted or changed before I could save the file. Send the file again.")
	}
	return l.T("Not saved: Telegram rejected this file. Send it again, or try another format.")
}

// randomID computes the random_id of a call to Telegram from the message that caused the call. If
// the bot handles a message again after a crash, it repeats the call with the same id, and Telegram
// ignores the repetition. One message can cause several calls; each has another purpose, and so
// another random_id. The repeated call may come from a newer version of TelePlay, so the texts of
// the purposes must not change. The result is never 0.
func randomID(purpose string, chat int64, message int32) int64 {
	b := append([]byte(purpose), 0)
	b = binary.BigEndian.AppendUint64(b, uint64(chat))
	b = binary.BigEndian.AppendUint32(b, uint32(message))
	sum := sha256.Sum256(b)
	return int64(binary.BigEndian.Uint64(sum[:8]) | 1)
}

// While one message cannot be finished, the bot tells each chat at most once in delayNoticeInterval
// that its files will be saved later.
const delayNoticeInterval = 24 * time.Hour

// sendDelayNotice tells the sender of a file that the file will be saved later, unless the chat has
// got this notice in the last delayNoticeInterval. The map nextNotice says for each chat when it
// may get its next notice. If nextNotice is nil, sendDelayNotice does nothing.
func (b *Bot) sendDelayNotice(ctx context.Context, u teleplay.Update, nextNotice map[int64]time.Time) {
	if nextNotice == nil || u.Media == nil || u.Edited || b.o.Now().Before(nextNotice[u.From.ID]) || !b.isAllowed(u.From) {
		return
	}
	l := b.languages.of(ctx, u.From)
	m := teleplay.Outgoing{
		Text: notSavedYet.mark(l, l.T("Not saved yet: the library is not available right now. "+
			"I'll keep trying and tell you when the file is saved. You don't need to send it again.")),
		ReplyTo: u.Message,
	}
	err := retrySend(ctx, func(ctx context.Context) error {
		return b.sendMessage(ctx, u.From.ID, m, randomID("later", u.From.ID, u.Message))
	})
	pause := delayNoticeInterval
	if err != nil {
		b.o.Log.Debug("could not tell a user that a file will be saved later", "user", u.From.ID, "err", err)
		pause = backoffMax
	}
	nextNotice[u.From.ID] = b.o.Now().Add(pause)
}

func (b *Bot) addFile(ctx context.Context, u teleplay.Upload) (teleplay.File, error) {
	f, err := b.o.Catalog.AddFile(ctx, u)
	if err == nil {
		b.o.FileAdded(f)
	}
	return f, err
}
