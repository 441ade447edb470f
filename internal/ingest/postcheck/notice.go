package postcheck

import (
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/texts"
)

const (
	// An owner is told when no further file has been marked for noticeDelay, and at the latest after maxNoticeDelay.
	// So one notice has all files, and the Checker has read their posts several times.
	noticeDelay, maxNoticeDelay = 15 * time.Minute, 24 * time.Hour
	// These limits keep a notice below the 4,096 characters that Telegram allows.
	namesInNotice, nameLength = 10, 100
)

// noticeText tells an owner that count files are missing, and names some of them.
func noticeText(l *texts.Language, names []string, count int) string {
	var b strings.Builder
	b.WriteString(l.Plural(count, "The storage channel no longer has {count} of your files. Somebody has deleted or changed their posts.",
		"The storage channel no longer has {count} of your files. Somebody has deleted or changed their posts.") + "\n\n")
	for _, name := range names {
		if letters := []rune(name); len(letters) > nameLength {
			name = string(letters[:nameLength-1]) + "…"
		}
		fmt.Fprintf(&b, "• %s\n", l.Isolate(name))
	}
	if count > len(names) {
		fmt.Fprintf(&b, "… %s\n", l.Plural(count-len(names), "and {count} more", "and {count} more"))
	}
	b.WriteString("\n" + l.T("To get a file back, run \"teleplay upload\" again with its original, or send it to me again.") + "\n" +
		l.T("A file that was stored with \"Keep at home\" still plays. That is its last copy, so download it if you have no original."))
	return b.String()
}
