package embedded_test

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"io"
	"math"
	"slices"
	"sort"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// piece is a part of a file: some bytes, and then so many zeros.
type piece struct {
	bytes []byte
	zeros int64
}

func sizeOf(pieces []piece) (size int64) {
	for _, p := range pieces {
		size += int64(len(p.bytes)) + p.zeros
	}
	return size
}

// element returns a Matroska element. Its length has 8 bytes, or 4 in each other cluster.
func element(id uint32, content ...[]piece) []piece {
	all := slices.Concat(content...)
	head, size := bytes.TrimLeft(binary.BigEndian.AppendUint32(nil, id), "\x00"), sizeOf(all)
	if id == 0x1F43B675 && size%2 == 0 {
		head = binary.BigEndian.AppendUint32(head, 1<<28|uint32(size))
	} else {
		head = binary.BigEndian.AppendUint64(head, 1<<56|uint64(size))
	}
	return append([]piece{{bytes: head}}, all...)
}

func text(id uint32, s string) []piece { return element(id, []piece{{bytes: []byte(s)}}) }
func number(id uint32, n int64) []piece {
	return text(id, string(binary.BigEndian.AppendUint64(nil, uint64(n))))
}

// line is a subtitle, with times in milliseconds.
type line struct {
	start, end int64
	text       string
}

// index says what the Cues of a film list.
type index string

const (
	everything   index = "index with subtitles"
	onlyPictures index = "index of pictures"
	noIndex      index = "no index"
)

// recipe describes a Matroska film with 4 pictures and a cluster a second, and a keyframe every 2 s.
type recipe struct {
	seconds, bitrate int64
	index            index
	codec            string // default SubRip
	zlib             bool
	repeats          int    // how many more times the index lists each line
	lines            []line // sorted by their start
}

func (r recipe) make() *film {
	subtitles := slices.Concat(number(0xD7, 2), number(0x83, 17), text(0x86, "S_TEXT/UTF8"))
	if r.codec != "" {
		subtitles = slices.Concat(number(0xD7, 2), number(0x83, 17), text(0x86, r.codec))
	}
	if r.zlib {
		subtitles = append(subtitles, element(0x6D80, element(0x6240, element(0x5034)))...)
	}
	seekHead := func(cues int64) []piece {
		return element(0x114D9B74, element(0x4DBB, text(0x53AB, "\x1c\x53\xbb\x6b"), number(0x53AC, cues)))
	}
	head := slices.Concat(
		element(0x1549A966, number(0x4489, int64(math.Float64bits(float64(r.seconds*1000))))),
		element(0x1654AE6B, element(0xAE, number(0xD7, 1), number(0x83, 1), text(0x86, "V_VP8"), element(0xE0, number(0xB0, 160), number(0xBA, 90))),
			element(0xAE, subtitles)))
	at, lines := sizeOf(seekHead(0))+sizeOf(head), r.lines
	var clusters, cues []piece
	for second := range r.seconds {
		content := number(0xE7, second*1000)
		if second%2 == 0 {
			cues = append(cues, element(0xBB, number(0xB3, second*1000), element(0xB7, number(0xF7, 1), number(0xF1, at)))...)
		}
		for ms := int64(0); ms < 1000; ms += 250 {
			content = append(content, element(0xA3, []piece{{[]byte{0x81, byte(ms >> 8), byte(ms), 0x80}, r.bitrate / 8 / 4}})...)
			for ; len(lines) > 0 && lines[0].start < second*1000+ms+250; lines = lines[1:] {
				l, data := lines[0], bytes.NewBuffer([]byte{0x82, byte(lines[0].start % 1000 >> 8), byte(lines[0].start % 1000), 0})
				if r.index == everything {
					cue := element(0xBB, number(0xB3, l.start),
						element(0xB7, number(0xF7, 2), number(0xF1, at), number(0xF0, sizeOf(content)), number(0xB2, l.end-l.start)))
					cues = append(cues, slices.Repeat(cue, 1+r.repeats)...)
				}
				if r.zlib {
					z := zlib.NewWriter(data)
					z.Write([]byte(l.text))
					z.Close()
				} else {
					data.WriteString(l.text)
				}
				content = append(content, element(0xA0, text(0xA1, data.String()), number(0x9B, l.end-l.start))...)
			}
		}
		cluster := element(0x1F43B675, content)
		clusters, at = append(clusters, cluster...), at+sizeOf(cluster)
	}
	if cues = element(0x1C53BB6B, cues); r.index == noIndex {
		cues = nil
	}
	return newFilm(slices.Concat(element(0x1A45DFA3, text(0x4282, "matroska")), element(0x18538067, seekHead(at), head, clusters, cues)))
}

// film is a file whose zeros need no memory. It notes which of its chunks are read.
type film struct {
	pieces []piece
	starts []int64
	size   int64
	chunks map[int64]bool
	err    error
}

func newFilm(pieces []piece) *film {
	f := &film{pieces: pieces, chunks: map[int64]bool{}}
	for _, p := range pieces {
		f.starts, f.size = append(f.starts, f.size), f.size+int64(len(p.bytes))+p.zeros
	}
	return f
}

func (f *film) ReadAt(p []byte, at int64) (int, error) {
	if f.err != nil {
		return 0, f.err
	}
	n := max(0, min(int64(len(p)), f.size-at))
	clear(p)
	for i := max(0, sort.Search(len(f.starts), func(i int) bool { return f.starts[i] > at })-1); i < len(f.starts) && f.starts[i] < at+n; i++ {
		b := f.pieces[i].bytes
		copy(p[max(0, f.starts[i]-at):], b[min(int64(len(b)), max(0, at-f.starts[i])):])
	}
	for chunk := at / teleplay.ChunkSize; chunk*teleplay.ChunkSize < at+n; chunk++ {
		f.chunks[chunk] = true
	}
	if n < int64(len(p)) {
		return int(n), io.EOF
	}
	return len(p), nil
}
