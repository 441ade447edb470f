package reading_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// scene is one line of a file in testdata, with the indented lines below it. examples.txt explains the form.
type scene struct {
	folders      []string
	posts        []teleplay.Update
	lines, wants []string
}

func readScenes(t testing.TB, pattern string) (scenes []*scene) {
	paths, _ := filepath.Glob(pattern)
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if line[0] == '#' || line == "\n" {
				continue
			}
			if line[0] != ' ' {
				scenes = append(scenes, &scene{folders: []string{"Films", "CineBay 🎬", ""}})
			}
			scenes[len(scenes)-1].add(strings.TrimSpace(line))
		}
	}
	if len(scenes) == 0 {
		t.Fatal("no posts in", pattern)
	}
	return scenes
}

func (s *scene) add(line string) {
	if folder, ok := strings.CutPrefix(line, "folder:"); ok {
		s.folders = []string{strings.TrimSpace(folder)}
		return
	}
	post, want, _ := strings.Cut(line, " → ")
	name, text, _ := strings.Cut(post, " + ")
	name, options, _ := strings.Cut(name, " <")
	u := teleplay.Update{Message: int32(len(s.posts) + 1), Text: strings.ReplaceAll(text, `\n`, "\n"), Date: time.Unix(1_700_000_000, 0)}
	switch name {
	case "(text)", "(sticker)":
	case "(photo)":
		u.Media = &teleplay.Media{Kind: teleplay.MediaPhoto, Width: 800, Height: 1200}
	case "(nameless)":
		u.Media = &teleplay.Media{Kind: teleplay.MediaVideo}
	default:
		u.Media = &teleplay.Media{Kind: teleplay.MediaDocument, FileName: name}
	}
	for option := range strings.FieldsSeq(strings.TrimSuffix(options, ">")) {
		switch option {
		case "album":
			u.Album = 1
		case "later":
			u.Date = u.Date.AddDate(0, 0, 7)
		case "reply":
			u.ReplyTo = 1
		case "4:3":
			u.Media.Width = 900
		default:
			u.Media.Duration, _ = strconv.ParseFloat(option, 64)
		}
	}
	s.posts, s.lines, s.wants = append(s.posts, u), append(s.lines, post), append(s.wants, want)
}

// group returns the files of the posts in one folder, and their places. A file's id is the index of its post plus 1.
func group(posts []teleplay.Update, folder string) (files []works.File, places []works.Place) {
	for i, u := range posts {
		if u.Media == nil {
			continue
		}
		f := ingest.UploadAmong(u, teleplay.Stored{}, posts).File
		file := works.File{ID: int32(i + 1), Name: f.Name, Kind: f.Kind, Duration: f.Duration, ReadsAs: ingest.ReadPost(u, posts, folder)}
		if folder != "" {
			file.Path, file.Attached = []string{folder}, true
		}
		files = append(files, file)
	}
	return files, works.Group(files)
}

func describe(p works.Place) string {
	text := p.Work.Title
	if p.Work.Year > 0 {
		text += fmt.Sprintf(", %d", p.Work.Year)
	}
	switch {
	case p.Work.Kind == "" || p.Role == teleplay.RoleExtra:
		return "other"
	case p.Role == teleplay.RoleArtwork:
		return p.Label + " of " + text
	case p.Season > 0:
		text += fmt.Sprintf(" S%dE%d", p.Season, p.Episode)
	case p.Episode > 0:
		text += fmt.Sprintf(" E%d", p.Episode)
	case p.Part > 0:
		text += fmt.Sprintf(" part %d", p.Part)
	}
	if !works.IsMain(p.Role) {
		return fmt.Sprintf("%s of %s", p.Role, text)
	}
	return text
}

// check returns how many files the scene has, and how many of them are wrong in any folder.
func (s *scene) check(t *testing.T) (all, wrong int) {
	failed := map[int32]bool{}
	for _, folder := range s.folders {
		files, places := group(s.posts, folder)
		all = len(files)
		for i, p := range places {
			got, want := describe(p), s.wants[p.File-1]
			if strings.HasSuffix(want, "]") {
				got += " [" + p.Label + "]"
			}
			if got != want && !failed[p.File] {
				failed[p.File] = true
				t.Errorf("in %q, %s\nreads as %q and is %q, want %q", folder, s.lines[p.File-1], files[i].ReadsAs, got, want)
			}
		}
	}
	return all, len(failed)
}

func TestCorpus(t *testing.T) {
	paths, _ := filepath.Glob("testdata/*.txt")
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			all, right := 0, 0
			for _, s := range readScenes(t, path) {
				files, wrong := s.check(t)
				all, right = all+files, right+files-wrong
			}
			t.Logf("%d of %d files are right", right, all)
		})
	}
}

// A post must not take the title of a neighbour that is about something else.
func TestExamplesInOneChannel(t *testing.T) {
	whole := scene{folders: []string{"Films", "CineBay 🎬", ""}}
	for _, s := range readScenes(t, "testdata/examples.txt") {
		want := strings.Replace(s.wants[0], "Courier E", "Courier S1E", 1) // another post shows that the series has seasons
		whole.add(s.lines[0] + " → " + want)
	}
	whole.check(t)
}
