package fake

import "strings"

// exceedsMainSessions notes a call of a session. It reports whether the setting limit_main_sessions ends the auth key.
//
// A main session is a connected session at a general address of the bot's own DC that has called another method than
// those of upload and help. Telegram's documentation also counts sessions that only transfer files there, but TDLib
// opens such sessions.
func (s *Server) exceedsMainSessions(ss *mtprotoSession, c *call, method string) bool {
	if s.world == nil || strings.HasPrefix(method, "upload.") || strings.HasPrefix(method, "help.") || s.awayFromHome(c) {
		return false
	}
	ss.main.Store(true)
	rules := s.world.currentSettings()
	return rules.LimitMainSessions && ss.key.mainSessions() > max(1, rules.TmpSessions)
}

func (k *authKey) mainSessions() (n int) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, s := range k.sessions {
		s.mu.Lock()
		c := s.conn
		s.mu.Unlock()
		if s.main.Load() && c != nil && !c.isClosed() {
			n++
		}
	}
	return n
}
