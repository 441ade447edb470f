package store

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// CheckAdding fails unless the user may add files to a folder.
func (d *DB) CheckAdding(ctx context.Context, user, folder int32) error {
	return d.Read(ctx, "check the right to add", func(t *Tx) error {
		_, err := t.TargetOwner(user, folder)
		return err
	})
}

// NameForSubtitle returns the name for a new subtitle file beside a video that the user sees. It gets a number if the name is
// taken, or if it would hide the subtitle of another version; see tracksOf.
func (d *DB) NameForSubtitle(ctx context.Context, user, video int32, tags, extension string) (string, error) {
	return Read(ctx, d, "name a subtitle", func(t *Tx) (string, error) {
		f, err := t.File(user, video)
		if err != nil {
			return "", err
		}
		var readsAs string // many attached films have a name such as "video.mp4"
		readErr := t.Row(`SELECT reads_as FROM files WHERE id = $1`, video).Scan(&readsAs)
		others, err := t.tracksOf([]int32{video})
		err = cmp.Or(readErr, err)
		for n, label := 2, tags; err == nil; n, label = n+1, tags+"."+strconv.Itoa(n) {
			name := title.WithoutExtension(cmp.Or(readsAs, f.Name)) + "." + label + extension
			if len(name) > MaxName {
				return "", teleplay.Fail(teleplay.ErrInvalid, "", "The name of the film is too long for a subtitle file. Give the film a shorter name.")
			}
			var taken []int32
			if taken, err = t.FilesNamed(FolderRef{f.User, f.Folder}, name); len(taken) == 0 &&
				!slices.ContainsFunc(others, func(c companion) bool { return c.role == teleplay.RoleSubtitle && strings.EqualFold(c.label, label) }) {
				return name, err
			}
		}
		return "", err
	})
}
