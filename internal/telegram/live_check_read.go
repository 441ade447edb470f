package telegram

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// This file has the steps of Pool.CheckLive that change nothing in the storage channel.

func (c *liveCheck) checkPinned(ctx context.Context, b liveBot) {
	var id int32
	err := c.call(ctx, b, methodGetMessages, func() (err error) {
		id, err = readPinned(ctx, b.api(), b.channel)
		return err
	})
	switch {
	case errpolicy.IsPinnedRefused(err):
		c.report(LiveResult{
			Step:    "pinned",
			Warning: true,
			Text:    "Telegram answers the request for the pinned post with " + errpolicy.PublicName(err),
			Hint:    "please report this; TelePlay finds the pinned post in the channel's settings instead",
		})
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
	var pts int32
	if err := c.call(ctx, b, methodGetMessages, func() (err error) {
		pts, err = readEventCount(ctx, b.api(), b.channel)
		return err
	}); err != nil {
		c.fail("count", b, "ask for the channel's count of events", err)
		return
	}
	c.report(countResult(pts, id))
}

func countResult(pts, id int32) LiveResult {
	if pts < id {
		return LiveResult{Step: "count", Failed: true, Text: fmt.Sprintf("the channel's count of events (pts) is %d below the id of the test post", id-pts),
			Hint: "please report this; a restore, a rebuild or a change of the recovery key may miss the newest posts"}
	}
	return LiveResult{Step: "count", Text: "the channel's count of events (pts) is at least the id of the test post"}
}

// read lets a bot read the last bytes of the test file. The scheduler, which plays the large file, would hide a bot that cannot download.
func (c *liveCheck) read(ctx context.Context, b liveBot, id int32, content []byte) error {
	const offset, limit = 1029 << 10, 17 << 10 // odd numbers of KiB, the smallest unit of upload.getFile, and beyond the end of the file
	if err := c.call(ctx, b, methodGetMessages, func() error { _, err := b.resolve(ctx, b.connector.newPost(id)); return err }); err != nil {
		return err
	}
	var got []byte
	var took time.Duration
	var dc int
	if err := c.call(ctx, b, methodGetFile, func() error {
		return c.pool.download(ctx, b.botClient, b.connector.newPost(id), func(l *lane, d *document) (err error) {
			began := time.Now()
			request := &tg.UploadGetFileRequest{Precise: true, Location: d.Location, Offset: offset, Limit: limit}
			got, err = fetchBytes(ctx, l, backgroundStallTimeout, request, len(content)-offset)
			took, dc = time.Since(began), l.dc
			return err
		})
	}); err != nil {
		return err
	}
	if !bytes.Equal(got, content[offset:]) {
		return liveFault("gets wrong bytes")
	}
	c.ok("read", "%s has read the right bytes from data centre %d in %d ms", b.label, dc, took.Milliseconds())
	return nil
}

// checkSessions reports how many main sessions Telegram allows; see mainSessions.
func (c *liveCheck) checkSessions(ctx context.Context, b liveBot) {
	var config *tg.Config
	if err := c.call(ctx, b, "help.getConfig", func() (err error) {
		config, err = b.api().HelpGetConfig(ctx)
		return err
	}); err != nil {
		c.fail("sessions", b, "ask for Telegram's settings", err)
	} else if n, ok := config.GetTmpSessions(); ok {
		c.ok("sessions", "Telegram's setting tmp_sessions is %d; each bot uses one main session", n)
	} else {
		c.ok("sessions", "Telegram's setting tmp_sessions is not set, which means 1; each bot uses one main session")
	}
}

// loginElsewhere asks another data centre than the bot's home for the test file, and copies the login there if needed.
// Only a bot that is logged in learns that this data centre does not have the file.
func (c *liveCheck) loginElsewhere(ctx context.Context, b liveBot, id int32) error {
	home, servers := b.lane(0).dc, b.connector.dialer.Servers().Options
	i := slices.IndexFunc(servers, func(o tg.DCOption) bool { return o.ID != home && !o.CDN })
	if i < 0 {
		c.ok("login", "the server has only one data centre")
		return nil
	}
	var d *document
	if err := c.call(ctx, b, methodGetMessages, func() (err error) { d, err = b.resolve(ctx, b.connector.newPost(id)); return err }); err != nil {
		return err
	}
	dc := servers[i].ID
	_, hadLogin := b.connector.Keys.Key(b.bot, dc)
	ask := func() error {
		request := &tg.UploadGetFileRequest{Precise: true, Location: d.Location, Limit: 1 << 10}
		_, err := fetchBytes(ctx, b.lane(dc), backgroundStallTimeout, request, 1<<10)
		if kind := errpolicy.KindOf(err); kind == errpolicy.KindMigrate || kind == errpolicy.KindReference {
			return nil
		}
		return err
	}
	err := c.call(ctx, b, methodGetFile, ask)
	if errpolicy.Decide(err).Action == errpolicy.ActionLogin {
		hadLogin = false
		if err = c.call(ctx, b, "auth.exportAuthorization", func() error { return loginTransfer{b.botClient, dc}.run(ctx, b.lane(dc)) }); err == nil {
			err = c.call(ctx, b, methodGetFile, ask)
		}
	}
	if err == nil && hadLogin {
		c.ok("login", "%s is still logged in at data centre %d", b.label, dc)
	} else if err == nil {
		c.ok("login", "%s has logged in at data centre %d", b.label, dc)
	}
	return err
}
