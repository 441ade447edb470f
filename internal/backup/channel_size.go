package backup

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Telegram returns the oldest posts of a very long channel as deleted; its users report this from about a million posts on.
// The oldest files would be lost, so a channel takes no new files from post fullChannel on. Backups continue, because they
// edit their posts.
const longChannel, fullChannel = 500_000, 800_000

var errChannelFull = wording.Fail(teleplay.ErrDenied, "channel_full", texts.New(
	"The storage channel is full: with more files, Telegram would hide the oldest ones. "+
		"Ask the owner of this library to start a second library with a new channel."))

// CheckRoom fails with the code channel_full if the channel must get no more files.
func (s *Scheduler) CheckRoom(ctx context.Context) error {
	if err := s.readNewestPost(ctx); err != nil || s.Status().NewestPost < fullChannel {
		return err
	}
	return errChannelFull
}

func (s *Scheduler) readNewestPost(ctx context.Context) error {
	id, err := s.o.Catalog.NewestFilePost(ctx)
	s.update(func(status *Status) { status.NewestPost = max(status.NewestPost, id) })
	return err
}

// ChannelSizeText warns the operator of a channel whose newest post has this id; "" = the channel has enough room.
func ChannelSizeText(newest int32) string {
	const why = "Telegram hides the oldest posts of a channel that has about a million, and deleting files does not help. "
	switch {
	case newest >= fullChannel:
		return fmt.Sprintf(
			"The storage channel has reached post %d, so the library takes no new files. %sPlaying and backups continue. For new files, start a second library with a new channel.",
			newest, why)
	case newest >= longChannel:
		return fmt.Sprintf(
			"The storage channel has reached post %d, and from post %d on the library takes no new files. %sPlan a second library with a new channel.",
			newest, fullChannel, why)
	}
	return ""
}
