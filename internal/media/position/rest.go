package position

import (
	"bytes"
	"errors"
)

var mp4Start = []byte("ftyp") // after the length of the first box

// rest cleans bytes that no format explains, such as those after the end of a picture. Phones put a clip, a map of
// depths or of brightness, and the photo before an edit there. These are cleaned in their turn, and all else is overwritten.
func (f *file) rest(s span) {
	f.depth++
	defer func() { f.depth-- }()
	for s.size() > 0 && f.err == nil && f.depth <= maxDepth {
		at, read := f.index(s, jpegStart, pngStart, mp4Start), f.jpeg
		switch head := f.peek(at, int64(len(pngStart))); {
		case bytes.HasPrefix(head, pngStart):
			read = f.png
		case bytes.HasPrefix(head, mp4Start):
			at, read = at-4, f.mp4
		}
		if at < s.at || s.end-at < int64(len(pngStart)) {
			break
		}
		before := len(f.patches)
		f.zero(span{s.at, at})
		end := read(span{at, s.end})
		if errors.Is(f.err, ErrDamaged) && len(f.patches) < maxPatches { // the mark was a chance, or the inner file is cut
			f.err, f.patches = nil, f.patches[:before]
			f.zeroUnread(span{s.at, s.end})
			return
		}
		s.at = end
	}
	f.zero(s)
}
