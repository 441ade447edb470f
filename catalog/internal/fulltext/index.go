package fulltext

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/bits-and-blooms/bitset"
)

// Index has each word of all file names once, with the files whose names have it. So a search
// compares a common word once, and not once for each file. Most words belong to one file. All about
// them lies side by side in a few slices, because following a pointer for each word made searches three
// times slower.
//
// The letters between the digits of a word are words, too. So a search without digits need not compare
// the many words with a number, such as those of episodes.
type Index struct {
	text      []byte // all words without a gap, in the order of words
	words     []indexedWord
	others    [][]int32                    // for each word that several files have, these files except the first one
	at        map[string]int32             // for each word, its index in words
	wordsWith [pairGroups]bitset.BitSet    // for each value of pairGroup, the words that have such a pair of bytes
	withDigit bitset.BitSet                // the words that have a digit
	filesWith [utf8.RuneSelf]bitset.BitSet // for each ASCII character, the files whose names have it
	numbered  [digitPairs]bitset.BitSet    // for each pair of digits, the files whose names have it
	compared  bitset.BitSet                // the words that the last search compared; kept only to reuse its memory
}

// indexedWord is a word in an Index.
type indexedWord struct {
	start, end int32 // where the word is in Index.text
	first      int32 // the first file that has the word
	others     int32 // index of the word's other files in Index.others; -1 = there are none
}

const pairGroups, digitPairs = 180, 100

// pairGroup returns a number below pairGroups for the first two bytes of s. Most words that belong to
// one file contain a number. So each pair of digits has a group of its own, and no pair with a digit
// shares a group with a pair of letters.
func pairGroup(s string) int {
	first, second, hash := s[0]-'0', s[1]-'0', 31*int(s[0])+int(s[1])
	switch {
	case first < 10 && second < 10:
		return int(10*first + second)
	case first < 10 || second < 10:
		return digitPairs + hash%19
	}
	return 119 + hash%(pairGroups-119)
}

// Add adds the words of a file's name, in the form that Text returns.
func (x *Index) Add(text string, file int32) {
	if x.at == nil {
		x.at = map[string]int32{}
	}
	for word := range strings.SplitSeq(text, " ") {
		x.addWord(word, file)
		if !strings.ContainsFunc(word, isDigit) {
			continue
		}
		for letters := range strings.FieldsFuncSeq(word, isDigit) {
			if len(letters) > 1 {
				x.addWord(letters, file)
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

func (x *Index) addWord(word string, file int32) {
	at, known := x.at[word]
	switch {
	case !known:
		at = int32(len(x.words))
		x.at[strings.Clone(word)] = at // without the copy, the whole text would stay in memory
		x.words = append(x.words, indexedWord{int32(len(x.text)), int32(len(x.text) + len(word)), file, -1})
		x.text = append(x.text, word...)
		x.withDigit.SetTo(uint(at), strings.ContainsFunc(word, isDigit))
		for i := range len(word) - 1 {
			x.wordsWith[pairGroup(word[i:])].Set(uint(at))
		}
	case x.words[at].others < 0:
		x.words[at].others, x.others = int32(len(x.others)), append(x.others, []int32{file})
	default:
		if others := &x.others[x.words[at].others]; (*others)[len(*others)-1] != file {
			*others = append(*others, file)
		}
	}
}

// Find adds to files those whose names have the search word, as a word or as a part of one. If forgiving is true,
// one letter may be wrong.
func (x *Index) Find(search string, forgiving bool, files *bitset.BitSet) {
	if typed := typedWord(search); forgiving && typed.mayBeWrong() {
		x.findSimilar(typed, files)
	}
	if len(search) == 1 {
		files.InPlaceUnion(&x.filesWith[search[0]])
		return
	}
	if len(search) == 2 && pairGroup(search) < digitPairs {
		files.InPlaceUnion(&x.numbered[pairGroup(search)])
		return
	}
	part := []byte(search)
	for at := range x.mayContain(search).EachSet() {
		if word := &x.words[at]; bytes.Contains(x.text[word.start:word.end], part) {
			x.addFiles(word, files)
		}
	}
}

// findSimilar adds to files those with a word that the search word may mean.
func (x *Index) findSimilar(search typedWord, files *bitset.BitSet) {
	for _, part := range search.intactParts() {
		for at := range x.mayContain(part).EachSet() {
			if word := &x.words[at]; search.mayMean(x.text[word.start:word.end]) {
				x.addFiles(word, files)
			}
		}
	}
}

// mayContain returns the words that may have all pairs of bytes of a text. The result is valid until the next call.
func (x *Index) mayContain(text string) *bitset.BitSet {
	x.compared.ClearAll().InPlaceUnion(&x.wordsWith[pairGroup(text)])
	if !strings.ContainsFunc(text, isDigit) {
		x.compared.InPlaceDifference(&x.withDigit)
	}
	blocks := x.compared.Words()
	for at := range blocks { // most blocks of 64 words are empty by now
		for i := 1; blocks[at] != 0 && i < len(text)-1; i++ {
			blocks[at] &= x.wordsWith[pairGroup(text[i:])].GetWord64AtBit(uint(64 * at))
		}
	}
	return &x.compared
}

func (x *Index) addFiles(word *indexedWord, files *bitset.BitSet) {
	files.Set(uint(word.first))
	if word.others >= 0 {
		for _, file := range x.others[word.others] {
			files.Set(uint(file))
		}
	}
}
