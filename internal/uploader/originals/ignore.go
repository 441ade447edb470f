package originals

import (
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/charset"
)

// ignoreFiles are the names of the files by which people keep things out of Jellyfin and Plex. An empty .ignore stands for
// its whole folder. Otherwise both have patterns as in Git.
var ignoreFiles = []string{".ignore", ".plexignore"}

// maxIgnoreFile is how many bytes of such a file are read.
const maxIgnoreFile = 256 << 10

// pattern is a line of an ignore file.
type pattern struct {
	depth       int      // how many names the path of the file's folder has
	names       []string // in lower case, each for path.Match; "**" stands for any number of names
	onlyFolders bool
	keeps       bool // true = it takes back what earlier patterns ignore
}

// ignoring has the patterns that apply to a path, and the names in the path from the root of the search.
type ignoring struct {
	patterns []pattern
	names    []string
}

// below returns the ignoring for an entry of the folder.
func (g ignoring) below(name string) ignoring {
	return ignoring{g.patterns, append(slices.Clip(g.names), strings.ToLower(name))}
}

// ignores reports whether the last pattern that matches the path ignores it.
func (g ignoring) ignores(isFolder bool) bool {
	for _, p := range slices.Backward(g.patterns) {
		if (isFolder || !p.onlyFolders) && matchNames(p.names, g.names[p.depth:]) {
			return !p.keeps
		}
	}
	return false
}

func matchNames(patterns, names []string) bool {
	matched := make([]bool, len(names)+1) // matched[n] = the patterns so far match the first n names
	matched[0] = true
	for _, p := range patterns {
		next := make([]bool, len(names)+1)
		for n := range next {
			if p == "**" {
				next[n] = matched[n] || (n > 0 && next[n-1])
			} else if n > 0 && matched[n-1] {
				next[n], _ = path.Match(p, names[n-1])
				next[n] = next[n] || p == names[n-1] // people write names with brackets as they are
			}
		}
		matched = next
	}
	return matched[len(names)]
}

// read adds the patterns of the ignore files among the entries of its folder. all reports whether the whole folder is ignored.
func (g ignoring) read(dir string, entries []fs.DirEntry) (_ ignoring, all bool, err error) {
	for _, name := range ignoreFiles {
		if !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == name && !e.IsDir() }) {
			continue
		}
		text, err := readText(filepath.Join(dir, name))
		if err != nil {
			return g, false, fmt.Errorf("the patterns in its file %s are unknown: %v", name, describe(err))
		}
		all = all || (name == ".ignore" && strings.TrimSpace(text) == "")
		g.patterns = slices.Concat(g.patterns, parsePatterns(text, len(g.names)))
	}
	return g, all, nil
}

func readText(path string) (string, error) {
	file, err := open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	if info, err := file.Stat(); err != nil || !isFile(info) {
		return "", err
	}
	data, err := io.ReadAll(io.LimitReader(file, maxIgnoreFile))
	if err != nil {
		return "", err
	}
	return charset.DecodeFile(data, charset.Hints{MaxBytes: maxIgnoreFile})
}

func parsePatterns(text string, depth int) (patterns []pattern) {
	for _, line := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == '\n' || r == '\r' }) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		p := pattern{depth: depth}
		line, p.keeps = strings.CutPrefix(line, "!")
		line, p.onlyFolders = strings.CutSuffix(line, "/")
		if !strings.Contains(line, "/") {
			line = "**/" + line
		}
		if strings.HasSuffix(line, "/**") {
			line += "/*" // what is in the folder, and not the folder itself
		}
		p.names = strings.Split(strings.TrimPrefix(strings.TrimPrefix(strings.ReplaceAll(line, "[!", "[^"), "./"), "/"), "/")
		patterns = append(patterns, p)
	}
	return patterns
}
