package telegram

import "github.com/teleplay/teleplay/telegram/internal/errpolicy"

// logOutage logs that a bot cannot do something. If the operator has to act, it logs an error with
// a hint, otherwise a warning.
func (c *connector) logOutage(what string, bot int64, err error, more ...any) {
	more = append([]any{"bot", bot, "err", err.Error()}, more...)
	if hint := errpolicy.OperatorHint(err); hint != "" {
		c.Log.Error(what, append(more, "hint", hint)...)
		return
	}
	c.Log.Warn(what, more...)
}
