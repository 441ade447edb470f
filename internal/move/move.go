// Package move describes how a library outlives its storage channel: its files get new posts, from their old ones or
// from the disks at home. Package mover does this.
package move

// State says whether files are moving to a new storage channel.
type State string

const (
	Idle   State = "idle" // the library has never moved
	Moving State = "moving"
	Done   State = "done" // no file is left, and the new channel has a backup that says so
)

// Status counts the files of the newest move.
type Status struct {
	State   State
	Channel int64 // the storage channel, which is the new one as soon as a move has been asked for
	Moved   int
	Left    int
	Lost    int    // are neither in the old channel nor at home, and stay in the library as missing
	Problem string // why the move does not advance, and what to do; "" = it does
}

// Amount is a number of files with their size.
type Amount struct {
	Files int
	Bytes int64
}

// Preview says what a move to a channel would do now.
type Preview struct {
	Title    string // of the new channel
	Reposted Amount // without moving their bytes
	FromHome Amount
	Lost     Amount
}

// LostFile is a missing file that only its original can bring back.
type LostFile struct {
	ID     int32
	Owner  string // the person's name
	Path   string // in the library
	Source string // the path from which it was uploaded; "" = not known
	Size   int64
}

// Safety says how much of a library would outlive its storage channel.
type Safety struct {
	All, AtHome Amount
	RoomNeeded  int64 // in bytes, for the rest
	// Irreplaceable are the viewer's largest folders with photos and home videos that nobody keeps.
	Irreplaceable []Folder
}

// Folder is a folder that should be kept at home.
type Folder struct {
	ID   int32
	Name string
	Amount
}
