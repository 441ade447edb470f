package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// PresentLibrary is what the node's database has before a restore. People often try a new installation with a file before
// they think of their backups. A restore may replace such a library if it has the same channel, because it
// finds the posts of its files again.
type PresentLibrary struct {
	catalog.Checkup
	files  int
	owners map[int32]int64 // see catalog.Reader.Owners
}

// CountFiles completes the result of catalog.Check for the database of s.
func CountFiles(ctx context.Context, s *config.Settings, c catalog.Checkup) (PresentLibrary, error) {
	l := PresentLibrary{Checkup: c}
	if !c.HasFiles {
		return l, nil
	}
	reader, err := catalog.OpenReader(ctx, s.CatalogURL())
	if err != nil {
		return l, err
	}
	if l.files, err = reader.CountFiles(ctx); err == nil {
		l.owners, err = reader.Owners(ctx)
	}
	return l, errors.Join(err, reader.Close())
}

// ownersIn returns the owners of the library's posts in a channel.
func (l PresentLibrary) ownersIn(channel int64) map[int32]int64 {
	if channel != (posts.Storage{First: l.Channel, Later: l.LaterChannels}).Current() {
		return nil
	}
	return l.owners
}

// Warning says what a restore does to a library with files.
func (l PresentLibrary) Warning() string {
	return fmt.Sprintf(
		"This node has a library with files (%d), and the restore replaces it. These files stay, but lose the moves, new names, progress, shares and links that the backup lacks. "+
			"Channels that only this library has attached must be attached again. "+
			"A copy of the replaced library is kept in the data directory.", l.files)
}

// CheckRestoreTarget fails if teleplay restore cannot write to the database.
func CheckRestoreTarget(ctx context.Context, s *config.Settings) (PresentLibrary, error) {
	c, err := catalog.Check(ctx, s.CatalogURL())
	switch {
	case err != nil && s.UsesSQLite():
		err = fmt.Errorf("%w. If you do not need this database, move it and its files that end with -wal and -shm away, and run teleplay restore again", err)
	case err == nil && c.InUse:
		err = cli.Exit(1, "teleplay: a node uses the database "+c.Name+". Stop all nodes, wait ten seconds, and run teleplay restore again.")
	}
	if err != nil {
		return PresentLibrary{}, err
	}
	return CountFiles(ctx, s, c)
}

// askToReplace fails if the library has files, unless they are in the key's channel and the operator agrees.
func (r *RestoreSettings) askToReplace(ctx context.Context, l PresentLibrary) error {
	if !l.HasFiles {
		return nil
	}
	if l.Channel != r.Key.Channel {
		return cli.Exit(1,
			"teleplay: "+l.Name+
				" has a library with files in another channel. Restore with another DATA_DIR, and an empty database if DATABASE_URL is set.")
	}
	fmt.Fprintln(r.messages, l.Warning())
	if line, err := r.terminal.Prompt(ctx, "Replace it? (y/N)"); err != nil || !strings.HasPrefix(strings.ToLower(line), "y") {
		return cli.Exit(1, "\nteleplay: nothing was restored. To add only the channel's files to this library, run teleplay rebuild.")
	}
	return nil
}

// keepReplaced writes a backup file of the present library, if it has files.
func (r *Restore) keepReplaced(ctx context.Context) error {
	if !r.Replaced.HasFiles {
		return nil
	}
	s, now := &r.Settings.Settings, time.Now()
	dir, err := os.MkdirTemp(r.Dir, "")
	if err != nil {
		return err
	}
	library, err := catalog.OpenReader(ctx, s.CatalogURL())
	if err != nil {
		return err
	}
	key, opens := r.Settings.Key, "The same recovery key opens this file."
	if state, err := library.BackupState(ctx); err == nil && backup.IsFormerKey(state, key) { // the old key must not open the new one
		key, opens = backup.KeyOf(state), "The newer recovery key of that library opens this file."
	}
	path := filepath.Join(config.RealPath(s.DataDir), now.Format("replaced-20060102-150405.backup"))
	err = atomicfile.WriteWith(path, func(w io.Writer) error {
		return backup.Write(ctx, w, library, key, teleplay.CopyInfo{Made: now, Settings: s.ForBackup()}, dir)
	})
	if err = errors.Join(err, library.Close()); err != nil {
		return fmt.Errorf("nothing was restored, because the copy of the present library cannot be written: %w", err)
	}
	fmt.Fprintf(r.Program.Stdout, "The replaced library is kept in %s. %s\n", path, opens)
	return nil
}
