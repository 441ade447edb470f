package fake

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// channelID is the id of the storage channel. The Bot API writes this id as -1001700000001.
const (
	channelID    = 1700000001
	channelTitle = "TelePlay storage"
)

// world has the state of the fake Telegram: users, bots, their private chats, the channels
// and the files. The control API acts for the users, and the handlers of RPC calls act for the
// bots. The methods of world that lock w.mu themselves are safe for concurrent use. For the other
// methods the caller must hold w.mu, unless their comment says otherwise. Errors with which the
// real Telegram would refuse a call are of type *tgerr.Error.
type world struct {
	// The fields of world above mu are immutable.
	seed            uint64
	dcs             []int
	initialBots     int
	initialUsers    int
	dataDir         string // directory that keeps users, messages and files over a restart; "" = they are only in memory
	initialSettings settings
	ttl             time.Duration // lifetime of file references from Options.ReferenceTTL; 0 = the lifetime that dataDir has stored, or else 1 hour
	log             *slog.Logger
	now             func() time.Time
	// push sends updates to the sessions of an account, but not to the session whose id is except.
	// It is called while w.mu is locked, so it must not block, and must not call a method that
	// locks w.mu.
	push func(account, except int64, u tg.UpdatesClass)
	// revokeLogins ends all logins of an account. It is called while w.mu is locked, so it must
	// not call a method that locks w.mu.
	revokeLogins func(account int64)
	addresses    func() []tg.DCOption

	blobs *blobs // the bytes of stored files; this store has its own lock

	mu              sync.Mutex
	journal         journal
	db              tables
	callbackQueries map[int64]*callbackQuery // the callback queries that bots got for pressed buttons, by the queries' ids
	exports         map[string]exportedLogin
	sending         map[randomKey]bool // the random_ids of the calls that spend the time of the setting send_time
	uploads         map[uploadKey]*partialUpload
	outbox          []queuedUpdate // updates that are pushed to the bots at the end of the current change
	changed         chan struct{}  // closed and replaced after each change of the world, to wake the requests that wait for changes
	lock            io.Closer
}

// tables has the data of the fake Telegram that the journal in the data directory keeps over a
// restart. The journal does not contain the bytes of files and the auth keys.
type tables struct {
	counters  *table[string, int64]
	dcs       *table[string, []int] // ids of the data centres to which the stored bots and files belong
	settings  *table[string, settings]
	users     *table[int64, user]
	bots      *table[int64, bot]
	channels  *table[int64, channel]
	members   *table[memberKey, membership]
	boxes     *table[int64, messageBox] // for the id of each bot and channel, its message box
	messages  *table[messageKey, chatMessage]
	events    *table[eventKey, boxEvent]
	chats     *table[chatKey, chat]
	gone      *table[revKey, int32]      // for each revision of a private chat in which a message was deleted, the id of that message
	answers   *table[revKey, answerView] // for each revision of a private chat in which a bot answered a pressed button, the answer
	randoms   *table[randomKey, sentMessage]
	documents *table[int64, document]
	names     *table[string, blob]
	issued    *table[accountFile, bool]   // pairs of an account and a file: the account has got a file reference for the file, and no test has expired it since
	expired   *table[accountFile, uint32] // for an account and a file (0 = all), the lowest epoch whose file references are still valid
}

// queuedUpdate is an update that waits to be pushed to one or more bots. The function make creates
// the update for one bot.
type queuedUpdate struct {
	accounts []int64
	except   int64 // id of the session that gets this update in the response to its own call, so it is not pushed there
	make     func(account int64) tg.UpdatesClass
}

func newWorld(o Options, s *Server) *world {
	o = o.withDefaults()
	w := &world{
		seed: o.Seed, dcs: o.DCs, initialBots: o.Bots, initialUsers: o.Users, dataDir: o.Data, log: o.Log, now: o.Now,
		push:            func(int64, int64, tg.UpdatesClass) {},
		revokeLogins:    func(int64) {},
		addresses:       func() []tg.DCOption { return nil },
		callbackQueries: map[int64]*callbackQuery{},
		exports:         map[string]exportedLogin{},
		sending:         map[randomKey]bool{},
		uploads:         map[uploadKey]*partialUpload{},
		blobs:           &blobs{held: map[string][]byte{}, open: map[string]*os.File{}},
		changed:         make(chan struct{}),
	}
	w.initialSettings, w.ttl = defaultSettings(), o.ReferenceTTL
	if w.ttl != 0 {
		w.initialSettings.ReferenceTTL = jsonDuration(w.ttl)
	}
	if w.dataDir != "" {
		w.blobs.dir = filepath.Join(w.dataDir, "blobs")
	}
	if s != nil {
		w.push, w.revokeLogins, w.addresses = s.push, s.revokeLogins, s.addresses
	}
	j := &w.journal
	w.db = tables{
		counters:  newTable[string, int64](j, "counter"),
		dcs:       newTable[string, []int](j, "dcs"),
		settings:  newTable[string, settings](j, "settings"),
		users:     newTable[int64, user](j, "user"),
		bots:      newTable[int64, bot](j, "bot"),
		channels:  newTable[int64, channel](j, "channel"),
		members:   newTable[memberKey, membership](j, "member"),
		boxes:     newTable[int64, messageBox](j, "box"),
		messages:  newTable[messageKey, chatMessage](j, "message"),
		events:    newTable[eventKey, boxEvent](j, "event"),
		chats:     newTable[chatKey, chat](j, "chat"),
		gone:      newTable[revKey, int32](j, "gone"),
		answers:   newTable[revKey, answerView](j, "answer"),
		randoms:   newTable[randomKey, sentMessage](j, "random"),
		documents: newTable[int64, document](j, "document"),
		names:     newTable[string, blob](j, "blob"),
		issued:    newTable[accountFile, bool](j, "issued"),
		expired:   newTable[accountFile, uint32](j, "expired"),
	}
	w.populate()
	return w
}

// populate fills the empty tables of a new server with settings, the storage channel,
// users and bots.
func (w *world) populate() {
	w.db.counters.put("seed", int64(w.seed))
	w.db.dcs.put("", w.dcs)
	w.db.settings.put("", w.initialSettings)
	w.db.channels.put(channelID, channel{Title: channelTitle, Date: w.now().Unix()})
	w.db.boxes.put(channelID, messageBox{PTS: 1})
	for i := range w.initialUsers {
		w.newUser(user{FirstName: fmt.Sprintf("User %d", i+1), Username: fmt.Sprintf("user%d", i+1), Language: "en"})
	}
	for i := range w.initialBots {
		name := "teleplay_bot"
		if i > 0 {
			name = fmt.Sprintf("teleplay_helper%d_bot", i)
		}
		w.newBot(bot{Username: name, ChannelRole: roleAdmin, Rights: allRights()})
	}
}

// open locks the data directory, if there is one, and loads the stored users, bots, messages and
// files. It fails if another process uses the directory.
func (w *world) open() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.dataDir == "" {
		return nil
	}
	if err := os.MkdirAll(w.blobs.dir, 0o700); err != nil {
		return err
	}
	lock, err := system.Lock(filepath.Join(w.dataDir, "lock"))
	if errors.Is(err, system.ErrLocked) {
		return teleplay.Fail(teleplay.ErrConflict, "data_in_use", "another fake Telegram already uses the directory "+w.dataDir)
	}
	if err != nil {
		return err
	}
	if err := w.load(); err != nil {
		lock.Close()
		return err
	}
	w.lock = lock
	left, _ := fs.Glob(os.DirFS(w.blobs.dir), partPrefix+"*") // the parts that a killed server had
	for _, name := range left {
		_ = os.Remove(w.blobs.path(name))
	}
	return nil
}

func (w *world) load() error {
	path := filepath.Join(w.dataDir, "world.jsonl")
	if _, err := os.Stat(path); err == nil {
		w.clear()
	}
	if _, err := w.journal.read(path); err != nil {
		return err
	}
	if kept := uint64(w.db.counters.rows["seed"]); kept != w.seed {
		return teleplay.Fail(teleplay.ErrConflict, "other_seed",
			fmt.Sprintf("the directory %s has the data of a fake Telegram with seed %d, not %d", w.dataDir, kept, w.seed))
	}
	if kept, ok := w.db.dcs.rows[""]; !ok {
		w.db.dcs.put("", w.dcs) // an old version of the fake Telegram wrote this data without the ids of the data centres
	} else if !slices.Equal(kept, w.dcs) {
		return teleplay.Fail(teleplay.ErrConflict, "other_dcs",
			fmt.Sprintf("the directory %s has the data of a fake Telegram with the DCs %v, not %v", w.dataDir, kept, w.dcs))
	}
	if w.ttl != 0 {
		rules := w.settings()
		rules.ReferenceTTL = jsonDuration(w.ttl)
		w.db.settings.put("", rules)
	}
	return w.journal.rewrite(path)
}

func (w *world) clear() {
	for _, t := range w.journal.tables {
		t.clear()
	}
}

// close releases the data directory and the uploaded parts. The world in memory can still be read.
func (w *world) close() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.dropUploads()
	if w.lock == nil {
		return nil
	}
	err := errors.Join(w.journal.close(), w.lock.Close())
	w.lock = nil
	return err
}

// changeOption says whether the bots get updates for a change. Without an option they do.
type changeOption int

const (
	announced changeOption = iota
	silently               // bots learn of the change only if they ask
)

// change runs f, which changes the world, while it holds w.mu. f must check everything before it
// changes anything. If f succeeds, change also writes the changes to the journal and pushes the
// queued updates to the bots, unless the setting withhold_updates is on.
func (w *world) change(f func() error, options ...changeOption) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.outbox = w.outbox[:0]
	if err := f(); err != nil {
		return err
	}
	if err := w.journal.commit(); err != nil {
		return err
	}
	if w.settings().WithholdUpdates || slices.Contains(options, silently) {
		w.outbox = w.outbox[:0]
	}
	for _, d := range w.outbox {
		for _, a := range d.accounts {
			w.push(a, d.except, d.make(a))
		}
	}
	w.signal()
	return nil
}

func (w *world) signal() {
	close(w.changed)
	w.changed = make(chan struct{})
}

func (w *world) next(name string) int64 {
	n := w.db.counters.rows[name] + 1
	w.db.counters.put(name, n)
	return n
}
