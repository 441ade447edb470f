package fulltext

// Sketch has a bit for each three neighbouring bytes of a text. It rules out most texts without reading them.
type Sketch [4]uint64

// SketchOf returns the sketch of some texts in the form of Text.
func SketchOf(texts ...string) (s Sketch) {
	for _, text := range texts {
		for i := 2; i < len(text); i++ {
			if a, b, c := text[i-2], text[i-1], text[i]; a != ' ' && b != ' ' && c != ' ' {
				bit := (uint32(a)<<16 | uint32(b)<<8 | uint32(c)) * 2654435761 >> 24 // Knuth's multiplicative hash
				s[bit/64] |= 1 << (bit % 64)
			}
		}
	}
	return s
}

// SearchSketch returns the bits that each text has which Matcher or WordStartMatcher accepts.
func SearchSketch(search string, forgiving bool) *Sketch {
	var exact []string
	for _, word := range Words(search) {
		if !forgiving || !typedWord(word).mayBeWrong() {
			exact = append(exact, word)
		}
	}
	return new(SketchOf(exact...))
}

// Covers reports whether s has all bits of o.
func (s *Sketch) Covers(o *Sketch) bool {
	return o[0]&^s[0]|o[1]&^s[1]|o[2]&^s[2]|o[3]&^s[3] == 0
}
