package server

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
)

// checkTimeout is how long a node that starts waits for PostgreSQL, which may be out of reach.
const checkTimeout = 5 * time.Second

// inspectLibrary returns the zero value if the database cannot be read. Opening it then reports the error.
func inspectLibrary(ctx context.Context, s *config.Settings) catalog.Checkup {
	if !s.UsesSQLite() {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, checkTimeout)
		defer cancel()
	}
	c, err := catalog.Check(ctx, s.CatalogURL())
	if err != nil {
		return catalog.Checkup{}
	}
	return c
}

// checkGeneration fails if a database has a library of an earlier generation than this one.
func checkGeneration(c catalog.Checkup, latest uint64) error {
	if c.Bot != 0 && !c.Provisional && c.Generation < latest {
		return backup.SupersededError{Generation: latest}
	}
	return nil
}

// CheckCurrent fails with backup.ErrSuperseded if this node could lead, but has learnt of a later generation than that of its database.
func CheckCurrent(ctx context.Context, s *config.Settings) error {
	if latest := s.KnownGeneration(); latest > 0 && s.BotToken != "" {
		return checkGeneration(inspectLibrary(ctx, s), latest)
	}
	return nil
}

// IsLedAgain reports whether another node has made the PostgreSQL database of a superseded node current, and leads it.
func IsLedAgain(ctx context.Context, s *config.Settings) bool {
	return !s.UsesSQLite() && isLedAgain(inspectLibrary(ctx, s), s.KnownGeneration())
}

// isLedAgain is false while this node itself stores a restored library.
func isLedAgain(c catalog.Checkup, latest uint64) bool {
	return c.InUse && !c.Provisional && c.Generation >= latest
}

func isSuperseded(err error) bool { return errors.Is(err, backup.ErrSuperseded) }
