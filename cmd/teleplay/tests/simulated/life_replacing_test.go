package simulated_test

import (
	"bytes"
	"encoding/binary"
	"math"
	"path"
	"slices"
	"strings"
)

// People expect that an upload replaces unasked only what surely is a new version: an NFO file, or a film or an episode
// with the same length, that still lies where its upload has put it. Otherwise both files stay, and nothing is left to decide.

// withLength makes a video a Matroska file whose header has tracks, and states a length in seconds.
func withLength(video []byte, seconds float64) []byte {
	const header = "\x1a\x45\xdf\xa3\x8b\x42\x82\x88matroska" + "\x18\x53\x80\x67\xff" + "\x15\x49\xa9\x66\x8b\x44\x89\x88"
	copy(video, append(binary.BigEndian.AppendUint64([]byte(header), math.Float64bits(1000*seconds)), matroskaTracks...))
	return video
}

// newOriginalVideo returns a video for a disk. seconds 0 = it states no length.
func (h *household) newOriginalVideo(title *lifeTitle, size int, seconds float64) *content {
	c := h.newVideo(title, size)
	if c.length = seconds; seconds > 0 {
		withLength(c.bytes, seconds)
	}
	return c
}

// recutOriginal writes a video with another length under the name of an earlier one.
func recutOriginal(h *household, a *adult) bool {
	return h.change(a, isGoodVideo, false, false, func(o *original) *content {
		seconds, _ := pick(h.random, []float64{0, o.length + 600})
		return h.newOriginalVideo(o.title, o.roughSize(), seconds)
	})
}

// isOtherFile reports whether an original must stay beside the file of its last version. If the answer depends on how the
// library reads names, the model is not certain about the original.
func (h *household) isOtherFile(o *original, last *lifeFile) bool {
	name := path.Base(o.path)
	short := ""
	if o.title != nil {
		short, _, _ = strings.Cut(o.title.name, " (")
	}
	switch {
	case o.damaged && !slices.ContainsFunc(o.bytes, func(b byte) bool { return b != 0 }):
		return false // a person must look at zeros, whatever they were
	case last.isRenamed() && last.name != name, last.folder != o.folder:
		return true
	case last.name != name && o.nfo: // it has followed its video
		return true
	case o.nfo:
		return false
	case o.title == nil && strings.HasPrefix(name, "IMG_"), path.Ext(name) != ".mkv", strings.Contains(name, "-trailer"):
		return true
	case short == "" || !strings.HasPrefix(name, short) || last.name != name || last.corrected:
		o.forgotten = true
		return false
	case last.missing && o.length != last.length: // both stay, but without the old file's length the library asks a person
		o.forgotten = true
		return false
	}
	return (o.length != last.length && o.length > 0 && last.length > 0) || (!o.undecided && (o.length == 0 || last.length == 0))
}

// checkBothStay checks that the old file is still in the library, and that its public links give its bytes.
func (h *household) checkBothStay(old, next *lifeFile) {
	if !old.isLive() || !next.isLive() {
		h.t.Errorf("%v and %v must both stay", old, next)
	}
	for _, l := range where(h.links, func(l *lifeLink) bool { return l.file == old && l.mustWork }) {
		if status, body := h.request("", "GET", l.path, nil); status == 200 && !bytes.Equal(body, old.bytes) {
			h.t.Errorf("a link to %v gives another file", old)
		}
	}
}
