package leader

import (
	"testing"

	"github.com/teleplay/teleplay/internal/backup"
)

func TestNoTrashExpiresBeforeTheListIsRead(t *testing.T) {
	p := &ChannelParts{Backups: backup.NewScheduler(backup.Options{})} // it has no bot, so asking for Telegram's time would panic
	if now := p.trustedTime(); !now.IsZero() {
		t.Errorf("the catalog gets the time %v", now)
	}
}
