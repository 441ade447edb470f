package fake

import (
	"fmt"

	"github.com/gotd/td/bin"
)

// atHomeDC returns a handler for a method that needs a login and works only at the bot's own DC. At
// other DCs, and at media_only addresses, a bot can call only upload, help and auth methods.
func atHomeDC[T any, R tlRequest[T]](w *world, f func(*call, R) (bin.Encoder, error)) handler {
	return w.checkLogin(withoutLogin[T, R](f), func(c *call, b bot) error {
		if c.awayFrom(b.DC) {
			return refuse(303, fmt.Sprintf("USER_MIGRATE_%d", b.DC))
		}
		return nil
	})
}

// atGeneralAddress returns a handler for a method that needs a login and works at every DC, but not
// at a media_only address. Telegram's own clients never upload there, so its answer is not known, and
// the error is the fake's own.
func atGeneralAddress[T any, R tlRequest[T]](w *world, f func(*call, R) (bin.Encoder, error)) handler {
	return w.checkLogin(withoutLogin[T, R](f), func(c *call, _ bot) error {
		if c.conn != nil && c.conn.mediaOnly {
			return refuse(400, "ADDRESS_MEDIA_ONLY")
		}
		return nil
	})
}

// awayFrom reports whether an RPC call came in at another DC than the given one, or at a media-only
// address.
func (c *call) awayFrom(dc int) bool { return c.dc != dc || (c.conn != nil && c.conn.mediaOnly) }

// awayFromHome reports whether an RPC call came in at another DC than the bot's own, or at a
// media-only address. Sessions there get no updates. If no bot is logged in, only a media-only
// address counts.
func (s *Server) awayFromHome(c *call) bool {
	if s.world == nil || c.account == 0 {
		return c.conn.mediaOnly
	}
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	return c.awayFrom(s.world.db.bots.rows[c.account].DC)
}
