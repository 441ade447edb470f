// Package pieces knows the files that programs such as split, 7-Zip and rclone cut into pieces: how they name
// the pieces, and when a set of pieces is the whole file.
package pieces

import (
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// Name is the parsed file name of a piece.
type Name struct {
	Whole  string // the name of the file that was split
	Suffix string // the rest of the name, such as ".001"
	Number int    // "aa" is 0
	scheme scheme
	run    string // rclone's id of the upload; "" = the name has none
}

type scheme int

const (
	digits   scheme = iota // Film.mkv.001, Film.mkv.00
	letters                // Film.mkv.aa
	part                   // Film.mkv.part1
	teldrive               // Film.mkv.part.001
	rclone                 // Film.mkv.rclone_chunk.001, perhaps with a suffix such as _4fz9
)

var (
	pieceName = regexp.MustCompile(`(?s)^(.+?)\.(?:rclone_chunk\.(\d{3})(_[0-9a-z]{4,9})?|(?i:part)\.?(\d{1,3})|(\d{1,3})|([a-j][a-z]))$`)
	// archiveName matches the ends of pieces that only an archive program can put together, or whose whole is an archive.
	archiveName = regexp.MustCompile(`(?i)\.([rz]\d\d|part\d+\.(rar|zip|7z|exe)|(zip|7z|rar|tar|t?gz|bz2|xz|zst)\.((part\.?)?\d{1,3}|[a-c][a-z]))$`)
)

// IsArchive reports whether a name is that of a piece of an archive, such as "Film.part1.rar". They are never joined.
func IsArchive(name string) bool { return archiveName.MatchString(name) }

// Parse reads the name of a piece that can be joined with others. ok is false for pieces of archives, and for
// names such as "Film.part1.mkv" and "Film CD1.avi", which are usually whole films.
func Parse(name string) (n Name, ok bool) {
	m := pieceName.FindStringSubmatch(name)
	if m == nil || IsArchive(name) {
		return n, false
	}
	n = Name{Whole: m[1], Suffix: name[len(m[1]):], run: m[3]}
	n.Number, _ = strconv.Atoi(m[2] + m[4] + m[5])
	switch {
	case m[2] != "":
		n.scheme = rclone
	case m[4] != "" && strings.Count(n.Suffix, ".") == 2:
		n.scheme = teldrive
	case m[4] != "":
		n.scheme = part
	case m[6] != "":
		n.scheme, n.Number = letters, int(m[6][0]-'a')*26+int(m[6][1]-'a')
	}
	switch {
	case n.Number > teleplay.MaxSegments, strings.Trim(n.Whole, ". ") == "", IsArchive(n.Whole+".001") && n.scheme != rclone:
		return Name{}, false
	case n.scheme == teldrive && len(m[4]) != 3, strings.HasSuffix(n.Whole, ".part"): // "Dune.Part.2" is a title
		return Name{}, false
	case !n.hasType() && n.scheme != part && n.scheme != teldrive && len(m[5]) != 3: // "Version 1.2" and "Readme.de" are no pieces
		return Name{}, false
	}
	return n, true
}

// hasType reports whether the name certainly is the whole name of a piece. Telegram keeps only the last extension
// of a name that it cuts, so two episodes may then have pieces with the same names.
func (n Name) hasType() bool {
	_, known := teleplay.KindByName(n.Whole)
	return n.scheme == rclone || known || (path.Ext(n.Whole) != "" && title.IsSplitFile(n.Whole+".1"))
}

// IsPiece reports whether a name alone shows that its file is a piece of a file or of an archive.
func IsPiece(name string) bool {
	n, ok := Parse(name)
	return title.IsSplitFile(name) || (ok && n.hasType() && n.scheme != letters)
}

// SameSet reports whether two pieces have the same name except for their numbers.
func (n Name) SameSet(o Name) bool {
	return n.Whole == o.Whole && n.scheme == o.scheme && n.run == o.run
}

// MaxMetadata is the size in bytes of rclone's largest metadata file.
const MaxMetadata = 1023

// HasMetadata reports whether the program that made the piece adds a small file with the name Whole.
func (n Name) HasMetadata() bool { return n.scheme == rclone }
