package teleplay

import "time"

// BackupState has the parts of the recovery key, and the ids of the posts with the backups.
type BackupState struct {
	Channel int64    // id of the storage channel
	Secret  [16]byte // the random part of the recovery key
	BackupPosts
	FormerKeys  []string // the public names of the library's earlier recovery keys, oldest first
	ChangingKey bool     // the channel may still have copies that a former key opens
	OtherList   int32    // id of the post that lists the backups of an earlier library in this channel; 0 = none
}

// BackupPosts says where in the storage channel the copies of the catalog are.
type BackupPosts struct {
	List   int32     // id of the pinned post that lists the copies; 0 = there is none yet
	Copies []int32   // ids of the posts with the copies
	Made   time.Time // when the newest copy was made; zero = a copy is due
}

// Lineage tells the databases of one library apart. A restored library begins a new generation when it first leads, and no
// node leads or follows an earlier one. A copy of a database has the same generation, and differs in its runs.
type Lineage struct {
	// Generation is 0 until the first restore. Then it is at least Telegram's time in microseconds, and its last three
	// digits are a random id. The epochs of its leaders begin there.
	Generation  uint64
	Provisional bool     // the library has not led since its restore, and gets its final Generation then
	Runs        []string // the last terms of leaders that the database has met in the pinned list, or written into it; see also backup.ComparedRun
	Changes     int64    // counts the changes that a restore must not undo, such as taking a file out of the trash
	ListKey     []byte   // the key of the list's MAC; it outlasts changes of the recovery key
}

// CopyInfo has the time and the settings that are stored in each copy of the catalog.
type CopyInfo struct {
	Made     time.Time
	Settings map[string]string // the leader's settings with their secrets, by name
	// Generation is that of the copied library. Only a reader of the copy gets it.
	Generation uint64
}

// Recovered is a post of the storage channel for which the library has no file.
type Recovered struct {
	// Upload has no owner. Its Source is the message in which Sender has sent the file to the bot, or 0.
	Upload
	Sender Person // zero = the sender is not known
	// Owner, Folders, Shared and Hash are from the post's PostNote. Without them, the file goes into the sender's root folder.
	Owner   int64
	Folders []FolderName
	Shared  bool
	Hash    string
}

// RecoveredFolder is the name of the administrator's folder for recovered files whose senders are not known.
const RecoveredFolder = "Recovered"
