package console

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Queue counts the files that are to be sent, and how far they are. Its zero value is empty. Several
// goroutines may use it at once.
type Queue struct {
	mu             sync.Mutex
	items          map[*Item]bool // files that have not ended
	added          int
	sentFiles      int // since the queue was last empty
	sentBytes      int64
	secondsPerPost float64
	activity       string // what the command does besides sending; "" = nothing
}

// Item is a file in a Queue.
type Item struct {
	queue   *Queue
	number  int // its place in the queue
	name    string
	size    int64
	missing int64 // bytes
	posts   int   // posts that it still needs
}

// Add adds a file.
func (q *Queue) Add(name string, size int64) *Item {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.items == nil {
		q.items = map[*Item]bool{}
	}
	q.added++
	item := &Item{q, q.added, name, size, size, 1}
	if size > teleplay.MaxUploadSize {
		item.posts = int((size + teleplay.SegmentSize - 1) / teleplay.SegmentSize)
	}
	q.items[item] = true
	return item
}

// SetActivity says what the command does besides sending.
func (q *Queue) SetActivity(text string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.activity = text
}

// Reset forgets all files.
func (q *Queue) Reset() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.items, q.sentFiles, q.sentBytes = nil, 0, 0
}

// Update sets what the file still needs, and the pause between two posts of all files.
func (i *Item) Update(missing int64, posts int, secondsPerPost float64) {
	i.queue.mu.Lock()
	defer i.queue.mu.Unlock()
	i.missing, i.posts, i.queue.secondsPerPost = missing, posts, secondsPerPost
}

// End removes the file from the queue. Only a file that was sent stays in the totals.
func (i *Item) End(sent bool) {
	i.queue.mu.Lock()
	defer i.queue.mu.Unlock()
	delete(i.queue.items, i)
	if sent {
		i.queue.sentFiles, i.queue.sentBytes = i.queue.sentFiles+1, i.queue.sentBytes+i.size
	}
}

// status is a queue at one moment.
type status struct {
	text        string
	busy        bool   // true = files are waiting or on their way
	sent, total int64  // bytes
	begun       []Item // files of which the server has a part
}

// status returns the state of the queue at a speed in bytes per second; 0 = unknown.
func (q *Queue) status(speed float64) status {
	q.mu.Lock()
	defer q.mu.Unlock()
	s := status{text: q.activity, busy: len(q.items) > 0, sent: q.sentBytes, total: q.sentBytes}
	if !s.busy {
		return s
	}
	var seconds float64
	for i := range q.items {
		s.sent, s.total = s.sent+i.size-i.missing, s.total+i.size
		if 0 < i.missing && i.missing < i.size {
			s.begun = append(s.begun, *i)
		}
		// A large file waits for the line, and a small one for its post.
		seconds += max(float64(i.missing)/max(speed, 1), float64(i.posts)*q.secondsPerPost)
	}
	slices.SortFunc(s.begun, func(a, b Item) int { return cmp.Compare(a.number, b.number) })
	s.text = fmt.Sprintf("%d of %s, %s of %s", q.sentFiles, Files(q.sentFiles+len(q.items)), teleplay.FormatSize(s.sent), teleplay.FormatSize(s.total))
	if speed > 0 {
		s.text += fmt.Sprintf(", %s/s, %s left", teleplay.FormatSize(int64(speed)), Duration(time.Duration(min(seconds, 1e9))*time.Second))
	}
	return s
}
