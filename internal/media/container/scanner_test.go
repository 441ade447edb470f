package container_test

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type countingFile struct {
	*bytes.Reader
	reads int
}

func (f *countingFile) ReadAt(b []byte, at int64) (int, error) {
	f.reads++
	return f.Reader.ReadAt(b, at)
}

func TestScannerReadsEachPartOnceAndOnlyTheAllowedNumber(t *testing.T) {
	const part = teleplay.PartSize
	file := &countingFile{Reader: bytes.NewReader(make([]byte, 4*part))}
	s, b := container.NewScanner(file, file.Size(), 2), make([]byte, 4)
	got := []int{s.ReadFull(b, part-2), s.ReadFull(b, 0), s.ReadFull(b, 2*part-1), s.ReadFull(b, 3*part), s.ReadFull(b, -1)}
	check.Equal(t, got, []int{4, 4, 1, 0, 0})
	check.Equal(t, file.reads, 2)
	check.OK(t, s.Err)
}

func TestScannerStopsAtAFailedRead(t *testing.T) {
	file := &countingFile{Reader: bytes.NewReader([]byte("shorter than its size"))}
	s := container.NewScanner(file, 100, 9)
	check.Equal(t, []int{len(s.Head(0, 4, 4)), len(s.Bytes(0, 4)), len(s.Head(0, 4, 4)), file.reads}, []int{0, 0, 0, 1})
	if !errors.Is(s.Err, io.EOF) {
		t.Errorf("Err is %v, want that of the read", s.Err)
	}
}

func TestTablesShareOneLimit(t *testing.T) {
	const more = container.MaxTables/2 + 1
	s := scannerOf(make([]byte, more))
	check.Equal(t, []int{len(s.Bytes(0, more)), len(s.Bytes(0, more)), len(s.Bytes(0, 8))}, []int{more, 0, 8})
}

func TestBitReader(t *testing.T) {
	r := container.BitReader{Data: []byte{0b101_1_010_0, 0b0111_1000}}
	check.Equal(t, []any{r.Bits(3), r.Golomb(), r.Golomb(), r.Golomb(), r.Flag(), r.Bits(3), r.Failed()}, []any{5, 0, 1, 6, true, 0, false})
	check.Equal(t, []any{r.Golomb(), r.Failed()}, []any{0, true})
}
