package uploader

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/client"
)

// Verify says with what the command compares each original in full.
type Verify string

const (
	// VerifyHashes compares with the hashes that the library has stored.
	VerifyHashes Verify = "hashes"
	// VerifyTelegram lets the server read the posts back first.
	VerifyTelegram Verify = "telegram"
)

var (
	errNothingRead = &client.StatusError{Status: http.StatusGatewayTimeout, Detail: "Telegram sends nothing of a file that is read back."}
	errNotAsSent   = errors.New("it was sent, but Telegram does not return its bytes: run the command again")
)

// Decode implements kong.MapperValue.
func (v *Verify) Decode(ctx *kong.DecodeContext) error {
	*v = VerifyHashes
	if ctx.Scan.Peek().Type != kong.FlagValueToken {
		return nil
	}
	if *v = Verify(ctx.Scan.Pop().String()); *v != VerifyTelegram {
		return errors.New("write --verify or --verify=telegram")
	}
	return nil
}

// IsBool tells kong that the flag needs no value.
func (*Verify) IsBool() bool { return true }

// readBack returns when the library has the hash of what Telegram has of a file, or knows that a post is gone.
func (r *run) readBack(ctx context.Context, t *task, file int32) error {
	if err := r.readBacks.Acquire(ctx, 1); err != nil {
		return err
	}
	defer r.readBacks.Release(1)
	retry, most := r.retry, int64(0)
	for {
		bytes, done, err := r.client.ReadBack(ctx, file)
		switch {
		case err == nil && done:
			return nil
		case err == nil && bytes > most:
			most = bytes
			retry.Progress()
			r.waits.end()
			r.queue.SetActivity(fmt.Sprintf("Reading back %s: %s of %s", t.Source, teleplay.FormatSize(bytes), teleplay.FormatSize(t.Size)))
			continue
		case err == nil:
			err = errNothingRead
		}
		if err := retry.Wait(ctx, err); err != nil {
			return fmt.Errorf("it cannot be read back from Telegram: %w", err)
		}
	}
}

// verifySent reads a file back that has just been sent, and compares it.
func (r *run) verifySent(ctx context.Context, t *task, u client.Upload) error {
	if err := r.readBack(ctx, t, u.FileID); err != nil {
		return err
	}
	about := t.about
	about.Hash = u.Hash
	return r.retry.Do(ctx, func() error {
		findings, err := r.client.Check(ctx, []client.File{about}, true)
		if err == nil && findings[0].State != client.Present {
			return errNotAsSent
		}
		return err
	})
}
