// Package homecopy keeps the newest backups on the disk of each node, so that a library survives the loss of its
// storage channel together with its leader. The files are encrypted, and only the leader has their key.
package homecopy

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// KeyName returns the public name of the recovery key with this secret.
func KeyName(secret [16]byte) string {
	sum := sha256.Sum256(append([]byte("library name/"), secret[:]...))
	return hex.EncodeToString(sum[:6])
}

// Copy is a backup file. Its name has the other fields, so a directory needs no index.
type Copy struct {
	Name string
	Made time.Time
	Key  string // the KeyName of the key that opens it
	sum  string // the beginning of its SHA-256, from the node that has made it
}

const extension, timeLayout, sumBytes = ".backup", "20060102-150405.000", 8

var namePattern = regexp.MustCompile(`^teleplay-(\d{8}-\d{6}\.\d{3})-([0-9a-f]{12})-([0-9a-f]{16})\.backup$`)

func parseName(name string) (c Copy, ok bool) {
	m := namePattern.FindStringSubmatch(name)
	if m == nil {
		return c, false
	}
	made, err := time.Parse(timeLayout, m[1])
	return Copy{name, made, m[2], m[3]}, err == nil
}

// Dir is a directory with backups. It has one writer at a time.
type Dir string

// In returns the directory of the node with this data directory.
func In(dataDir string) Dir { return Dir(filepath.Join(dataDir, "backups")) }

// Path returns the path of a file in the directory.
func (d Dir) Path(name string) string { return filepath.Join(string(d), name) }

// names returns the names of all files in descending order. A directory that cannot be read counts as empty.
func (d Dir) names() (names []string) {
	entries, _ := os.ReadDir(string(d))
	for _, e := range slices.Backward(entries) {
		if !e.IsDir() {
			names = append(names, e.Name())
		}
	}
	return names
}

// All returns all backup files, the newest first. One that a person has named has only a Name, and may be anywhere.
func (d Dir) All() (copies []Copy) {
	for _, name := range d.names() {
		if c, ok := parseName(name); ok {
			copies = append(copies, c)
		} else if strings.HasSuffix(name, extension) {
			copies = append(copies, Copy{Name: name})
		}
	}
	return copies
}

func (d Dir) of(keys ...string) []Copy {
	return slices.DeleteFunc(d.All(), func(c Copy) bool { return c.Key == "" || !slices.Contains(keys, c.Key) })
}

// Newest returns the newest copy of a key, or the zero value.
func (d Dir) Newest(key string) Copy {
	if copies := d.of(key); len(copies) > 0 {
		return copies[0]
	}
	return Copy{}
}

// Save adds a backup. Then it removes needless copies of its key, and all of the library's former keys.
func (d Dir) Save(content *io.SectionReader, made time.Time, key string, formerKeys []string) error {
	sum, err := copyWithSum(io.Discard, io.NewSectionReader(content, 0, content.Size()))
	if err != nil {
		return err
	}
	c := Copy{fmt.Sprintf("teleplay-%s-%s-%s%s", made.UTC().Format(timeLayout), key, sum, extension), made, key, sum}
	if err := d.write(c, io.NewSectionReader(content, 0, content.Size())); err != nil {
		return err
	}
	return d.prune(c, formerKeys)
}

func copyWithSum(w io.Writer, r io.Reader) (string, error) {
	hash := sha256.New()
	_, err := io.Copy(io.MultiWriter(w, hash), r)
	return hex.EncodeToString(hash.Sum(nil)[:sumBytes]), err
}

var errChecksum = errors.New("the backup does not match its checksum")

// write stores a copy completely or not at all.
func (d Dir) write(c Copy, content io.Reader) error {
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return err
	}
	for _, name := range d.names() {
		if _, ok := parseName(strings.TrimSuffix(strings.TrimRight(name, "0123456789"), ".")); ok && !strings.HasSuffix(name, extension) {
			os.Remove(d.Path(name)) // a process was killed while it wrote this file
		}
	}
	return atomicfile.WriteWith(d.Path(c.Name), func(w io.Writer) error {
		sum, err := copyWithSum(w, content)
		if err == nil && sum != c.sum {
			return errChecksum
		}
		return err
	})
}

// A key keeps its newest copies, and the last one of each of its newest days and weeks: at most six. So the frequent
// attempts after the loss of a channel do not push out the copies from before it.
const keptCopies, keptDays, keptWeeks = 2, 3, 3

// prune removes the copies that the whole copy c makes needless. It never touches those of other libraries.
func (d Dir) prune(c Copy, formerKeys []string) (err error) {
	needless := d.of(formerKeys...)
	days, weeks := map[time.Time]bool{}, map[time.Time]bool{}
	for i, old := range d.of(c.Key) {
		day, week := old.Made.Truncate(24*time.Hour), old.Made.Truncate(7*24*time.Hour)
		if i >= keptCopies && (days[day] || len(days) >= keptDays) && (weeks[week] || len(weeks) >= keptWeeks) {
			needless = append(needless, old)
		}
		days[day], weeks[week] = true, true
	}
	for _, old := range needless {
		if old.Name != c.Name {
			err = errors.Join(err, os.Remove(d.Path(old.Name)))
		}
	}
	return err
}
