package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A backup file is the catalog's copy, compressed with zstd and encrypted with age. The passphrase is the
// text of the recovery key, so the programs age and zstd can open the file, too.

// workFactor is low, because a key with 128 random bits cannot be guessed anyway.
const workFactor = 10

// Copier writes a copy of the catalog into a new SQLite file.
type Copier interface {
	WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error
	BackupState(ctx context.Context) (teleplay.BackupState, error)
}

// Write writes a backup file to w. dir is a private directory for the copy before its encryption.
func Write(ctx context.Context, w io.Writer, from Copier, key Key, info teleplay.CopyInfo, dir string) error {
	path := filepath.Join(dir, "copy.db")
	defer os.Remove(path)
	if err := from.WriteCopy(ctx, path, info); err != nil {
		return err
	}
	if err := checkKeyIsCurrent(ctx, from, key); err != nil {
		return err
	}
	plain, err := os.Open(path)
	if err != nil {
		return err
	}
	defer plain.Close()
	recipient, err := age.NewScryptRecipient(key.String())
	if err != nil {
		return err
	}
	recipient.SetWorkFactor(workFactor)
	encrypted, err := age.Encrypt(w, recipient)
	if err != nil {
		return err
	}
	compressed, err := zstd.NewWriter(encrypted, zstd.WithEncoderConcurrency(1))
	if err != nil {
		return err
	}
	_, err = io.Copy(compressed, plain)
	return errors.Join(err, compressed.Close(), encrypted.Close())
}

var errKeyChanged = teleplay.Fail(teleplay.ErrConflict, "", "The recovery key was changed while the backup was made. Make the backup again.")

// checkKeyIsCurrent fails if key has been replaced. The copy may then contain the new key, which the old one must not open.
func checkKeyIsCurrent(ctx context.Context, from Copier, key Key) error {
	state, err := from.BackupState(ctx)
	if IsFormerKey(state, key) {
		return errKeyChanged
	}
	return err
}

var (
	// ErrDamaged means that a backup file is not complete, or is no backup file.
	ErrDamaged = errors.New("the file is damaged or incomplete, or it is no backup of TelePlay")
	// ErrOtherKey means that a backup file belongs to another recovery key.
	ErrOtherKey = errors.New("the recovery key belongs to another library than this backup")
)

// Read reads a backup file from r, and writes the catalog's copy into the file at path.
func Read(r io.Reader, key Key, path string) error {
	plain, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	source := &sourceReader{Reader: r}
	err = decrypt(plain, source, key)
	switch {
	case source.err != nil:
		err = source.err
	case errors.As(err, new(*age.NoIdentityMatchError)):
		err = ErrOtherKey
	case err != nil && !errors.As(err, new(*os.PathError)):
		err = ErrDamaged
	}
	return errors.Join(err, plain.Close())
}

func decrypt(w io.Writer, r io.Reader, key Key) error {
	identity, err := age.NewScryptIdentity(key.String())
	if err != nil {
		return err
	}
	identity.SetMaxWorkFactor(workFactor)
	compressed, err := age.Decrypt(r, identity)
	if err != nil {
		return err
	}
	plain, err := zstd.NewReader(compressed, zstd.WithDecoderConcurrency(1))
	if err != nil {
		return err
	}
	defer plain.Close()
	if _, err := io.Copy(w, plain); err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, compressed) // age checks at the end that nothing was cut off
	return err
}

// IsFile reports whether the file at path begins like a backup file.
func IsFile(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	_, err = age.ExtractHeader(io.LimitReader(f, 4<<10))
	return err == nil
}

// sourceReader keeps the error of a reader, so that a failed download does not count as a damaged file.
type sourceReader struct {
	io.Reader
	err error
}

func (r *sourceReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	if err != nil && err != io.EOF {
		r.err = err
	}
	return n, err
}

// A process that was killed leaves its temporary directory. TempDir removes it after abandonedAfter.
const tempPattern, abandonedAfter = "backup.tmp*", 2 * time.Hour

// TempDir makes a private directory in dataDir, which the caller must remove.
func TempDir(dataDir string) (string, error) {
	entries, _ := os.ReadDir(dataDir) // MkdirTemp reports what is wrong with the directory
	for _, e := range entries {
		if own, _ := filepath.Match(tempPattern, e.Name()); own {
			if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > abandonedAfter {
				os.RemoveAll(filepath.Join(dataDir, e.Name()))
			}
		}
	}
	dir, err := os.MkdirTemp(dataDir, tempPattern)
	if err != nil {
		return "", fmt.Errorf("make a temporary directory in DATA_DIR: %w", err)
	}
	return dir, nil
}
