package works

// PostDetails is what posts say about a film or a series, besides its name. The catalog stores it as JSON.
type PostDetails struct {
	Plot           string   `json:"plot,omitempty"`
	Genres         []string `json:"genres,omitempty"`
	People         []Person `json:"people,omitempty"`
	AudienceRating float64  `json:"audience_rating,omitempty"` // up to 10
	AgeRatings     []string `json:"age_ratings,omitempty"`     // as they are written, such as "PG-13" and "18+"
}

// IsEmpty reports whether the posts say nothing.
func (d PostDetails) IsEmpty() bool {
	return d.Plot == "" && d.AudienceRating == 0 && len(d.Genres)+len(d.People)+len(d.AgeRatings) == 0
}
