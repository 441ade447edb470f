package simulated_test

import (
	"database/sql"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
)

// lifeModel knows what people have added, deleted, kept, shared and rated, and concludes who may open what, and what must
// play. From the node it learns only what the node may choose, such as ids, and which changes an automatic backup had.
type lifeModel struct {
	step            int
	files           []*lifeFile // each file that ever existed. A file that gets another post is a new one here
	fresh           []*lifeFile // those that the last observe has found
	folders         map[int32]lifeFolder
	expectedFolders map[int32]*expectedFolder
	folderLinks     map[int32]string // the paths of their public links
	restoring       int              // during a restore or rebuild: the step to which it goes back; otherwise 0
	childsFolders   []int32
	bySize          map[int64]*content // the newest content of each size
	byDocument      map[int64]*content
	places          map[lifePlaceKey]lifePlace
	tracks          map[lifePlaceKey]lifeTracks
	lists           []*lifeList       // of the adults and the child
	languages       [3][]lifeLanguage // all their choices, the oldest first
	keeps           []lifeKeep
	beganAt         int  // the step in which the library has begun
	hasKept         bool // somebody has kept something in this library
	restoredAt      int  // the step of the last restore
	key             *backup.Key
	backups         []lifeBackup         // those that people have made, the oldest first
	opened          map[string]string    // see isDue
	byAddress       map[string]*lifeFile // by each of their present and former addresses

	restores    int  // each has begun a generation
	wentBack    bool // the library has been restored, or has had an earlier database
	oldMachines []oldMachine
	dataCopies  []dataCopy

	db         *sql.DB
	statements map[string]*sql.Stmt
	observed   time.Time
	acted      bool // true = somebody has acted since then
}

func newLifeModel() *lifeModel {
	return &lifeModel{
		opened: map[string]string{}, byAddress: map[string]*lifeFile{}, expectedFolders: map[int32]*expectedFolder{}, folderLinks: map[int32]string{},
		bySize: map[int64]*content{}, byDocument: map[int64]*content{}, places: map[lifePlaceKey]lifePlace{}, tracks: map[lifePlaceKey]lifeTracks{},
	}
}

// content is one version of an original, or what somebody has sent to the bot.
type content struct {
	serial     int
	bytes      []byte
	title      *lifeTitle // nil = it belongs to no film or series
	video      bool
	nfo        bool
	broken     bool      // a damaged NFO file
	length     float64   // that its header states, in seconds; 0 = none
	damaged    bool      // a video that was cut, or filled with zeros
	clip       bool      // it has the name of a film, but is much shorter or smaller
	poster     int       // its number; 0 = it is none
	original   *original // nil = it was on no disk
	senders    []*adult  // who have sent it to the bot
	piece      bool      // of a split film
	piecesName string    // with which it was posted in pieces, or ""
	postedIn   *lifePost // nil = no person has posted it in a channel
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
	deletedAt              int64
	trashed, missing       bool
	attached               bool
}

type lifeFile struct {
	lifeRow
	*content
	post     *lifePost // nil = the node has stored it
	exists   bool      // the library has the row
	spot     expected[lifeSpot]
	postLost bool      // a person has deleted or edited one of its posts, or lost their channel, and it has no new ones
	given    []string  // the names that people have given it in the library
	atHome   bool      // somebody has kept it, the nodes have fetched it, and nobody has released it
	failed   bool      // it did not play when somebody last tried
	played   bool      // somebody has chosen this version
	keptAt   int       // the step since which it is atHome
	stranded bool      // it is a last copy of which a restored library may know nothing
	first    *lifeFile // the file that it was before it got other posts, or itself
	owners   []int     // each person who has owned it
	replaced bool      // an upload may have put a new version in its place
	viewers  []string  // who has played it
	lifeAge
}

const notDeleted = -1

type lifeFolder struct {
	id, user, parent int32
	name             string
	deletedAt        int64
	trashed, shared  bool
}

func (f *lifeFile) String() string {
	return fmt.Sprintf("%q (file %d, post %s)", f.name, f.id, f.posts)
}
func (f *lifeFile) path() string   { return fmt.Sprint("/api/files/", f.id) }
func (f *lifeFile) stream() string { return fmt.Sprint("/api/stream/", f.id) }
func (f *lifeFile) isLive() bool   { return f.exists && !f.trashed }

// isRenamed is false again if a restore has taken back all names that people have given the file.
func (f *lifeFile) isRenamed() bool { return slices.Contains(f.given, f.name) }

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
	return m.folders[folder].user == a.user || m.isBelow(folder, m.isShared)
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
