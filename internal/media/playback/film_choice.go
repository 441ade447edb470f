package playback

// Delay says how a person shows one subtitle of one film. The API sends its JSON, and the catalog stores it.
type Delay struct {
	Seconds  float64 `json:"seconds"`            // above 0, the subtitle comes later
	Timing   string  `json:"timing,omitempty"`   // the correction of the times on which the delay was set
	Original bool    `json:"original,omitempty"` // true = the person wants no correction
}

// NamedDelay is a delay with the name of its subtitle. Its JSON is stored.
type NamedDelay struct {
	Delay
	Of TrackName `json:"of"`
}

// FilmChoices has what a person has chosen for one video. Its lists begin with the newest delay.
type FilmChoices struct {
	Tracks      SeriesChoice // unused for an episode
	Delays      []NamedDelay // for this cut, and first those for this file
	OtherDelays []NamedDelay // for the other videos of its work
}
