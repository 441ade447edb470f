package open

import "context"

// Preload loads or updates the indexes of a user, as Run does.
func Preload(ctx context.Context, p *Parts, user int32) error {
	return (&preloader{Parts: p}).load(ctx, user)
}
