package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type BackupCommand struct {
	File string `arg:"" help:"The file to write; - = standard output. An existing backup is replaced only by a complete one."`
}

func (c *BackupCommand) Run(ctx context.Context, p *cli.Program) error {
	path := cli.PastedPath(c.File)
	if err := checkBackupTarget(path); err != nil {
		return err
	}
	return withCatalogReader(ctx, p, func(s *config.Settings, library *catalog.Reader, key backup.Key) error {
		dir, err := backup.TempDir(string(s.DataDir))
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		write := func(w io.Writer) error {
			return backup.Write(ctx, w, library, key, teleplay.CopyInfo{Made: time.Now(), Settings: s.ForBackup()}, dir)
		}
		if path == "-" {
			return write(p.Stdout)
		}
		if err := atomicfile.WriteWith(path, write); err != nil {
			return fmt.Errorf("write the backup %s: %w", path, err)
		}
		fmt.Fprintf(p.Stdout, "The backup is in %s. To restore it, you need the key that teleplay recovery-key prints.\n", path)
		return nil
	})
}

// checkBackupTarget fails if there is something at path that a backup must not replace, such as the database itself.
func checkBackupTarget(path string) error {
	info, err := os.Stat(path)
	if path == "-" || err != nil || (info.Mode().IsRegular() && (info.Size() == 0 || backup.IsFile(path))) {
		return nil
	}
	return cli.Exit(2, fmt.Sprintf("teleplay: %s exists and is no backup. Name a new file, such as teleplay.backup.", path))
}

// withCatalogReader calls f with the settings, the catalog and the recovery key of this node, which may be running.
func withCatalogReader(ctx context.Context, p *cli.Program, f func(*config.Settings, *catalog.Reader, backup.Key) error) error {
	s, _, problems := config.Read(p.Env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	if s.IsFormerLeader() {
		return cli.Exit(2, "teleplay: this node has joined another leader, so its own database is outdated. Run the command on the node that leads.")
	}
	library, err := catalog.OpenReader(ctx, s.CatalogURL())
	if err != nil {
		return err
	}
	state, err := library.BackupState(ctx)
	if err == nil {
		err = f(&s, library, backup.KeyOf(state))
	}
	return errors.Join(err, library.Close())
}
