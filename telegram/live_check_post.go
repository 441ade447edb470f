package telegram

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sleep"
)

// This file has the steps of Pool.CheckLive in which the main bot writes to the storage channel.

const (
	// The test file has two parts of the largest size and a short one, and ends at an odd offset in its second chunk.
	liveFileSize = teleplay.ChunkSize + 12_345
	// liveFileName has 80 characters. Users report that Telegram changes names of more than about 60.
	liveFileName = "TelePlay test file - a name of 80 characters, with spaces and dots.S01E03.v2.bin"
	// liveEditDelay is the time between the post and its edit. Telegram allows about one message a second in a chat.
	liveEditDelay = 1100 * time.Millisecond
	// maxLiveDeletes is how often the check tries to delete its post.
	maxLiveDeletes = 3
)

const leftPostHint = "if the storage channel has a post that begins with “TelePlay is testing this channel”, delete it; until then it does no harm"

// checkPost runs all steps with the test file. The first bot is the main bot.
func (c *liveCheck) checkPost(ctx context.Context, bots []liveBot) {
	main, content := bots[0], make([]byte, liveFileSize)
	_, _ = rand.NewChaCha8([32]byte{}).Read(content) // never fails
	media, err := c.upload(ctx, main, content)
	if err != nil {
		c.fail("upload", main, "upload the test file", err)
		return
	}
	id := c.post(ctx, main, media)
	if id == 0 {
		return
	}
	posted := time.Now()
	defer c.delete(context.WithoutCancel(ctx), main, id)
	for _, b := range bots {
		if err := c.read(ctx, b, id, content); err != nil {
			c.fail("read", b, "read the test file", err)
		}
	}
	c.checkPinned(ctx, main)
	c.checkCount(ctx, main, id)
	sleep.For(ctx, liveEditDelay-time.Since(posted))
	if err := c.edit(ctx, main, id); err != nil {
		c.fail("edit", main, "edit the post", err)
	}
}

// upload sends the test file with the same requests as a file from a browser, and returns its document.
func (c *liveCheck) upload(ctx context.Context, b liveBot, content []byte) (tg.InputMediaClass, error) {
	f := partedFile{id: rand.Int64(), name: liveFileName, size: liveFileSize}
	var sending time.Duration
	for i, part := range slices.Collect(slices.Chunk(content, teleplay.UploadPartSize)) {
		if err := c.call(ctx, b, "upload.saveFilePart", func() error {
			began := time.Now()
			saved, err := b.api().UploadSaveFilePart(ctx, &tg.UploadSaveFilePartRequest{FileID: f.id, FilePart: i, Bytes: part})
			if err != nil {
				return err
			}
			if sending += time.Since(began); !saved {
				return liveFault("is told that Telegram has not saved a part")
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	var media tg.MessageMediaClass
	if err := c.call(ctx, b, "messages.uploadMedia", func() (err error) {
		media, err = b.api().MessagesUploadMedia(ctx, &tg.MessagesUploadMediaRequest{Peer: peerOf(b.channel), Media: asDocument(f.input(), f.name, "")})
		return err
	}); err != nil {
		return nil, err
	}
	if m, ok := media.(*tg.MessageMediaDocument); ok {
		if d, ok := m.Document.(*tg.Document); ok && d.Size == f.size {
			c.ok("upload", "%s has uploaded %s in %d parts, one after the other, at %s", b.label, teleplay.FormatSize(f.size), f.parts(), rateText(f.size, sending))
			return &tg.InputMediaDocument{ID: &tg.InputDocument{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.FileReference}}, nil
		}
	}
	return nil, liveFault("gets a file of another kind or size back")
}

// post posts the test file and returns the id of the post, or 0 after a failure.
func (c *liveCheck) post(ctx context.Context, b liveBot, media tg.InputMediaClass) int32 {
	var sent tg.UpdatesClass
	random := rand.Int64() | 1
	err := c.call(ctx, b, "messages.sendMedia", func() (err error) {
		// Only the response has the id that is needed to delete the post, so ctx must not end the request.
		sent, err = b.api().MessagesSendMedia(context.WithoutCancel(ctx), &tg.MessagesSendMediaRequest{
			Silent: true, Peer: peerOf(b.channel), RandomID: random, Message: teleplay.LiveCheckHeading, Media: media})
		return err
	})
	id := sentMessageID(sent, random)
	if id != 0 {
		c.ok("post", "%s has posted the test file", b.label)
		return id
	}
	if err == nil {
		err = liveFault("gets a response without the id of the post")
	}
	c.fail("post", b, "post the test file", err)
	if mayPass(err) && !errors.Is(err, context.Canceled) {
		c.report(LiveResult{Step: "post", Warning: true, Text: "Telegram may have made the post all the same", Hint: leftPostHint})
	}
	return 0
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
	if err := c.call(ctx, b, "messages.editMessage", func() error {
		_, err := b.api().MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{Peer: peerOf(b.channel), ID: int(id), Message: caption})
		return err
	}); err != nil {
		return err
	}
	post, err := c.readPost(ctx, b, id)
	switch {
	case err != nil:
		return err
	case post == nil || mediaOf(post) == nil:
		return errNoFile
	case post.Message != caption:
		return liveFault("finds another caption afterwards")
	}
	c.ok("edit", "%s has edited the post", b.label)
	if name := mediaOf(post).FileName; name == liveFileName {
		c.ok("name", "Telegram has kept a file name of %d characters", len(liveFileName))
	} else {
		c.ok("name", "Telegram has changed the file name %q to %q", liveFileName, name)
	}
	if post.TTLPeriod != 0 {
		c.report(LiveResult{Step: "channel", Failed: true, Text: fmt.Sprintf("Telegram deletes each new file in the storage channel after %v", time.Duration(post.TTLPeriod)*time.Second),
			Hint: "open the channel's menu in Telegram, and turn off Auto-Delete"})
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
		}); err == nil || !mayPass(err) {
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

// This file has the steps of Pool.CheckLive that test what a restore needs to find the backups. They only read.

func (c *liveCheck) checkPinned(ctx context.Context, b liveBot) {
	var id int32
	err := c.call(ctx, b, methodGetMessages, func() (err error) {
		id, err = readPinned(ctx, b.api(), b.channel)
		return err
	})
	switch {
	case isPinnedRefused(err):
		c.report(LiveResult{Step: "pinned", Warning: true, Text: "Telegram answers the request for the pinned post with " + telegramMessage(err),
			Hint: "please report this; TelePlay finds the pinned post in the channel's settings instead"})
	case err != nil:
		c.fail("pinned", b, "ask for the pinned post", err)
	case id == 0:
		c.ok("pinned", "%s has asked for the pinned post, and there is none", b.label)
	default:
		c.ok("pinned", "%s has read the pinned post", b.label)
	}
}

// checkCount tests the assumption of MainBot.PostIDBound with the id of the test post.
func (c *liveCheck) checkCount(ctx context.Context, b liveBot, id int32) {
	var full tg.ChannelFull
	if err := c.call(ctx, b, "channels.getFullChannel", func() (err error) {
		full, err = readFullChannel(ctx, b.api(), b.channel)
		return err
	}); err != nil {
		c.fail("count", b, "ask for the channel's count of events", err)
		return
	}
	c.report(countResult(int32(full.Pts), id))
}

func countResult(pts, id int32) LiveResult {
	if pts < id {
		return LiveResult{Step: "count", Failed: true, Text: fmt.Sprintf("the channel's count of events (pts) is %d below the id of the test post", id-pts),
			Hint: "please report this; a restore, a rebuild or a change of the recovery key may miss the newest posts"}
	}
	return LiveResult{Step: "count", Text: "the channel's count of events (pts) is at least the id of the test post"}
}

// liveRanges are the ranges of the test file that each bot reads, in KiB, the smallest unit of upload.getFile.
// The offsets are odd numbers, except in the last range, which is the longest that Telegram allows.
var liveRanges = []struct{ offset, limit int }{
	{37, 83},
	{1, 1},
	{1021, 3},  // ends with the first chunk
	{1029, 17}, // reaches beyond the end of the file
	{0, 1024},
}

// read lets a bot read liveRanges from the post, and compares them with the content of the test file.
func (c *liveCheck) read(ctx context.Context, b liveBot, id int32, content []byte) error {
	var times []time.Duration
	dc := 0
	for _, r := range liveRanges {
		offset, limit := r.offset<<10, r.limit<<10
		want := content[offset:min(offset+limit, len(content))]
		if err := c.call(ctx, b, methodGetMessages, func() error { _, err := b.resolve(ctx, id); return err }); err != nil {
			return err
		}
		var got []byte
		var took time.Duration
		if err := c.call(ctx, b, methodGetFile, func() error {
			return c.pool.download(ctx, b.botClient, id, func(l *lane, d *document) (err error) {
				began := time.Now()
				got, err = fetchBytes(ctx, l, backgroundStallTimeout, &tg.UploadGetFileRequest{Precise: true, Location: d.location, Offset: int64(offset), Limit: limit}, len(want))
				took, dc = time.Since(began), l.dc
				return err
			})
		}); err != nil {
			return err
		}
		if !bytes.Equal(got, want) {
			return liveFault(fmt.Sprintf("gets wrong bytes for the offset %d and the limit %d", offset, limit))
		}
		times = append(times, took)
	}
	c.ok("read", "%s has read %d ranges from data centre %d with the right bytes: round trip %d ms, %s on one connection",
		b.label, len(liveRanges), dc, slices.Min(times).Milliseconds(), rateText(teleplay.ChunkSize, times[len(times)-1]))
	return nil
}
