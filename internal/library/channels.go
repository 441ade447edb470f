package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Channels attaches Telegram channels to people's libraries; package follow describes the methods. They may call
// Telegram or write in many transactions, so they must not run inside Editor.Once.
type Channels interface {
	List(ctx context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error)
	Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error)
	Channel(ctx context.Context, user teleplay.User, id int32) (attach.Channel, error)
	Scan(ctx context.Context, user teleplay.User, id int32) error
	SetContent(ctx context.Context, user teleplay.User, id int32, content attach.Content) error
	Detach(ctx context.Context, user teleplay.User, id int32) error
}

// Channels returns the channels that the viewer has attached, and those that the viewer can attach.
func (l *Library) Channels(ctx context.Context, v access.Viewer) ([]attach.Channel, []attach.Candidate, error) {
	if err := v.Check(access.Change); err != nil {
		return nil, nil, err
	}
	return l.o.Channels.List(ctx, v.User)
}

// AttachChannel makes a channel that the viewer administers a folder, and starts its scan.
func (l *Library) AttachChannel(ctx context.Context, v access.Viewer, r attach.Request) (attach.Channel, error) {
	if err := v.Check(access.Change); err != nil {
		return attach.Channel{}, err
	}
	return l.o.Channels.Attach(ctx, v.User, r)
}

// Channel returns a channel that the viewer has attached.
func (l *Library) Channel(ctx context.Context, v access.Viewer, id int32) (attach.Channel, error) {
	if err := v.Check(access.Change); err != nil {
		return attach.Channel{}, err
	}
	return l.o.Channels.Channel(ctx, v.User, id)
}

// ScanChannel starts to read all posts of such a channel again.
func (l *Library) ScanChannel(ctx context.Context, v access.Viewer, id int32) error {
	if err := v.Check(access.Change); err != nil {
		return err
	}
	return l.o.Channels.Scan(ctx, v.User, id)
}

// SetChannelContent says what such a channel is for; "" = its posts decide.
func (l *Library) SetChannelContent(ctx context.Context, v access.Viewer, id int32, content attach.Content) error {
	if err := v.Check(access.Change); err != nil {
		return err
	}
	return l.o.Channels.SetContent(ctx, v.User, id, content)
}

// DetachChannel takes the files of such a channel out of the library. Their posts stay in Telegram.
func (l *Library) DetachChannel(ctx context.Context, v access.Viewer, id int32) error {
	if err := v.Check(access.Change); err != nil {
		return err
	}
	return l.o.Channels.Detach(ctx, v.User, id)
}

// Losses are the lost channels that a viewer is told about.
type Losses struct {
	Storage  bool
	Loss     attach.Loss // of the storage channel
	Attached []attach.Channel
}

// Losses has attached channels only for a viewer who may list them.
func (l *Library) Losses(ctx context.Context, v access.Viewer) (losses Losses, err error) {
	if l.ChannelLost(v) {
		losses = Losses{Storage: true, Loss: l.o.StorageLoss()}
	}
	if v.Check(access.Change) == nil {
		losses.Attached, err = l.o.LostChannels(ctx, v.User)
	}
	return losses, err
}
