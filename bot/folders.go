package bot

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

func (b *Bot) newFolderCommand(ctx context.Context, user teleplay.User, name string) (teleplay.Outgoing, error) {
	if name == "" {
		return say("To create a folder, send its name: /newfolder Films"), nil
	}
	m, err := b.createFolder(ctx, user, name, 0)
	// If the bot crashed while it was handling this message, the folder may exist already. So if
	// the name is taken, the answer does not say that the folder was not created.
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "name_taken" {
		return say(e.Detail), nil
	} else if e != nil && !errors.Is(err, teleplay.ErrUnavailable) {
		return say("The folder was not created. " + e.Detail), nil
	}
	return m, err
}

func (b *Bot) createFolder(ctx context.Context, user teleplay.User, name string, parent int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.AddFolder(ctx, user.ID, name, parent)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return teleplay.Outgoing{
		Text:    "Folder " + safeText(f.Name) + " created.",
		Buttons: [][]teleplay.Button{{{Text: "Open", Data: "folder:" + id(f.ID)}, {Text: "Folders", Data: "back_folders"}}},
	}, nil
}

// deleteFolderCommand handles /deletefolder. If several folders match the name, the bot asks which
// one the user means. In any case the user has to confirm the deletion.
func (b *Bot) deleteFolderCommand(ctx context.Context, user teleplay.User, name string) (teleplay.Outgoing, error) {
	if name == "" {
		return say("To delete a folder, send its name: /deletefolder Films"), nil
	}
	all, err := b.o.Library.Folders(ctx, user.ID, nil)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	var found []teleplay.Folder
	for _, f := range all {
		if strings.EqualFold(f.Name, name) {
			found = append(found, f)
		}
	}
	if len(found) == 0 {
		if found, err = b.o.Library.FindFolders(ctx, user.ID, name, itemsPerPage+1); err != nil {
			return teleplay.Outgoing{}, err
		}
	}
	switch len(found) {
	case 0:
		return say("There is no folder " + safeText(name) + ". Send /folders to see your folders."), nil
	case 1:
		m, err := b.askDeleteFolder(ctx, user, found[0].ID)
		if errors.Is(err, teleplay.ErrOwnerOnly) {
			return say(teleplay.ErrOwnerOnly.Detail), nil
		}
		return m, err
	}
	m := say("Which folder do you want to delete?")
	if len(found) > itemsPerPage {
		m.Text += fmt.Sprintf(" These are the first %d. To see all folders, send /folders.", itemsPerPage)
		found = found[:itemsPerPage]
	}
	for _, p := range folderPaths(all) {
		if slices.ContainsFunc(found, func(f teleplay.Folder) bool { return f.ID == p.folder }) {
			m.Buttons = append(m.Buttons, []teleplay.Button{{Text: p.path, Data: "delfolder:" + id(p.folder)}})
		}
	}
	return m, nil
}

func (b *Bot) askDeleteFolder(ctx context.Context, user teleplay.User, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.Folder(ctx, user.ID, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	text, action := "Delete the folder "+safeText(f.Name)+" and everything in it ("+countOf(f.Total, "file")+")?", "Delete"
	if f.Access != teleplay.AccessOwner {
		if !f.Shared {
			return teleplay.Outgoing{}, teleplay.ErrOwnerOnly
		}
		text, action = "Remove the folder "+folderName(f)+" from your list? Its owner and the other people keep it.", "Remove"
	}
	return teleplay.Outgoing{
		Text:    text,
		Buttons: [][]teleplay.Button{{{Text: action, Data: "confirmdelfolder:" + id(folder)}, {Text: "Cancel", Data: "folder:" + id(folder)}}},
	}, nil
}

func (b *Bot) deleteFolder(ctx context.Context, user teleplay.User, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.Folder(ctx, user.ID, folder)
	if err == nil {
		err = b.o.Library.TrashFolder(ctx, user.ID, folder, nil)
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	deleted := teleplay.Trashed{ID: folder, Folder: true, Name: f.Name}
	if f.Access != teleplay.AccessOwner {
		return teleplay.Outgoing{
			Text:    folderName(f) + " is no longer on your list.",
			Buttons: [][]teleplay.Button{{{Text: "Undo", Data: undoData(deleted)}}},
		}, nil
	}
	return b.deletedMessage(ctx, user, deleted)
}
