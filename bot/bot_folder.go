package bot

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// This file lets people choose the folder for the files that they send, and tells them where their files are.

// askBotFolder answers /saveto with one page of the folders.
func (b *Bot) askBotFolder(ctx context.Context, user viewer, page int) (teleplay.Outgoing, error) {
	chosen, err := b.o.Catalog.BotFolders.Get(ctx, user.ID)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	all, err := b.o.Catalog.Folders(ctx, user.ID, nil)
	question := whereFilesGo(user.Language, chosen) + " " + user.T("Which folder should receive them from now on?")
	return folderChoice(user.Language, all, question, page, "saveto", "savelist", "back_folders"), err
}

func (b *Bot) chooseBotFolder(ctx context.Context, user viewer, folder int32) (teleplay.Outgoing, error) {
	if b.summaries.bursts.hasWaiting(user.TelegramID) { // they may be private, and the new folder shared
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrConflict, "",
			"I'm still saving files that you sent before. Choose the folder when they are saved.")
	}
	if err := b.o.Catalog.BotFolders.Set(ctx, user.ID, folder); err != nil {
		return teleplay.Outgoing{}, err
	}
	chosen, err := b.o.Catalog.BotFolders.Get(ctx, user.ID)
	m := say(whereFilesGo(user.Language, chosen))
	if chosen.OwnerName != "" {
		m.Text += " " + user.T("They will belong to that person, and everybody who sees the folder will see them.")
	}
	m.Buttons = [][]teleplay.Button{{{Text: user.T("Choose another folder"), Data: "savelist:1"}}}
	return m, err
}

func whereFilesGo(l *texts.Language, chosen teleplay.BotFolder) string {
	toRoot := l.T("The files that you send me go to the top of your library.")
	switch {
	case chosen.Unavailable:
		return l.T("The folder that you chose is deleted, or you may no longer add to it.") + " " + toRoot
	case chosen.ID == 0:
		return toRoot
	case chosen.OwnerName == "":
		return l.T("The files that you send me go to the folder {name}.", texts.Values{"name": safeText(chosen.Name)})
	}
	return l.T("The files that you send me go to the folder {name}, shared by {person}.",
		texts.Values{"name": safeText(chosen.Name), "person": userName(l, chosen.OwnerName)})
}

// savedReply returns the whole reply about one new file, or about several.
func (b *Bot) savedReply(ctx context.Context, l *texts.Language, o teleplay.Owed) (teleplay.Outgoing, error) {
	files := o.Files
	if o.File != nil {
		files = []teleplay.File{*o.File}
	}
	user, note, err := b.botFolderNote(ctx, l, o.Chat, files)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := savedCards(l, files, o.Message)
	if o.File != nil {
		m = b.savedCard(user, *o.File, o.Message)
	}
	m.Text += note
	return b.explainPieces(ctx, l, m, files...)
}

// botFolderNote returns the user of a chat, and a paragraph that says where the user's new files are. It is "" if the user has
// chosen no folder.
func (b *Bot) botFolderNote(ctx context.Context, l *texts.Language, chat int64, files []teleplay.File) (user viewer, text string, err error) {
	user.Language = l
	if user.User, err = b.o.Catalog.UserByTelegram(ctx, chat); isRefusal(err) { // a program that uses the catalog may add files for any chat
		return user, "", nil
	}
	if err != nil {
		return user, "", err
	}
	chosen, err := b.o.Catalog.BotFolders.Get(ctx, user.ID)
	switch {
	case !slices.ContainsFunc(files, func(f teleplay.File) bool { return f.Folder == chosen.ID }):
	case chosen.Unavailable:
		text = "\n\n" + whereFilesGo(l, chosen) + " " + l.T("Send /saveto to choose another folder.")
	case chosen.ID != 0 && chosen.OwnerName == "":
		text = "\n\n" + l.T("In the folder {name}. /saveto changes this.", texts.Values{"name": safeText(chosen.Name)})
	case chosen.ID != 0:
		text = "\n\n" + l.T("In the folder {name}, shared by {person}. /saveto changes this.",
			texts.Values{"name": safeText(chosen.Name), "person": userName(l, chosen.OwnerName)})
	}
	return user, text, err
}
