package works

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The tags of an attached song are read only when it is played. That must not take it away from the songs posted around it.

func (s song) isPosted() bool { return s.Message != 0 && OwnDepth(s.Path) > 0 }

// keepPostsTogether gives unread songs the album of their neighbours. Where it is unknown which posts an album has,
// its songs stay among those without one.
func keepPostsTogether(songs []song) {
	var posts []*song
	for i, s := range songs {
		if s.isPosted() {
			posts = append(posts, &songs[i])
		}
	}
	slices.SortFunc(posts, func(a, b *song) int { return cmp.Or(cmp.Compare(a.Message, b.Message), cmp.Compare(a.ID, b.ID)) })
	known := map[string]bool{}
	for rest := posts; len(rest) > 0; {
		n := countNumbered(rest)
		if n > 1 {
			known[shareAlbum(rest[:n])] = true
		}
		rest = rest[max(n, 1):]
	}
	for start, end := 0, 0; start < len(posts); start = end {
		for end < len(posts) && posts[end].album == posts[start].album {
			end++
		}
		mayBeLonger := (start > 0 && posts[start-1].album == "") || (end < len(posts) && posts[end].album == "")
		if !mayBeLonger && end-start >= min(2, len(posts)) {
			known[posts[start].album] = true
		}
	}
	for _, s := range posts {
		if s.album != "" && !known[s.album] && !(album{songs: []song{*s}}).isBook(s.Path) {
			s.Tags = teleplay.Tags{Title: s.Tags.Title, Artist: s.Tags.Artist} // Telegram tells only these
			*s = songOf(s.File)
		}
	}
}

// countNumbered returns how many posts at the beginning have different numbers in their names.
func countNumbered(posts []*song) int {
	seen := map[[2]int]bool{}
	for i, s := range posts {
		disc, track := numbersOfSong(s.Name)
		if track == 0 || seen[[2]int{disc, track}] {
			return i
		}
		seen[[2]int{disc, track}] = true
	}
	return len(posts)
}

// shareAlbum gives all posts the album that some of them name, and returns it. It returns "" if the tags contradict
// each other or the numbers in the names, as those of a playlist do.
func shareAlbum(posts []*song) string {
	var read *song
	for _, s := range posts {
		if s.album == "" {
			continue
		}
		read = cmp.Or(read, s)
		if _, track := numbersOfSong(s.Name); s.album != read.album || s.track != track {
			return ""
		}
	}
	if read == nil {
		return ""
	}
	for _, s := range posts {
		if s.album == "" {
			own, disc := s.Tags, cmp.Or(s.disc, read.disc)
			s.Tags = read.Tags
			s.Tags.Title, s.Tags.Track, s.Tags.Artist = own.Title, own.Track, cmp.Or(own.Artist, read.Tags.Artist)
			*s = songOf(s.File)
			s.disc = disc
		}
	}
	return read.album
}
