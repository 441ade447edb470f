package backup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// IncompleteFile is an upload of which the channel has only some segments.
type IncompleteFile struct {
	Name         string
	Found, Count int       // how many of its segments the channel has, and how many it needs
	Date         time.Time // of its newest post
}

// setKey is the same for all segments of an upload.
type setKey struct {
	sender, set int64
	count       int
}

// segmentSet has the posts of one upload that a Recovery has read so far.
type segmentSet struct {
	known   map[int]bool          // the numbers of the segments for which the library has a post, or will delete one
	unknown map[int]teleplay.Post // the first post of each segment that the library does not have, by its number
	oldest  int32                 // the id of the first post in unknown
	newest  teleplay.Post
	// replacedOwner is the Telegram id of the file's owner in the library that the restored one replaces; 0 = none.
	replacedOwner int64
	done          bool // true = the set has become a file, or must not become one
}

// segmentSets collects the posts whose notes say that they are segments.
type segmentSets map[setKey]*segmentSet

// add notes a post, and returns its set. It returns nil if the post has a whole file.
func (sets segmentSets) add(p teleplay.Post, known bool, replacedOwner int64) *segmentSet {
	note, _ := p.Note()
	if note.Segment.Count == 0 {
		return nil
	}
	key, number := setKey{note.Sender, note.Segment.Set, note.Segment.Count}, note.Segment.Number
	s := sets[key]
	if s == nil {
		s = &segmentSet{known: map[int]bool{}, unknown: map[int]teleplay.Post{}}
		sets[key] = s
	}
	switch {
	case s.done:
	case known:
		s.known[number] = true
		if len(s.known) == key.count {
			*s = segmentSet{done: true}
		}
	default:
		if _, twice := s.unknown[number]; !twice {
			s.unknown[number] = p
		}
		s.oldest, s.newest, s.replacedOwner = cmp.Or(s.oldest, p.Message), p, cmp.Or(s.replacedOwner, replacedOwner)
	}
	return s
}

// before returns the highest id up to last before which no set waits for further posts.
func (sets segmentSets) before(last int32) int32 {
	for _, s := range sets {
		if s.oldest != 0 {
			last = min(last, s.oldest-1)
		}
	}
	return last
}

// incomplete returns the sets that lack segments, oldest first. It leaves out those of which the library has a post.
func (sets segmentSets) incomplete() (files []IncompleteFile) {
	for _, s := range slices.SortedFunc(maps.Values(sets), func(a, b *segmentSet) int { return cmp.Compare(a.oldest, b.oldest) }) {
		if len(s.unknown) > 0 && len(s.known) == 0 {
			note, _ := s.newest.Note()
			files = append(files, IncompleteFile{s.name(), len(s.unknown), note.Segment.Count, s.newest.Date})
		}
	}
	return files
}

// name returns the name of the whole file.
func (s *segmentSet) name() string {
	note, _ := s.newest.Note()
	return strings.TrimSuffix(cmp.Or(note.Name, s.newest.Media.FileName), fmt.Sprintf(".%03d", note.Segment.Number))
}

// fileOfSet returns the file of a set once, when it is complete and the library lacks it. The newest post decides
// that, and names the owner and the folder, because the file was added right after it.
func (r Recovery) fileOfSet(ctx context.Context, s *segmentSet) (file teleplay.Recovered, ok bool, err error) {
	note, _ := s.newest.Note()
	if s.done || len(s.unknown) == 0 || len(s.unknown) < note.Segment.Count {
		return file, false, nil
	}
	var segments []teleplay.Segment
	for number := range note.Segment.Count {
		p := s.unknown[number+1]
		segments = append(segments, teleplay.Segment{Message: p.Message, Document: p.Media.Document, Size: p.Media.Size})
	}
	if teleplay.CheckSegments(segments) != nil {
		return file, false, nil
	}
	defer func() { *s = segmentSet{done: true} }()
	if lacking, err := r.lacks(ctx, s.newest); err != nil || (!lacking && s.replacedOwner == 0) {
		return file, false, err
	}
	media := *s.unknown[1].Media
	media.FileName = s.name()
	file = teleplay.Recovered{
		Upload: ingest.NamedUpload(media.FileName, &media, teleplay.Stored{Date: s.newest.Date}),
		Sender: teleplay.Person{ID: note.Sender}, Owner: note.Owner, Folders: note.Folders, Shared: note.Shared, Hash: note.Hash,
	}
	file.File, file.Chat = file.File.WithSegments(segments), note.Sender
	file.ReadsAs = ingest.ReadOwnPost(s.newest, nil)
	return withOwner(file, s.replacedOwner), true, nil
}
