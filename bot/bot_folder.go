package bot

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay"
)

// This file lets people choose the folder for the files that they send, and tells them where their files are.

// askBotFolder answers /saveto with one page of the folders.
func (b *Bot) askBotFolder(ctx context.Context, user teleplay.User, page int) (teleplay.Outgoing, error) {
	if b.lacks.botFolders {
		return say(whereFilesGo(teleplay.BotFolder{})), nil
	}
	chosen, err := b.o.BotFolders.Get(ctx, user.ID)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	all, err := b.o.Library.Folders(ctx, user.ID, nil)
	return folderChoice(all, whereFilesGo(chosen)+" Which folder should receive them from now on?", page, "saveto", "savelist", "back_folders"), err
}

func (b *Bot) chooseBotFolder(ctx context.Context, user teleplay.User, folder int32) (teleplay.Outgoing, error) {
	if b.lacks.botFolders {
		return teleplay.Outgoing{}, unknownButton
	}
	if b.summaries.bursts.hasWaiting(user.TelegramID) { // they may be private, and the new folder shared
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrConflict, "",
			"I'm still saving files that you sent before. Choose the folder when they are saved.")
	}
	if err := b.o.BotFolders.Set(ctx, user.ID, folder); err != nil {
		return teleplay.Outgoing{}, err
	}
	chosen, err := b.o.BotFolders.Get(ctx, user.ID)
	m := say(whereFilesGo(chosen))
	if chosen.OwnerName != "" {
		m.Text += " They will belong to that person, and everybody who sees the folder will see them."
	}
	m.Buttons = [][]teleplay.Button{{{Text: "Choose another folder", Data: "savelist:1"}}}
	return m, err
}

const folderUnavailable = "The folder that you chose is deleted, or you may no longer add to it."

func whereFilesGo(chosen teleplay.BotFolder) string {
	const toRoot = "The files that you send me go to the top of your library."
	switch {
	case chosen.Unavailable:
		return folderUnavailable + " " + toRoot
	case chosen.ID == 0:
		return toRoot
	}
	return "The files that you send me go to " + botFolderName(chosen) + "."
}

func botFolderName(chosen teleplay.BotFolder) string {
	if chosen.OwnerName == "" {
		return "the folder " + safeText(chosen.Name)
	}
	return "the folder " + safeText(chosen.Name) + ", shared by " + oneLine(chosen.OwnerName)
}

// savedReply returns the whole reply about one new file, or about several.
func (b *Bot) savedReply(ctx context.Context, o teleplay.Owed) (teleplay.Outgoing, error) {
	files := o.Files
	if o.File != nil {
		files = []teleplay.File{*o.File}
	}
	user, note, err := b.botFolderNote(ctx, o.Chat, files)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := savedCards(files, o.Message)
	if o.File != nil {
		m = b.savedCard(user, *o.File, o.Message)
	}
	m.Text += note
	return b.explainPieces(ctx, m, files...)
}

// botFolderNote returns the user of a chat, and a paragraph that says where the user's new files are. It is "" if the user has
// chosen no folder.
func (b *Bot) botFolderNote(ctx context.Context, chat int64, files []teleplay.File) (user teleplay.User, text string, err error) {
	if user, err = b.o.Library.UserByTelegram(ctx, chat); isRefusal(err) { // a program that uses the catalog may add files for any chat
		return user, "", nil
	}
	if err != nil {
		return user, "", err
	}
	chosen, err := b.o.BotFolders.Get(ctx, user.ID)
	switch {
	case !slices.ContainsFunc(files, func(f teleplay.File) bool { return f.Folder == chosen.ID }):
	case chosen.Unavailable:
		text = "\n\n" + whereFilesGo(chosen) + " Send /saveto to choose another folder."
	case chosen.ID != 0:
		text = "\n\nIn " + botFolderName(chosen) + ". /saveto changes this."
	}
	return user, text, err
}
