package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/gotd/td/telegram/uploader"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	uploadRTT   = 100 * time.Millisecond
	fastUplink  = 25_000_000 // bytes a second: 200 Mbit/s
	slowUplink  = 62_500     // 0.5 Mbit/s
	gotdThreads = 8
)

// uploadCommand is the benchmark of the command "teleplay upload" with a node, on a fast and on a slow line.
type uploadCommand struct{ nodeBenchmark }

func (c *uploadCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		run, err := c.newRun("upload", fmt.Sprintf("round trip %v, slow start, one uplink for all connections", uploadRTT))
		if err != nil {
			return nil, err
		}
		fake, err := startFakeTelegram(ctx, os.Stderr, profileNone, 1)
		if err != nil {
			return nil, err
		}
		defer fake.close()
		node, err := c.startNode(ctx, fake, os.Stderr, c.Set...)
		if err != nil {
			return nil, err
		}
		defer node.close()
		r := &nodeRun{node, run}
		if err := r.uploadOnFastLine(ctx); err != nil {
			return nil, err
		}
		node.stop() // the node forgets the rate of the fast line
		if err := node.start(ctx); err != nil {
			return nil, err
		}
		return r.report, r.uploadOnSlowLine(ctx)
	})
}

// uploadOnFastLine lets the command and gotd's uploader send the same files in turn. Each time ends when the file is posted.
// gotd's client is connected before; the node opens its upload lanes during the first file.
func (r *nodeRun) uploadOnFastLine(ctx context.Context) (err error) {
	gotd, err := r.telegram.newGotdClient(ctx, 0, r.seed)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, gotd.close()) }()
	if err := r.telegram.setUplink(ctx, fastUplink); err != nil {
		return err
	}
	if err := r.resetPeakMemory(); err != nil {
		return err
	}
	before, _, err := r.residentMemory()
	if err != nil {
		return err
	}
	size := int64(r.fullOrQuick(512, 16)) << 20
	var own, baseline sample
	for range r.fullOrQuick(3, 1) {
		path, err := r.writeLocalFile(size)
		if err != nil {
			return err
		}
		began := time.Now()
		if err := r.runUpload(ctx, path); err != nil {
			return err
		}
		own, began = append(own, mbPerSecond(size, time.Since(began))), time.Now()
		if err := gotd.upload(ctx, path, r.telegram.Channels[0].ID); err != nil {
			return err
		}
		baseline = append(baseline, mbPerSecond(size, time.Since(began)))
		if err := os.Remove(path); err != nil {
			return err
		}
	}
	_, peak, err := r.residentMemory()
	if err != nil {
		return err
	}
	line := fmt.Sprintf("%d MiB at 200 Mbit/s", size>>20)
	r.addMeasurement("teleplay upload", line, "from the start of the command to its end", "MB/s", own)
	r.addMeasurement("… the node's first upload", line, "the node has no upload lanes yet, and does not know the rate", "MB/s", own[:1])
	r.addMeasurement("gotd's uploader", line,
		fmt.Sprintf("%d threads, parts of 512 KiB, connected before; until the file is posted", gotdThreads),
		"MB/s", baseline)
	r.addMeasurement("growth of the node", line, "peak of the resident memory", "MB", sample{inMB(peak - before)})
	r.checkLimit("upload_of_line", 100*own.percentile(0)/inMB(fastUplink))
	r.checkLimit("upload_of_gotd", ratios(own, baseline).median())
	r.checkLimit("upload_node_growth", inMB(peak-before))
	return nil
}

// uploadOnSlowLine counts the bytes of an upload, and asks the bot for its help text meanwhile.
func (r *nodeRun) uploadOnSlowLine(ctx context.Context) error {
	size := int64(r.fullOrQuick(6, 1)) * teleplay.UploadPartSize
	path, err := r.writeLocalFile(size)
	if err != nil {
		return err
	}
	if _, err := r.telegram.timeHelp(ctx); err != nil { // the bot is connected
		return err
	}
	if err := r.telegram.setUplink(ctx, slowUplink); err != nil {
		return err
	}
	before, err := r.telegram.stats(ctx)
	if err != nil {
		return err
	}
	uploading, finish := context.WithCancel(ctx)
	defer finish()
	result := make(chan error, 1)
	go func() { defer finish(); result <- r.runUpload(uploading, path) }()
	var replies sample
	for err == nil && sleep.For(uploading, 4*time.Second) == nil {
		var took time.Duration
		took, err = r.telegram.timeHelp(ctx)
		replies = append(replies, ms(took))
	}
	finish()
	if err := errors.Join(err, <-result); err != nil {
		return err
	}
	after, err := r.telegram.stats(ctx)
	if err != nil {
		return err
	}
	line, sent := fmt.Sprintf("%d KiB at 0.5 Mbit/s", size>>10), float64(after.Totals.BytesReceived-before.Totals.BytesReceived)/float64(size)
	r.addMeasurement("bytes sent to Telegram", line, "on all connections, with MTProto's own bytes", "× the file", sample{sent})
	r.addMeasurement("the bot's reply to /help", line, "during the upload", "ms", replies)
	r.checkLimit("upload_slow_bytes", sent)
	r.checkLimit("upload_slow_reply", replies.percentile(100)/ms(uploadRTT))
	return nil
}

// writeLocalFile writes a synthetic file with new content, and returns its path.
func (r *nodeRun) writeLocalFile(size int64) (path string, err error) {
	r.seed++
	f, err := os.Create(filepath.Join(r.telegram.tempDir, fmt.Sprintf("%d.bin", r.seed)))
	if err != nil {
		return "", err
	}
	part := make([]byte, teleplay.UploadPartSize)
	for offset := int64(0); offset < size && err == nil; offset += teleplay.UploadPartSize {
		fileSeed(r.seed).fill(offset, part)
		_, err = f.Write(part)
	}
	old := time.Now().Add(-time.Hour) // the command waits for a file that has just changed
	// Without Sync, the disk would write the file during the upload, and the node's commits would wait for that.
	return f.Name(), errors.Join(err, f.Sync(), f.Close(), os.Chtimes(f.Name(), old, old))
}

// runUpload runs "teleplay upload" for one file. It fails unless Telegram has got at least the file's bytes.
func (r *nodeRun) runUpload(ctx context.Context, path string) error {
	file, err := os.Stat(path)
	if err != nil {
		return err
	}
	before, err := r.telegram.stats(ctx)
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, r.program, "upload", path, "--server", "http://"+r.address)
	cmd.Dir, cmd.Env = r.telegram.tempDir, []string{"TELEPLAY_TOKEN=" + r.accessToken, "HOME=" + r.telegram.tempDir}
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("teleplay upload: %w: %s", err, output)
	}
	after, err := r.telegram.stats(ctx)
	if n := after.Totals.BytesUploaded - before.Totals.BytesUploaded; err == nil && n < file.Size() {
		return fmt.Errorf("teleplay upload has succeeded, but Telegram has got only %d of %d bytes", n, file.Size())
	}
	return err
}

// upload sends a file with gotd's uploader, and posts it in the channel.
func (g *gotdClient) upload(ctx context.Context, path string, channel int64) error {
	file, err := uploader.NewUploader(g.api).WithThreads(gotdThreads).WithPartSize(teleplay.UploadPartSize).FromPath(ctx, path)
	if err != nil {
		return err
	}
	_, err = g.api.MessagesSendMedia(ctx, &tg.MessagesSendMediaRequest{Peer: &tg.InputPeerChannel{ChannelID: channel}, RandomID: rand.Int64(),
		Media: &tg.InputMediaUploadedDocument{File: file, ForceFile: true, MimeType: "application/octet-stream"}})
	return err
}

func (t *fakeTelegram) setUplink(ctx context.Context, rate int) error {
	return t.call(ctx, http.MethodPatch, "/network", jsonObject{"default": jsonObject{"rtt": uploadRTT.String(), "uplink": rate, "slow_start": true}}, nil)
}

// timeHelp sends /help to the bot, and returns how long the reply takes.
func (t *fakeTelegram) timeHelp(ctx context.Context) (time.Duration, error) {
	var chat struct {
		Messages []struct{} `json:"messages"`
		Rev      int64      `json:"rev"`
	}
	path, began := fmt.Sprintf("/users/%d/chats/%d", t.Users[0].ID, t.Bots[0].ID), time.Now()
	if err := t.call(ctx, http.MethodPost, path+"/messages", jsonObject{"text": "/help"}, &chat); err != nil {
		return 0, err
	}
	chat.Messages = nil
	err := t.call(ctx, http.MethodGet, fmt.Sprintf("%s?after_rev=%d&wait=25s", path, chat.Rev), nil, &chat)
	if err == nil && len(chat.Messages) == 0 {
		err = errors.New("the bot did not reply to /help in time")
	}
	return time.Since(began), err
}
