package works

import "github.com/teleplay/teleplay/internal/teleplay"

// Correction changes the grouping of some videos for their owner. Exactly one of Work, Kind, NoWork and Automatic is set.
type Correction struct {
	Files []int32 // episodes without a number are numbered in this order

	Work      int32             // id of the film or series to which the videos belong
	Kind      teleplay.WorkKind // the videos belong to the work with this kind, Title and Year, which may be new
	Title     string
	Year      int  // 0 = unknown
	NoWork    bool // the videos are clips
	Automatic bool // the names of the videos decide again

	Role teleplay.Role // "" = each video keeps its role if the work can have it
	// Season and Episode are for a series; nil = each video keeps its number. Episode is the number of the first video.
	Season, Episode *int
}
