package telegram

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file has the steps of Pool.CheckLive in which the main bot writes to the storage channel.

const (
	// The test file has two parts of the largest size and a short one, and ends at an odd offset in its second chunk.
	liveFileSize = teleplay.ChunkSize + 12_345
	// liveFileName has 80 characters. Users report that Telegram changes names of more than about 60.
	liveFileName = "TelePlay test file - a name of 80 characters, with spaces and dots.S01E03.v2.bin"
	// liveWritePause is the time between two calls that make or edit the post. Telegram allows about one a second in a chat.
	liveWritePause = 1100 * time.Millisecond
	// maxLiveDeletes is how often the check tries to delete its post.
	maxLiveDeletes = 3
)

const leftPostHint = "if the storage channel has a post that begins with “TelePlay is testing this channel”, delete it; until then it does no harm"

// checkPost runs all steps with the test file. The first bot is the main bot.
func (c *liveCheck) checkPost(ctx context.Context, bots []liveBot) {
	main, content := bots[0], liveContent(liveFileSize)
	media, err := c.upload(ctx, main, content)
	if err != nil {
		c.fail("upload", main, "upload the test file", err)
		return
	}
	request := &tg.MessagesSendMediaRequest{
		Silent:   true,
		Peer:     peerOf(main.channel),
		RandomID: rand.Int64() | 1,
		Message:  teleplay.LiveCheckHeading,
		Media:    media,
	}
	id := c.post(ctx, main, request)
	if id == 0 {
		return
	}
	defer c.delete(context.WithoutCancel(ctx), main, id)
	c.repeat(ctx, main, request, id)
	for _, b := range bots {
		if err := c.read(ctx, b, id, content); err != nil {
			c.fail("read", b, "read the test file", err)
		}
	}
	c.checkPinned(ctx, main)
	c.checkCount(ctx, main, id)
	c.checkAttachedCalls(ctx, main, id)
	c.checkSessions(ctx, main)
	if err := c.loginElsewhere(ctx, main, id); err != nil {
		c.fail("login", main, "log in at another data centre", err)
	}
	if err := c.edit(ctx, main, id); err != nil {
		c.fail("edit", main, "edit the post", err)
	}
	if file, err := c.uploadLarge(ctx, main); err != nil {
		c.fail("lanes", main, "upload a large file", err)
	} else if err := c.replace(ctx, main, id, file); err != nil {
		c.fail("replace", main, "replace the file of the post", err)
	}
}

func liveContent(size int) []byte {
	content := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content) // never fails
	return content
}

// write is call for a request that makes or edits the post.
func (c *liveCheck) write(ctx context.Context, b liveBot, method string, request func() error) error {
	sleep.For(ctx, time.Until(c.nextWrite))
	defer func() { c.nextWrite = time.Now().Add(liveWritePause) }()
	return c.call(ctx, b, method, request)
}

// upload sends the test file with the same requests as a file from a browser, and returns its document.
func (c *liveCheck) upload(ctx context.Context, b liveBot, content []byte) (tg.InputMediaClass, error) {
	f := partedFile{id: rand.Int64(), name: liveFileName, size: liveFileSize}
	var sending time.Duration
	for i, part := range slices.Collect(slices.Chunk(content, teleplay.UploadPartSize)) {
		if err := c.call(ctx, b, "upload.saveFilePart", func() error {
			began := time.Now()
			var saved tg.BoolBox
			// Not in the main session, where the replies of a running node's bot would wait behind the part.
			if err := b.lane(0).call(ctx, uploadTimeout, f.request(i, part), &saved); err != nil {
				return err
			}
			sending += time.Since(began)
			if _, ok := saved.Bool.(*tg.BoolTrue); !ok {
				return liveFault("is told that Telegram has not saved a part")
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	var media tg.MessageMediaClass
	if err := c.call(ctx, b, "messages.uploadMedia", func() (err error) {
		media, err = b.api().MessagesUploadMedia(ctx, &tg.MessagesUploadMediaRequest{
			Peer:  peerOf(b.channel),
			Media: tgconv.AsDocument(f.input(), f.name, ""),
		})
		return err
	}); err != nil {
		return nil, err
	}
	if m, ok := media.(*tg.MessageMediaDocument); ok {
		if d, ok := m.Document.(*tg.Document); ok && d.Size == f.size {
			c.ok("upload", "%s has uploaded %s in %d parts, one after the other, at %s",
				b.label, teleplay.FormatSize(f.size), f.parts(), rateText(f.size, sending))
			return &tg.InputMediaDocument{ID: &tg.InputDocument{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.FileReference}}, nil
		}
	}
	return nil, liveFault("gets a file of another kind or size back")
}

// send asks Telegram for the post with the test file.
func (c *liveCheck) send(ctx context.Context, b liveBot, request *tg.MessagesSendMediaRequest) (sent tg.UpdatesClass, err error) {
	err = c.write(ctx, b, "messages.sendMedia", func() (err error) {
		// Only the response has the id that is needed to delete the post, so ctx must not end the request.
		sent, err = b.api().MessagesSendMedia(context.WithoutCancel(ctx), request)
		return err
	})
	return sent, err
}

// post posts the test file and returns the id of the post, or 0 after a failure.
func (c *liveCheck) post(ctx context.Context, b liveBot, request *tg.MessagesSendMediaRequest) int32 {
	sent, err := c.send(ctx, b, request)
	id := tgconv.SentMessageID(sent, request.RandomID)
	if id != 0 {
		c.ok("post", "%s has posted the test file", b.label)
		return id
	}
	if err == nil {
		err = liveFault("gets a response without the id of the post")
	}
	c.fail("post", b, "post the test file", err)
	if errpolicy.MayPass(err) && !errors.Is(err, context.Canceled) {
		c.report(LiveResult{Step: "post", Warning: true, Text: "Telegram may have made the post all the same", Hint: leftPostHint})
	}
	return 0
}

// repeat sends the request for the post again, as the bot does after a lost response.
func (c *liveCheck) repeat(ctx context.Context, b liveBot, request *tg.MessagesSendMediaRequest, id int32) {
	sent, err := c.send(ctx, b, request)
	_, repeated := tgconv.SentPost(sent, request.RandomID, 0)
	switch again := tgconv.SentMessageID(sent, request.RandomID); {
	case errpolicy.IsStillPosting(err):
		c.report(LiveResult{Step: "repeat", Warning: true,
			Text: "Telegram answers a repeated post with " + errpolicy.PublicName(err),
			Hint: "please report this; TelePlay searches for the first post instead"})
	case err != nil:
		c.fail("repeat", b, "repeat the post", err)
	case again != 0 && again != id:
		c.report(LiveResult{Step: "repeat", Failed: true, Text: "Telegram makes a second post for the same random id",
			Hint: "please report this; after a lost response, the storage channel may have a file twice"})
		c.delete(context.WithoutCancel(ctx), b, again)
	case !repeated:
		c.report(LiveResult{Step: "repeat", Warning: true, Text: "Telegram's answer to a repeated post lacks the first post with pts_count 0",
			Hint: "please report this; TelePlay may not notice a running copy of this library"})
	default:
		c.ok("repeat", "Telegram answers a repeated post with the first one")
	}
}

// readPost returns the post, or nil if it does not exist.
func (c *liveCheck) readPost(ctx context.Context, b liveBot, id int32) (post *tg.Message, err error) {
	err = c.call(ctx, b, methodGetMessages, func() error {
		list, err := readChannelMessages(ctx, b.api(), b.channel, id)
		if len(list) > 0 {
			post, _ = list[0].(*tg.Message)
		}
		return err
	})
	return post, err
}

// edit adds a line to the caption. It also reports what has become of the file's name.
func (c *liveCheck) edit(ctx context.Context, b liveBot, id int32) error {
	const caption = teleplay.LiveCheckHeading + "\nThe bot has edited it."
	if err := c.write(ctx, b, "messages.editMessage", func() error {
		_, err := b.api().MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{Peer: peerOf(b.channel), ID: int(id), Message: caption})
		return err
	}); err != nil {
		return err
	}
	post, err := c.readPost(ctx, b, id)
	switch {
	case err != nil:
		return err
	case post == nil || tgconv.MediaOf(post) == nil:
		return errpolicy.ErrNoFile
	case post.Message != caption:
		return liveFault("finds another caption afterwards")
	}
	c.ok("edit", "%s has edited the post", b.label)
	if name := tgconv.MediaOf(post).FileName; name == liveFileName {
		c.ok("name", "Telegram has kept a file name of %d characters", len(liveFileName))
	} else {
		c.ok("name", "Telegram has changed the file name %q to %q", liveFileName, name)
	}
	if post.TTLPeriod != 0 {
		c.report(LiveResult{
			Step:   "channel",
			Failed: true,
			Text:   fmt.Sprintf("Telegram deletes each new file in the storage channel after %v", time.Duration(post.TTLPeriod)*time.Second),
			Hint:   "open the channel's menu in Telegram, and turn off Auto-Delete",
		})
	}
	return nil
}

// delete deletes the post, and checks that it is gone.
func (c *liveCheck) delete(ctx context.Context, b liveBot, id int32) {
	var err error
	for try := range maxLiveDeletes {
		sleep.For(ctx, time.Duration(try)*time.Second)
		if err = c.call(ctx, b, "channels.deleteMessages", func() error {
			_, err := b.api().ChannelsDeleteMessages(ctx, &tg.ChannelsDeleteMessagesRequest{Channel: b.channel, ID: []int{int(id)}})
			return err
		}); err == nil || !errpolicy.MayPass(err) {
			break
		}
	}
	if err == nil {
		var post *tg.Message
		if post, err = c.readPost(ctx, b, id); post != nil {
			err = liveFault("still finds the post afterwards")
		}
	}
	if err != nil {
		c.fail("delete", b, "delete the post", err)
		c.report(LiveResult{Step: "delete", Warning: true, Text: "the post may still be there", Hint: leftPostHint})
		return
	}
	c.ok("delete", "%s has deleted the post", b.label)
}

// rateText returns the rate of a transfer, for example "4.2 MB/s".
func rateText(bytes int64, took time.Duration) string {
	return teleplay.FormatSize(bytes*int64(time.Second)/int64(max(took, time.Microsecond))) + "/s"
}
