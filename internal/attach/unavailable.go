package attach

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrUnavailable means that no bot may download from the channel of a post. It says nothing about other channels.
var ErrUnavailable = teleplay.Fail(teleplay.ErrUnavailable, "channel_unavailable",
	"No bot can download from the channel of this file. Check that the bot is in the channel, and that the channel allows saving content.").
	After(3 * time.Second)

// IsUnavailable reports whether err has the code of ErrUnavailable. It may come from another node.
func IsUnavailable(err error) bool { return teleplay.CodeOf(err) == ErrUnavailable.Code }
