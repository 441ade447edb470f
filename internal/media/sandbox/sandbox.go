// Package sandbox keeps a program away from the node's data. On Linux, Landlock lets the program read only what programs
// need, write only to graphics cards, and reach only one port. It cannot read the memory or the environment of another process.
// On other systems a program runs as it is.
package sandbox

// Policy says what a program and its children may use.
type Policy struct {
	Programs []string // absolute paths; the libraries and fonts that were installed with them can be read
	Private  []string // absolute paths of the node's files and directories, which cannot be read wherever they are
	Port     int      // the only TCP port that can be reached; 0 = none
	Wide     bool     // true = all files but the private ones can be read, as a wrapper script may need
}
