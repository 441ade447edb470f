package subtitle

import (
	"bytes"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/bidi"
)

const (
	leftMark, rightMark = "\u200e", "\u200f" // invisible letters that run from the left and from the right
	closingSigns        = ".,!?:،"
	// edgeSigns have no direction, so a player puts them at that end of a line at which its direction begins or ends.
	edgeSigns = closingSigns + `;…-–—"'()[]«»♪ `
)

var mirrored = strings.NewReplacer("(", ")", ")", "(", "[", "]", "]", "[", "«", "»", "»", "«")

// Direction learns how the lines of one track are typed. The zero value knows no lines. Any goroutine may use it.
type Direction struct {
	mu                    sync.Mutex
	fromRight, fromLeft   int // lines, by most of their letters
	signsFirst, signsLast int // lines from the right, by where they store their closing sign
}

// Mend takes WebVTT from this package, or a script from package ass, and learns from it. If the track runs from the right, it returns
// text that is right in a player that takes the direction of each line from its first letter. A player that lays out all lines from
// the left, as those of ASS do, draws the same as before.
func (d *Direction) Mend(body []byte) []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	eachLine(body, func(_ int, l textLine) { d.learn(l) })
	if 2*d.fromRight <= d.fromLeft { // songs, signs or a second language may have most of the lines
		return body
	}
	out, done := make([]byte, 0, len(body)), 0
	eachLine(body, func(at int, l textLine) {
		out, done = append(append(out, body[done:at]...), d.mended(l)...), at+len(l.text)
	})
	if out = append(out, body[done:]...); len(out) > MaxSize {
		return body
	}
	return out
}

func (d *Direction) learn(l textLine) {
	if l.right > l.left {
		d.fromRight++
	} else if l.left > 0 {
		d.fromLeft++
	}
	if first, last := l.closingSigns(); first {
		d.signsFirst++
	} else if last {
		d.signsLast++
	}
}

// mended returns the text of a line for a track that runs from the right.
func (d *Direction) mended(l textLine) string {
	text := string(l.text)
	first, last := l.closingSigns()
	switch {
	case l.right == 0 || l.hasMarks:
		return text
	case d.signsFirst <= d.signsLast || (last && !first):
		if l.beginsLeft {
			return rightMark + text
		}
		return text
	}
	// The line is typed for a player that lays it out from the left.
	words := strings.Trim(text, edgeSigns)
	before, after, _ := strings.Cut(text, words)
	if l.left > 0 || l.hasCodes || classOf([]rune(words)[0]) != bidi.R { // the order of its parts is made for such a player too
		return leftMark + text
	} else if words == text {
		return text
	}
	return rightMark + turned(after) + words + turned(before) + rightMark
}

// turned returns signs that look the same in the other direction.
func turned(signs string) string {
	list := []rune(mirrored.Replace(signs))
	slices.Reverse(list)
	return string(list)
}

// textLine is a line on the screen, without the tags or codes at its ends.
type textLine struct {
	text                           []byte
	right, left                    int // its letters
	beginsLeft, hasCodes, hasMarks bool
}

// closingSigns reports whether a line with letters from the right begins and ends with such a sign. Dots in a row can stand at both ends.
func (l textLine) closingSigns() (first, last bool) {
	if l.right == 0 || l.hasMarks {
		return false, false
	}
	text := bytes.Trim(l.text, `"' `)
	first = len(bytes.TrimLeft(text, closingSigns)) < len(text) && !bytes.HasPrefix(text, []byte(".."))
	return first, len(bytes.TrimRight(text, closingSigns)) < len(text) && !bytes.HasSuffix(text, []byte(".."))
}

// eachLine visits the lines of all cues or dialogues, with the offsets of their texts.
func eachLine(body []byte, visit func(at int, l textLine)) {
	isVTT, next := bytes.HasPrefix(body, []byte("WEBVTT")), 0
	for line := range bytes.Lines(body) {
		text, lineEnd, brackets := line, "\r", "<>" // WebVTT has no further line end
		next += len(line)
		if !isVTT && bytes.HasPrefix(line, []byte("Dialogue: ")) {
			text, lineEnd, brackets = bytes.SplitN(line, []byte(","), 10)[9], `\N`, "{}"
		} else if !isVTT || next == len(line) || bytes.Contains(line, []byte("-->")) {
			continue
		}
		at := next - len(text)
		for part := range bytes.SplitSeq(text, []byte(lineEnd)) {
			from, l := readLine(part, rune(brackets[0]), rune(brackets[1]))
			visit(at+from, l)
			at += len(part) + len(lineEnd)
		}
	}
}

// readLine reads a line whose codes stand between two brackets, and returns where its text begins.
func readLine(line []byte, opening, closing rune) (from int, l textLine) {
	inCode, afterCode, end := false, false, 0
	for i, r := range string(line) {
		if inCode = inCode || r == opening; inCode || r == '\n' {
			inCode, afterCode = inCode && r != closing, true
			continue
		}
		if end == 0 {
			from, afterCode = i, false
		}
		end, l.hasCodes = i+utf8.RuneLen(r), l.hasCodes || afterCode || r == closing || r == '\\'
		l.hasMarks = l.hasMarks || unicode.Is(unicode.Bidi_Control, r)
		switch classOf(r) {
		case bidi.R:
			l.right++
		case bidi.L:
			l.left, l.beginsLeft = l.left+1, l.beginsLeft || l.right == 0
		}
	}
	l.text = line[from:min(end, len(line))]
	return from, l
}

// classOf returns bidi.R for Arabic letters too.
func classOf(r rune) bidi.Class {
	if p, _ := bidi.LookupRune(r); p.Class() != bidi.AL {
		return p.Class()
	}
	return bidi.R
}
