package recovery

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const libraryChannel, otherChannel = -1001234567890, -1009876543210

// settingsOf returns the settings of a new machine with these variables, on which the operator types lines.
func settingsOf(t *testing.T, typed string, env ...string) *RestoreSettings {
	t.Helper()
	p := &cli.Program{Env: append([]string{"DATA_DIR=" + t.TempDir()}, env...), Stdin: strings.NewReader(typed), Stderr: io.Discard}
	return check.Must(NewRestoreSettings(t.Context(), p))(t)
}

func wantExit(t *testing.T, err error, code int, text string) {
	t.Helper()
	if exit, ok := errors.AsType[*cli.ExitError](err); !ok || exit.Code != code || !strings.Contains(exit.Text, text) {
		t.Errorf("got the error %#v, want the exit code %d and %q", err, code, text)
	}
}

func TestRestoreAsksForTheKeyFiveTimes(t *testing.T) {
	key := backup.NewKey(libraryChannel)
	r := settingsOf(t, "\nwrong\nwrong\nwrong\n"+key.String()+"\n")
	check.OK(t, r.AskKey(t.Context()))
	check.Equal(t, []any{r.Key == key, int64(r.Settings.Channel), r.Named}, []any{true, int64(libraryChannel), int64(0)})

	wantExit(t, settingsOf(t, strings.Repeat("wrong\n", 5)+key.String()+"\n").AskKey(t.Context()), 2, "nothing was restored")
	wantExit(t, settingsOf(t, "").AskKey(t.Context()), 2, "needs the setting RECOVERY_KEY")
}

func TestTheChannelOfTheKeyStaysTheFirstOne(t *testing.T) {
	r := settingsOf(t, "", "RECOVERY_KEY="+backup.NewKey(libraryChannel).String(), "TELEGRAM_STORAGE_CHANNEL_ID=-1009876543210")
	check.OK(t, r.AskKey(t.Context()))
	check.Equal(t, []int64{int64(r.Settings.Channel), r.Named}, []int64{libraryChannel, otherChannel})
}

func TestALibraryIsReplacedOnlyInItsChannelAndAfterAYes(t *testing.T) {
	replace := func(typed string, present catalog.Checkup) error {
		r := settingsOf(t, typed)
		r.Key = backup.NewKey(libraryChannel)
		return r.askToReplace(t.Context(), PresentLibrary{Checkup: present})
	}
	check.OK(t, replace("", catalog.Checkup{Channel: otherChannel}))
	check.OK(t, replace("Y\n", catalog.Checkup{HasFiles: true, Channel: libraryChannel}))
	wantExit(t, replace("y\n", catalog.Checkup{HasFiles: true, Channel: otherChannel}), 1, "in another channel")
	for _, typed := range []string{"", "\n", "no\n"} {
		wantExit(t, replace(typed, catalog.Checkup{HasFiles: true, Channel: libraryChannel}), 1, "nothing was restored")
	}
}

func TestANewKeyIsPrintedAndNeedsAWholeYes(t *testing.T) {
	key := backup.NewKey(libraryChannel)
	for typed, confirms := range map[string]bool{"yes\n": true, "YES\n": true, "y\n": false, "\n": false, "": false} {
		var printed strings.Builder
		err := confirmKey(t.Context(), &cli.Program{Stdin: strings.NewReader(typed), Stdout: &printed, Stderr: io.Discard}, key)
		if (err == nil) != confirms || printed.String() != key.String()+"\n" {
			t.Errorf("the answer %q gives the error %v, after the output %q", typed, err, &printed)
		}
	}
}

func TestArgumentsOfRestore(t *testing.T) {
	dir, key := t.TempDir(), backup.NewKey(libraryChannel).String()
	file := filepath.Join(dir, "teleplay.backup")
	check.OK(t, os.WriteFile(file, nil, 0o600))
	check.Equal(t, check.Must((&RestoreCommand{File: file}).checkArguments())(t).IsZero(), true)
	check.Equal(t, check.Must((&RestoreCommand{Before: "2026-03-31"}).checkArguments())(t), time.Date(2026, 3, 31, 0, 0, 0, 0, time.Local))
	for c, want := range map[RestoreCommand]string{
		{File: dir}: "there is no file", {File: file + "2"}: "there is no file", {File: key}: "without the key",
		{Before: "31.3.2026"}: "--before needs a day", {Before: "2026-03-31", File: file}: "only without a file",
	} {
		_, err := c.checkArguments()
		wantExit(t, err, 2, want)
		if err != nil && strings.Contains(err.Error(), key) {
			t.Errorf("the error repeats the key: %v", err)
		}
	}
}

func TestABackupOverwritesNoOtherFile(t *testing.T) {
	dir := t.TempDir()
	empty, database := filepath.Join(dir, "empty"), filepath.Join(dir, "teleplay.db")
	check.OK(t, errors.Join(os.WriteFile(empty, nil, 0o600), os.WriteFile(database, []byte("SQLite format 3\x00"), 0o600)))
	for _, path := range []string{"-", empty, filepath.Join(dir, "new")} {
		check.OK(t, checkBackupTarget(path))
	}
	for _, path := range []string{database, dir} {
		wantExit(t, checkBackupTarget(path), 2, "exists and is no backup")
	}
}
