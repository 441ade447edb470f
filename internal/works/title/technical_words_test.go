package title

import (
	"strings"
	"testing"
)

// A word in two lists would get one of their uses by chance, at each start of a node.
func TestEachWordHasOneUse(t *testing.T) {
	for use, list := range wordLists {
		for word := range strings.FieldsSeq(list) {
			if wordUses[word] != use {
				t.Errorf("%q is in two lists", word)
			}
		}
	}
}
