package access

import "context"

// ExtendUsed does one step of Checker.Run.
func (a *Apps) ExtendUsed(ctx context.Context) { a.extendUsed(ctx) }

var ParseShortPassword, NewShortPassword = parseShortPassword, newShortPassword
