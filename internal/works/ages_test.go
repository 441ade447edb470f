package works_test

import (
	"path"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func TestFilesThatTakeTheAgeOfAVideo(t *testing.T) {
	for _, c := range []struct {
		video, file string
		takes       bool
	}{
		{"Grim (2019).mkv", "Grim (2019).iso", true}, {"Grim (2019).mkv", "Grim.2019.BluRay.rar", true}, {"Grim (2019).mkv", "Grim (2019).mkv.001", true},
		{"Grim (2019).mkv", "Grim (2019).de.ac3", true}, {"Grim (2019).mkv", "Grim (2019) screenshot.png", true}, {"Kite S01E02.mkv", "Kite S01E02.zip", true},
		{"Grim (2019)/Grim.mkv", "Grim (2019)/disc.iso", true}, {"Grim (2019)/Grim.mkv", "Grim (2019)/VIDEO_TS/VIDEO_TS.VOB", true},
		{"Grim (2019).mkv", "Homework.pdf", false}, {"Grim (2019).mkv", "Grimm.pdf", false}, {"Movies/Grim (2019).mkv", "Movies/Beach.jpg", false},
	} {
		var unit []works.File
		for i, p := range []string{c.video, c.file} {
			kind, _ := teleplay.KindByName(p)
			names := strings.Split(p, "/")
			unit = append(unit, works.File{ID: int32(i + 1), Path: names[:len(names)-1], Name: path.Base(p), Kind: kind})
		}
		if got := works.Group(unit)[1]; (got.AgeOf == 1 || got.Of == 1) != c.takes {
			t.Errorf("%s beside %s: %+v", c.file, c.video, got)
		}
	}
}
