package admin

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Telegram's links have a channel's bare number. Its id is channelOffset minus that number.
const channelOffset = -1_000_000_000_000

var (
	channelLinkPattern = regexp.MustCompile(`(?i)^(?:(?:https?://)?t\.me/c/|\S*/k/#-)(\d{1,12})(?:[/?]|$)`)
	channelIDPattern   = regexp.MustCompile(`(?:^|#)[-−–]1(\d{12})$`)
	negativeNumber     = regexp.MustCompile(`^-(\d+)$`)
)

// parseChannel finds a channel's id in the link of a post, in the address of Telegram's web app, or as it is.
func parseChannel(typed string) (id int64, ok bool) {
	for _, pattern := range []*regexp.Regexp{channelLinkPattern, channelIDPattern} {
		if m := pattern.FindStringSubmatch(strings.TrimSpace(typed)); m != nil {
			bare, err := strconv.ParseInt(m[1], 10, 64)
			return channelOffset - bare, err == nil && bare > 0
		}
	}
	return 0, false
}

// ProtectChannelID gives the id after "move" a typographic minus sign, so that the parser does not take it for flags.
func ProtectChannelID(args []string) []string {
	if len(args) == 0 || args[0] != "move" {
		return args
	}
	args = slices.Clone(args)
	for i, arg := range args {
		args[i] = negativeNumber.ReplaceAllString(arg, "−$1")
	}
	return args
}
