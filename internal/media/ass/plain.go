package ass

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// maxSigns is how many placed texts of one style are shown at once. More would cover the picture.
	maxSigns = 6
	// maxFrameGap is the longest pause between two frames of a moving sign, in milliseconds.
	maxFrameGap = 50
	// maxWord (bytes) is the longest piece of a generated effect. A line of Chinese has no spaces either, but is longer.
	maxWord = 14
	// maxSyllable (letters) is the longest piece of an effect that is not marked as one.
	maxSyllable = 4
	// minLetters is how many different texts of one or two letters show that they are such an effect.
	minLetters = 4
)

// Dialogue is a line of a script.
type Dialogue struct {
	Start, End          int64 // in milliseconds
	Style, Effect, Text string
}

type plainLine struct {
	*Dialogue
	plainText
	generated bool // true = a program for effects wrote it
	hidden    bool
}

// Plain returns the dialogues for a player without styles, sorted by their start. Their texts have line ends, and only the codes
// for italic, bold, underlined and the top. The layers and frames of a text become one dialogue. Comments, drawings and texts
// that are animated letter by letter are left out. Plain reuses the memory of the list.
func Plain(list []Dialogue) []Dialogue {
	slices.SortStableFunc(list, func(a, b Dialogue) int { return cmp.Compare(a.Start, b.Start) })
	lines := make([]plainLine, 0, len(list))
	for i, d := range list {
		if p := plainTextOf(d.Text); p.words != "" && d.Start < d.End {
			effect := strings.ToLower(d.Effect)
			generated := strings.Contains(effect, "fx") || (p.placed && strings.Contains(effect, "kara"))
			lines = append(lines, plainLine{Dialogue: &list[i], plainText: p, generated: generated})
		}
	}
	for _, hide := range []func([]plainLine){hidePieces, mergeRepeats, limitSigns} {
		hide(lines)
		lines = slices.DeleteFunc(lines, func(l plainLine) bool { return l.hidden })
	}
	for i, l := range lines {
		l.Text = l.text
		list[i] = *l.Dialogue
	}
	return list[:len(lines)]
}

// mayBePiece reports whether a line can be a letter, a syllable or a word of a longer text.
func (l plainLine) mayBePiece() bool {
	if l.generated {
		return len(l.words) <= maxWord && !strings.Contains(l.words, " ")
	}
	letters := utf8.RuneCountInString(l.words)
	return l.placed && (letters == 1 || (letters <= maxSyllable && !strings.ContainsAny(l.words, ".!?…。！？")))
}

// hidePieces hides songs and signs that have a dialogue for each letter, syllable or word. Such pieces have one style, and
// overlap in time.
func hidePieces(lines []plainLine) {
	type kind struct {
		style     string
		generated bool
	}
	byKind := map[kind][]*plainLine{}
	for i, l := range lines {
		k := kind{l.Style, l.generated}
		if l.mayBePiece() {
			byKind[k] = append(byKind[k], &lines[i])
		}
	}
	for k, rest := range byKind {
		for len(rest) > 0 {
			n := 1
			for end := rest[0].End; n < len(rest) && (rest[n].Start < end || (k.generated && rest[n].Start == end)); n++ {
				end = max(end, rest[n].End)
			}
			if arePieces(rest[:n]) {
				for _, l := range rest[:n] {
					l.hidden = true
				}
			}
			rest = rest[n:]
		}
	}
}

// arePieces tells the pieces of a text from a few short signs, and from the layers of one word.
func arePieces(group []*plainLine) bool {
	short := make([]string, 0, minLetters)
	for _, l := range group {
		letters := utf8.RuneCountInString(l.words)
		if letters <= 2 && !slices.Contains(short, l.words) {
			short = append(short, l.words)
		}
		if len(short) == minLetters || (l.generated && (letters == 1 || l.words != group[0].words)) {
			return true
		}
	}
	return false
}

// mergeRepeats hides a line whose words are already on the screen, and shows the earlier line until both have ended.
func mergeRepeats(lines []plainLine) {
	latest := map[string]*plainLine{}
	for i := range lines {
		l := &lines[i]
		if first := latest[l.words]; first != nil && (l.Start < first.End || (l.placed && first.placed && l.Start-first.End <= maxFrameGap)) {
			first.End, first.placed, l.hidden = max(first.End, l.End), first.placed && l.placed, true
		} else {
			latest[l.words] = l
		}
	}
}

// limitSigns hides the placed lines that begin while maxSigns of their style are shown.
func limitSigns(lines []plainLine) {
	ends := map[string][]int64{}
	for i, l := range lines {
		if !l.placed {
			continue
		}
		shown := slices.DeleteFunc(ends[l.Style], func(end int64) bool { return end <= l.Start })
		if len(shown) < maxSigns {
			shown = append(shown, l.End)
		} else {
			lines[i].hidden = true
		}
		ends[l.Style] = shown
	}
}
