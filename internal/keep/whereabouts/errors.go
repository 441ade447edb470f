package whereabouts

import (
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

var (
	unreadableText = texts.New(
		"This file is in a Telegram channel that TelePlay can no longer read. " +
			"The bot and the person who has attached the channel must be administrators there.")
	forbiddenText = texts.New(
		"This file is in a Telegram channel that forbids saving its content. The channel's owner can turn off \"Restrict Saving Content\".")
)

// CheckPlaying fails with the code channel_unavailable if the channel of an attached file keeps it from playing.
func (m Map) CheckPlaying(f teleplay.File) error {
	a, text := m.Of(f), unreadableText
	if a.Plays() || !a.Channel.Refuses {
		return nil // a download finds out whether a post or Telegram is back
	}
	if a.Channel.ForbidsSaving {
		text = forbiddenText
	}
	return wording.Fail(teleplay.ErrUnavailable, attach.ErrUnavailable.Code, text).After(time.Minute)
}

// CheckSending fails if a file must not be sent from home. A file of a storage channel need not be Gone, because no
// download notices that a kept file has lost its post.
func (m Map) CheckSending(f teleplay.File) error {
	switch a := m.Of(f); {
	case a.Channel.ForbidsSaving:
		return wording.Fail(teleplay.ErrConflict, "attached_file", forbiddenText)
	case a.Reach != Gone && m.IsOutsideStorage(f):
		return teleplay.Fail(teleplay.ErrConflict, "attached_file", "Its attached channel still has this file, so it does not need to be sent again.")
	}
	return nil
}

// IsOutsideStorage reports whether a file is in an attached channel that has never been the storage channel.
func (m Map) IsOutsideStorage(f teleplay.File) bool {
	return f.Address.Attached && !m.Storage.Has(f.Address.Channel)
}
