package bot

import (
	"fmt"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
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

// shortLabel shortens the English text of a button that contains a shortName. A translation stays whole, because its
// words may stand where the cut would be.
func shortLabel(l *texts.Language, text string) string {
	if l != nil {
		return text
	}
	return shortName(text)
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

func fileCount(n int) texts.Message { return texts.Plural(n, "{count} file", "{count} files") }

// errorText returns the detail of the teleplay.Error in err.
func errorText(l *texts.Language, err error) string { return l.Text(wording.OfError(err)) }

// commaList joins translated facts with the language's comma.
func commaList(l *texts.Language, text string, others ...string) string {
	for _, next := range others {
		// Translators: Only the comma between two facts or clauses, as in "video, 700 MB".
		text = l.TIn("facts", "{first}, {second}", texts.Values{"first": texts.Verbatim(text), "second": texts.Verbatim(next)})
	}
	return text
}

// userName returns a result of User.Name for a message.
func userName(l *texts.Language, name string) string {
	if name == (teleplay.User{}).Name() {
		return l.T("A person without a name")
	}
	return oneLine(name)
}

// formatDuration returns a duration as players show it, for example 1:23:45.
func formatDuration(seconds float64) string {
	s := int(seconds + 0.5)
	if s >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
	}
	return fmt.Sprintf("%d:%02d", s/60, s%60)
}

const day = 24 * time.Hour
