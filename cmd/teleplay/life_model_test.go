package main

import (
	"cmp"
	"database/sql"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/internal/config"
)

// lifeModel knows what people have added, deleted, kept, shared and rated, and concludes who may open what, and what must
// play. The library's tables tell it only what the node may choose: ids, posts, the tree of folders, which files form a
// work, and which changes an automatic backup had.
type lifeModel struct {
	step          int
	files         []*lifeFile // each file that ever existed. A file that gets another post is a new one here
	fresh         []*lifeFile // those that the last observe has found
	folders       map[int32]lifeFolder
	shared        map[int32]bool // the folders that their owners share with everybody
	childsFolders []int32
	bySize        map[int64]*content // the newest content of each size
	byDocument    map[int64]*content
	places        map[lifePlaceKey]lifePlace
	lists         []*lifeList       // of the adults and the child
	languages     [3][]lifeLanguage // all their choices, the oldest first
	keeps         []lifeKeep
	beganAt       int  // the step in which the library has begun
	hasKept       bool // somebody has kept something in this library
	accessEndedAt int  // the last step that may have ended a share or an app password
	key           *backup.Key
	backups       []lifeBackup         // those that people have made, the oldest first
	opened        map[string]string    // see isDue
	byAddress     map[string]*lifeFile // by each of their present and former addresses

	db       *sql.DB
	observed time.Time
	acted    bool // true = somebody has acted since then
}

func newLifeModel() *lifeModel {
	return &lifeModel{
		opened: map[string]string{}, byAddress: map[string]*lifeFile{},
		shared: map[int32]bool{}, bySize: map[int64]*content{}, byDocument: map[int64]*content{}, places: map[lifePlaceKey]lifePlace{},
	}
}

// content is one version of an original, or what somebody has sent to the bot.
type content struct {
	serial   int
	bytes    []byte
	title    *lifeTitle // nil = it belongs to no film or series
	video    bool
	nfo      bool
	broken   bool      // a damaged NFO file
	damaged  bool      // a video that was cut, or filled with zeros
	poster   int       // its number; 0 = it is none
	original *original // nil = it was on no disk
	postedIn *lifePost // nil = no person has posted it in a channel
}

// lifeTitle is a film or a series as its owner thinks of it. Two of them may have the same name.
type lifeTitle struct {
	name   string // with its year
	series bool
	age    int    // what its NFO file says
	rating string // how it says that
}

// lifeRow is what the library stores about a file.
type lifeRow struct {
	id, user, folder, work int32
	name                   string
	item                   string // the same for all versions of a film or an episode
	size, document         int64
	posts                  string // their numbers
	messages               string // their ids in the storage channel; 0 = the post is in another one
	channel                int64  // of its first post
	address                string // the channels, ids and documents of its posts
	trashed, missing       bool
	attached               bool
}

type lifeFile struct {
	lifeRow
	*content
	post     *lifePost // nil = the node has stored it
	exists   bool      // the library has the row
	deleted  bool      // a person has deleted or replaced it
	postLost bool      // a person has deleted or edited one of its posts, or lost their channel, and it has no new ones
	renamed  bool      // a person has renamed it in the library
	atHome   bool      // somebody has kept it, the nodes have fetched it, and nobody has released it
	failed   bool      // it did not play when somebody last tried
	played   bool      // somebody has chosen this version
	putIn    int32     // the folder in which it has arrived, or to which a person has moved it
	first    *lifeFile // the file that it was before it got other posts, or itself
	owners   []int     // each person who has owned it
	lifeAge
}

// anyFolder says that the node may put a file somewhere else.
const anyFolder = -1

type lifeFolder struct {
	id, user, parent int32
	name             string
	trashed          bool
}

func (f *lifeFile) String() string {
	return fmt.Sprintf("%q (file %d, post %s)", f.name, f.id, f.posts)
}
func (f *lifeFile) path() string   { return fmt.Sprint("/api/files/", f.id) }
func (f *lifeFile) stream() string { return fmt.Sprint("/api/stream/", f.id) }
func (f *lifeFile) isLive() bool   { return f.exists && !f.trashed }

// isMain reports whether the file is a film or an episode.
func (f *lifeFile) isMain() bool { return strings.HasPrefix(f.item, "work") }

func (f *lifeFile) isFilm() bool { return f.isMain() && strings.HasSuffix(f.item, " 0") }

// postIDs returns the posts that the node has made for a file.
func (f *lifeFile) postIDs() (ids []int32) {
	if f.attached {
		return nil
	}
	for post := range strings.SplitSeq(f.messages, ",") {
		id, _ := strconv.Atoi(post)
		ids = append(ids, int32(id))
	}
	return ids
}

func (m *lifeModel) liveFiles() []*lifeFile { return where(m.files, (*lifeFile).isLive) }

// isBelow reports whether a folder is one of those that top accepts, or lies below one.
func (m *lifeModel) isBelow(folder int32, top func(int32) bool) bool {
	for ; folder != 0; folder = m.folders[folder].parent {
		if top(folder) {
			return true
		}
	}
	return false
}

func (m *lifeModel) isIn(folder, top int32) bool {
	return m.isBelow(folder, func(id int32) bool { return id == top })
}

func (m *lifeModel) pathOf(folder int32) string {
	if folder == 0 {
		return ""
	}
	return m.pathOf(m.folders[folder].parent) + "/" + m.folders[folder].name
}

func (m *lifeModel) seesFolder(a *adult, folder int32) bool {
	return m.folders[folder].user == a.user || m.isBelow(folder, func(id int32) bool { return m.shared[id] })
}

// sees reports whether an adult may open a file.
func (m *lifeModel) sees(a *adult, f *lifeFile) bool {
	return f.isLive() && (f.user == a.user || m.seesFolder(a, f.folder))
}

func (h *household) newContent(c content) *content {
	c.serial = h.next()
	h.bySize[int64(len(c.bytes))] = &c
	return &c
}

// observe reads the library's tables, also while the node is stopped, and updates the model.
func (h *household) observe() {
	h.observed, h.acted = time.Now(), false
	h.readFolders()
	h.readChannels()
	before := map[*lifeFile]lifeRow{}
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists }) {
		before[f] = f.lifeRow
	}
	h.readFiles()
	h.followPlaces(before)
	h.concludeAges()
	h.followKeeps()
}

func (h *household) readFolders() {
	before := h.folders
	h.folders = map[int32]lifeFolder{}
	h.eachRow(`SELECT id, user_id, coalesce(parent_id, 0), name, deleted_at IS NOT NULL FROM folders`, func(rows *sql.Rows) {
		var f lifeFolder
		h.must(rows.Scan(&f.id, &f.user, &f.parent, &f.name, &f.trashed))
		h.folders[f.id] = f
	})
	// The share of a folder ends when the folder gets another owner.
	for id := range h.shared {
		if before[id].user != 0 && before[id].user != h.folders[id].user {
			delete(h.shared, id)
			h.accessEndedAt = h.step
		}
	}
}

func (h *household) readFiles() {
	byPosts, byID := map[string]*lifeFile{}, map[int32]*lifeFile{}
	for _, f := range h.files {
		if f.exists {
			byID[f.id] = f
		}
		if f.exists || byPosts[f.posts] == nil {
			byPosts[f.posts] = f
		}
		f.exists = false
	}
	h.fresh = nil
	messageOf := func(table string) string {
		return fmt.Sprintf(`coalesce((SELECT message * (channel = %[1]d) FROM post_addresses a WHERE a.number = %[2]s.channel_message_id),
			%[2]s.channel_message_id * (SELECT channel = %[1]d FROM bound_to))`, h.channels[0].peer, table)
	}
	addressOf := func(table string) string {
		return fmt.Sprintf(`coalesce((SELECT concat_ws(' ', channel, message, document) FROM post_addresses a WHERE a.number = %[1]s.channel_message_id),
			(SELECT concat_ws(' ', channel, %[1]s.channel_message_id, %[1]s.document_id) FROM bound_to))`, table)
	}
	h.eachRow(`SELECT id, user_id, coalesce(folder_id, 0), coalesce(work_id, 0), file_name, file_size, coalesce(document_id, 0), deleted_at IS NOT NULL, missing_at IS NOT NULL,
		CASE WHEN role = 'version' OR role = 'episode' AND episode_number > 0
			THEN 'work ' || work_id || ' ' || season || ' ' || episode_number ELSE 'file ' || id END,
		attached, coalesce((SELECT group_concat(s.channel_message_id ORDER BY number) FROM segments s WHERE file_id = f.id), channel_message_id),
		coalesce((SELECT group_concat(`+messageOf("s")+` ORDER BY number) FROM segments s WHERE file_id = f.id), `+messageOf("f")+`),
		coalesce((SELECT channel FROM post_addresses WHERE number = f.channel_message_id), (SELECT channel FROM bound_to)),
		coalesce((SELECT group_concat(`+addressOf("s")+` ORDER BY number) FROM segments s WHERE file_id = f.id), `+addressOf("f")+`) FROM files f`, func(rows *sql.Rows) {
		var r lifeRow
		h.must(rows.Scan(&r.id, &r.user, &r.folder, &r.work, &r.name, &r.size, &r.document, &r.trashed, &r.missing, &r.item, &r.attached, &r.posts, &r.messages, &r.channel, &r.address))
		f := cmp.Or(h.byAddress[r.address], byPosts[r.posts])
		if f == nil {
			f = h.newFile(r, byID[r.id])
			h.fresh = append(h.fresh, f)
		} else if f.exists {
			h.t.Fatalf("the library has two files for %v", f)
		}
		if h.byAddress[r.address] == nil { // noFileIsLost checks the new posts
			h.byAddress[r.address], f.postLost, f.failed = f, h.isLostAddress(r.address), false
		}
		if byID[r.id] != f || f.trashed || f.putIn == anyFolder {
			f.putIn = r.folder
		}
		if r.attached {
			f.post = f.postedIn
			f.post.hadFile = f.post.hadFile || f.post.content == f.content
		} else {
			f.post = nil // a move gives an attached file a post of its own
		}
		if r.document != 0 && h.byDocument[r.document] == nil {
			h.byDocument[r.document] = f.content
		}
		f.rated = f.rated && f.work == r.work
		f.lifeRow, f.exists, f.deleted = r, true, f.deleted && r.trashed
		f.owners = append(f.owners, h.ownerOf(f).person)
	})
	slices.SortFunc(h.fresh, func(a, b *lifeFile) int { return a.serial - b.serial }) // ids depend on which upload ends first
	h.files = append(h.files, h.fresh...)
}

// newFile returns the file for a row with new posts. old is the file that had its id, or nil.
func (h *household) newFile(r lifeRow, old *lifeFile) *lifeFile {
	c := h.byDocument[r.document]
	if c == nil && old != nil && old.size == r.size {
		c = old.content
	} else if c == nil || int64(len(c.bytes)) != r.size { // a joined film has the document of its first piece
		c = h.bySize[r.size]
	}
	if c == nil || r.attached && c.postedIn == nil {
		h.t.Fatalf("the library has the file %+v, which nobody has added", r)
	}
	f := &lifeFile{}
	f.first = f
	if old != nil && (old.content == c || r.attached && old.post == c.postedIn) { // it was sent again, or replaced in its post
		*f = *old
		f.postLost, f.owners, old.deleted = false, slices.Clone(old.owners), true
		if old.atHome && old.content != c {
			h.t.Errorf("the last copy %v has been replaced by the new document of its post", old)
		}
		f.atHome, old.atHome = false, false
		for _, l := range where(h.links, func(l *lifeLink) bool { return l.file == old && old.content == c }) {
			l.file = f
		}
		for i, k := range h.keeps {
			if k.file == old && old.content == c {
				h.keeps[i].file = f
			}
		}
		for _, o := range slices.Concat(h.adults[0].originals, h.adults[1].originals) {
			if i := slices.Index(o.earlier, old); i >= 0 {
				o.earlier = slices.Insert(o.earlier, i+1, f)
			}
		}
	}
	f.content = c
	return f
}

func (h *household) eachRow(query string, scan func(*sql.Rows)) {
	var err error
	if h.db == nil {
		h.db, err = sql.Open("sqlite", "file:"+filepath.Join(h.data, config.DefaultDatabase)+"?mode=ro&_pragma=busy_timeout(5000)")
		h.must(err)
	}
	rows, err := h.db.Query(query)
	h.must(err)
	defer rows.Close()
	for rows.Next() {
		scan(rows)
	}
	h.must(rows.Err())
}

func (h *household) closeDatabase() {
	if h.db != nil {
		h.must(h.db.Close())
		h.db = nil
	}
}

// channel returns the posts of the storage channel by their ids.
func (h *household) channel() map[int32]sentMessage {
	posts := map[int32]sentMessage{}
	for post := range h.textsOf(h.channels[0]) {
		posts[post.ID] = post
	}
	return posts
}

// textsOf returns the texts of a channel's posts.
func (h *household) textsOf(c *lifeChannel) map[sentMessage]string {
	var out struct {
		Messages []struct {
			sentMessage
			Text string
		}
	}
	h.control("GET", c.messages()+"?limit=1000", nil, &out)
	texts := map[sentMessage]string{}
	for _, m := range out.Messages {
		texts[m.sentMessage] = m.Text
	}
	return texts
}
