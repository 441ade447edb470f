package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// BotFolder returns the folder that receives the viewer's files from the bot.
func (v *View) BotFolder(ctx context.Context) (teleplay.BotFolder, error) {
	return v.catalog.BotFolders.Get(ctx, v.owner)
}

// SetBotFolder chooses that folder; 0 is the root folder.
func (e *Editor) SetBotFolder(ctx context.Context, folder int32) error {
	return e.catalog.BotFolders.Set(ctx, e.user, folder)
}
