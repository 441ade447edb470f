package teleplay

import "time"

// Tags has the title, artist and album of a song. The catalog stores it as JSON.
type Tags struct {
	Title       string `json:"title,omitempty"`
	Artist      string `json:"artist,omitempty"`
	Album       string `json:"album,omitempty"`
	AlbumArtist string `json:"album_artist,omitempty"`
	Compilation bool   `json:"compilation,omitempty"` // true = the album has songs of many artists
	Year        int    `json:"year,omitempty"`
	Disc        int    `json:"disc,omitempty"`
	Track       int    `json:"track,omitempty"`
}

// FileTags has the tags and the cover of a song, or the time at which a photo was taken.
type FileTags struct {
	Song  Tags
	Taken time.Time // see File.Taken
	Cover Thumb     // thumbnail of the picture in a song; without bytes = none
}

// Album is a group of songs that belong together by their tags.
type Album struct {
	Key      string // identifies the album while its tags stay the same
	Name     string // "" = these songs name no album
	Artist   string // "" = unknown
	Year     int
	Songs    int
	Duration float64 // in seconds
	Cover    int32   // id of one of its songs that has a thumbnail; 0 = none has
}

// VariousArtists is the Artist of an Album with songs of several artists.
const VariousArtists = "Various artists"
