package bot

import (
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// More than burstFiles files of one person within burstWindow are a burst. An album has at most 10 files.
	burstFiles  = 10
	burstWindow = time.Minute
	// A file that came alone counts only for loneWindow, because its sender may have waited for the reply.
	loneWindow = 10 * time.Second
	// A burst is over when no file has come for twice its longest pause, but at least for minBurstPause and at most
	// for maxBurstPause. So the summary also waits for a sender with a slow line.
	minBurstPause = 5 * time.Second
	maxBurstPause = 2 * time.Minute
)

// bursts notices when a person sends many files, and when they have stopped. It keeps nothing across a restart.
type bursts struct {
	mu    sync.Mutex
	chats map[int64]*burst
	// waiting is the number of files that the bot has read and not finished, for each chat.
	waiting map[int64]int
}

type burst struct {
	recent       []recentFile
	summarized   bool      // the chat has a summary that takes further files
	lastFile     time.Time // when the bot was last busy with a file of this chat
	longestPause time.Duration
}

type recentFile struct {
	message int32
	until   time.Time // when the file no longer counts
}

func (t *bursts) of(chat int64, now time.Time) *burst {
	if t.chats == nil {
		t.chats = map[int64]*burst{}
	}
	if t.chats[chat] == nil {
		t.chats[chat] = &burst{lastFile: now}
	}
	return t.chats[chat]
}

// setWaiting records all files that the bot has read and not finished.
func (t *bursts) setWaiting(files []teleplay.Update, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for chat := range t.waiting {
		t.of(chat, now).lastFile = now
	}
	t.waiting = map[int64]int{}
	for _, u := range files {
		t.waiting[u.From.ID]++
		b := t.of(u.From.ID, now)
		b.recent = slices.DeleteFunc(b.recent, func(f recentFile) bool { return !b.summarized && f.until.Before(now) })
		if len(b.recent) == 0 && !b.summarized {
			b.longestPause = 0
		} else {
			b.longestPause = max(b.longestPause, now.Sub(b.lastFile))
		}
		b.lastFile = now
	}
}

// add counts the new file in u. unanswered says whether an earlier file of the chat still waits for its reply. If the
// chat needs a summary now, add calls begin with the first message of the burst.
func (t *bursts) add(u teleplay.Update, unanswered bool, now time.Time, begin func(first int32) (open bool, err error)) error {
	t.mu.Lock()
	b, later := t.of(u.From.ID, now), max(0, t.waiting[u.From.ID]-1)
	alone, window := !unanswered && later == 0, burstWindow
	if alone {
		window = loneWindow
	}
	if n := len(b.recent); !b.summarized && (n == 0 || b.recent[n-1].message < u.Message) { // the bot may try a file again
		b.recent = append(b.recent, recentFile{u.Message, now.Add(window)})
	}
	if b.summarized || alone || len(b.recent)+later <= burstFiles {
		t.mu.Unlock()
		return nil
	}
	first := b.recent[0].message
	t.mu.Unlock()
	open, err := begin(first)
	t.mu.Lock()
	defer t.mu.Unlock()
	b.summarized = open && err == nil
	return err
}

// interrupt records that a person has pressed a button. Earlier files then do not belong to later ones.
func (t *bursts) interrupt(chat int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if b := t.chats[chat]; b != nil {
		b.recent = nil
	}
}

// hasWaiting reports whether the bot has read files of a chat and not finished them.
func (t *bursts) hasWaiting(chat int64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.waiting[chat] > 0
}

// isOver reports whether the person has stopped sending files.
func (t *bursts) isOver(chat int64, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	b := t.of(chat, now)
	return t.waiting[chat] == 0 && now.Sub(b.lastFile) >= min(max(2*b.longestPause, minBurstPause), maxBurstPause)
}

// forget is for a chat whose summary has ended.
func (t *bursts) forget(chat int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.chats, chat)
}
