package web

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// TestArchiveIsCurrent checks that dist.zip was built from today's sources of the web app. Their
// hash is the comment of the archive. With TELEPLAY_GEN=1, the test first writes the archive from
// the folder dist.
func TestArchiveIsCurrent(t *testing.T) {
	want := hashSources(t, os.DirFS("."), os.DirFS("../internal/texts/languages"))
	if os.Getenv("TELEPLAY_GEN") != "" {
		if err := os.WriteFile("dist.zip", pack(t, os.DirFS("dist"), want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	stored, err := zip.OpenReader("dist.zip")
	if err != nil {
		t.Fatalf("web/dist.zip cannot be read: %v: run make web-archive", err)
	}
	defer stored.Close()
	if stored.Comment != want {
		t.Error(`web/dist.zip is stale, so "go install" would give an older web app: run make web-archive and commit the file`)
	}
}

func TestHashCoversOnlySources(t *testing.T) {
	none := hashSources(t, fstest.MapFS{}, fstest.MapFS{})
	for name, source := range map[string]bool{
		"index.html": true, "setup.html": true, "package-lock.json": true, "vite.config.ts": true,
		"src/app/main.tsx": true, "src/components/ui/mark.svg": true, "public/robots.txt": true,
		"src/lib/http.test.ts": false, "src/testing/server.ts": false, "src/.DS_Store": false, "e2e/login.spec.ts": false,
		"playwright.config.ts": false, "dist/index.html": false, "node_modules/react/package.json": false, "dist.zip": false,
		"scripts/languages.ts": true, "scripts/check-size.mjs": false, "languages/ru.po": true, "languages/languages.go": false,
		"languages/template.pot": true,
	} {
		hashWith := func(content string) string {
			if file, ok := strings.CutPrefix(name, "languages/"); ok {
				return hashSources(t, fstest.MapFS{}, fstest.MapFS{file: {Data: []byte(content)}})
			}
			return hashSources(t, fstest.MapFS{name: {Data: []byte(content)}}, fstest.MapFS{})
		}
		one, two := hashWith("one"), hashWith("two")
		if (one != none) != source || (one != two) != source {
			t.Errorf("%s: the file changes the hash: %t, its content does: %t, want %t", name, one != none, one != two, source)
		}
	}
}

func TestArchiveIsServedOnlyWithoutBuild(t *testing.T) {
	if b, _ := fs.ReadFile(builtOrArchive(fstest.MapFS{"index.html": {Data: []byte("built")}}), "index.html"); string(b) != "built" {
		t.Errorf("index.html is %q, want the built one", b)
	}
	files := builtOrArchive(fstest.MapFS{".gitkeep": {}})
	page, err := fs.ReadFile(files, "index.html")
	assets := regexp.MustCompile(`assets/[^"]+`).FindAllString(string(page), -1)
	if err != nil || len(assets) == 0 {
		t.Fatalf("index.html from the archive names no assets: %q, error %v", page, err)
	}
	for _, name := range assets {
		if _, err := fs.ReadFile(files, name); err != nil {
			t.Errorf("index.html needs a file that the archive lacks: %v", err)
		}
	}
}

// hashSources returns a hash of the names and contents of all files from which the web app is
// built. Tests are no sources.
func hashSources(t *testing.T, web, languages fs.FS) string {
	top := []string{"src", "public", "scripts", "package.json", "package-lock.json", "tsconfig.json", "vite.config.ts"}
	hash := sha256.New()
	add := func(name string, content []byte) { fmt.Fprintf(hash, "%x %s\n", sha256.Sum256(content), name) }
	eachFile(t, web, func(name string) bool {
		if path.Dir(name) == "." {
			return slices.Contains(top, name) || path.Ext(name) == ".html"
		}
		if path.Dir(name) == "scripts" {
			return path.Ext(name) == ".ts" // Vite's plugins; the other scripts take no part in the build
		}
		return name != "src/testing" && !strings.Contains(path.Base(name), ".test.")
	}, add)
	eachFile(t, languages, func(name string) bool { return path.Ext(name) == ".po" || name == "template.pot" }, add)
	return fmt.Sprintf("sources sha256:%x", hash.Sum(nil))
}

// pack returns a zip archive of the files. It has no times and no owners, so the same files give
// the same bytes. It is not compressed, so that git can store a new version as a small difference.
func pack(t *testing.T, files fs.FS, comment string) []byte {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	_, err := fs.Stat(files, "index.html")
	check(err)
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	check(w.SetComment(comment))
	eachFile(t, files, func(string) bool { return true }, func(name string, content []byte) {
		f, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		check(err)
		_, err = f.Write(content)
		check(err)
	})
	check(w.Close())
	return b.Bytes()
}

// eachFile calls visit for each file, in the order of the names. It leaves out files and folders
// that are hidden or not wanted.
func eachFile(t *testing.T, files fs.FS, wanted func(name string) bool, visit func(name string, content []byte)) {
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		skip := strings.HasPrefix(entry.Name(), ".") || !wanted(name)
		if skip && entry.IsDir() {
			return fs.SkipDir
		}
		if skip || entry.IsDir() {
			return nil
		}
		content, err := fs.ReadFile(files, name)
		visit(name, content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
