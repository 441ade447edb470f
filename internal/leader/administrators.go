package leader

import (
	"context"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
)

// Administrators returns the Telegram ids of a library's administrators. It reads the catalog only if the settings name none.
func Administrators(ctx context.Context, s *config.Settings, db *catalog.DB) ([]int64, error) {
	if admins := s.People().Administrators(); len(admins) > 0 {
		return admins, nil
	}
	requests, err := db.JoinRequests(ctx)
	return s.People().With(requests).Administrators(), err
}

func (l *Leader) administrators(ctx context.Context) ([]int64, error) {
	return Administrators(ctx, l.o.Settings, l.DB)
}
