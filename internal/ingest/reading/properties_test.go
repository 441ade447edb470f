package reading_test

import (
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func bold(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z':
			return '𝗮' + r - 'a'
		case r >= '0' && r <= '9':
			return '𝟬' + r - '0'
		}
		return r
	}, text)
}

// No mixture of tags, styles and adverts changes which film a post has.
func TestDecorationsChangeNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	for range 300 {
		title := pick("Meadow", "The Last Summer", "Orbit 2049", "Iron Orchard 2", "Белая река", "Johnny Spanish", "Follow the River", "War Story", "Cash")
		year := 1950 + random.IntN(75)
		heading := fmt.Sprintf(pick("%s (%d)", "🎬 %s [%d] 720p", `Title: %s\nYear: %d`, "%s | %d | Drama", `🍿 Movie ➤ %s\n📅 %d`), title, year)
		heading = strings.ReplaceAll(heading, `\n`, "\n")
		caption := pick("", "🔥 Join @CineBay\n", "#new #drama\n\n", "━━━━\n", "💰 Earn daily t.me/x\n") + pick(heading, bold(heading)) +
			pick("", "\nNext: Rust (2015)", "\nPlot: It is 1944.", "\n\nPowered by @Cine_Bay", "\n⭐ 7.1")
		release := fmt.Sprintf("%s%s_%d_720p.mkv", pick("", "@CineBay_", "[CB]_", "www.FilmHub.example-"), strings.ReplaceAll(title, " ", "_"), year)
		name, want := pick("(nameless)", "4471.mp4", "video_2024-03-02.mp4", release), fmt.Sprintf("%s, %d", title, year)
		s := scene{folders: []string{pick("Films", "Ann's shelf", "")}}
		if random.IntN(2) == 0 {
			s.add(name + " + " + caption + " → " + want)
		} else {
			s.add("(photo) + " + caption + " → poster of " + want)
			s.add(name + " → " + want)
		}
		s.check(t)
	}
}

func FuzzReadPost(f *testing.F) {
	for _, s := range readScenes(f, "testdata/kinds.txt") {
		if last := s.posts[len(s.posts)-1]; last.Media != nil {
			f.Add(last.Media.FileName, last.Text, s.posts[0].Text, s.folders[0])
		}
	}
	f.Fuzz(checkGivesFileNames)
}

func checkGivesFileNames(t *testing.T, name, caption, before, folder string) {
	defer func() {
		if p := recover(); p != nil {
			t.Errorf("%q with the caption %q, after %q in %q: %v\n%s", name, caption, before, folder, p, debug.Stack())
		}
	}()
	posts := []teleplay.Update{
		{Message: 1, Text: before, Media: &teleplay.Media{Kind: teleplay.MediaPhoto}},
		{Message: 2, Text: caption, Media: &teleplay.Media{Kind: teleplay.MediaVideo, FileName: name}},
		{Message: 3, Media: &teleplay.Media{Kind: teleplay.MediaDocument, FileName: name + ".srt"}},
	}
	for _, u := range posts {
		if got := ingest.ReadPost(u, posts, folder); len(got) > 255 || !utf8.ValidString(got) || strings.ContainsAny(got, "/\\\n\x00") {
			t.Errorf("post %d reads as %q, which is no file name", u.Message, got)
		}
	}
}

func TestWordBeforeAColonNeedsNoValue(t *testing.T) {
	const film = "Low Tide (2019)\nGenre: Drama"
	read := func(caption string) string {
		return ingest.ReadPost(teleplay.Update{Text: caption, Media: &teleplay.Media{Kind: teleplay.MediaVideo, FileName: "1.mp4"}}, nil, "Films")
	}
	for _, line := range []string{"By: @Tinvale", "by :", "on:", "The ："} {
		for _, caption := range []string{line + "\n" + film, film + "\n" + line} {
			if got := read(caption); got != "Low Tide (2019).mp4" {
				t.Errorf("the caption %q reads as %q", caption, got)
			}
		}
	}
	for _, s := range readScenes(t, "testdata/kinds.txt") {
		for word := range strings.FieldsSeq(strings.Join(s.lines, " ")) {
			checkGivesFileNames(t, "1.mp4", word+":", "", "Films")
		}
	}
}

// Scraps of real posts reach more rules than the random bytes of a short fuzz run.
func TestMixedScrapsGiveFileNames(t *testing.T) {
	var lines []string
	for _, s := range readScenes(t, "testdata/*.txt") {
		lines = append(lines, s.lines...)
	}
	random, rounds := rand.New(rand.NewPCG(5, 6)), 300
	if needs.LongVariant() {
		rounds = 100_000
	}
	mix := func() (text string) {
		for range random.IntN(6) {
			line := []rune(lines[random.IntN(len(lines))])
			line = line[random.IntN(2)*random.IntN(len(line)):]
			text += string(line[:min(len(line), random.IntN(16))])
		}
		return strings.ReplaceAll(text, `\n`, "\n")
	}
	for range rounds {
		checkGivesFileNames(t, mix(), mix(), mix(), mix())
	}
}

func BenchmarkReadPost(b *testing.B) {
	var posts []teleplay.Update
	for _, s := range readScenes(b, "testdata/*.txt") {
		for _, u := range s.posts {
			u.Message = int32(len(posts) + 1)
			posts = append(posts, u)
		}
	}
	for i := 0; b.Loop(); i++ {
		ingest.ReadPost(posts[i%len(posts)], posts, "Films")
	}
}

// A post that needs no other one reads the same between any others.
func TestNeighboursChangeNothing(t *testing.T) {
	var posts []teleplay.Update
	for _, s := range readScenes(t, "testdata/*.txt") {
		if len(s.posts) == 1 {
			posts = append(posts, s.posts[0])
		}
	}
	rand.New(rand.NewPCG(3, 4)).Shuffle(len(posts), func(i, k int) { posts[i], posts[k] = posts[k], posts[i] })
	for i := range posts {
		posts[i].Message = int32(i + 1)
	}
	for _, u := range posts {
		if alone, among := ingest.ReadPost(u, nil, "Films"), ingest.ReadPost(u, posts, "Films"); alone != among {
			t.Errorf("%s with the caption %q reads as %q alone, but as %q between other posts", u.Media.FileName, u.Text, alone, among)
		}
	}
}
