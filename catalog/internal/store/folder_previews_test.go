package store_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestPreviewsAreTheNewestFilesBelowAFolder(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		random, folders, parents := rand.New(rand.NewPCG(1, 2)), []int32{0}, map[int32]int32{}
		for i := range 16 {
			parent := folders[len(folders)-1-random.IntN(min(len(folders), 4))]
			id := tc.NewFolder(t, tc.A, fmt.Sprint("Folder ", i), parent)
			folders, parents[id] = append(folders, id), parent
		}
		want := map[int32][]string{}
		for i := range 60 {
			name, folder := fmt.Sprint("file ", i), folders[random.IntN(len(folders))]
			tc.NewFile(t, tc.A, name, folder)
			for ; folder != 0; folder = parents[folder] {
				want[folder] = slices.Insert(want[folder][:min(3, len(want[folder]))], 0, name)
			}
			for _, f := range check.Must(tc.Folders(t.Context(), tc.A, nil))(t) { // a folder and its subfolders share previews
				if got := catalogtest.FileNames(f.Preview); !slices.Equal(got, want[f.ID]) {
					t.Fatalf("after %s, %s has the previews %q, want %q", name, f.Name, got, want[f.ID])
				}
			}
		}
	})
}
