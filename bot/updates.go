package bot

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// handleUpdates handles the messages to the bot one after the other. It begins with the next
// message only when the last one is finished, because the stored position in Telegram's updates
// must not pass an unfinished message.
func (b *Bot) handleUpdates(ctx context.Context) error {
	var waiting []teleplay.Update // messages that arrived while the bot retried an earlier one
	var lastAlbum int64
	var ownCaptions bool // whether each caption in this album belongs to one file
	next := func(u teleplay.Update, after []teleplay.Update) {
		if b.isAllowed(u.From) {
			b.recent.add(u)
		}
		if b.addsFile(u) {
			if u.Album != 0 && u.Album != lastAlbum {
				b.summaries.setWaiting(append([]teleplay.Update{u}, after...))
				after = b.forwardAlbum(ctx, u, after)
				b.recent.addAlbum(u, after)
				ownCaptions = ingest.HaveOwnCaptions(append([]teleplay.Update{u}, after...), u.Album)
			}
			if lastAlbum = u.Album; lastAlbum != 0 && !ownCaptions {
				u.Text = "" // a caption of the whole album must not become the name of one file
			}
		}
		b.summaries.setWaiting(append([]teleplay.Update{u}, after...))
		waiting = b.finishUpdate(ctx, u, after)
		b.summaries.setWaiting(waiting)
		if u.Media != nil {
			delete(b.stored, b.forwardOf(u).Random)
		}
	}
	b.postponedDue = time.After(0)
	var busySince time.Time
	for ctx.Err() == nil {
		if len(waiting) > 0 {
			if b.addsFile(waiting[0]) && time.Since(busySince) >= maxCommandDelay {
				waiting = addArrived(waiting, b.o.Feed)
				b.answerAllEarly(ctx, waiting)
			}
			next(waiting[0], waiting[1:])
			continue
		}
		select {
		case <-ctx.Done():
			return nil
		case <-b.postponedDue:
			b.retryPostponed(ctx)
		case u := <-b.o.Feed.Updates():
			busySince = time.Now()
			next(u, addArrived(nil, b.o.Feed))
		case w := <-b.duplicates:
			busySince = time.Now()
			waiting = b.storeDuplicate(ctx, w)
		}
	}
	return nil
}

// If the bot has been busy for maxCommandDelay, it answers the waiting commands before each further file. With a
// pace of posts, each file takes some seconds.
const maxCommandDelay = 5 * time.Second

// addArrived adds the updates to list that the bot can read without waiting. They tell it that a burst of files
// begins, before it has answered the first ones.
func addArrived(list []teleplay.Update, feed Feed) []teleplay.Update {
	for len(list) < maxWaitingUpdates {
		select {
		case u := <-feed.Updates():
			list = append(list, u)
		default:
			return list
		}
	}
	return list
}

// finishUpdate handles the message u. After an error it tries again after a pause, until u is
// finished or ctx ends. After maxTries errors that are not temporary it gives up and tells the
// sender, so that one message cannot block all others for ever. For the same reason it postpones a
// file for which Telegram reports errors. After the second failed attempt with another error, or before a long wait,
// finishUpdate begins to tell people whose files are waiting about the delay. It returns the
// messages that wait behind u.
func (b *Bot) finishUpdate(ctx context.Context, u teleplay.Update, waiting []teleplay.Update) []teleplay.Update {
	var wait backoff
	// nextNotice says for each chat when it may get its next notice that files will be saved later; nil = the bot
	// must not send such notices yet.
	var nextNotice map[int64]time.Time
	permanentErrors, fileErrors := 0, 0
	mayHavePosted := false // an attempt of this process may have made a post that is not visible yet
	for try := 1; ; try++ {
		err := b.handleUpdate(ctx, u)
		if (isPostGone(err) || isStillPosting(err)) && !mayHavePosted && u.Date.Before(b.o.Restored) {
			b.o.Log.Info("a file from before the restore is skipped, because it was deleted for good", "user", u.From.ID, "message", u.Message)
			err = b.saveReply(ctx, u, teleplay.Outgoing{})
		}
		mayHavePosted = mayHavePosted || floodWait(err) == 0
		if isFileError(err) {
			if fileErrors++; fileErrors >= maxFileErrors && b.postpone(ctx, u, err) {
				return waiting
			}
		}
		if err == nil {
			return waiting
		}
		if ctx.Err() != nil {
			return nil
		}
		if !isTemporary(err) {
			permanentErrors++
		}
		if permanentErrors >= maxTries {
			b.o.Log.Error("message to the bot not handled, giving up", "user", u.From.ID, "message", u.Message, "err", err)
			if err = b.saveReply(ctx, u, failureReply(b.languages.of(ctx, u.From), u)); err == nil {
				return waiting
			}
		}
		pause := wait.next(err)
		b.o.Log.Warn("message to the bot not handled, retrying", "user", u.From.ID, "message", u.Message, "retry_in", pause, "err", err)
		if try == 1 {
			b.answerAllEarly(ctx, waiting)
		}
		if nextNotice == nil && (try >= 2 || pause > maxFloodWait) && (!isFileError(err) || fileErrors >= maxFileErrors) {
			nextNotice = map[int64]time.Time{}
			for _, u := range append([]teleplay.Update{u}, waiting...) {
				b.sendDelayNotice(ctx, u, nextNotice)
			}
		}
		waiting = b.collectUpdates(ctx, pause, waiting, nextNotice)
		if ctx.Err() != nil {
			return nil
		}
	}
}

// failureReply returns the bot's reply to a message that it could not handle.
func failureReply(l *texts.Language, u teleplay.Update) teleplay.Outgoing {
	if u.Media == nil {
		return teleplay.Outgoing{Text: l.T("That didn't work. Try again in a few minutes."), ReplyTo: u.Message}
	}
	return teleplay.Outgoing{Text: l.T("Not saved: something went wrong, even after several tries. Please send the file again."), ReplyTo: u.Message}
}

// handleUpdate does what a message to the bot asks for. The commit that stores the reply also marks
// the message as handled and stores the new position in Telegram's updates. After an error the
// message is not marked as handled, so the bot can handle it again.
func (b *Bot) handleUpdate(ctx context.Context, u teleplay.Update) error {
	if u.Message == 0 || u.Edited {
		return b.o.Catalog.Advance(ctx, u.Mark)
	}
	_ = b.tryCreator(ctx, time.Minute) // this may be the creator's first message; findAdministrator reports errors
	if handled, err := b.answerAdminCode(ctx, u); handled {
		return err
	}
	if !b.isAllowed(u.From) {
		requests, err := b.readJoinRequests(ctx) // an administrator may have allowed the person a moment ago
		if err != nil {
			return err
		}
		if !b.isAllowed(u.From) {
			return b.answerStranger(ctx, u, requests)
		}
	}
	seen, err := b.o.Catalog.Received(ctx, u.From.ID, u.Message)
	if err != nil {
		return err
	}
	if seen {
		return b.o.Catalog.Advance(ctx, u.Mark)
	}
	user, err := b.saveViewer(ctx, u.From)
	if err != nil {
		return err
	}
	if u.Media != nil && b.retrying == nil { // a text after a new file is about that file
		if err := b.endQuestion(ctx, u.From.ID); err != nil {
			return err
		}
	}
	if u.Media != nil {
		return b.handleUpload(ctx, user, u)
	}
	b.summaries.bursts.forget(u.From.ID) // the reply ends the chat's summary
	m, early := b.earlyAnswers[messageKey{u.From.ID, u.Message}]
	var question teleplay.Question
	if early { // after its early answer to this command, the bot may have asked the person another question, which stays open
		question, err = b.o.Catalog.Asked(ctx, u.From.ID)
	} else {
		m, question, err = b.answerText(ctx, user, u.Text)
	}
	if err == nil {
		err = b.o.Catalog.Reply(ctx, teleplay.Answer{Chat: u.From.ID, Message: u.Message, Reply: m, Mark: u.Mark, Ask: question})
	}
	if err == nil {
		delete(b.earlyAnswers, messageKey{u.From.ID, u.Message})
	}
	return err
}

// saveReply marks the message u as handled and stores the reply m, which the bot sends afterwards. If u has a
// file, m says why it was not saved.
func (b *Bot) saveReply(ctx context.Context, u teleplay.Update, m teleplay.Outgoing) error {
	a := teleplay.Answer{Chat: u.From.ID, Message: u.Message, Reply: m, Mark: u.Mark}
	if u.Media != nil && m.Text != "" && b.isAllowed(u.From) {
		a.Skipped = &teleplay.SkippedFile{Name: ingest.FileName(u), Reason: m.Text, Failed: true}
	}
	return b.o.Catalog.Reply(ctx, a)
}

// maxWaitingUpdates is how many messages may wait in memory for an earlier message. While so many
// wait, the bot reads no new ones, so it cannot answer the commands among them early.
const maxWaitingUpdates = 2000

// collectUpdates waits for the duration d before the next attempt to finish a message. Meanwhile it
// reads new messages and answers the commands among them. If the map nextNotice is not nil,
// collectUpdates also tells the senders of files about the delay. It returns all messages that wait
// for their turn, or nil if ctx ends.
func (b *Bot) collectUpdates(ctx context.Context, d time.Duration, waiting []teleplay.Update, nextNotice map[int64]time.Time) []teleplay.Update {
	over := time.After(d)
	for {
		more := b.o.Feed.Updates()
		if len(waiting) >= maxWaitingUpdates {
			more = nil
		}
		select {
		case <-ctx.Done():
			return nil
		case <-over:
			return waiting
		case u := <-more:
			b.answerEarly(ctx, u, waiting)
			waiting = append(waiting, u)
			b.sendDelayNotice(ctx, u, nextNotice)
		}
	}
}
