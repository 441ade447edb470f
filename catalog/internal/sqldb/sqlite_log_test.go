package sqldb_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestSQLiteRestoredCopy restores a copy of the database file after a crash, but leaves the log of
// the old file there. The catalog must refuse to open this mix and not change the copy.
//
// This test does not run in parallel with others: a process that another test starts would hold the
// locks of this process for a moment.
func TestSQLiteRestoredCopy(t *testing.T) {
	path := closedDatabase(t)
	saved := check.Must(os.ReadFile(path))(t)
	child := catalogtest.StartChild(t, "sqlite:///"+path)
	wait.Until(t, "the log was copied into the database file, and has new content", func() bool {
		file, err := os.Stat(path)
		check.OK(t, err)
		log, err := os.Stat(path + "-wal")
		return file.Size() > int64(len(saved)) && err == nil && log.Size() > 0 && log.Size() < 4_000_000
	})
	check.OK(t, child.Process.Kill())
	child.Wait()
	crashed := check.Must(os.ReadFile(path))(t)
	files := func(path string) (old, added int) {
		t.Helper()
		db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: "sqlite:///" + path}))(t)
		defer db.Close()
		for telegram, n := range map[int64]*int{1001: &old, 1: &added} {
			if u, err := db.UserByTelegram(t.Context(), telegram); err == nil {
				*n = check.Must(db.Files(t.Context(), u.ID, teleplay.FileQuery{IDsOnly: true}))(t).Total
			}
		}
		return old, added
	}

	// a copy of the database with its log and its lock file opens, even if the log was copied first
	moved := filepath.Join(t.TempDir(), "moved.db")
	copyFile := func(suffix string) time.Time {
		check.OK(t, os.WriteFile(moved+suffix, check.Must(os.ReadFile(path+suffix))(t), 0o600))
		return check.Must(os.Stat(moved + suffix))(t).ModTime()
	}
	copyFile(".lock")
	logCopied := copyFile("-wal")
	wait.Until(t, "the clock of the file system advances", func() bool { return copyFile("").After(logCopied) })
	old, added := files(moved)
	if old != 30 || added == 0 {
		t.Errorf("the copy of all files has %d files from before the crashed run and %d of that run, want 30 and some", old, added)
	}

	// a copy of all files with their old times opens, too, but not if its database file is replaced
	wait.Until(t, "the lock file is old enough", func() bool { return time.Since(check.Must(os.Stat(path+".lock"))(t).ModTime()) > time.Second/5 })
	for _, suffix := range []string{"-wal", ".lock", ""} {
		copyFile(suffix)
		modified := check.Must(os.Stat(path + suffix))(t).ModTime()
		check.OK(t, os.Chtimes(moved+suffix, modified, modified))
	}
	database := check.Must(os.Stat(moved))(t).ModTime()
	check.OK(t, os.WriteFile(moved, saved, 0o600))
	catalogtest.WantRefusal(t, "sqlite:///"+moved, moved, "remove the old log")
	copyFile("")
	check.OK(t, os.Chtimes(moved, database, database.Truncate(time.Second)))
	if _, now := files(moved); now != added {
		t.Errorf("the copy of all files with their old times has %d files of the crashed run, want %d", now, added)
	}

	replaceFile := func(content []byte) {
		t.Helper()
		check.OK(t, os.WriteFile(path+".copy", content, 0o600))
		check.OK(t, os.Chtimes(path+".copy", time.Unix(1e9, 0), time.Unix(1e9, 0))) // cp -a and similar commands keep the old time
		check.OK(t, os.Rename(path+".copy", path))
	}
	for _, restore := range []func(){
		func() { check.OK(t, os.WriteFile(path, saved, 0o600)) },
		func() { replaceFile(saved) },
	} {
		restore()
		catalogtest.WantRefusal(t, "sqlite:///"+path, path, "remove the old log "+path+"-wal")
		if !bytes.Equal(check.Must(os.ReadFile(path))(t), saved) {
			t.Fatal("the catalog has changed a copy that it refused")
		}
	}

	log := check.Must(os.ReadFile(path + "-wal"))(t)
	check.OK(t, os.Remove(path+"-wal"))
	if old, added := files(path); old != 30 || added != 0 {
		t.Errorf("without the old log, the copy has %d and %d files, want 30 and 0", old, added)
	}
	replaceFile(crashed)
	check.OK(t, os.WriteFile(path+"-wal", log, 0o600)) // writing the log sets its modification time, as the command touch does
	if old, now := files(path); old != 30 || now != added {
		t.Errorf("with its own log, the database has %d and %d files, want 30 and %d", old, now, added)
	}
}

// TestSQLiteRestoredCopyAfterFewChanges is like TestSQLiteRestoredCopy, but the crashed run has written
// so little that all its changes are only in the log.
func TestSQLiteRestoredCopyAfterFewChanges(t *testing.T) {
	path := closedDatabase(t)
	saved := check.Must(os.ReadFile(path))(t)
	db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: "sqlite:///" + path}))(t)
	user := check.Must(db.UserByTelegram(t.Context(), 1001))(t).ID
	for _, name := range []string{"One", "Two", "Three"} {
		check.Must(db.AddFolder(t.Context(), user, name, 0))(t)
	}
	log, lock := check.Must(os.ReadFile(path+"-wal"))(t), check.Must(os.ReadFile(path+".lock"))(t)
	check.OK(t, db.Close())
	check.OK(t, os.WriteFile(path+".lock", lock, 0o600)) // a crash leaves these two files as they were
	check.OK(t, os.WriteFile(path+"-wal", log, 0o600))
	crashed := check.Must(os.Stat(path + "-wal"))(t).ModTime()
	wait.Until(t, "the copy is newer than the log", func() bool {
		check.OK(t, os.WriteFile(path, saved, 0o600))
		return check.Must(os.Stat(path))(t).ModTime().After(crashed)
	})
	catalogtest.WantRefusal(t, "sqlite:///"+path, path, "remove the old log "+path+"-wal")
	if !bytes.Equal(check.Must(os.ReadFile(path))(t), saved) {
		t.Error("the catalog has changed a copy that it refused")
	}
}

// TestSQLiteLogBehindLink checks that the log stays small if the database file is a symbolic link.
// SQLite then keeps the log next to the file that the link leads to.
func TestSQLiteLogBehindLink(t *testing.T) {
	path, link := closedDatabase(t), filepath.Join(t.TempDir(), "link.db")
	check.OK(t, os.Symlink(path, link))
	db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: "sqlite:///" + link}))(t)
	defer db.Close()
	user := check.Must(db.UserByTelegram(t.Context(), 1001))(t).ID
	for i := range int32(120) { // each file adds more than 50 kB to the log
		check.Must(db.AddFile(t.Context(),
			teleplay.Upload{File: teleplay.File{User: user, Message: 9000 + i, Name: "Film.mkv", Kind: teleplay.Video}, Chat: 9, Source: i}))(t)
	}
	if size := check.Must(os.Stat(path + "-wal"))(t).Size(); size > 5_000_000 {
		t.Errorf("the log has %d bytes, want that it begins again at 4 MB", size)
	}
}

func TestChildSavesFiles(t *testing.T) { catalogtest.SaveFilesUntilKilled(t) }
