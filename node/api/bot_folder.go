package api

import (
	"context"

	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// botFolderRoutes read and change the folder that receives the files which a person sends to the bot.
type botFolderRoutes struct{}

type botFolderJSON struct {
	FolderID    *int32  `json:"folder_id"`
	Name        *string `json:"name"`
	OwnerName   *string `json:"owner_name"`
	Unavailable bool    `json:"unavailable"`
}

// getFolder handles GET /api/bot-folder.
func (botFolderRoutes) getFolder(ctx context.Context, q *request) error {
	f, err := q.view().BotFolder(ctx)
	return q.respond(200, botFolderJSON{shapes.NullIfZero(f.ID), shapes.NullIfEmpty(f.Name), shapes.NullIfEmpty(f.OwnerName), f.Unavailable}, err)
}

// setFolder handles PUT /api/bot-folder.
func (rt botFolderRoutes) setFolder(ctx context.Context, q *request) error {
	var in struct {
		Folder idOrNull `json:"folder_id"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if !in.Folder.valid {
		return invalidField("folder_id", "folder_id must be the ID of a folder, or null for the top of the library")
	}
	if err := q.editor().SetBotFolder(ctx, in.Folder.id); err != nil {
		return err
	}
	return rt.getFolder(ctx, q)
}
