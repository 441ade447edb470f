package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// segmented returns a file whose segments have these sizes and the message ids from first on.
func segmented(first int32, sizes ...int64) teleplay.File {
	var segments []teleplay.Segment
	for i, size := range sizes {
		segments = append(segments, teleplay.Segment{Message: first + int32(i), Size: size})
	}
	return teleplay.File{}.WithSegments(segments)
}

// bytesOf returns a range of a file, without the help of File.ChunkAt.
func bytesOf(f teleplay.File, r teleplay.Range) (b []byte) {
	var start int64
	for _, s := range f.Posts() {
		b = appendRun(b, s.Message, max(r.Start-start, 0), min(r.End()-start, s.Size))
		start += s.Size
	}
	return b
}

// Each way to read a file returns the right bytes around the borders of its segments, whatever their sizes are.
func TestRandomRangesOfSegments(t *testing.T) {
	e, message := engine(t, new(source), noCache), int32(1)
	sizes := rapid.OneOf(rapid.Int64Range(1, 3*part), rapid.Int64Range(mib-1, mib+1), rapid.Int64Range(1, 3*mib),
		rapid.Int64Range(teleplay.SegmentSize-1, teleplay.SegmentSize), rapid.Just[int64](teleplay.MaxFileSize))
	rapid.Check(t, func(t *rapid.T) {
		f := segmented(message, rapid.SliceOfN(sizes, 1, 20).Draw(t, "sizes")...)
		message += 20
		var border int64
		for _, s := range f.Posts()[:rapid.IntRange(0, len(f.Posts())).Draw(t, "border")] {
			border += s.Size
		}
		r := teleplay.Range{Start: max(0, border-rapid.Int64Range(0, 3*mib/2).Draw(t, "before"))}
		r.Length = min(f.Size, border+rapid.Int64Range(0, 3*mib/2).Draw(t, "after")) - r.Start
		want, ctx := bytesOf(f, r), context.Background()
		opened, viewed := e.Open(f, r), e.View("ada", f, r)
		defer opened.Close()
		defer viewed.Close()
		for way, from := range map[string]io.Reader{
			"Read":       struct{ io.Reader }{opened},
			"WriteTo":    viewed,
			"Streamed":   io.NewSectionReader(seekable.Streamed(ctx, f, e.View), r.Start, r.Length),
			"Background": io.NewSectionReader(e.Background(ctx, f), r.Start, r.Length),
			"Skim":       io.NewSectionReader(e.Skim(ctx, f, 16*mib), r.Start, r.Length),
		} {
			got := bytes.NewBuffer(make([]byte, 0, len(want)+bytes.MinRead))
			if _, err := io.Copy(got, from); err != nil || !bytes.Equal(got.Bytes(), want) {
				t.Errorf("%s of the range %+v returned %d bytes, too few or wrong ones, or failed: %v", way, r, got.Len(), err)
			}
		}
	})
}

func TestLargestFileOfSegments(t *testing.T) {
	e, f := engine(t, new(source)), segmented(1, slices.Repeat([]int64{teleplay.SegmentSize}, teleplay.MaxSegments)...)
	end := teleplay.Range{Start: teleplay.MaxSegmentedSize - 9, Length: 9}
	r := e.Open(f, end)
	defer r.Close()
	if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, slice(256, teleplay.SegmentSize-9, 9)) {
		t.Errorf("the end of a file of 128 GiB is %x, error %v", got, err)
	}
	f.Segments = nil
	r = e.Open(f, teleplay.Range{Length: 1})
	defer r.Close()
	if err := r.Ready(t.Context()); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("a file of 128 GiB without its segments gives the error %v, want ErrInvalid", err)
	}
}

// A player never waits at a border: the window reaches into the next segment, and a new connection there continues it.
func TestReadAheadCrossesBorders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e, f := engine(t, s, noCache), segmented(1, 2*mib+7, 5, 20*mib-1, 40*mib)
		const border = 22*mib + 11
		r := e.View("ada", f, whole(f))
		for range 22 {
			readBytes(t, r, mib)
		}
		if fetched := s.fetchCounts(); len(fetched) != 3+1+20+8 || fetched[teleplay.ChunkID{Message: 4, Index: 7}] != 1 {
			t.Errorf("just before the last border, these chunks were fetched: %v; want all up to the eighth after it", fetched)
		}
		r.Close()
		before := len(s.all())
		r = e.View("ada", f, rangeFrom(f, border))
		defer r.Close()
		readBytes(t, r, 1)
		if n := len(s.all()) - before; n != 1+8 {
			t.Errorf("a new connection after the border has fetched %d chunks, want its first one and the whole window", n)
		}
	})
}

func TestPauseAtABorder(t *testing.T) {
	f := segmented(1, 5000, 3, 9000)
	r := engine(t, new(source), noCache).View("ada", f, whole(f))
	defer r.Close()
	client := &pausingClient{onPause: func() error { return nil }}
	if _, err := r.WriteTo(client); err != nil || !bytes.Equal(client.got.Bytes(), bytesOf(f, whole(f))) {
		t.Errorf("a client that pauses got %d bytes, too few or wrong ones, or the error %v", client.got.Len(), err)
	}
}

// The header of the index is cut in two by a border, and so is its rest.
func TestPrepareFindsTheIndexInLaterSegments(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := segmented(1, 5*mib+3, mib+100, 900)
		film := make([]byte, f.Size)
		copy(film, "\x00\x00\x00\x10ftypisom\x00\x00\x02\x00\x00\x4f\xff\xf0mdat")
		copy(film[5*mib:], "\x00\x10\x03\xebmoov")
		starts := map[int32]int64{2: 5*mib + 3, 3: 6*mib + 103}
		s := &source{fetch: func(_ context.Context, c call) error {
			c.sink.Put(0, film[starts[c.id.Message]+c.id.Offset():][:c.size])
			return nil
		}}
		engine(t, s).Prepare(f, 0)
		synctest.Wait()
		var got []string
		for _, c := range s.all() {
			got = append(got, c.id.String())
		}
		if diff := cmp.Diff([]string{"1/0", "1/5", "2/0", "2/1", "3/0"}, got); diff != "" {
			t.Errorf("prepared chunks (-want +got):\n%s", diff)
		}
	})
}

// A stream breaks off at a deleted segment, and the next one says why before its first byte.
func TestDeletedSegment(t *testing.T) {
	missing := teleplay.Fail(teleplay.ErrNotFound, "file_missing", "")
	e := engine(t, &source{fetch: func(_ context.Context, c call) error {
		if c.id.Message == 2 {
			return missing
		}
		c.putAll()
		return nil
	}})
	f := segmented(1, 100, 100, 100)
	first, second := e.Open(f, whole(f)), e.Open(f, whole(f))
	defer first.Close()
	defer second.Close()
	if n, err := first.WriteTo(io.Discard); n != 100 || !errors.Is(err, missing) {
		t.Errorf("the stream had %d bytes and the error %v, want 100 and file_missing", n, err)
	}
	if err := second.Ready(t.Context()); !errors.Is(err, missing) {
		t.Errorf("the next stream began with the error %v, want file_missing", err)
	}
}
