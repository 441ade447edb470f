package works_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/works"
)

// postedAt is fileAt for "path=ReadsAs".
func postedAt(id int, text string) works.File {
	path, readsAs, _ := strings.Cut(text, "=")
	f := fileAt(id, path)
	f.ReadsAs = readsAs
	return f
}

func TestPostsOfAChannel(t *testing.T) {
	names, want := parseCase(`
		hd_rip.mp4=Glassroad (2017) 1080p.mp4 => version Glassroad (2017) <1080p>
		video.mp4=Glassroad (2017) 720p.mp4 => version Glassroad (2017) <720p>
		video.mp4=Fargo S01E02.mp4 => episode Fargo S1E2
		Fargo (1996).mp4 => version Fargo (1996)
		a.jpg=Glassroad (2017) 720p-poster.jpg => artwork Glassroad (2017) <poster>
		b.jpg=Glassroad (2017)-poster.jpg => artwork Glassroad (2017) <poster>
		c.jpg=Fargo S01E02-poster.jpg => artwork Fargo <poster>
		d.jpg=Fargo S01E01-poster.jpg => artwork Fargo <poster>
		e.jpg=Fargo-poster.jpg => artwork Fargo <poster>
		f.jpg=Fargo (1996)-poster.jpg => artwork Fargo (1996) <poster>
		hd_rip.en.srt => subtitle Glassroad (2017) <English> of 1
		hd_rip.de.srt=Enjoy.srt => subtitle Glassroad (2017) <German> of 1
		hd_rip.nfo => nfo Glassroad (2017) of 1
		hd_rip-fanart.jpg => artwork Glassroad (2017) <backdrop> of 1
		Metel.2015.1080p.mkv=Snow (2015).mkv => version Snow (2015)
		Metel.2015.nfo => nfo Snow (2015) of 15
		video.srt => other
		notes.txt=Fargo (1996).nfo => other
		photo_2024-01-01.jpg => photo`)
	var files []works.File
	for i, name := range names {
		files = append(files, postedAt(i+1, "Cinema Club/"+name))
		files[i].Attached = true
	}
	for i, p := range works.Group(files) {
		if got := describePlace(p); got != want[i] {
			t.Errorf("%s: got %q, want %q", names[i], got, want[i])
		}
	}
}
