package admin

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type ImportCommand struct {
	URL string `arg:"" optional:"" help:"DATABASE_URL of the old TelePlay, or the path of its teleplay.db. The import only reads that database. Other users of this machine can see arguments, so do not pass a URL with a password here: set OLD_DATABASE_URL or OLD_DATABASE_URL_FILE, or type it when import asks."`
}

// checkChannel looks for the newest files of the old library in the storage channel, at most importSample files.
const importSample = 20

func (c *ImportCommand) Run(ctx context.Context, p *cli.Program) (err error) {
	s, _, problems := config.Read(p.Env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	log := cli.Log(p, &s)
	address, err := c.oldURL(ctx, p)
	if err != nil {
		return err
	}
	old, err := catalog.OpenOldLibrary(ctx, cli.PastedPath(address))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, old.Close()) }()
	unlock, err := config.LockDataDir(string(s.DataDir))
	if err != nil {
		return err
	}
	defer unlock()
	if err := checkChannel(ctx, &s, old, log); err != nil {
		return err
	}
	db, err := catalog.Open(ctx, catalog.Options{URL: s.CatalogURL(), Log: log})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := db.AdoptGeneration(ctx, s.KnownGeneration()); err != nil {
		return err
	}
	if err := db.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { return acceptBot(ctx, &s, log) }); err != nil {
		return err
	}
	report := cli.ProgressLines(p.Stderr, "processed %d of %d files")
	result, err := db.Import(ctx, old, time.Duration(s.LinkDays),
		func(line string) { fmt.Fprintln(p.Stderr, line) },
		func(done, all int) { report(int32(done), int32(all)) })
	printResult(p.Stdout, result, time.Duration(s.LinkDays))
	if err != nil {
		return fmt.Errorf("the import is not complete; run it again to continue: %w", err)
	}
	return nil
}

func printResult(w io.Writer, result catalog.ImportResult, linkLife time.Duration) {
	for _, row := range []struct {
		what string
		catalog.ImportCount
	}{{"users", result.Users}, {"folders", result.Folders}, {"files", result.Files}, {"progress", result.Progress}} {
		fmt.Fprintf(w, "%-9s %d added, %d already there, %d skipped\n", row.what, row.Added, row.Known, row.Skipped)
	}
	if result.Links > 0 {
		fmt.Fprintf(w, "%d public links stay valid for %d days\n", result.Links, linkLife/(24*time.Hour))
	}
}

// checkChannel returns an error if none of the newest files of the old library is in the storage
// channel of this node. The old library does not store the id of its channel, and in another
// channel the same message id belongs to another file.
func checkChannel(ctx context.Context, s *config.Settings, old *catalog.OldLibrary, log *slog.Logger) error {
	sample, err := old.NewestFiles(ctx, importSample)
	if err != nil || len(sample) == 0 {
		return err
	}
	tg, err := settings.OpenTelegram(s, log)
	if err != nil {
		return err
	}
	pool := telegram.NewPool(tg, s.BotTokens())
	defer cli.Background(ctx, pool.Run)()
	for _, f := range sample {
		m, _, err := pool.Describe(ctx, f.Message)
		switch {
		case err == nil && m.Size == f.Size:
			return nil
		case err != nil && !errors.Is(err, teleplay.ErrNotFound):
			return fmt.Errorf("cannot check whether the storage channel has the files of the old library; try again when Telegram responds: %w", err)
		}
	}
	return cli.Exit(1, fmt.Sprintf(
		"teleplay: the storage channel %d does not have the files of this library. Set TELEGRAM_STORAGE_CHANNEL_ID to the value that the old TelePlay used.",
		int64(s.Channel)))
}

func acceptBot(ctx context.Context, s *config.Settings, log *slog.Logger) error {
	o, err := settings.OpenTelegram(s, log)
	if err != nil {
		return err
	}
	return settings.CheckMainBot(ctx, o, s.BotToken)
}

// oldURL returns the URL or the path of the old TelePlay's database: from the command line, from
// the setting OLD_DATABASE_URL, or from standard input.
func (c *ImportCommand) oldURL(ctx context.Context, p *cli.Program) (string, error) {
	if c.URL != "" {
		return c.URL, nil
	}
	vars, problems := config.ReadEnvironment(p.Env, ".")
	if problems = append(problems, config.ReadSecretFile(vars, config.OldDatabaseSetting)...); len(problems) > 0 {
		return "", config.Problems(problems)
	}
	if url := vars[config.OldDatabaseSetting]; url != "" {
		return url, nil
	}
	fmt.Fprint(p.Stderr, "DATABASE_URL of the old TelePlay, or the path of its teleplay.db: ")
	typed := make(chan string, 1)
	go func() { // this goroutine ends when the user has typed a line, or with the process
		line, _ := bufio.NewReader(p.Stdin).ReadString('\n')
		typed <- strings.TrimSpace(line)
	}()
	select {
	case url := <-typed:
		if url == "" {
			return "", cli.Exit(2, "teleplay: import needs the URL or the path of the old TelePlay's database. See teleplay import --help.")
		}
		return url, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}
