package fake

import (
	"slices"
)

// dropKeys deletes the auth keys that match the filter and returns their number. Clients that use
// such a key get the transport error −404.
func (s *Server) dropKeys(f filter) int {
	n := 0
	for k := range s.matchingKeys(f) {
		if s.keyring.drop(k) {
			n++
		}
	}
	return n
}

// revokeLogins ends all logins of a bot, because its token was revoked.
func (s *Server) revokeLogins(account int64) {
	for _, k := range s.keyring.ofAccount(account) {
		k.revokeLogin("AUTH_KEY_UNREGISTERED")
	}
}

// revocationErrors are the errors that a test can choose for RPC calls when it revokes a login by
// POST /sessions/revoke.
var revocationErrors = []string{"AUTH_KEY_UNREGISTERED", "SESSION_REVOKED", "USER_DEACTIVATED"}

// revoke ends the logins of the auth keys that match the filter and returns their number. RPC calls
// with these keys then fail with the given error until the next login, except auth methods and
// help.getConfig.
func (s *Server) revoke(f filter, with string) (int, error) {
	if !slices.Contains(revocationErrors, with) {
		return 0, invalid("the field error must be one of %v, not %q", revocationErrors, with)
	}
	matched := s.matchingKeys(f)
	for k := range matched {
		if k.account() == 0 {
			delete(matched, k)
			continue
		}
		k.revokeLogin(with)
	}
	return len(matched), nil
}
