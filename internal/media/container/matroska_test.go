package container_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func uint64Of(n int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }

// element writes the length of the content in width bytes. With the width 0 the length is unknown.
func element(id int64, width int, contents ...[]byte) []byte {
	content, length := slices.Concat(contents...), []byte{0xff}
	if width > 0 {
		length = uint64Of(int64(len(content)) | 1<<(7*width))[8-width:]
	}
	return slices.Concat(bytes.TrimLeft(uint64Of(id), "\x00"), length, content)
}

// randomMatroska returns a file whose index follows its Clusters, a line for each block, and the index of track 1.
func randomMatroska(random *rand.Rand) (file []byte, blocks []string, cues []container.Cue) {
	const idClusterTime, idSimpleBlock, idBlockGroup, idBlock, idBlockDuration = 0xE7, 0xA3, 0xA0, 0xA1, 0x9B
	const idCuePoint, idCueTime, idCuePositions, idCueTrack, idCueCluster = 0xBB, 0xB3, 0xB7, 0xF7, 0xF1
	width := func() int { return 2 + random.IntN(7) }
	number := func(id, n int64) []byte { return element(id, 1, uint64Of(n)) }
	seekHead := func(index int) []byte {
		return element(container.IDSeekHead, 1,
			element(container.IDSeek, 1, number(container.IDSeekID, container.IDCues), number(container.IDSeekPosition, int64(index))))
	}
	file = slices.Concat([]byte(container.EBMLHeader+"\x80"), element(container.IDBody, 0))
	var clusters, points []byte
	for range 1 + random.IntN(4) {
		time, position := random.Int64N(1<<40), int64(len(seekHead(0))+len(clusters))
		content := number(idClusterTime, time)
		for range 1 + random.IntN(4) {
			track, delay, duration, frame := 1+random.IntN(3), int16(random.Uint32()), random.Int64N(2)*40, fmt.Sprint(random.Uint64())
			block := slices.Concat([]byte{0x80 | byte(track), byte(delay >> 8), byte(delay), 0}, []byte(frame))
			if duration == 0 {
				content = append(content, element(idSimpleBlock, width(), block)...)
			} else {
				content = append(content, element(idBlockGroup, width(), element(idBlock, width(), block), number(idBlockDuration, duration))...)
			}
			blocks = append(blocks, fmt.Sprintln(track, time+int64(delay), duration, frame))
		}
		clusters = append(clusters, element(container.IDCluster, random.IntN(2)*width(), content)...)
		track := 1 + random.Int64N(2)
		positions := element(idCuePositions, width(), number(idCueTrack, track), number(idCueCluster, position))
		points = append(points, element(idCuePoint, width(), number(idCueTime, time), positions)...)
		if track == 1 {
			cues = append(cues, container.Cue{Time: time, Cluster: int64(len(file)) + position})
		}
	}
	return slices.Concat(file, seekHead(len(seekHead(0))+len(clusters)), clusters, element(container.IDCues, width(), points)), blocks, cues
}

func blocksOf(file []byte) (blocks []string) {
	s := scannerOf(file)
	for b := range s.Blocks(s.Body().Find(container.IDCluster).At) {
		duration, _ := s.Duration(b)
		blocks = append(blocks, fmt.Sprintln(b.Track, b.Time, duration, string(file[b.Data:b.End])))
	}
	return blocks
}

func TestMatroskaIsReadAsItWasWritten(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		file, blocks, cues := randomMatroska(random)
		s := scannerOf(file)
		check.Equal(t, blocksOf(file), blocks)
		check.Equal(t, s.Body().Cues(1), cues)
		for _, cue := range cues {
			time, ok := s.ClusterTime(cue.Cluster)
			check.Equal(t, []any{time, ok}, []any{cue.Time, true})
		}
	}
}

func TestCutMatroskaHasItsWholeBlocks(t *testing.T) {
	file, blocks, _ := randomMatroska(rand.New(rand.NewPCG(3, 4)))
	found := 0
	for end := range len(file) {
		got := blocksOf(file[:end])
		if len(got) < found || len(got) > found+1 || !slices.Equal(got, blocks[:len(got)]) {
			t.Fatalf("the first %d bytes have the blocks %q, and one byte less had %d", end, got, found)
		}
		found = len(got)
	}
	check.Equal(t, found, len(blocks))
}

// FuzzMatroska checks that blocks follow each other inside the file, and that nothing panics.
func FuzzMatroska(f *testing.F) {
	file, _, _ := randomMatroska(rand.New(rand.NewPCG(1, 2)))
	f.Add(file)
	f.Fuzz(func(t *testing.T, file []byte) {
		s := scannerOf(file)
		body, at := s.Body(), int64(0)
		for b := range s.Blocks(body.Find(container.IDCluster).At) {
			if b.Data <= at || b.End < b.Data || b.End > s.Size {
				t.Fatalf("a block is between %d and %d, after %d", b.Data, b.End, at)
			}
			at = b.End
		}
		for _, cue := range body.Cues(1) {
			s.ClusterTime(cue.Cluster)
		}
		for e := range s.InfoElements() {
			s.Float(e)
		}
		check.OK(t, s.Err)
	})
}
