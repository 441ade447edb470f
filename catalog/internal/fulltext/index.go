package fulltext

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/bits-and-blooms/bitset"
)

// Index has each word of all file names once, with the files whose names have it. So a search
// compares a common word once, and not once for each file.
//
// Most words have a number and belong to one file, such as those of episodes. A search without digits
// need not look at them, because the letters between the digits of a word are words, too.
type Index struct {
	withoutDigit, withDigit vocabulary
	filesWith               [utf8.RuneSelf]bitset.BitSet // for each ASCII character, the files whose names have it
	numbered                [digitPairs]bitset.BitSet    // for each pair of digits, the files whose names have it
}

// Add adds the words of a file's name, in the form that Text returns. The numbers of the files must ascend.
func (x *Index) Add(text string, file int32) {
	for word := range strings.SplitSeq(text, " ") {
		if !strings.ContainsFunc(word, isDigit) {
			x.withoutDigit.add(word, file)
			continue
		}
		x.withDigit.add(word, file)
		for letters := range strings.FieldsFuncSeq(word, isDigit) {
			if len(letters) > 1 {
				x.withoutDigit.add(letters, file)
			}
		}
	}
	for i, r := range text {
		if r < utf8.RuneSelf {
			x.filesWith[r].Set(uint(file))
		}
		if isDigit(r) && i > 0 && isDigit(rune(text[i-1])) {
			x.numbered[pairGroup(text[i-1:])].Set(uint(file))
		}
	}
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// Find adds to files those whose names have the search word, as a word or as a part of one. If forgiving is true,
// one letter may be wrong.
func (x *Index) Find(search string, forgiving bool, files *bitset.BitSet) {
	part, typed := []byte(search), typedWord(search)
	hasPart := func(word []byte) bool { return bytes.Contains(word, part) }
	switch {
	case len(search) == 1:
		files.InPlaceUnion(&x.filesWith[search[0]])
	case len(search) == 2 && pairGroup(search) < digitPairs:
		files.InPlaceUnion(&x.numbered[pairGroup(search)])
	case strings.ContainsFunc(search, isDigit):
		x.withDigit.find([]string{search}, hasPart, files)
	case forgiving && typed.mayBeWrong():
		x.withoutDigit.find(typed.intactParts(), func(word []byte) bool { return hasPart(word) || typed.mayMean(word) }, files)
	default:
		x.withoutDigit.find([]string{search}, hasPart, files)
	}
}
