package works

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	// numberedMedium matches "Digital Media 01" and "12 Vinyl 2".
	numberedMedium = regexp.MustCompile(`^(|.*[\s_.#-])(\d{1,2})$`)
	// partFolder matches "Part 1" and "Tide - Teil 2 of 3".
	partFolder = regexp.MustCompile(`(?i)^(|.*[\s_.(-])(?:part|pt|teil|partie|parte|часть)[\s_.]*(\d{1,2})(?:\s*of\s*\d+)?\)?$`)
)

// cutDiscOfFolder is cutDiscOfAlbum for a folder of this song. Its tags can show that a folder with another name is a disc.
// The name of the medium stays, because "Vinyl 01" and "Digital Media 01" are two copies.
func (s song) cutDiscOfFolder(name string) (rest string, disc int) {
	if rest, disc = cutDiscOfAlbum(name); disc > 0 || s.Tags.Album == "" || strings.HasSuffix(Key(name), s.album) {
		return rest, disc
	}
	if m := partFolder.FindStringSubmatch(name); m != nil {
		if disc, _ = strconv.Atoi(m[2]); s.Tags.Disc <= 1 || s.Tags.Disc == disc {
			return m[1], disc
		}
	}
	if m := numberedMedium.FindStringSubmatch(name); m != nil && strings.TrimLeft(m[2], "0") == strconv.Itoa(s.Tags.Disc) {
		return m[1], s.Tags.Disc
	}
	return name, 0
}

// cutDiscOfFolder returns what all songs say about the name of their folder, or the whole name if they disagree.
func (a album) cutDiscOfFolder(name string) (rest string, disc int) {
	rest, disc = a.songs[0].cutDiscOfFolder(name)
	for _, s := range a.songs[1:] {
		if disc == 0 {
			break
		}
		if _, other := s.cutDiscOfFolder(name); other != disc {
			return name, 0
		}
	}
	return rest, disc
}

// numberDiscsByName finds the discs of an album whose track numbers repeat: in the order of the names, each disc counts from 1.
func (a album) numberDiscsByName() {
	_, copies := a.repeats()
	if copies < 2 || slices.ContainsFunc(a.songs, func(s song) bool { return s.track == 0 || max(s.disc, 1) != 1 }) {
		return
	}
	names := map[int32]string{}
	for _, s := range a.songs {
		names[s.ID] = digitsOfName.ReplaceAllStringFunc(fold(s.Name), func(n string) string { return fmt.Sprintf("%010s", n) })
	}
	sorted := slices.SortedStableFunc(slices.Values(a.songs), func(a, b song) int { return strings.Compare(names[a.ID], names[b.ID]) })
	disc := 0
	for i, s := range sorted {
		if i == 0 || s.track <= sorted[i-1].track {
			disc++
			if i > 0 && (s.track != 1 || sorted[i-1].track == 1) {
				return // a copy of one song, or names that say nothing
			}
		}
		sorted[i].disc = disc
	}
	copy(a.songs, sorted)
}

var digitsOfName = regexp.MustCompile(`\d+`)

// followsPosts reports whether the songs play as they were posted, because their numbers repeat or are missing. A scan reads no
// tags, so several albums of a channel can seem to be one.
func (a album) followsPosts() bool {
	if slices.ContainsFunc(a.songs, func(s song) bool { return s.Message == 0 }) {
		return false
	}
	repeats, _ := a.repeats()
	return repeats > 0 || slices.ContainsFunc(a.songs, func(s song) bool { return s.track == 0 })
}
