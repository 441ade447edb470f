package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// storageRoutes say how safe the library is, move it to a new storage channel, and bring back missing files.
type storageRoutes struct{}

type amountJSON struct {
	Files int   `json:"files"`
	Bytes int64 `json:"bytes"`
}

type moveJSON struct {
	State   move.State `json:"state"`
	Moved   int        `json:"moved"`
	Left    int        `json:"left"`
	Lost    int        `json:"lost"`
	Channel int64      `json:"channel_id"`
	Problem *string    `json:"problem"`
}

type movePreviewJSON struct {
	Title    string     `json:"title"`
	Reposted amountJSON `json:"reposted"`
	FromHome amountJSON `json:"from_home"`
	Lost     amountJSON `json:"lost"`
}

type safetyJSON struct {
	All        amountJSON            `json:"all"`
	AtHome     amountJSON            `json:"at_home"`
	RoomNeeded int64                 `json:"room_needed"`
	Suggested  []suggestedFolderJSON `json:"suggested"`
}

type suggestedFolderJSON struct {
	ID   int32  `json:"folder_id"`
	Name string `json:"name"`
	amountJSON
}

func newSuggestedFolderJSON(f move.Folder) suggestedFolderJSON {
	return suggestedFolderJSON{f.ID, f.Name, amountJSON(f.Amount)}
}

type lostFileJSON struct {
	ID     int32   `json:"id"`
	Path   string  `json:"path"`
	Source *string `json:"source"`
	Size   int64   `json:"size"`
}

func newLostFileJSON(f move.LostFile) lostFileJSON {
	return lostFileJSON{f.ID, f.Path, shapes.NullIfEmpty(f.Source), f.Size}
}

type lostFilesJSON struct {
	Files   []lostFileJSON `json:"files"`
	Total   int            `json:"total"`
	Page    int            `json:"page"`
	PerPage int            `json:"per_page"`
}

// getChannelState handles GET /api/storage-channel.
func (storageRoutes) getChannelState(ctx context.Context, q *request) error {
	losses, err := q.library().Losses(ctx, q.viewer)
	return q.respond(200, struct {
		ChannelLost bool `json:"channel_lost"`
		attach.Loss
		LostChannels []channelJSON `json:"lost_channels,omitempty"`
	}{losses.Storage, losses.Loss, slicesx.Map(losses.Attached, newChannelJSON)}, err)
}

// listLostFiles handles GET /api/lost-files.
func (storageRoutes) listLostFiles(ctx context.Context, q *request) error {
	page, perPage := q.queryPage()
	if q.invalid != nil {
		return q.invalid
	}
	files, total, err := q.library().LostFiles(ctx, q.viewer, page, perPage)
	return q.respond(200, lostFilesJSON{slicesx.Map(files, newLostFileJSON), total, page, perPage}, err)
}

// sendAgain handles POST /api/files/{id}/send-again.
func (storageRoutes) sendAgain(ctx context.Context, q *request, id int32) error {
	return q.respond(202, struct{}{}, q.library().SendAgain(ctx, q.viewer, id))
}

// getSafety handles GET /api/admin/safety.
func (storageRoutes) getSafety(ctx context.Context, q *request) error {
	s, err := q.library().Safety(ctx, q.viewer)
	return q.respond(200, safetyJSON{amountJSON(s.All), amountJSON(s.AtHome), s.RoomNeeded, slicesx.Map(s.Irreplaceable, newSuggestedFolderJSON)}, err)
}

// getMove handles GET /api/admin/channel.
func (storageRoutes) getMove(ctx context.Context, q *request) error { return writeMove(ctx, q, 200) }

// previewMove handles POST /api/admin/channel/preview.
func (storageRoutes) previewMove(ctx context.Context, q *request) error {
	channel, err := readChannelID(q)
	if err != nil {
		return err
	}
	p, err := q.library().PreviewMove(ctx, q.viewer, channel)
	return q.respond(200, movePreviewJSON{p.Title, amountJSON(p.Reposted), amountJSON(p.FromHome), amountJSON(p.Lost)}, err)
}

// startMove handles POST /api/admin/channel.
func (storageRoutes) startMove(ctx context.Context, q *request) error {
	channel, err := readChannelID(q)
	if err != nil {
		return err
	}
	if err := q.library().StartMove(ctx, q.viewer, channel); err != nil {
		return err
	}
	return writeMove(ctx, q, 202)
}

func readChannelID(q *request) (int64, error) {
	var in struct {
		Channel *int64 `json:"channel_id"`
	}
	if err := q.readBody(&in); err != nil {
		return 0, err
	}
	if in.Channel == nil {
		return 0, missingChannelID()
	}
	return *in.Channel, nil
}

func writeMove(ctx context.Context, q *request, status int) error {
	s, err := q.library().MoveStatus(ctx, q.viewer)
	return q.respond(status, moveJSON{s.State, s.Moved, s.Left, s.Lost, s.Channel, shapes.NullIfEmpty(s.Problem)}, err)
}
