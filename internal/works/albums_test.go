package works

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// musicFiles reads lines such as "Road/01.mp3|album|artist|album artist|track|disc|year".
func musicFiles(lines string) (files []File) {
	for i, line := range strings.Split(lines, ";") {
		field := append(strings.Split(strings.TrimSpace(line), "|"), make([]string, 6)...)
		number := func(i int) int { n, _ := strconv.Atoi(field[i]); return n }
		parts := strings.Split(field[0], "/")
		f := File{ID: int32(i + 1), Path: parts[:len(parts)-1], Name: parts[len(parts)-1], Kind: teleplay.Audio}
		f.Tags = teleplay.Tags{Album: field[1], Artist: field[2], AlbumArtist: field[3], Track: number(4), Disc: number(5), Year: number(6)}
		if strings.HasSuffix(f.Name, ".jpg") {
			f.Kind = teleplay.Image
		} else if !strings.HasSuffix(f.Name, ".mp3") && !strings.HasSuffix(f.Name, ".flac") && !strings.HasSuffix(f.Name, ".m4b") {
			f.Kind = teleplay.Document
		}
		files = append(files, f)
	}
	return files
}

// albumsOf describes the albums as "artist/title: the ids of the songs in their order, and of the pictures".
func albumsOf(files []File) string {
	units, names := map[string][]File{}, map[int32]string{}
	for _, f := range files {
		unit := strings.Join(f.Path[:OwnDepth(f.Path)], "/")
		units[unit], names[f.ID] = append(units[unit], f), f.Name
	}
	albums := map[string][]Place{}
	for _, unit := range units {
		for _, p := range Group(unit) {
			if key := fmt.Sprint(p.Work.Key, p.Work.Year); p.Work.Kind == teleplay.WorkAlbum {
				albums[key] = append(albums[key], p)
			}
		}
	}
	var lines []string
	for _, places := range albums {
		slices.SortFunc(places, func(a, b Place) int {
			return cmp.Or(-cmp.Compare(a.Role, b.Role), cmp.Compare(a.Order, b.Order), cmp.Compare(names[a.File], names[b.File]))
		})
		line := places[0].Work.Artist + "/" + places[0].Work.Title + ":"
		for _, p := range places {
			line += fmt.Sprint(" ", p.File, p.Label)
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return strings.Join(lines, "; ")
}

func TestAlbums(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct{ name, files, want string }{
		{"discs without an album artist", "Road/CD2/a.mp3|Road|N||1|2; Road/CD1/a.mp3|Road|N||1|1; Road/CD1/b.mp3|Road|N||2|1; Road/CD2/b.mp3|Road|N||2|2",
			"N/Road: 2 3 1 4"},
		{"the folder gives the disc",
			"Road/Disc 2/a.mp3|Road|N|N|1; Road/Disc 1/a.mp3|Road|N|N|1; Road/Disc 1/b.mp3|Road|N|N|2; Road/Disc 2/b.mp3|Road|N|N|2|1", "N/Road: 2 3 1 4"},
		{"the title gives the disc",
			"Road CD2/a.mp3|Road (Disc 2)|N||1; Road CD2/b.mp3|Road (Disc 2)|N||2; Road CD1/a.mp3|Road (Disc 1)|N||1; Road CD1/b.mp3|Road (Disc 1)|N||2",
			"N/Road: 3 4 1 2"},
		{"two years in two folders", "A/a.mp3|Live|N|N|1||1994; A/b.mp3|Live|N|N|2||1994; B/a.mp3|Live|N|N|1||2001; B/b.mp3|Live|N|N|2||2001",
			"N/Live: 1 2; N/Live: 3 4"},
		{"two years in one folder", "A/a.mp3|Live|N|N|1||1994; A/b.mp3|Live|N|N|2||1994; A/c.mp3|Live|N|N|1||2001; A/d.mp3|Live|N|N|2||2001",
			"N/Live: 1 2; N/Live: 3 4"},
		{"two formats in two folders", "MP3/a.mp3|Road|N|N|1; MP3/b.mp3|Road|N|N|2; FLAC/a.flac|Road|N|N|1; FLAC/b.flac|Road|N|N|2",
			"N/Road: 1 2; N/Road: 3 4"},
		{"two formats in the root folder", "a.mp3|Road|N|N|1; b.mp3|Road|N|N|2; a.flac|Road|N|N|1; b.flac|Road|N|N|2", "N/Road: 1 2; N/Road: 3 4"},
		{"one album in mixed formats", "A/a.mp3|Road|N||1; A/b.flac|Road|N||2", "N/Road: 1 2"},
		{"one title of two artists", "A/a.mp3|Greatest Hits|N||1; A/b.mp3|Greatest Hits|N||2; A/c.mp3|Greatest Hits|S||1; A/d.mp3|Greatest Hits|S||2",
			"N/Greatest Hits: 1 2; S/Greatest Hits: 3 4"},
		{"only one song has an album artist", "A/a.mp3|Road|Singer|N|1; A/b.mp3|Road|Singer||2", "N/Road: 1 2"},
		{"a guest", "A/a.mp3|Road|North||1; A/b.mp3|Road|North feat. South||2; A/c.mp3|Road|South & North||3", "North/Road: 1 2 3"},
		{"a guest in the root folder", "a.mp3|Road|North||1; b.mp3|Road|North feat. South||2; c.mp3|Road|North||3; d.mp3|Road|West||1",
			"North/Road: 1 2 3; West/Road: 4"},
		{"no tags", "Bedtime/10.mp3; Bedtime/2.mp3; Bedtime/Outro.mp3; x.mp3; y.mp3||Ann", "/: 4; /Bedtime: 2 1 3; Ann/: 5"},
		{"one song without tags", "A/01.mp3|Road|N||1; A/02.mp3; A/03.mp3|Road|N||3", "N/Road: 1 2 3"},
		{"one song with tags", "Mix/a.mp3|Road|N||1; Mix/b.mp3; Mix/c.mp3", "/Mix: 2 3; N/Road: 1"},
		{"track numbers win over names", "A/Morning.mp3|Day|N||1; A/Evening.mp3|Day|N||2; A/Night.mp3|Day|N||3", "N/Day: 1 2 3"},
		{"a sampler", "A/a.mp3|Hits|N||1||1980; A/b.mp3|Hits|S||2||1990; A/c.mp3|Hits|W||3||1985", "Various artists/Hits: 1 2 3"},
		{"a sampler of two discs without their numbers", "A/a.mp3|Hits|N||1; A/b.mp3|Hits|S||2; A/c.mp3|Hits|W||1; A/d.mp3|Hits|E||2",
			"Various artists/Hits: 1 2 3 4"},
		{"parts whose numbers begin again",
			"A/T - Teil 9 - 01.mp3|T|N||1; A/T - Teil 9 - 02.mp3|T|N||2; A/T - Teil 10 - 01.mp3|T|N||1; A/T - Teil 10 - 02.mp3|T|N||2",
			"N/T: 1 2 3 4"},
		{"discs that are all tagged as the first",
			"A/1-01 S.mp3|T|N||1|1; A/1-02 S.mp3|T|N||2|1; A/2-01 S.mp3|T|N||1|1; A/2-02 S.mp3|T|N||2|1", "N/T: 1 2 3 4"},
		{"a copy of one song", "A/b.mp3|T|N||1; A/c.mp3|T|N||2; A/d.mp3|T|N||3; A/e.mp3|T|N||2", "N/T: 1 2 4 3"},
		{"any medium",
			"A/12 Vinyl 01/a.mp3|T|N||1|1; A/12 Vinyl 01/b.mp3|T|N||2|1; A/12 Vinyl 02/a.mp3|T|N||1|2; A/12 Vinyl 02/b.mp3|T|N||2|2", "N/T: 1 2 3 4"},
		{"digital media", "A/Digital Media 01/a.mp3|T|N||1|1; A/Digital Media 01/b.mp3|T|N||2|1; " +
			"A/Digital Media 02/a.mp3|T|N||1|2; A/Digital Media 02/b.mp3|T|N||2|2", "N/T: 1 2 3 4"},
		{"copies on two media", "A/Vinyl 01/a.mp3|T|N||1|1; A/Vinyl 01/b.mp3|T|N||2|1; A/Digital Media 01/a.mp3|T|N||1|1; A/Digital Media 01/b.mp3|T|N||2|1",
			"N/T: 1 2; N/T: 3 4"},
		{"numbered copies", "Rip 1/a.mp3|T|N||1|1; Rip 1/b.mp3|T|N||1|2; Rip 2/a.mp3|T|N||1|1; Rip 2/b.mp3|T|N||1|2", "N/T: 1 2; N/T: 3 4"},
		{"a book in parts", "Books/L/Part 1/a.mp3|L|N||1; Books/L/Part 1/b.mp3|L|N||2; Books/L/Part 2/a.mp3|L|N||1; Books/L/Part 2/b.mp3|L|N||2",
			"N/L: 1book 2book 3book 4book"},
		{"a sampler in the folders of its artists",
			"N/Hits/a.mp3|Hits|N|VA|1||1980; N/Hits/c.mp3|Hits|N|VA|3||1980; S/Hits/b.mp3|Hits|S|Various Artists|2||1990", "Various artists/Hits: 1 3 2"},
		{"single songs of an album", "a.mp3|Duets|Bo feat. Cy|Bo|1; Party/b.mp3|Duets|Bo|Bo|2", "Bo/Duets: 1 2"},
		{"a sampler in the root folder", "a.mp3|Hits|N||1||1980; b.mp3|Hits|S||2||1990; c.mp3|Hits|W||3||1985", "Various artists/Hits: 1 2 3"},
		{"a sampler whose artists are album artists", "A/a.mp3|Hits|N|N|1; A/b.mp3|Hits|S|S|2; A/c.mp3|Hits|W|W|3", "Various artists/Hits: 1 2 3"},
		{"a sampler in two folders",
			"Hits CD1/a.mp3|Hits|N||1||1980; Hits CD1/b.mp3|Hits|S||2||1990; Hits CD2/a.mp3|Hits|W||1||1985; Hits CD2/b.mp3|Hits|E||2||1970",
			"Various artists/Hits: 1 2 3 4"},
		{"greatest hits that are marked as samplers", "N/a.mp3|Best|N|VA|1; N/b.mp3|Best|N|VA|2; S/a.mp3|Best|S|VA|1; S/b.mp3|Best|S|VA|2",
			"N/Best: 1 2; S/Best: 3 4"},
		{"a guest as album artist", "A/a.mp3|Road|N|N feat. S|1; A/b.mp3|Road|N|N|5", "N/Road: 1 2"},
		{"a disc inside the title", "A/a.mp3|Road [Disc 2] (Live)|N||1; A/b.mp3|Road [Disc 1] (Live)|N||1", "N/Road (Live): 2 1"},
		{"disco", "a.mp3|Disco 2|N||1; b.mp3|Italo Disco 84|N||1; c.mp3|Mar (Disco 2)|N||1; d.mp3|Mar (Disco 1)|N||1",
			"N/Disco 2: 1; N/Italo Disco 84: 2; N/Mar: 4 3"},
		{"the name gives the disc", "A/2-01 a.mp3; A/1-02 b.mp3; A/1-01 c.mp3; A/2-02 d.mp3", "/A: 3 2 1 4"},
		{"cue sheets and logs", "A/a.flac|Road|N; A/Road.cue; A/Road.log; A/Road.m3u; A/group.nfo; A/album.nfo", "N/Road: 1 6"},
		{"covers of rippers", "A/a.mp3|Road|N; A/N - Road.jpg; B/b.mp3|Sea|N; B/00-n-sea-2001.jpg; C/c.mp3|Sky|N; C/AlbumArt_{0A1B}_Large.jpg",
			"N/Road: 1 2poster; N/Sea: 3 4poster; N/Sky: 5 6poster"},
		{"scans and photos in subfolders", "Trip/memo.mp3; Trip/Scans/1.jpg; Trip/Other/IMG_0012.jpg", "/Trip: 1 2other"},
		{"pictures", "A/a.mp3|Road|N; A/Cover.jpg; A/back.jpg; A/IMG_0012.jpg; A/fanart.jpg", "N/Road: 1 2poster 3other 5backdrop"},
		{"other names of covers", "A/a.mp3|Road|N; A/folder.jpg; B/b.mp3|Sea|N; B/N - Sea - Front.jpg; C/CD1/c.mp3|Sky|N; C/front.jpg",
			"N/Road: 1 2poster; N/Sea: 3 4poster; N/Sky: 5 6poster"},
		{"a cover beside two albums", "A/a.mp3|Road|N; A/b.mp3|Sea|N; A/cover.jpg; A/Sea.jpg", "N/Road: 1 3other; N/Sea: 2 4poster"},
	} {
		files := musicFiles(c.files)
		for range 10 {
			if got := albumsOf(files); got != c.want {
				t.Errorf("%s: the albums are %q, want %q", c.name, got, c.want)
				break
			}
			random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
		}
	}
}

func TestAlbumsWithoutTags(t *testing.T) {
	for folder, want := range map[string]string{
		"North/Road (2001)": "North/Road/2001", "Music/North/Road": "North/Road/0",
		"North/2001 - Road": "North/Road/2001", "North/[2001] Road [FLAC]": "North/Road/2001",
		"North - Road (2001)": "North/Road/2001", "Music/North - 2001 - Road": "North/Road/2001",
		"North/North - Road (2001)/CD1": "North/Road/2001", "Music/North - Road": "North/Road/0",
		"North/Road - Live (2001)": "North/Road - Live/2001", "Music/Road (2001)": "/Road/2001",
		"Private/Bedtime": "/Bedtime/0", "Holiday - Day 1": "/Holiday - Day 1/0",
		"Music/North/1999": "North/1999/0", "(2001)": "/(2001)/2001",
	} {
		n := Group(musicFiles(folder + "/01 - Tide.mp3"))[0].Work
		if got := fmt.Sprintf("%s/%s/%d", n.Artist, n.Title, n.Year); got != want {
			t.Errorf("%s is the album %s, want %s", folder, got, want)
		}
	}
}

func TestPlayedSongsStayWithTheirPosts(t *testing.T) {
	for _, c := range []struct{ name, files, want string }{
		{"nothing is played", "C/01 a.mp3; C/02 b.mp3; C/01 c.mp3; C/02 d.mp3", "/C: 1 2 3 4"},
		{"one song", "C/01 a.mp3|Road|N|N|1|1|2001; C/02 b.mp3; C/01 c.mp3; C/02 d.mp3", "/C: 3 4; N/Road: 1 2"},
		{"one of each album", "C/01 a.mp3|Road|N||1; C/02 b.mp3; C/01 c.mp3; C/02 d.mp3|Sea|S||2", "N/Road: 1 2; S/Sea: 3 4"},
		{"two copies", "C/01 a.mp3|Road|N||1; C/02 b.mp3; C/01 a.flac|Road|N||1; C/02 b.flac", "N/Road: 1 2; N/Road: 3 4"},
		{"a playlist", "C/01 a.mp3|Road|N||7; C/02 b.mp3|Sea|S||2; C/03 c.mp3", "Various artists/C: 1 2 3"},
		{"no numbers", "C/z.mp3|Road|N||1; C/y.mp3|Road|N||2; C/x.mp3; C/w.mp3; C/v.mp3", "N/C: 1 2 3 4 5"},
		{"no numbers, played to the next album", "C/z.mp3|Road|N||1; C/y.mp3|Road|N||2; C/x.mp3|Sea|S||1; C/w.mp3", "N/Road: 1 2; S/C: 3 4"},
		{"whole books", "C/z.m4b|Road|N; C/y.m4b|Sea|S", "N/Road: 1book; S/Sea: 2book"},
	} {
		files := musicFiles(c.files)
		for i := range files {
			files[i].Message = files[i].ID
		}
		slices.Reverse(files)
		if got := albumsOf(files); got != c.want {
			t.Errorf("%s: the albums are %q, want %q", c.name, got, c.want)
		}
	}
}
