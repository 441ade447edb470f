// Package skips finds the intro and the credits of an episode: by the names of its chapters, or by the sound that it shares
// with its neighbours. It reads no files. All times are film times in seconds.
//
//  1. A Print has the clearest tones of each tenth of a second (print.go, spectrum.go). Those of music survive speech and codecs.
//  2. Two prints have runs of similar frames at some offsets (similarity.go, runs.go).
//  3. Chance, and music under a scene, are removed from the runs (shared.go, background.go).
//  4. The neighbours of an episode vote on what remains (votes.go).
//
// A wrong skip costs a viewer a scene, and a missing one only a button. So doubtful cases give none.
package skips

// Kind says what a viewer skips. The API and the catalog use these words.
type Kind string

const (
	Intro   Kind = "intro"
	Credits Kind = "credits"
)

// Skip is a part of a film for which players show a button. The API and the catalog use its JSON.
type Skip struct {
	Kind  Kind    `json:"kind"`
	Start float64 `json:"start"`
	End   float64 `json:"end"`
}
