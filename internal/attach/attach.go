// Package attach describes attached channels: Telegram channels whose files the library shows as a folder. Nothing is
// copied, and nothing is written to such a channel. Package follow scans their posts, and follows their changes.
package attach

// State says whether the files of an attached channel are complete and can be played.
type State string

const (
	Scanning  State = "scanning"
	Ready     State = "ready"
	NoAccess  State = "no_access" // the main bot was removed, or the channel was deleted or blocked
	Protected State = "protected" // the channel's owner has forbidden saving its content
)

// Problem says what keeps failing in a channel that does not refuse the bot; "" = nothing.
type Problem string

const (
	NotFollowed Problem = "not_followed" // new posts may be missing
	ScanFailing Problem = "scan_failing"
)

// Channel is a channel that a person has attached.
type Channel struct {
	ID         int32
	User       int32 // the person who has attached it, and owns its files
	TelegramID int64 // as the Bot API writes it, beginning with −100
	Title      string
	Folder     int32
	State      State
	Files      int
	// FoundContent is what its posts show. ChosenContent counts instead, unless it is empty.
	FoundContent, ChosenContent Content
	// A scan has read the message ids up to Scanned, and ends at ScanEnd.
	Scanned, ScanEnd  int32
	BotsWithoutAccess []int64
	Loss              Loss // only with NoAccess
	Problem           Problem
	OutOfReach        int32 // bots cannot read the message ids up to this one
}

// Candidate is a channel that a person can attach.
type Candidate struct {
	TelegramID int64
	Title      string
	Storage    bool // true = it is the storage channel
}

// Request asks to attach a channel.
type Request struct {
	TelegramID int64
	Parent     int32  // of the new folder; 0 = the root folder
	Name       string // of the new folder; "" = the channel's title
}
