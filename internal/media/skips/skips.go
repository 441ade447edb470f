// Package skips finds the intro and the credits of an episode: by the names of its chapters, or by the sound that it shares
// with its neighbours. It reads no files. All times are film times in seconds.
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
