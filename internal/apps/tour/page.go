package tour

import (
	"bytes"
	"io/fs"
)

// Announce returns the files of the web app with a page that says that there is a tour. So no other page needs to ask.
func Announce(files fs.FS) fs.FS { return announcing{files} }

type announcing struct{ fs.FS }

// ReadFile implements fs.ReadFileFS, through which the API reads all files.
func (a announcing) ReadFile(name string) ([]byte, error) {
	content, err := fs.ReadFile(a.FS, name)
	if name == "index.html" {
		content = bytes.Replace(content, []byte("<html"), []byte("<html data-tour"), 1)
	}
	return content, err
}
