package bot

import (
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A translation can put a value anywhere in its sentence. So a formatted value is enclosed in control characters, which
// become entities afterwards. People's own texts cannot have them, because safeText removes them.
const codeStart, boldStart, formatEnd = "\x01", "\x02", "\x03"

var entityKinds = map[string]string{codeStart: "code", boldStart: "bold"}

// asCode marks a value for formatted. Telegram makes no links, mentions or commands of code. This matters for the names
// of devices: an attacker who asks for a login can name the device "Open https://…".
func asCode(value string) string { return codeStart + safeText(value) + formatEnd }

func asBold(value string) string { return boldStart + safeText(value) + formatEnd }

// formatted returns the message for a text that contains results of asCode or asBold.
func formatted(text string) teleplay.Outgoing { return appendFormatted(teleplay.Outgoing{}, text) }

// appendFormatted adds such a text to the end of a message.
func appendFormatted(m teleplay.Outgoing, text string) teleplay.Outgoing {
	for {
		i := strings.IndexAny(text, codeStart+boldStart)
		if i < 0 {
			m.Text += text
			return m
		}
		value, rest, _ := strings.Cut(text[i+1:], formatEnd)
		m.Text += text[:i]
		if value != "" {
			m.Entities = append(m.Entities, teleplay.Entity{Kind: entityKinds[text[i:i+1]], Offset: utf16Len(m.Text), Length: utf16Len(value)})
		}
		m.Text += value
		text = rest
	}
}

func appendCode(m teleplay.Outgoing, value string) teleplay.Outgoing {
	return appendFormatted(m, asCode(value))
}
