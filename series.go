package teleplay

// Series is a group of videos whose names have the same series and at least two different episode
// numbers. Several files of one episode, for example in two qualities, count as one episode.
type Series struct {
	Key      string // identifies the series; safe in the path of a URL
	Name     string
	Episodes int
	Seasons  int
	Watched  int     // number of episodes that the user has watched to the end
	Cover    File    // the first episode that has a thumbnail, or else the first episode
	Next     *File   // the episode to continue or start with; nil = the user has watched all
	Files    []int32 // ids of all files, in the order of their episodes
}
