package telegram

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// receivedFilesTimeout is how long ReceivedFiles repeats one request while Telegram is not available.
const receivedFilesTimeout = 15 * time.Minute

// ReceivedFiles returns the messages with files that people have sent to the bot after the message with
// this id, oldest first.
func (b *MainBot) ReceivedFiles(ctx context.Context, after int32) (files []teleplay.Update, err error) {
	err = b.ChatMessages(ctx, after, func(m teleplay.ChatMessage) {
		if !m.FromBot && m.Media != nil {
			m.Media.Placeholder = nil // the list can have a million entries
			files = append(files, m.Update)
		}
	})
	return files, err
}
