package works

import "github.com/teleplay/teleplay/internal/teleplay"

// News has the new episodes of one series.
type News struct {
	Title    string
	Episodes int
	First    teleplay.File // of these episodes, in the version that Play starts
}
