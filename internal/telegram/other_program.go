package telegram

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// otherProgram notices that another program uses the same main bot: a second library, or a copy of the data
// directory. Then both programs store each file, and each could delete files that the other one still needs.
// Both post a person's file with the same random id, so Telegram gives the slower one the post of the faster one.
// There are four signs:
//
//  1. Telegram no longer accepts an auth key of the bot, because two hosts used it.
//  2. The note in that post names another library. The slower program then makes a post of its own.
//  3. The post is for a new message of a person, and this process has not made it.
//  4. The slower program warns the person in the chat with the bot. The faster program sees this message.
type otherProgram struct {
	mu       sync.Mutex
	started  time.Time // Telegram's time at the first login of this process; zero = there was none yet
	firstNew int32     // only posts for messages with at least this id can be the third sign; 0 = no such message yet
	lastOwn  int32     // the newest message whose file this process may have posted; the bot posts files in their order
	found    bool      // whether a message or a post has shown that another program uses the bot
}

// otherProgram ignores messages that were sent before this process had been logged in for
// ownMessagesTime. An earlier process of this node, or the previous leader, may have forwarded or
// answered them.
const ownMessagesTime = 30 * time.Second

// OtherProgram reports whether this process has noticed that another program uses the same bot. After
// that the result stays true, because the bot cannot notice that the other program has ended.
func (b *MainBot) OtherProgram() bool {
	if b.err == nil && b.connector.Keys.hadDuplicatedKey(b.client.bot) {
		return true
	}
	b.other.mu.Lock()
	defer b.other.mu.Unlock()
	return b.other.found
}

func (o *otherProgram) start(now time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.started.IsZero() {
		o.started = now
	}
}

// noteMessage checks whether a message of a private chat is a warning that another program has sent
// with the same bot (the fourth sign).
func (o *otherProgram) noteMessage(m *tg.Message) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.started.IsZero() || time.Unix(int64(m.Date), 0).Sub(o.started) < ownMessagesTime {
		return
	}
	o.firstNew = cmp.Or(o.firstNew, int32(m.ID))
	if m.Out && strings.HasPrefix(m.Message, teleplay.OtherProgramNotice) {
		o.found = true
	}
}

// noteOwn records that this process has posted a file, or may have.
func (o *otherProgram) noteOwn(f teleplay.Forward) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.lastOwn = max(o.lastOwn, f.Message)
}

// noteRepeated is called when an earlier call has made the post of a file (the third sign).
func (o *otherProgram) noteRepeated(f teleplay.Forward) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.found = o.found || (o.firstNew != 0 && f.Message >= o.firstNew && f.Message > o.lastOwn)
}

// noteForeign is called when Telegram has returned the post of another library (the second sign).
func (o *otherProgram) noteForeign() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.found = true
}

// isForeign reports whether another library has made a post. A rebuilt library owns the posts of its predecessor.
func (o Options) isForeign(p teleplay.Post) bool {
	note, _ := p.Note()
	return o.Library != "" && note.Library != "" && note.Library != o.Library && p.Date.After(o.Restored)
}

// ownRandom returns the random id for a post if another library has used the usual one. Later versions must compute
// the same id, because they may repeat the call.
func (o Options) ownRandom(usual int64) int64 {
	sum := sha256.Sum256(fmt.Append(nil, o.Library, " ", usual))
	return int64(binary.BigEndian.Uint64(sum[:]) | 1)
}
