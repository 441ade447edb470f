// Package web puts the built web app into the program. The source code of the web app is TypeScript
// in the folder src. "npm run build" writes the built web app into the folder dist, which is not in
// git. A program that is built without this step, as by "go install", serves the archive dist.zip
// instead. That archive is in git, and "make web-archive" renews it.
package web

import (
	"archive/zip"
	"embed"
	"io/fs"
	"strings"
)

//go:embed all:dist
var dist embed.FS

//go:embed dist.zip
var archive string

// Files returns the files of the built web app: its HTML pages, and the folder assets with all
// other files of the app. The names in assets contain a hash of each file's content, so browsers
// may keep these files.
func Files() fs.FS {
	built, err := fs.Sub(dist, "dist")
	if err != nil {
		panic(err) // never happens, because fs.Sub fails only for an invalid path
	}
	return builtOrArchive(built)
}

// builtOrArchive returns built if it has a web app, and otherwise the files in the archive.
func builtOrArchive(built fs.FS) fs.FS {
	if _, err := fs.Stat(built, "index.html"); err == nil {
		return built
	}
	files, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	if err != nil {
		panic(err) // never happens, because a test reads the same archive
	}
	return files
}
