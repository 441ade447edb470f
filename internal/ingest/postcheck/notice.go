package postcheck

import (
	"fmt"
	"strings"
	"time"
)

const (
	// An owner is told when no further file has been marked for noticeDelay, and at the latest after maxNoticeDelay.
	// So one notice has all files, and the Checker has read their posts several times.
	noticeDelay, maxNoticeDelay = 15 * time.Minute, 24 * time.Hour
	// These limits keep a notice below the 4,096 characters that Telegram allows.
	namesInNotice, nameLength = 10, 100
)

// noticeText tells an owner that count files are missing, and names some of them.
func noticeText(names []string, count int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "The storage channel no longer has %d of your files. Somebody has deleted or changed their posts.\n\n", count)
	for _, name := range names {
		if letters := []rune(name); len(letters) > nameLength {
			name = string(letters[:nameLength-1]) + "…"
		}
		fmt.Fprintf(&b, "• %s\n", name)
	}
	if count > len(names) {
		fmt.Fprintf(&b, "… and %d more\n", count-len(names))
	}
	b.WriteString("\nTo get a file back, run \"teleplay upload\" again with its original, or send it to me again.\n" +
		"A file that was stored with \"Keep at home\" still plays. That is its last copy, so download it if you have no original.")
	return b.String()
}
