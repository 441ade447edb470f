package telegram

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// botDeleteLimit is the age from which on Telegram does not let a bot delete a message.
	botDeleteLimit = 48 * time.Hour
	// Delete gives up after it has failed to delete maxDeleteFailures messages, because the bot
	// then probably lacks a right.
	maxDeleteFailures = 10
)

// errNotDeleted means that Telegram reported no error, but did not delete the message.
var errNotDeleted = errors.New("the message was not deleted, although Telegram reported no error")

// Delete deletes up to 100 messages of the storage channel. It returns the messages that are gone,
// even if it also returns an error for others. A message that does not exist counts as gone.
// Telegram does not let bots delete messages older than 48 hours, so Delete replaces the files of
// such messages by tiny ones. These messages count as gone too. If Telegram never allows this
// replacement, Delete logs an error, and the message still counts as gone.
// A number that is no message id, such as that of an attached post, gives ErrInvalid and is never sent.
func (b *MainBot) Delete(ctx context.Context, messages []int32) (gone []int32, err error) {
	ids := slices.DeleteFunc(slices.Clone(messages), func(number int32) bool { return number <= 0 })
	gone, err = b.deleteAll(ctx, ids)
	if len(ids) < len(messages) {
		err = errors.Join(err, errpolicy.ErrNoMessageID)
	}
	return gone, err
}

func (b *MainBot) deleteAll(ctx context.Context, messages []int32) (gone []int32, err error) {
	if len(messages) == 0 {
		return nil, nil
	}
	switch deleted, err := b.deleteMessages(ctx, messages...); {
	case err == nil && deleted == len(messages):
		return messages, nil
	case err != nil && !errors.Is(err, teleplay.ErrDenied):
		return nil, err
	}
	// If Telegram refuses to delete one of the messages, it deletes none of them. Telegram may also
	// report success although it has not deleted all messages. So handle each message separately
	// now.
	var found []tg.MessageClass
	if err := b.callOnce(ctx, "read messages of the storage channel before deleting them", func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err == nil {
			found, err = readChannelMessages(ctx, api, channel, messages...)
		}
		return err
	}); err != nil {
		return nil, err
	}
	var failed []error
	for _, m := range found {
		err := b.deleteFound(ctx, m)
		if err == nil {
			gone = append(gone, int32(m.GetID()))
			continue
		}
		failed = append(failed, fmt.Errorf("message %d: %w", m.GetID(), err))
		if len(failed) == maxDeleteFailures || (errors.Is(err, teleplay.ErrUnavailable) && errpolicy.KindOf(err) != errpolicy.KindServerError) {
			break
		}
	}
	return gone, errors.Join(failed...)
}

// deleteFound deletes one message, or replaces its file if the message is too old to be deleted. It
// returns nil if the message no longer exists.
func (b *MainBot) deleteFound(ctx context.Context, found tg.MessageClass) error {
	m, exists := found.(*tg.Message)
	switch {
	case !exists:
		return nil
	case b.connector.clock.Now().Sub(time.Unix(int64(m.Date), 0)) >= botDeleteLimit:
		return b.removeFile(ctx, m)
	}
	deleted, err := b.deleteMessages(ctx, int32(m.ID))
	if err == nil && deleted == 0 {
		return errNotDeleted
	}
	return err
}

// deleteMessages asks Telegram to delete messages, and returns how many Telegram says it has
// deleted.
func (b *MainBot) deleteMessages(ctx context.Context, messages ...int32) (deleted int, err error) {
	ids := slicesx.Map(messages, func(m int32) int { return int(m) })
	err = b.callOnce(ctx, "delete stored messages", func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		affected, err := api.ChannelsDeleteMessages(ctx, &tg.ChannelsDeleteMessagesRequest{Channel: channel, ID: ids})
		if err == nil {
			deleted = affected.PtsCount
		}
		return err
	})
	return deleted, err
}

// removeFile replaces the file of a message by a tiny one. If Telegram never allows that, the file
// stays in the channel, and removeFile logs an error and returns nil.
func (b *MainBot) removeFile(ctx context.Context, m *tg.Message) error {
	err := b.callOnce(ctx, "replace a file in the storage channel", func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		media, err := uploadTinyFile(ctx, api, m.Media)
		if err != nil {
			return err
		}
		err = b.uploads.posts.PostLater(ctx, func() error {
			_, err := api.MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{
				Peer: peerOf(channel), ID: m.ID, Message: tgconv.EmptiedCaption, Media: media,
			})
			return err
		})
		if _, forwarded := m.GetFwdFrom(); errpolicy.IsUneditable(err, forwarded) {
			b.connector.Log.Error("a deleted file stays in the storage channel, because Telegram lets the bot neither delete nor replace it",
				"message", m.ID, "err", err, "hint", "delete this message in Telegram")
			return nil
		}
		return err
	})
	if errors.Is(err, teleplay.ErrNotFound) {
		return nil
	}
	return err
}

// uploadTinyFile uploads a tiny file that can replace the file old in a message. An album contains
// either pictures and videos, or only audio, or only documents, so the tiny file must fit into the
// same album as old.
func uploadTinyFile(ctx context.Context, api *tg.Client, old tg.MessageMediaClass) (tg.InputMediaClass, error) {
	content, name := []byte("deleted"), "deleted.txt"
	document := &tg.InputMediaUploadedDocument{MimeType: "text/plain"}
	_, picture := old.(*tg.MessageMediaPhoto)
	if media, ok := old.(*tg.MessageMediaDocument); ok {
		if d, ok := media.Document.(*tg.Document); ok {
			for _, a := range d.Attributes {
				switch a.(type) {
				case *tg.DocumentAttributeVideo:
					picture = true
				case *tg.DocumentAttributeAudio:
					document.MimeType, document.Attributes = d.MimeType, []tg.DocumentAttributeClass{a}
				}
			}
		}
	}
	if picture {
		var b bytes.Buffer
		if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 64, 64)), nil); err != nil {
			return nil, fmt.Errorf("draw a tiny picture to replace a deleted file: %w", err)
		}
		content, name = b.Bytes(), "deleted.jpg"
	}
	file := &tg.InputFile{ID: rand.Int64(), Parts: 1, Name: name}
	if _, err := api.UploadSaveFilePart(ctx, &tg.UploadSaveFilePartRequest{FileID: file.ID, Bytes: content}); err != nil {
		return nil, err
	}
	if picture {
		return &tg.InputMediaUploadedPhoto{File: file}, nil
	}
	document.File = file
	return document, nil
}
