package bot

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// newestFilesPerPage is how many files /myfiles shows at most on one page.
const newestFilesPerPage = 10

// newestFiles returns a message with one page of the list of the user's files, the newest first.
// Each file has a button.
func (b *Bot) newestFiles(ctx context.Context, user teleplay.User, page int) (teleplay.Outgoing, error) {
	l, err := b.o.Library.Files(ctx, user.ID, teleplay.FileQuery{Page: page, PerPage: newestFilesPerPage})
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if l.Total == 0 {
		return say("Your library is empty. Send me a video, music, a photo or any other file." + b.channelHint()), nil
	}
	text, seen := "Your newest files:", (page-1)*newestFilesPerPage+len(l.Files)
	if l.Total > newestFilesPerPage {
		text = fmt.Sprintf("Your newest files, %d to %d of %d:", min(seen, (page-1)*newestFilesPerPage+1), seen, l.Total)
	}
	rows := append(fileButtons(l.Files), pageButtons("page:files", page, seen < l.Total)...)
	return b.withLink(teleplay.Outgoing{Text: text, Buttons: rows}, "Open the library", ""), nil
}

// showFolder returns a message with one page of the subfolders and files in a folder. Each
// subfolder and file has a button. Folder 0 is the root folder.
func (b *Bot) showFolder(ctx context.Context, user teleplay.User, folder int32, page int) (teleplay.Outgoing, error) {
	upTo := min(max(page, 1), maxFolderPage)*itemsPerPage + 1 // number of items up to the end of this page, plus one that shows whether another page follows
	v, err := b.o.Library.FolderView(ctx, user.ID, folder, teleplay.FolderQuery{PerPage: upTo})
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	name := "Your library"
	if folder != 0 {
		name = safeText(v.Folder.Name)
	}
	rows := append(folderButtons(v.Subfolders), fileButtons(v.Files)...)
	from, to, more := pageBounds(len(rows), page)
	m := teleplay.Outgoing{
		Text:    fmt.Sprintf("%s: %s and %s inside.", name, countOf(v.Folders, "folder"), countOf(v.Folder.Files, "file")),
		Buttons: append(rows[from:to:to], pageButtons("page:"+id(folder), page, more)...),
	}
	if folder == 0 {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "New folder", Data: "create_folder"}})
		return b.withLink(m, "Open the library", ""), nil
	}
	up := teleplay.Button{Text: "Up", Data: "back_folders"}
	if v.Folder.Parent != 0 {
		up.Data = "folder:" + id(v.Folder.Parent)
	}
	if v.Folder.OwnerName != "" {
		m.Text += " " + oneLine(v.Folder.OwnerName) + " shares this folder with you."
	} else if v.Folder.Shared {
		m.Text += " You share this folder."
	}
	m.Buttons = append(m.Buttons, folderActions(v.Folder)...)
	m, err = b.addKeeps(ctx, user, m, folder, []athome.Target{{Folder: folder}})
	m.Buttons = append(m.Buttons, []teleplay.Button{up})
	return b.withLink(m, "Open the library", "/folder/"+id(folder)), err
}

// folderActions returns the rows of buttons for what the user may do with a folder.
func folderActions(f teleplay.Folder) (rows [][]teleplay.Button) {
	create := teleplay.Button{Text: "New folder", Data: "create_folder:" + id(f.ID)}
	switch f.Access {
	case teleplay.AccessOwner:
		return [][]teleplay.Button{
			{create, {Text: "Share", Data: "sharefolder:" + id(f.ID)}},
			{{Text: "Rename", Data: "renamefolder:" + id(f.ID)}, {Text: "Delete", Data: "delfolder:" + id(f.ID)}},
		}
	case teleplay.AccessAdd:
		rows = append(rows, []teleplay.Button{create})
	}
	if f.Shared {
		rows = append(rows, []teleplay.Button{{Text: "Remove from my list", Data: "delfolder:" + id(f.ID)}})
	}
	return rows
}
