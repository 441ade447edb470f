package items

// Features says what the files of an item have. An item has the features of all its versions, a season those of its
// episodes, and a series those of its seasons. Only the files that the user sees count.
type Features uint8

const (
	Subtitles Features = 1 << iota // inside a video, or in a file beside it
	Trailer
	ThemeSong
	ThemeVideo
	OtherExtra
	SD
	HD // 720p or 1080p
	UHD
)

// Has reports whether two sets have a feature in common.
func (f Features) Has(other Features) bool { return f&other != 0 }
