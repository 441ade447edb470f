package works_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func TestSoundFilesBelongToTheirVideo(t *testing.T) {
	const road, heat = "Wind Road/Wind Road - 01.mkv", "Heat (1995)/Heat (1995).mkv"
	for _, c := range []struct {
		video, sound, album string
		seconds             float64 // the video has 3000
		want                string
	}{
		{"Far Shore S01E01.mkv", "Far Shore S01E01.fr.ac3", "", 0, "sound fr"},
		{"Far Shore S01E01.mkv", "Far Shore S01E01.fr.mka", "", 0, "sound fr"},
		{"Far Shore S01E01 720p.mkv", "Far Shore S01E01.de.aac", "", 0, "sound de"},
		{"Far Shore S01E01.mkv", "Far Shore S01E02.fr.ac3", "", 0, "other"},
		{road, "Wind Road/RUS Sound/Wind Road - 01.mka", "", 0, "sound RUS"},
		{road, "Wind Road/RUS Sound/[Fox]/Wind Road - 01.mka", "", 0, "sound RUS.Fox"},
		{road, "Wind Road/Sound/Rus/Fox Dub/Wind Road - 01.rus.mp3", "", 0, "sound rus.Fox"},
		{road, "Wind Road/Озвучка/Wind Road - 01 [Fox].flac", "", 0, "sound [Fox]"},
		{road, "Wind Road/French/01.m4a", "", 2990, "sound French"},
		{road, "Wind Road/RUS Sound/Wind Road - 07.mka", "", 0, "other"},
		{road, "Wind Road/Fox/Wind Road - 01.mka", "", 0, "other"},
		{road, "Wind Road/Audio/01 Opening.mp3", "", 90, "song"},
		{road, "Wind Road/Original Sound Track/Wind Road - 01.flac", "", 0, "song"},
		{"Oak/Season 2/01.mkv", "Oak/Audio/Season 2/01.eac3", "", 0, "sound "},
		{"Oak/Season 2/01.mkv", "Oak/Season 2/Fox/01.mka", "", 0, "sound Fox"},
		{"Oak/Season 2/01.mkv", "Oak/Season 2/OST/01.mka", "", 0, "song"},
		{"Mine/French Bay/French Bay S01E01.mkv", "Mine/French Bay/Dubs/French Bay S01E01.dts", "", 0, "sound "},
		{"Movies/Heat (1995).mkv", "Movies/Audio/Heat (1995).it.dts", "", 0, "sound it"},
		{heat, "Heat (1995)/Heat (1995).mp3", "", 3001, "sound "},
		{heat, "Heat (1995)/Heat (1995).Fox.flac", "", 3001, "sound Fox"},
		{heat, "Heat (1995)/Heat (1995).de.m4a", "Heat", 3001, "sound de"},
		{heat, "Heat (1995)/German.ac3", "", 0, "sound German"},
		{heat, "Heat (1995)/Audio/Fox.ac3", "", 0, "sound Fox"},
		{heat, "Heat (1995)/Commentary/Heat (1995).mp3", "", 0, "sound Commentary"},
		{heat, "Heat (1995)/Heat (1995).mp3", "", 200, "song"},
		{heat, "Heat (1995)/Heat (1995).flac", "Heat", 3000, "song"},
		{heat, "Heat (1995)/Heat (1995) - Soundtrack.mka", "", 0, "song"},
		{heat, "Heat (1995)/Audio/01 Night.mp3", "", 0, "song"},
		{heat, "Heat (1995)/theme.mka", "", 0, "extra"},
		{"Movies/Cars.mkv", "Movies/Cars.2.de.ac3", "", 0, "other"},
		{"VID_20190714_102030.mp4", "VID_20190714_102030.en.m4a", "", 0, "sound en"},
		{"Music/Lark/Rain.mp4", "Music/Lark/Rain.mp3", "", 3000, "song"},
	} {
		video, sound := fileAt(1, c.video), fileAt(2, c.sound)
		video.Duration, sound.Duration, sound.Tags.Album = 3000, c.seconds, c.album
		p := groupLibrary([]works.File{video, sound, fileAt(3, "Wind Road/Wind Road - 02.mkv")})[2]
		got := string(p.Role)
		if p.Of == 1 {
			got += " " + p.Label
		}
		if got != c.want {
			t.Errorf("%s beside %s: got %q, want %q", c.sound, c.video, got, c.want)
		}
	}
}

func TestAlbumsInFoldersThatSaySoundStayApart(t *testing.T) {
	places := groupLibrary([]works.File{fileAt(1, "Mine/Audio/Rain/01 A.mp3"), fileAt(2, "Mine/Audio/Snow/01 B.mp3"), fileAt(3, "Mine/Sea Sounds/01 C.mp3")})
	if got := fmt.Sprint([]string{places[1].Work.Title, places[2].Work.Title, places[3].Work.Title}); got != "[Rain Snow Sea Sounds]" {
		t.Errorf("the albums are %s", got)
	}
}

func TestNotesNameTheMissingHalfOfVobSub(t *testing.T) {
	var files []works.ViewFile
	for _, name := range []string{"A.idx", "A.SUB", "B.idx", "C.sub"} {
		files = append(files, works.ViewFile{File: teleplay.File{Name: name, Size: 2 << 20}})
	}
	const want = "[“B.idx” is not used. Add “B.sub”, which has its pictures. “C.sub” is not used. Add “C.idx”, which has its times.]"
	if got := fmt.Sprint(works.SubtitleNotes(files)); got != want {
		t.Errorf("got %s", got)
	}
}
