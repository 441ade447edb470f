package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// channelRoutes attach Telegram channels to a person's library, and detach them.
type channelRoutes struct{}

type channelJSON struct {
	ID                int32          `json:"id"`
	ChannelID         int64          `json:"channel_id"`
	Title             string         `json:"title"`
	FolderID          int32          `json:"folder_id"`
	State             attach.State   `json:"state"`
	Files             int            `json:"files"`
	BotsWithoutAccess []int64        `json:"bots_without_access"`
	Scanned           int32          `json:"scanned"`
	ScanEnd           int32          `json:"scan_end"`
	FoundContent      attach.Content `json:"found_content,omitempty"`
	ChosenContent     attach.Content `json:"chosen_content,omitempty"`
	Problem           attach.Problem `json:"problem,omitempty"`
	OutOfReach        int32          `json:"out_of_reach,omitempty"`
	attach.Loss
}

func newChannelJSON(c attach.Channel) channelJSON {
	return channelJSON{
		ID:                c.ID,
		ChannelID:         c.TelegramID,
		Title:             c.Title,
		FolderID:          c.Folder,
		State:             c.State,
		Files:             c.Files,
		BotsWithoutAccess: append([]int64{}, c.BotsWithoutAccess...),
		Scanned:           c.Scanned,
		ScanEnd:           c.ScanEnd,
		FoundContent:      c.FoundContent,
		ChosenContent:     c.ChosenContent,
		Loss:              c.Loss,
		Problem:           c.Problem,
		OutOfReach:        c.OutOfReach,
	}
}

type channelCandidateJSON struct {
	ChannelID int64  `json:"channel_id"`
	Title     string `json:"title"`
	Storage   bool   `json:"storage,omitempty"`
}

func newChannelCandidateJSON(c attach.Candidate) channelCandidateJSON {
	return channelCandidateJSON{c.TelegramID, c.Title, c.Storage}
}

type channelListJSON struct {
	Channels   []channelJSON          `json:"channels"`
	Candidates []channelCandidateJSON `json:"candidates"`
}

// listChannels handles GET /api/channels.
func (channelRoutes) listChannels(ctx context.Context, q *request) error {
	channels, candidates, err := q.library().Channels(ctx, q.viewer)
	return q.respond(200, channelListJSON{slicesx.Map(channels, newChannelJSON), slicesx.Map(candidates, newChannelCandidateJSON)}, err)
}

// attachChannel handles POST /api/channels.
func (channelRoutes) attachChannel(ctx context.Context, q *request) error {
	var in struct {
		Channel *int64 `json:"channel_id"`
		Parent  int32  `json:"parent_id"`
		Name    string `json:"name"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Channel == nil {
		return missingChannelID()
	}
	if in.Parent < 0 {
		return invalidFolder("parent_id")
	}
	c, err := q.library().AttachChannel(ctx, q.viewer, attach.Request{TelegramID: *in.Channel, Parent: in.Parent, Name: in.Name})
	return q.respond(201, newChannelJSON(c), err)
}

func missingChannelID() error {
	return invalidField("channel_id", "the ID of the channel is required; it begins with -100")
}

// getChannel handles GET /api/channels/{id}.
func (channelRoutes) getChannel(ctx context.Context, q *request, id int32) error {
	c, err := q.library().Channel(ctx, q.viewer, id)
	return q.respond(200, newChannelJSON(c), err)
}

// scanChannel handles POST /api/channels/{id}/scan.
func (channelRoutes) scanChannel(ctx context.Context, q *request, id int32) error {
	if err := q.library().ScanChannel(ctx, q.viewer, id); err != nil {
		return err
	}
	c, err := q.library().Channel(ctx, q.viewer, id)
	return q.respond(202, newChannelJSON(c), err)
}

// setChannelContent handles PUT /api/channels/{id}/content.
func (channelRoutes) setChannelContent(ctx context.Context, q *request, id int32) error {
	var in struct {
		Content attach.Content `json:"content"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	switch in.Content {
	case attach.Films, attach.Photos:
	case "automatic":
		in.Content = ""
	default:
		return invalidField("content", "content must be films, photos or automatic")
	}
	return q.respondEmpty(q.library().SetChannelContent(ctx, q.viewer, id, in.Content))
}

// detachChannel handles DELETE /api/channels/{id}.
func (channelRoutes) detachChannel(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.library().DetachChannel(ctx, q.viewer, id))
}
