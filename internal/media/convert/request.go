package convert

import (
	"io"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Kind says what a Request asks for.
type Kind string

const (
	Probe    Kind = "probe"    // ffprobe's JSON for the file, for facts.FromFFprobe
	Playlist Kind = "playlist" // the HLS playlist of a version; the job begins to make the fragment at Time
	Init     Kind = "init"     // the init section of a version; the job begins to make the fragment at Time
	Fragment Kind = "segment"  // one fragment of a version
)

func (k Kind) hasJob() bool { return k == Playlist || k == Init || k == Fragment }

// AtTime is the Number of a request for the fragment that contains Request.Time.
const AtTime = -1

// Request asks for something that only a node with ffmpeg can make. Nodes send it to each other as JSON.
type Request struct {
	Kind    Kind             `json:"kind"`
	File    teleplay.File    `json:"-"`
	Version playback.Version `json:"version,omitzero"`
	Beside  playback.Beside  `json:"beside,omitzero"`
	Number  int              `json:"number"` // of a Fragment, or AtTime
	// Time is a film time in seconds. For Playlist and Init it is where the viewer will start.
	Time   float64 `json:"time"`
	Length float64 `json:"length,omitzero"` // of a sound, in seconds
	// Output is the Response.Output that the viewer has got before; "" = any. If no node can make fragments
	// that fit it, the error is ErrOutputChanged, and the player loads the playlist again.
	Output string `json:"output"`
	// Query is added to the URIs in a Playlist, followed by the parameter output.
	Query string `json:"query"`

	// Viewer is the same for all requests of one player. It must differ between people, whatever they send.
	Viewer string `json:"viewer"`
	User   int32  `json:"user"`  // the person who watches, or who has made the public link
	Guest  bool   `json:"guest"` // true = the player has a public link
	// Background is true if nobody waits for the answer. The file is then read behind all players.
	Background bool `json:"background"`
}

// Response is the answer to a Request. The caller must close Body.
type Response struct {
	Body io.ReadCloser `json:"-"`
	Size int64         `json:"size"` // of Body, in bytes
	Node string        `json:"node"` // the name of the node that has made it

	// The other fields are set for Playlist, Init and Fragment.
	Output   string  `json:"output"`   // fragments with equal Output fit together
	Number   int     `json:"number"`   // the fragment that was asked for, or that contains Request.Time
	Start    float64 `json:"start"`    // the film time at which that fragment begins
	Segments int     `json:"segments"` // how many fragments the film has; the name is part of the public API
}
