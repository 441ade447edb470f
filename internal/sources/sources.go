// Package sources decides whether the library already has a file that a client wants to upload.
//
// A source is the path from which a user has sent a file. The catalog records it with the file's size and
// fingerprint, and keeps the record when the file is moved or deleted. It finds the candidates for each
// file of a client, and Match chooses among them. docs/LIBRARY.md has the rules for users.
package sources

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// File is a file on a client.
type File struct {
	Source      string // its path below a folder of the library, with "/" between the names
	Size        int64
	Fingerprint string // "" = unknown
}

// State says what the library knows about a File.
type State string

const (
	New     State = "new"
	Present State = "present" // it is in the library, perhaps in another folder or with another name
	Deleted State = "deleted" // it was in the library, and the user no longer sees it
	Changed State = "changed" // the library has another content in its place
)

// Result is the answer for one File.
type Result struct {
	State State
	File  int32 // id of the file in the library; 0 unless the state is Present or Changed
	Stays bool  // true = the state is Changed, but an upload does not replace the file
}

// ErrInvalidSource is the error of Split.
var ErrInvalidSource = teleplay.Fail(teleplay.ErrInvalid, "", `A source must be a path such as "Films/Alien.mkv". None of its names may be empty, "." or "..".`)

// Split returns the names in a source; the last one is the file's. It replaces each byte that a database
// cannot store as text by U+FFFD, as JSON does.
func Split(source string) ([]string, error) {
	names := strings.Split(strings.ReplaceAll(string([]rune(source)), "\x00", "\uFFFD"), "/")
	if slices.ContainsFunc(names, func(name string) bool { return name == "" || name == "." || name == ".." }) {
		return nil, ErrInvalidSource
	}
	return names, nil
}
