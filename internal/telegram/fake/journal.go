package fake

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// journal stores the fake Telegram's users, messages and files, apart from the files' bytes, in one
// file. All rows that one change has written are in one line. If the process is killed while it
// writes, the next start ignores the incomplete last line, so it never loads half of a change. A
// change is written before its response is sent. The file is not synced, because a fake server need
// not survive a power failure.
//
// The world's mutex guards the journal.
type journal struct {
	file    *os.File // the open journal file; nil = users, messages and files are only in memory
	tables  []anyTable
	pending []journalRow
	err     error // the first error of writing to the journal file; later changes are not written, because the file's end is then unknown
}

// journalRow is one row of a table in the journal file. A row without Value was deleted.
type journalRow struct {
	Table string          `json:"t"`
	Key   json.RawMessage `json:"k"`
	Value json.RawMessage `json:"v,omitempty"`
}

// anyTable is one table of the fake Telegram's data, whatever the types of its keys and values are.
type anyTable interface {
	label() string
	load(journalRow) error
	dump(func(journalRow))
	clear()
}

// table is a map whose changes are written to the journal.
type table[K comparable, V any] struct {
	name    string
	rows    map[K]V
	j       *journal
	onWrite func(V)
}

func newTable[K comparable, V any](j *journal, name string) *table[K, V] {
	t := &table[K, V]{name: name, rows: map[K]V{}, j: j}
	j.tables = append(j.tables, t)
	return t
}

// watch calls the function f with each row that the table has now, and later with each row that is
// written. f must not lock the world's mutex, because that is already held while a row is written.
func (t *table[K, V]) watch(f func(V)) {
	t.onWrite = f
	for _, v := range t.rows {
		f(v)
	}
}

func (t *table[K, V]) set(k K, v V) {
	t.rows[k] = v
	if t.onWrite != nil {
		t.onWrite(v)
	}
}

func (t *table[K, V]) put(k K, v V) {
	t.set(k, v)
	t.j.record(func() journalRow { return t.row(k, &v) })
}

func (t *table[K, V]) drop(k K) {
	delete(t.rows, k)
	t.j.record(func() journalRow { return t.row(k, nil) })
}

func (t *table[K, V]) row(k K, v *V) journalRow {
	r := journalRow{Table: t.name}
	r.Key, _ = json.Marshal(k) // json.Marshal fails only if a bot has sent a file whose duration is not a finite number
	if v != nil {
		r.Value, _ = json.Marshal(v)
	}
	return r
}

func (t *table[K, V]) label() string { return t.name }

func (t *table[K, V]) load(r journalRow) error {
	var k K
	if err := json.Unmarshal(r.Key, &k); err != nil {
		return err
	}
	if r.Value == nil {
		delete(t.rows, k)
		return nil
	}
	var v V
	if err := json.Unmarshal(r.Value, &v); err != nil {
		return err
	}
	t.set(k, v)
	return nil
}

func (t *table[K, V]) dump(f func(journalRow)) {
	for k, v := range t.rows {
		f(t.row(k, &v))
	}
}

func (t *table[K, V]) clear() { clear(t.rows) }

// record adds a changed row to those that the next commit writes to the journal file. Without a
// file it does nothing.
func (j *journal) record(r func() journalRow) {
	if j.file != nil {
		j.pending = append(j.pending, r())
	}
}

// commit writes the rows that were recorded since the last commit to the journal file, as one line.
func (j *journal) commit() error {
	if j.err != nil || len(j.pending) == 0 {
		return j.err
	}
	line, err := json.Marshal(j.pending)
	j.pending = j.pending[:0]
	if err == nil {
		_, err = j.file.Write(append(line, '\n'))
	}
	if err != nil {
		j.err = fmt.Errorf("write the fake Telegram's journal: %w", err)
	}
	return j.err
}

// read loads the journal file at path into the tables. It returns false if the file does not exist.
func (j *journal) read(path string) (bool, error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	defer f.Close()
	byName := slicesx.ByKey(j.tables, anyTable.label)
	r := bufio.NewReaderSize(f, 1<<20)
	for n := 1; ; n++ {
		line, err := r.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return true, nil // a last line without a line end is ignored: it was not written completely, so no client got a response to that change
		}
		if err != nil {
			return false, err
		}
		var change []journalRow
		if err := json.Unmarshal(bytes.TrimSpace(line), &change); err != nil {
			return false, fmt.Errorf("read the journal %s, line %d: %w", path, n, err)
		}
		for _, c := range change {
			t := byName[c.Table]
			if t == nil {
				return false, fmt.Errorf("read the journal %s, line %d: unknown table %q", path, n, c.Table)
			}
			if err := t.load(c); err != nil {
				return false, fmt.Errorf("read the journal %s, line %d: %w", path, n, err)
			}
		}
	}
}

// rewrite writes all tables to a new journal file, which replaces the one at path. It keeps the
// file open for later changes.
func (j *journal) rewrite(path string) error {
	_ = j.close() // Windows cannot replace an open file
	if j.err = atomicfile.WriteWith(path, j.dump); j.err == nil {
		j.file, j.err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	}
	j.pending = nil
	return j.err
}

func (j *journal) dump(to io.Writer) (err error) {
	w := bufio.NewWriterSize(to, 1<<20)
	enc := json.NewEncoder(w)
	for _, t := range j.tables {
		t.dump(func(r journalRow) {
			if err == nil {
				err = enc.Encode([]journalRow{r})
			}
		})
	}
	return cmp.Or(err, w.Flush())
}

func (j *journal) close() error {
	if j.file == nil {
		return nil
	}
	err := j.file.Close()
	j.file = nil
	return err
}
