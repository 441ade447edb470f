package library

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestSubFilesWithPicturesAreNotOffered(t *testing.T) {
	files := []teleplay.File{
		{Name: "Film.en.sub", Size: 50_000}, {Name: "Film.SUB", Size: 50_000}, {Name: "Film.de.sub", Size: 5 << 20}, {Name: "Film.idx"}, {Name: "Film.srt"},
	}
	for i, want := range []bool{false, true, true, false, false} {
		if isVobSub(files[i], files) != want {
			t.Errorf("%s has pictures: got %v, want %v", files[i].Name, !want, want)
		}
	}
}
