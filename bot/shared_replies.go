package bot

import (
	"maps"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// cardGroups decides which new files the bot reports in one shared reply. A card is the reply about
// one new file. Only cards that this process has stored and never tried to send may be merged into
// one reply. An older card may have been sent before a crash, and its file would be reported twice.
type cardGroups struct {
	mu sync.Mutex
	// albumOf has the album id of each new file that the bot has not reported to its user yet, by the file's
	// message; 0 = the file is in no album.
	albumOf   map[messageKey]int64
	openUntil map[int64]time.Time // for each chat, until when the bot waits for further files of an album before it sends the shared reply
	expected  map[int64]int       // for each chat, the number of files that the shared reply about an album will have; 0 = unknown
}

// setAlbumSize records that the library will get n more files from the album of the message u.
// n = 0 means that their number is unknown. Files of the album that the bot has already stored, but
// not yet reported to the user, are added to n.
func (t *cardGroups) setAlbumSize(u teleplay.Update, n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.expected == nil {
		t.expected = map[int64]int{}
	}
	for l, album := range t.albumOf {
		if n > 0 && l.chat == u.From.ID && album == u.Album {
			n++
		}
	}
	t.expected[u.From.ID] = n
}

// messageKey identifies a message in a private chat.
type messageKey struct {
	chat    int64
	message int32
}

// add records that the caller is about to store a card (a reply about one new file) for the file in
// the message u.
func (t *cardGroups) add(u teleplay.Update, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.albumOf == nil {
		t.albumOf, t.openUntil = map[messageKey]int64{}, map[int64]time.Time{}
	}
	t.albumOf[messageKey{u.From.ID, u.Message}] = u.Album
	if u.Album != 0 {
		t.openUntil[u.From.ID] = now.Add(albumReplyDelay)
	}
}

// groupOf returns the unsent replies about new files that are to be merged into one reply with o,
// which is the first of them. The result from is the earliest time to send this reply. Replies
// about files outside albums are merged only if singles is true.
func (t *cardGroups) groupOf(o teleplay.Owed, owed []teleplay.Owed, singles bool) (group []teleplay.Owed, from time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	album, fresh := t.albumOf[messageKey{o.Chat, o.Message}]
	if !fresh || o.File == nil || (album == 0 && !singles) {
		return []teleplay.Owed{o}, from
	}
	for _, other := range owed {
		if a, fresh := t.albumOf[messageKey{other.Chat, other.Message}]; fresh && other.Chat == o.Chat && other.File != nil && a == album {
			group = append(group, other)
		}
	}
	if album != 0 && len(group) != t.expected[o.Chat] {
		from = t.openUntil[o.Chat]
	}
	return group, from
}

// hasUnsent reports whether a chat has a card that the bot has not tried to send yet.
func (t *cardGroups) hasUnsent(chat int64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	for l := range t.albumOf {
		if l.chat == chat {
			return true
		}
	}
	return false
}

// forget forgets the cards of a chat up to the message last. The catalog cancels cards, for example when a summary
// replaces them.
func (t *cardGroups) forget(chat int64, last int32) {
	t.mu.Lock()
	defer t.mu.Unlock()
	maps.DeleteFunc(t.albumOf, func(l messageKey, _ int64) bool { return l.chat == chat && l.message <= last })
}

// remove forgets a card (a reply about one new file) that the bot is about to send, or that could
// not be stored.
func (t *cardGroups) remove(l messageKey) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.albumOf, l)
}
