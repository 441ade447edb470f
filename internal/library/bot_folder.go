package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// BotFolders stores which folder receives the files that a person sends to the bot; catalog/internal/chat describes the methods.
type BotFolders interface {
	Get(ctx context.Context, user int32) (teleplay.BotFolder, error)
	Set(ctx context.Context, user, folder int32) error
}

// BotFolder returns the folder that receives the viewer's files from the bot.
func (v *View) BotFolder(ctx context.Context) (teleplay.BotFolder, error) {
	return v.library.o.BotFolders.Get(ctx, v.owner)
}

// SetBotFolder chooses that folder; 0 is the root folder.
func (e *Editor) SetBotFolder(ctx context.Context, folder int32) error {
	return e.library.o.BotFolders.Set(ctx, e.user, folder)
}
