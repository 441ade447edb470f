package bot_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// fakeTelegram simulates Telegram for the bot, in memory. Like the real Telegram it sends or
// forwards a message only once for each random id.
type fakeTelegram struct {
	updates chan teleplay.Update
	presses chan teleplay.Press

	mu         sync.Mutex
	sent       []sent
	answers    map[int64]string
	edits      map[int32]teleplay.Outgoing
	editTimes  []time.Time // of all calls of Edit
	hidesIDs   bool        // whether a repeated call of Send returns the id 0, as after RANDOM_ID_DUPLICATE
	commands   []teleplay.Command
	byRandomID map[int64]int32
	channel    map[int32]int64 // files in the storage channel: for each message id, the file's document id, or 1 if StoreAlbum has forwarded the file
	next       int32
	calls      map[string]int
	fail       map[string][]error // for each method, such as "send", the errors that its next calls return without doing anything
	// for each method, such as "send", the errors that its next calls return although they do their work, as if Telegram's response were lost
	loseResponse map[string][]error
	deleted      []int32
	undeletable  int32
	albums       []int32         // ids of all messages that the bot has forwarded with StoreAlbum
	chatErrors   map[int64]error // for each chat, the error that every call of Send to this chat returns; such a call sends nothing
	callOrder    []string        // the calls of Answer ("answer") and Edit ("edit") in their order
	deleteLimit  int
	deletesNone  bool           // whether Delete deletes nothing and still returns no error
	doomed       map[int32]bool // ids of the messages for which Keeps returns false, as if Telegram were going to delete them soon
	otherProgram bool
}

type sent struct {
	chat int64
	id   int32
	m    teleplay.Outgoing
	at   time.Time
}

func newFakeTelegram() *fakeTelegram {
	return &fakeTelegram{
		updates: make(chan teleplay.Update, 100), presses: make(chan teleplay.Press, 100),
		answers: map[int64]string{}, edits: map[int32]teleplay.Outgoing{}, byRandomID: map[int64]int32{},
		channel: map[int32]int64{}, next: 1000, calls: map[string]int{}, fail: map[string][]error{}, loseResponse: map[string][]error{},
	}
}

func nextError(list map[string][]error, name string) error {
	l := list[name]
	if len(l) == 0 {
		return nil
	}
	list[name] = l[1:]
	return l[0]
}

func (c *fakeTelegram) Updates() <-chan teleplay.Update { return c.updates }
func (c *fakeTelegram) Presses() <-chan teleplay.Press  { return c.presses }

func (c *fakeTelegram) Send(_ context.Context, to int64, m teleplay.Outgoing, random int64) (int32, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls["send"]++
	if err := c.chatErrors[to]; err != nil {
		return 0, err
	}
	if err := nextError(c.fail, "send"); err != nil {
		return 0, err
	}
	if id, ok := c.byRandomID[random]; ok && c.hidesIDs {
		return 0, nil
	} else if ok {
		return id, nil
	}
	c.next++
	c.byRandomID[random] = c.next
	c.sent = append(c.sent, sent{to, c.next, m, time.Now()})
	return c.next, nextError(c.loseResponse, "send")
}

func (c *fakeTelegram) Edit(_ context.Context, _ int64, message int32, m teleplay.Outgoing) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.editTimes = append(c.editTimes, time.Now())
	if err := nextError(c.fail, "edit"); err != nil {
		return err
	}
	c.edits[message] = m
	c.callOrder = append(c.callOrder, "edit")
	return nil
}

func (c *fakeTelegram) Answer(_ context.Context, query int64, text string, _ bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.answers[query] = text
	c.callOrder = append(c.callOrder, "answer")
	return nil
}

func (c *fakeTelegram) SetCommands(_ context.Context, list []teleplay.Command) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.commands = list
	return nil
}

func (c *fakeTelegram) Store(_ context.Context, _ int64, _ int32, document, random int64) (teleplay.Stored, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls["store"]++
	if err := nextError(c.fail, "store"); err != nil {
		return teleplay.Stored{}, err
	}
	id, ok := c.byRandomID[random]
	if !ok {
		c.next++
		id = c.next
		c.byRandomID[random] = id
		c.channel[id] = document
	}
	return teleplay.Stored{Message: id, Date: start}, nextError(c.loseResponse, "store")
}

func (c *fakeTelegram) OtherProgram() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.otherProgram
}

func (c *fakeTelegram) StoreAlbum(_ context.Context, _ int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls["album"]++
	if err := nextError(c.fail, "album"); err != nil {
		return nil, err
	}
	stored := map[int64]teleplay.Stored{}
	for _, f := range list {
		if c.byRandomID[f.Random] != 0 { // Telegram forwards none of the messages if it already knows one of their random ids
			return nil, nil
		}
	}
	for _, f := range list {
		c.next++
		c.byRandomID[f.Random], c.channel[c.next] = c.next, 1
		c.albums = append(c.albums, f.Message)
		stored[f.Random] = teleplay.Stored{Message: c.next, Date: start}
	}
	if err := nextError(c.loseResponse, "album"); err != nil {
		return nil, err
	}
	return stored, nil
}

func (c *fakeTelegram) Keeps(_ context.Context, message int32) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, exists := c.channel[message]
	return exists && !c.doomed[message], nil
}

func (c *fakeTelegram) Delete(_ context.Context, messages []int32) (gone []int32, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls["delete"]++
	if c.deletesNone {
		return nil, nil
	}
	for _, m := range messages {
		if m == c.undeletable || (c.deleteLimit > 0 && len(gone) == c.deleteLimit) {
			err = teleplay.ErrUnavailable
			continue
		}
		delete(c.channel, m)
		gone = append(gone, m)
	}
	c.deleted = append(c.deleted, gone...)
	return gone, err
}

// texts returns the texts of all messages that the bot has sent to a person, in order.
func (c *fakeTelegram) texts(person int64) (list []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.sent {
		if s.chat == person {
			list = append(list, s.m.Text)
		}
	}
	return list
}

func (c *fakeTelegram) last(t *testing.T, person int64) sent {
	t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := len(c.sent) - 1; i >= 0; i-- {
		if c.sent[i].chat == person {
			return c.sent[i]
		}
	}
	t.Fatalf("the bot has sent no message to %d", person)
	return sent{}
}

func (c *fakeTelegram) count(call string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.calls[call]
}

// floodError returns the error of a call that Telegram rejects because of too many calls. The
// parameter d is how long Telegram asks the bot to wait.
func floodError(d time.Duration) error {
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram asks to wait.").After(d)
}
