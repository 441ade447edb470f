// Package clips makes short films of many kinds for tests. The browser tests read clips.json, too.
//
// The upper half of each frame shows the frame's number as 20 bars, the lowest bit at the left and white for 1.
// The sound is a tone with a louder beep of 40 ms at each full second. It has faint noise, because ffmpeg's AAC
// encoder needs several times as long for a pure tone.
package clips

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Seconds is the length of the clips in clips.json.
const Seconds = 30

// Bars is the number of bars in a frame.
const Bars = 20

//go:embed clips.json
var list []byte

// Clip is a kind of film. Arguments are separated by spaces.
type Clip struct {
	File       string
	Step       string // the kind of the step of the playback plan with which Chromium plays it
	Size, Rate string // of the frames that ffmpeg generates
	Args       string // ffmpeg's arguments between the generated input and the file
	Remux      string // if set, the arguments of a second run that copies the tracks
	Large      bool   // the file has over 100 MB, so only long tests make it
	Seconds    int    // 0 = Seconds
}

// T is the part of testing.TB that this package needs.
type T interface {
	needs.T
	TempDir() string
}

func read() (input string, all []Clip) {
	var file struct {
		Input string
		Clips []Clip
	}
	if err := json.Unmarshal(list, &file); err != nil {
		panic(err) // the file is part of the program
	}
	return file.Input, file.Clips
}

// All returns the clips of clips.json.
func All() []Clip {
	_, all := read()
	return all
}

// Make makes the clip in a directory that ends with the test, and returns its path.
func (c Clip) Make(t T) string {
	t.Helper()
	c.Seconds = cmp.Or(c.Seconds, Seconds)
	input, _ := read()
	input = strings.NewReplacer("{size}", c.Size, "{rate}", c.Rate, "{seconds}", strconv.Itoa(c.Seconds)).Replace(input)
	path := Encode(t, c.File, strings.Fields(input+" "+c.Args)...)
	if c.Remux == "" {
		return path
	}
	return Encode(t, c.File, append([]string{"-i", path, "-c", "copy"}, strings.Fields(c.Remux)...)...)
}
