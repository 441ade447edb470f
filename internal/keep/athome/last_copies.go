package athome

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// LastCopies are the files of one person that only the disks at home have.
type LastCopies struct {
	Files   []teleplay.File // those outside the trash
	Bytes   int64           // their size
	InTrash []int32         // the ids of the others
}

// LastCopy is a file that Telegram no longer has, and that is kept at home.
type LastCopy struct {
	teleplay.File
	Houses   []string // that are noted to keep all of it, sorted; there may be none
	Machines []string // that are noted to keep a part of it, sorted
}

// LastCopiesNotice tells an owner that some files, at least one, are kept for them. It names the largest.
func LastCopiesNotice(l *texts.Language, files []teleplay.File) string {
	largest := slices.MaxFunc(files, func(a, b teleplay.File) int { return cmp.Compare(a.Size, b.Size) })
	text := l.T("TelePlay can no longer get these files from Telegram, so it keeps their last copies at home for you:") + "\n\n• " + l.Isolate(largest.Name)
	if len(files) > 1 {
		text += "\n… " + l.Plural(len(files)-1, "and {count} more", "and {count} more")
	}
	return text + "\n\n" + l.T("To make them safe, send them to the storage channel. The button is in the web app, under Settings, At home.")
}
