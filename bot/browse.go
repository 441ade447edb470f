package bot

import (
	"context"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// newestFilesPerPage is how many files /myfiles shows at most on one page.
const newestFilesPerPage = 10

// newestFiles returns a message with one page of the list of the user's files, the newest first.
// Each file has a button.
func (b *Bot) newestFiles(ctx context.Context, user viewer, page int) (teleplay.Outgoing, error) {
	l, err := b.o.Catalog.Files(ctx, user.ID, teleplay.FileQuery{Page: page, PerPage: newestFilesPerPage})
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if l.Total == 0 {
		return say(user.T("Your library is empty. Send me a video, music, a photo or any other file.") + channelHint(user.Language)), nil
	}
	text, seen := user.T("Your newest files:"), (page-1)*newestFilesPerPage+len(l.Files)
	if l.Total > newestFilesPerPage {
		first := min(seen, (page-1)*newestFilesPerPage+1)
		text = user.T("Your newest files, {first} to {last} of {total}:", texts.Values{"first": first, "last": seen, "total": l.Total})
	}
	rows := append(fileButtons(l.Files), pageButtons(user.Language, "page:files", page, seen < l.Total)...)
	return b.withLink(user.Language, teleplay.Outgoing{Text: text, Buttons: rows}, user.T("Open the library"), ""), nil
}

// showFolder returns a message with one page of the subfolders and files in a folder. Each
// subfolder and file has a button. Folder 0 is the root folder.
func (b *Bot) showFolder(ctx context.Context, user viewer, folder int32, page int) (teleplay.Outgoing, error) {
	upTo := min(max(page, 1), maxFolderPage)*itemsPerPage + 1 // number of items up to the end of this page, plus one that shows whether another page follows
	v, err := b.o.Catalog.FolderView(ctx, user.ID, folder, teleplay.FolderQuery{PerPage: upTo})
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	name := user.T("Your library")
	if folder != 0 {
		name = user.Isolate(safeText(v.Folder.Name))
	}
	rows := append(folderButtons(user.Language, v.Subfolders), fileButtons(v.Files)...)
	from, to, more := pageBounds(len(rows), page)
	// Translators: The values are counts in their basic form, such as "2 folders" and "5 files". Write them as a plain list.
	inside := user.T("{folders} and {files} inside.", texts.Values{
		"folders": texts.Plural(v.Folders, "{count} folder", "{count} folders"), "files": fileCount(v.Folder.Files),
	})
	m := teleplay.Outgoing{
		Text:    name + ": " + inside,
		Buttons: append(rows[from:to:to], pageButtons(user.Language, "page:"+id(folder), page, more)...),
	}
	if folder == 0 {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: user.T("New folder"), Data: "create_folder"}})
		return b.withLink(user.Language, m, user.T("Open the library"), ""), nil
	}
	up := teleplay.Button{Text: user.TIn("to the parent folder", "Up"), Data: "back_folders"}
	if v.Folder.Parent != 0 {
		up.Data = "folder:" + id(v.Folder.Parent)
	}
	if v.Folder.OwnerName != "" {
		m.Text += " " + user.T("{person} shares this folder with you.", texts.Values{"person": userName(user.Language, v.Folder.OwnerName)})
	} else if v.Folder.Shared {
		m.Text += " " + user.T("You share this folder.")
	}
	m.Buttons = append(m.Buttons, folderActions(user.Language, v.Folder)...)
	m, err = b.addKeeps(ctx, user, m, folder, []athome.Target{{Folder: folder}})
	m.Buttons = append(m.Buttons, []teleplay.Button{up})
	return b.withLink(user.Language, m, user.T("Open the library"), "/folder/"+id(folder)), err
}

// folderActions returns the rows of buttons for what the user may do with a folder.
func folderActions(l *texts.Language, f teleplay.Folder) (rows [][]teleplay.Button) {
	create := teleplay.Button{Text: l.T("New folder"), Data: "create_folder:" + id(f.ID)}
	switch f.Access {
	case teleplay.AccessOwner:
		return [][]teleplay.Button{
			{create, {Text: l.TIn("verb", "Share"), Data: "sharefolder:" + id(f.ID)}},
			{{Text: l.T("Rename"), Data: "renamefolder:" + id(f.ID)}, {Text: l.T("Delete"), Data: "delfolder:" + id(f.ID)}},
		}
	case teleplay.AccessAdd:
		rows = append(rows, []teleplay.Button{create})
	}
	if f.Shared {
		rows = append(rows, []teleplay.Button{{Text: l.T("Remove from my list"), Data: "delfolder:" + id(f.ID)}})
	}
	return rows
}
