package bot

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay"
)

// showTrash returns a message that lists the user's deleted files and folders. Each one has a
// button that restores it.
func (b *Bot) showTrash(ctx context.Context, user teleplay.User, page int) (teleplay.Outgoing, error) {
	items, total, err := b.o.Library.Trash(ctx, user.ID, page, itemsPerPage)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if total == 0 {
		return say("The trash is empty."), nil
	}
	m := say(fmt.Sprintf("%s in the trash. Tap one to restore it.", countOf(total, "item")))
	for _, i := range items {
		icon := "📄 "
		if i.Folder {
			icon = "📁 "
		}
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: icon + shortName(safeText(i.Name)), Data: undoData(i)}})
	}
	m.Buttons = append(m.Buttons, pageButtons("page:trash", page, page*itemsPerPage < total)...)
	return m, nil
}

// deletedMessage returns a message that tells the user how long a deleted file or folder can be
// restored, with a button that restores it.
func (b *Bot) deletedMessage(ctx context.Context, user teleplay.User, what teleplay.Trashed) (teleplay.Outgoing, error) {
	items, _, err := b.o.Library.Trash(ctx, user.ID, 1, itemsPerPage)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	text := safeText(what.Name) + " is deleted. You can undo this only for a moment."
	for _, i := range items {
		if left := i.Purge.Sub(b.o.Now()).Round(time.Hour); i.ID == what.ID && i.Folder == what.Folder && left > time.Hour {
			text = fmt.Sprintf("%s stays in the trash for %s. After that it is deleted for good.", safeText(what.Name), roughly(left))
		}
	}
	return teleplay.Outgoing{Text: text, Buttons: [][]teleplay.Button{{{Text: "Undo", Data: undoData(what)}}}}, nil
}

// undoData returns the callback data of the button that restores a deleted file or folder.
func undoData(what teleplay.Trashed) string {
	if what.Folder {
		return "undofolder:" + id(what.ID)
	}
	return "undo:" + id(what.ID)
}

// restoreFile takes a file out of the trash and returns a message that describes the file. If the
// file is not in the trash, it only returns the message.
func (b *Bot) restoreFile(ctx context.Context, user teleplay.User, file int32) (teleplay.Outgoing, error) {
	if err := b.restoreWithSubtitles(ctx, user, file); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, file)
}

// restoreWithSubtitles takes a file out of the trash, and the subtitles that were deleted with it.
func (b *Bot) restoreWithSubtitles(ctx context.Context, user teleplay.User, file int32) error {
	subtitles, err := b.o.Library.TrashedSubtitles(ctx, user.ID, file)
	if err == nil {
		_, _, err = b.o.Library.Restore(ctx, user.ID, append(subtitles, file), nil)
	}
	return err
}

func (b *Bot) restoreFolder(ctx context.Context, user teleplay.User, folder int32) (teleplay.Outgoing, error) {
	if _, _, err := b.o.Library.Restore(ctx, user.ID, nil, []int32{folder}); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFolder(ctx, user, folder, 1)
}
