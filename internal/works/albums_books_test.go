package works

import "testing"

func TestBooksAreToldFromMusic(t *testing.T) {
	const three = "Tide/1.mp3; Tide/2.mp3; Tide/3.mp3"
	for _, c := range []struct {
		files, genre string
		minutes      float64
		book         bool
	}{
		{three, "Audiobook", 4, true},
		{three, "Audio Books", 4, true},
		{three, "Kinderhörspiel", 2, true},
		{three, "Фантастика, аудиокнига", 4, true},
		{three, "Livre audio", 4, true},
		{three, "オーディオブック", 4, true},
		{three, "Books & Spoken", 4, true},
		{three, "", 25, true},
		{three, "Fantasy", 25, true},
		{three, "Classical", 25, false},
		{three, "Children's Music", 3, false},
		{three, "", 4, false},
		{"Tide/Chapter 01.mp3; Tide/Chapter 02.mp3", "", 4, true},
		{"Tide/Chapter 01.mp3; Tide/Chapter 02.mp3", "Metal", 4, false},
		{"Hörbücher/North/Tide/CD1/1.mp3", "Blues", 4, true},
		{"Music/Audiobooks/Tide/1.mp3", "", 4, true},
		{"Books/Tide/1.mp3", "", 4, true},
		{"Music/Books/Tide/1.mp3", "", 4, false},
		{"Music and Audiobooks/Tide/1.mp3", "", 4, false},
		{"Tide.m4b", "Rock", 4, true},
		{"Road/Road.flac", "", 70, false},
		{"Tide/Tide.mp3", "", 600, true},
		{"Mixes/Night.mp3", "Techno", 600, false},
	} {
		files := musicFiles(c.files)
		for i := range files {
			files[i].Tags.Genre, files[i].Duration = c.genre, 60*c.minutes
		}
		for _, p := range Group(files) {
			if (p.Label == LabelBook) != c.book {
				t.Errorf("%+v: file %d has the label %q", c, p.File, p.Label)
			}
		}
	}
}

func TestBooksWithoutTagsOrFoldersStayApart(t *testing.T) {
	for _, files := range []string{
		"Tide - Part 1.m4b; Tide - Part 2.m4b; Road.m4b",
		"Tide 1.m4b; Tide 2.m4b; Song.mp3",
		"Audiobooks/Tide 01.mp3; Audiobooks/Tide 02.mp3; Audiobooks/Road.mp3",
	} {
		p := Group(musicFiles(files))
		if p[0].Work.Title != "Tide" || p[0].Work != p[1].Work || p[0].Work == p[2].Work {
			t.Errorf("%s: %+v", files, p)
		}
	}
}
