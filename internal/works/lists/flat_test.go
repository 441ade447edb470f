package lists_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/works/lists"
)

func TestFoldedEntriesUnfoldToTheWantedFiles(t *testing.T) {
	unfold := func(refs []lists.Ref) (all []lists.Unfolded) {
		for _, ref := range refs {
			files := []int32{ref.File}
			if ref.Work != 0 {
				files = []int32{3*ref.Work - 2, 3*ref.Work - 1, 3 * ref.Work}
			}
			all = append(all, lists.Unfolded{Ref: ref, Files: files})
		}
		return all
	}
	random := rand.New(rand.NewPCG(1, 2))
	refs := []lists.Ref{{Work: 1}, {Work: 2}, {Work: 3}, {File: 1}, {File: 2}, {File: 3}, {File: 5}, {File: 20}}
	for range 2000 {
		random.Shuffle(len(refs), func(i, j int) { refs[i], refs[j] = refs[j], refs[i] })
		before := refs[:1+random.IntN(len(refs))]
		old := unfold(before)
		files := lists.FilesOf(old)
		same := lists.Fold(old, files)
		if len(same) != len(before) || slices.ContainsFunc(before, func(ref lists.Ref) bool { return !slices.Contains(same, ref) }) {
			t.Fatalf("without a change, %v becomes %v", before, same)
		}
		at := random.IntN(len(files))
		put := [][]int32{nil, {files[at]}, {30}}[random.IntN(3)]
		files = slices.Delete(files, at, at+1)
		files = slices.Insert(files, random.IntN(len(files)+1), put...)
		if got := lists.FilesOf(unfold(lists.Fold(old, files))); !slices.Equal(got, files) {
			t.Fatalf("%v has the files %v after the change, want %v", before, got, files)
		}
	}
}
