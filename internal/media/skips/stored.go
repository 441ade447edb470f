package skips

import "github.com/teleplay/teleplay/internal/teleplay"

// File is a version of an episode, with what the catalog has stored for its present bytes.
type File struct {
	teleplay.File
	Season, Number, Last int   // Last is the last episode of a file that has several; else at most Number
	Order                int64 // the same for all versions of an episode

	Known    int  // Sound.Known of its stored sound; 0 = there is none
	Complete bool // Sound.Complete of it
	Result
}

// Result has the skips of a file, and says how they were found. The catalog stores it as JSON.
type Result struct {
	Skips []Skip `json:"skips,omitempty"`
	// Home identifies the chunks that were at home when the sound was last read.
	Home uint64 `json:"home,omitempty"`
	// Compared has File.Known for the id of each file in the last comparison, and Basis for those that have given Skips.
	Compared map[int32]int `json:"compared,omitempty"`
	Basis    map[int32]int `json:"basis,omitempty"`
}
