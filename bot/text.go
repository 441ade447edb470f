package bot

import (
	"fmt"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/words"
)

// The chat shows texts from other people by the rules for the names of files.
var safeText, isVisible, oneLine = ingest.SafeText, words.IsVisible, ingest.OneLine

// maxButtonRunes is how many characters of a name a button shows at most.
const maxButtonRunes = 48

// shortName returns a name as the text of a button. If the whole name does not fit, it returns the
// name's start and end.
func shortName(s string) string {
	r := []rune(s)
	if len(r) <= maxButtonRunes {
		return s
	}
	const tail = 12
	return string(r[:maxButtonRunes-tail-1]) + "…" + string(r[len(r)-tail:])
}

// utf16Len returns the length of s in UTF-16 code units, which Telegram uses for the positions and
// lengths of formatted text.
func utf16Len(s string) int {
	n := 0
	for _, r := range s {
		n += utf16.RuneLen(r)
	}
	return n
}

func countOf(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// withCode formats a part of a message's text as code: the first occurrence of words after the byte
// with the index from. Telegram then makes no links, mentions or commands of this part. This
// matters for the names of devices: an attacker who asks for a login can name the device "Open
// https://…".
func withCode(m teleplay.Outgoing, from int, words string) teleplay.Outgoing {
	if i := strings.Index(m.Text[from:], words); i >= 0 && words != "" {
		m.Entities = append(m.Entities, teleplay.Entity{Kind: "code", Offset: utf16Len(m.Text[:from+i]), Length: utf16Len(words)})
	}
	return m
}

// appendCode adds words to the end of a message's text, formatted as withCode does.
func appendCode(m teleplay.Outgoing, words string) teleplay.Outgoing {
	from := len(m.Text)
	m.Text += words
	return withCode(m, from, words)
}

// formatDuration returns a duration as players show it, for example 1:23:45.
func formatDuration(seconds float64) string {
	s := int(seconds + 0.5)
	if s >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
	}
	return fmt.Sprintf("%d:%02d", s/60, s%60)
}

// roughly returns a duration in its largest unit, such as "2 hours".
func roughly(d time.Duration) string {
	switch {
	case d < time.Hour:
		return countOf(int(d.Minutes()), "minute")
	case d < 24*time.Hour:
		return countOf(int(d.Hours()), "hour")
	}
	return countOf(int(d.Hours()/24), "day")
}

// timeAgo says how long ago something was, such as "2 hours ago". The bot does not know the time zone
// of a user, so its messages have no times of the clock.
func timeAgo(d time.Duration) string {
	if d < 2*time.Minute {
		return "just now"
	}
	return fmt.Sprintf("%s ago", roughly(d))
}
