package demo

import (
	"cmp"
	"context"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SampleFiles are the files of the demo's library, in the folders that media servers expect. Programs have drawn all
// pictures and computed all sounds. Colony has its index at the end, and Countdown is an MKV without artwork.
//
//go:embed sample
var SampleFiles embed.FS

// coverPictures are the thumbnails of the sample files, and the poster in the demo's channel. For a real file, the Telegram app that
// sends it makes the thumbnail.
//
//go:embed covers
var coverPictures embed.FS

// LargestFile is a synthetic file of 4 GiB minus 1 byte, to try the largest files. No player can
// play it, but it can be downloaded.
var LargestFile = File{Folder: "Other", Name: "Four Gigabytes (synthetic).bin", Message: map[string]any{
	"media": map[string]any{
		"kind": "document", "file_name": "Four Gigabytes (synthetic).bin", "mime_type": "application/octet-stream",
		"source": map[string]any{"seed": 7, "size": int64(4<<30) - 1},
	},
}}

// File is a file that the demo sends to the bot and then moves into a folder of the library.
type File struct {
	Folder  string // path of the folder in the library, with slashes; "" = the root folder
	Name    string
	Message map[string]any // message with the file, as the fake Telegram's control API expects it
}

// LibraryMarker is the name of a file in the demo's data directory. The demo writes it after it has
// filled the library. It contains the value of --library.
const LibraryMarker = "library.filled"

// fillLibrary sends the demo's files to the bot and moves them into folders of the library. If an
// earlier start was interrupted, it sends only the files that are still missing.
func (d *demo) fillLibrary(ctx context.Context, control ControlAPI, tg FakeReady, node string) error {
	marker, filled := filepath.Join(d.data, LibraryMarker), d.command.Library
	if b, err := os.ReadFile(marker); err == nil {
		if string(b) != filled {
			fmt.Fprintf(d.program.Stderr,
				"teleplay: the library in %s already has other files and stays as it is. To see %s, set --data to another directory.\n",
				d.data, cmp.Or(filled, "the built-in samples"))
		}
		return nil
	}
	files, err := d.filesToSend(ctx, control)
	if err != nil {
		return err
	}
	for _, other := range tg.Users[1:] { // a login makes the person known to the library, so that folders can be shared with them
		if err := (&Client{Control: control, Node: node, User: other.ID, Bot: tg.Bots[0].ID}).Login(ctx); err != nil {
			return err
		}
	}
	l := Client{Control: control, Node: node, User: tg.Users[0].ID, Bot: tg.Bots[0].ID}
	if err := l.Login(ctx); err != nil {
		return err
	}
	if err := l.ReadLibrary(ctx); err != nil {
		return err
	}
	for _, f := range files {
		if err := l.AddFile(ctx, f); errors.Is(err, errRefused) {
			fmt.Fprintf(d.program.Stderr, "teleplay: the demo could not add the file %q to its library: %v\n", f.Name, err)
		} else if err != nil {
			return err
		}
	}
	// The demo has no set-up, and nothing that could be lost.
	if err := l.API(ctx, http.MethodPatch, "/api/admin/checklist", map[string]any{"dismissed": true}, nil); err != nil {
		return err
	}
	if d.command.Library == "" {
		if err := l.addPlaylist(ctx, "Film night"); err != nil {
			return err
		}
	}
	return os.WriteFile(marker, []byte(filled), 0o600)
}

// filesToSend returns the media files, subtitles and NFO files in the directory --library, or the sample files if --library
// is not set.
func (d *demo) filesToSend(ctx context.Context, control ControlAPI) ([]File, error) {
	if d.command.Library == "" {
		list, err := embeddedMedia(ctx, control, SampleFiles, "sample")
		return append([]File{LargestFile}, list...), err // as the oldest file, it is not on Home
	}
	root, err := filepath.Abs(d.command.Library)
	if err != nil {
		return nil, err
	}
	list, err := FindMedia(os.DirFS(root), ".", d.program.Stderr, func(name string) (map[string]any, error) {
		return map[string]any{"path": filepath.Join(root, filepath.FromSlash(name))}, nil
	})
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return nil, cli.Exit(2, "teleplay: --library: there is no directory "+d.command.Library)
	}
	return list, err
}

// embeddedMedia uploads the files in and below a directory of the program to the fake Telegram, with their covers.
func embeddedMedia(ctx context.Context, control ControlAPI, files embed.FS, root string) ([]File, error) {
	list, err := FindMedia(files, root, io.Discard, func(name string) (map[string]any, error) { return uploadBlob(ctx, control, files, name) })
	if err != nil {
		return nil, err
	}
	for _, f := range list {
		media := f.Message["media"].(map[string]any)
		cover, err := uploadBlob(ctx, control, coverPictures, fmt.Sprintf("covers/%s.jpg", media["file_name"]))
		if err == nil {
			media["thumb"] = cover
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	return list, nil
}

// uploadBlob uploads a file that is embedded in the program to the fake Telegram. It returns the
// value with which a message refers to this file.
func uploadBlob(ctx context.Context, control ControlAPI, files embed.FS, name string) (map[string]any, error) {
	b, err := files.ReadFile(name)
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(b)
	blob := hex.EncodeToString(sum[:8])
	return map[string]any{"blob": blob}, control.putBlob(ctx, blob, b)
}

// FindMedia returns a message to the bot for each media file in root and its subdirectories. source
// returns the value with which the message refers to the file. For each media file that cannot be
// sent, FindMedia prints the name and the reason to log.
func FindMedia(files fs.FS, root string, log io.Writer, source func(name string) (map[string]any, error)) (list []File, err error) {
	err = fs.WalkDir(files, root, func(name string, e fs.DirEntry, err error) error {
		if err != nil {
			if name == root {
				return err
			}
			fmt.Fprintf(log, "teleplay: the demo leaves out %s, because this file or directory cannot be read\n", name)
			return nil
		}
		media, ok := MessageMedia(path.Base(name))
		if e.IsDir() || !ok {
			return nil
		}
		if why := whyNotSendable(files, name); why != "" {
			fmt.Fprintf(log, "teleplay: the demo leaves out the file %q: %s\n", name, why)
			return nil
		}
		if media["source"], err = source(name); err != nil {
			return err
		}
		folder := path.Dir(name)
		if folder == root {
			folder = ""
		}
		list = append(list, File{strings.TrimPrefix(folder, root+"/"), path.Base(name), map[string]any{"media": media}})
		return nil
	})
	return list, err
}

// whyNotSendable returns why a file cannot be sent to Telegram, or "" if it can.
func whyNotSendable(files fs.FS, name string) string {
	info, err := fs.Stat(files, name)
	switch {
	case err != nil:
		return "the file cannot be read"
	case !info.Mode().IsRegular():
		return "this is not a regular file"
	case info.Size() == 0:
		return "the file is empty, and Telegram does not store empty files"
	case info.Size() > teleplay.MaxFileSize:
		return "it is larger than 4 GB, Telegram's limit"
	case !utf8.ValidString(name) || strings.ContainsFunc(name, unicode.IsControl):
		return "the name of the file or its directory has control characters or is not UTF-8"
	}
	return ""
}

func MessageMedia(name string) (map[string]any, bool) {
	mime, kind := filetype.MediaType(name), "document" // the kind with which a Telegram app sends such a file
	switch {
	case filetype.IsSubtitle(name), strings.EqualFold(path.Ext(name), ".nfo"):
		mime = "application/octet-stream"
	case mime == "":
		return nil, false
	case mime == "video/mp4", mime == "video/x-m4v", mime == "video/quicktime":
		kind = "video"
	case filetype.Kind(name) == "audio":
		kind = "audio"
	}
	return map[string]any{"kind": kind, "file_name": name, "mime_type": mime}, true
}
