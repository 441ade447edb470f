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

// Sieve has a few sketches. Each text that Matcher or WordStartMatcher accepts has all bits of one of them.
type Sieve []Sketch

// SieveOf returns the sieve for a search. Of the words that may have a wrong letter, it uses the longest.
func SieveOf(search string, forgiving bool) (sieve Sieve) {
	var exact []string
	var longest typedWord
	for _, word := range Words(search) {
		if typed := typedWord(word); !forgiving || !typed.mayBeWrong() {
			exact = append(exact, word)
		} else if len(typed) > len(longest) {
			longest = typed
		}
	}
	if longest == nil {
		return Sieve{SketchOf(exact...)}
	}
	for _, part := range longest.intactParts() {
		sieve = append(sieve, SketchOf(append(exact, part)...))
	}
	return sieve
}

// Passes reports whether the search may find a text with this sketch.
func (sieve Sieve) Passes(s *Sketch) bool {
	for i := range sieve {
		if o := &sieve[i]; o[0]&^s[0]|o[1]&^s[1]|o[2]&^s[2]|o[3]&^s[3] == 0 {
			return true
		}
	}
	return false
}
