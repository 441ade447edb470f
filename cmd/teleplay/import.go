package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/telegram"
)

type importCommand struct {
	URL string `arg:"" optional:"" help:"DATABASE_URL of the old TelePlay, or the path of its teleplay.db. The import only reads that database. Other users of this machine can see arguments, so do not pass a URL with a password here: set OLD_DATABASE_URL or OLD_DATABASE_URL_FILE, or type it when import asks."`
}

const (
	// checkChannel looks for the newest files of the old library in the storage channel, at most
	// importSample files.
	importSample     = 20
	progressInterval = 2 * time.Second // shortest time between two lines about the progress of a command
)

func (c *importCommand) Run(ctx context.Context, p *program) (err error) {
	s, _, problems := config.Read(p.env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	log := commandLog(p, &s)
	address, err := c.oldURL(ctx, p)
	if err != nil {
		return err
	}
	old, err := catalog.OpenOldLibrary(ctx, pastedPath(address))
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
	if err := db.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { return acceptBot(ctx, &s, log) }); err != nil {
		return err
	}
	report := progressLines(p.stderr, "processed %d of %d files")
	result, err := db.Import(ctx, old, time.Duration(s.LinkDays),
		func(line string) { fmt.Fprintln(p.stderr, line) },
		func(done, all int) { report(int32(done), int32(all)) })
	printResult(p.stdout, result, time.Duration(s.LinkDays))
	if err != nil {
		return fmt.Errorf("the import is not complete; run it again to continue: %w", err)
	}
	return nil
}

// progressLines returns a function that prints its two numbers in this format, at most once in progressInterval.
func progressLines(w io.Writer, format string) func(done, all int32) {
	last := time.Now()
	return func(done, all int32) {
		if time.Since(last) >= progressInterval {
			last = time.Now()
			fmt.Fprintf(w, format+"\n", done, all)
		}
	}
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
	tg, err := server.OpenTelegram(s, log)
	if err != nil {
		return err
	}
	pool := telegram.NewPool(tg, s.BotTokens())
	defer background(ctx, pool.Run)()
	for _, f := range sample {
		m, _, err := pool.Describe(ctx, f.Message)
		switch {
		case err == nil && m.Size == f.Size:
			return nil
		case err != nil && !errors.Is(err, teleplay.ErrNotFound):
			return fmt.Errorf("cannot check whether the storage channel has the files of the old library; try again when Telegram responds: %w", err)
		}
	}
	return &exitError{1, fmt.Sprintf(
		"teleplay: the storage channel %d does not have the files of this library. Set TELEGRAM_STORAGE_CHANNEL_ID to the value that the old TelePlay used.",
		int64(s.Channel))}
}

func acceptBot(ctx context.Context, s *config.Settings, log *slog.Logger) error {
	o, err := server.OpenTelegram(s, log)
	if err != nil {
		return err
	}
	return server.CheckMainBot(ctx, o, s.BotToken)
}

// oldURL returns the URL or the path of the old TelePlay's database: from the command line, from
// the setting OLD_DATABASE_URL, or from standard input.
func (c *importCommand) oldURL(ctx context.Context, p *program) (string, error) {
	if c.URL != "" {
		return c.URL, nil
	}
	vars, problems := config.ReadEnvironment(p.env, ".")
	if problems = append(problems, config.ReadSecretFile(vars, config.OldDatabaseSetting)...); len(problems) > 0 {
		return "", config.Problems(problems)
	}
	if url := vars[config.OldDatabaseSetting]; url != "" {
		return url, nil
	}
	fmt.Fprint(p.stderr, "DATABASE_URL of the old TelePlay, or the path of its teleplay.db: ")
	typed := make(chan string, 1)
	go func() { // this goroutine ends when the user has typed a line, or with the process
		line, _ := bufio.NewReader(p.stdin).ReadString('\n')
		typed <- strings.TrimSpace(line)
	}()
	select {
	case url := <-typed:
		if url == "" {
			return "", &exitError{2, "teleplay: import needs the URL or the path of the old TelePlay's database. See teleplay import --help."}
		}
		return url, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

// pastedPath returns the address of a database as it was before a terminal or a file manager changed
// it: a pasted path may be in quotes, begin with file://, or have backslashes before its spaces. An
// address that is the path of a file stays as it is.
func pastedPath(address string) string {
	if _, err := os.Stat(address); err == nil {
		return address
	}
	address = strings.TrimSpace(address)
	if path, ok := strings.CutPrefix(address, "file://"); ok {
		if path, err := url.PathUnescape(path); err == nil {
			return path
		}
	}
	if last := len(address) - 1; last > 0 && address[0] == address[last] && strings.Contains(`'"`, address[:1]) {
		address = strings.ReplaceAll(address[1:last], `'\''`, `'`)
	} else if !strings.Contains(address, "://") {
		address = backslash.ReplaceAllString(address, "$1")
	}
	if path, ok := strings.CutPrefix(address, "~/"); ok {
		if home, err := os.UserHomeDir(); err == nil {
			return filepath.Join(home, path)
		}
	}
	return address
}

var backslash = regexp.MustCompile(`\\(.)`)
