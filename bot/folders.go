package bot

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

func (b *Bot) newFolderCommand(ctx context.Context, user viewer, name string) (teleplay.Outgoing, error) {
	if name == "" {
		return say(user.T("To create a folder, send its name: /newfolder Films")), nil
	}
	m, err := b.createFolder(ctx, user, name, 0)
	// If the bot crashed while it was handling this message, the folder may exist already. So if
	// the name is taken, the answer does not say that the folder was not created.
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "name_taken" {
		return say(errorText(user.Language, err)), nil
	} else if e != nil && !errors.Is(err, teleplay.ErrUnavailable) {
		return say(user.T("The folder was not created.") + " " + errorText(user.Language, err)), nil
	}
	return m, err
}

func (b *Bot) createFolder(ctx context.Context, user viewer, name string, parent int32) (teleplay.Outgoing, error) {
	f, err := b.o.Catalog.AddFolder(ctx, user.ID, name, parent)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return teleplay.Outgoing{
		Text:    user.T("Folder {name} created.", texts.Values{"name": safeText(f.Name)}),
		Buttons: [][]teleplay.Button{{{Text: user.TIn("verb", "Open"), Data: "folder:" + id(f.ID)}, {Text: user.T("Folders"), Data: "back_folders"}}},
	}, nil
}

// deleteFolderCommand handles /deletefolder. If several folders match the name, the bot asks which
// one the user means. In any case the user has to confirm the deletion.
func (b *Bot) deleteFolderCommand(ctx context.Context, user viewer, name string) (teleplay.Outgoing, error) {
	if name == "" {
		return say(user.T("To delete a folder, send its name: /deletefolder Films")), nil
	}
	all, err := b.o.Catalog.Folders(ctx, user.ID, nil)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	found := slicesx.Filter(all, func(f teleplay.Folder) bool { return strings.EqualFold(f.Name, name) })
	if len(found) == 0 {
		if found, err = b.o.Catalog.FindFolders(ctx, user.ID, name, itemsPerPage+1); err != nil {
			return teleplay.Outgoing{}, err
		}
	}
	switch len(found) {
	case 0:
		return say(user.T("There is no folder {name}. Send /folders to see your folders.", texts.Values{"name": safeText(name)})), nil
	case 1:
		m, err := b.askDeleteFolder(ctx, user, found[0].ID)
		if errors.Is(err, teleplay.ErrOwnerOnly) {
			return say(errorText(user.Language, err)), nil
		}
		return m, err
	}
	m := say(user.T("Which folder do you want to delete?"))
	if len(found) > itemsPerPage {
		// Translators: It counts folders.
		m.Text += " " + user.Plural(itemsPerPage,
			"These are the first {count}. To see all folders, send /folders.",
			"These are the first {count}. To see all folders, send /folders.")
		found = found[:itemsPerPage]
	}
	for _, p := range folderPaths(user.Language, all) {
		if slices.ContainsFunc(found, func(f teleplay.Folder) bool { return f.ID == p.folder }) {
			m.Buttons = append(m.Buttons, []teleplay.Button{{Text: p.path, Data: "delfolder:" + id(p.folder)}})
		}
	}
	return m, nil
}

func (b *Bot) askDeleteFolder(ctx context.Context, user viewer, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Catalog.Folder(ctx, user.ID, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	action := user.T("Delete")
	text := user.Plural(f.Total, "Delete the folder {name} and everything in it ({count} file)?",
		"Delete the folder {name} and everything in it ({count} files)?", texts.Values{"name": safeText(f.Name)})
	if f.Access != teleplay.AccessOwner {
		if !f.Shared {
			return teleplay.Outgoing{}, teleplay.ErrOwnerOnly
		}
		action = user.T("Remove")
		text = user.T("Remove the folder {name} from your list? Its owner and the other people keep it.", texts.Values{"name": folderName(user.Language, f)})
	}
	return teleplay.Outgoing{
		Text:    text,
		Buttons: [][]teleplay.Button{{{Text: action, Data: "confirmdelfolder:" + id(folder)}, {Text: user.T("Cancel"), Data: "folder:" + id(folder)}}},
	}, nil
}

func (b *Bot) deleteFolder(ctx context.Context, user viewer, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Catalog.Folder(ctx, user.ID, folder)
	if err == nil {
		err = b.o.Catalog.TrashFolder(ctx, user.ID, folder, nil)
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	deleted := teleplay.Trashed{ID: folder, Folder: true, Name: f.Name}
	if f.Access != teleplay.AccessOwner {
		return teleplay.Outgoing{
			Text:    user.T("{name} is no longer on your list.", texts.Values{"name": folderName(user.Language, f)}),
			Buttons: [][]teleplay.Button{{{Text: user.T("Undo"), Data: undoData(deleted)}}},
		}, nil
	}
	return b.deletedMessage(ctx, user, deleted)
}
