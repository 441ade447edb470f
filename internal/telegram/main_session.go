package telegram

import (
	"fmt"
	"sync"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// mainSessions knows for each auth key the one lane that makes all calls except those for file parts. Telegram allows
// a key only one such session, and may end a key that has more. The main bot has lanes in the MainBot and in the Pool,
// so this is a part of the KeyStore.
//
// The chat's lane, which receives the updates, is always the main session. Without it, that is the first lane that needs one.
type mainSessions struct {
	mu    sync.Mutex
	lanes map[keyID]*lane
}

// laneFor returns the lane on which the calls of lane l must be sent.
func (m *mainSessions) laneFor(l *lane) *lane {
	if l.onUpdates != nil || l.closed.Err() != nil {
		return l
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	id := keyID{l.bot, int32(l.dc)}
	if main := m.lanes[id]; main == nil || main.closed.Err() != nil {
		m.lanes[id] = l
	}
	return m.lanes[id]
}

var errTakenOver = fmt.Errorf("%w for a new main session", errpolicy.ErrClosed)

// takeOver is called before the chat's lane connects. It ends the session of the lane that has made the calls so far.
// That lane connects again, and its new session only downloads.
func (m *mainSessions) takeOver(chat *lane) {
	id := keyID{chat.bot, int32(chat.dc)}
	m.mu.Lock()
	former := m.lanes[id]
	m.lanes[id] = chat
	m.mu.Unlock()
	if former != nil && former != chat {
		former.disconnect(errTakenOver)
	}
}
