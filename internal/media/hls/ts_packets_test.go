package hls_test

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

func trak(timescale int, format string, entry ...[]byte) []byte {
	stsd := box("stsd", numbers(0, 1), box(format, entry...))
	return box("trak", box("mdia", box("mdhd", numbers(0, 0, 0, timescale)), box("minf", box("stbl", stsd))))
}

func h264Track(lengthSize int) []byte {
	return trak(90000, "avc1", make([]byte, 78), box("avcC", []byte{1, 0, 0, 0, byte(0xfb + lengthSize), 0xe1, 0, 2, 0x67, 'S', 1, 0, 2, 0x68, 'P'}))
}

// aacTrack has two ticks of MPEG-TS in each of its own.
func aacTrack(config ...byte) []byte {
	return trak(45000, "mp4a", make([]byte, 28),
		box("esds", numbers(0), []byte{3, 0x80, 0x25, 0, 2, 0, 4, 0x17, 0x40}, make([]byte, 12), []byte{5, byte(len(config))}, config))
}

func tsInit(lengthSize int) []byte {
	return append(box("ftyp"), box("moov", h264Track(lengthSize), aacTrack(0x11, 0x90))...)
}

// tsFrame is a sample of MP4 or a PES packet. Its times are ticks of MPEG-TS.
type tsFrame struct {
	Decoded, Shown int
	Key            bool
	Data           []byte
}

const frameTicks = 3000

// moofOf returns a moof for tsInit. The frames of a track must be frameTicks apart.
func moofOf(tracks ...[]tsFrame) []byte {
	var moof, data []byte
	for range 2 { // the offsets depend on the size of the moof box
		var trafs []byte
		data = nil
		for i, frames := range tracks {
			if len(frames) == 0 {
				continue
			}
			trun, start := numbers(0xe01, len(frames), len(moof)+8+len(data)), frames[0].Decoded/(i+1)
			for _, f := range frames {
				trun, data = append(trun, numbers(len(f.Data), map[bool]int{false: 0x10000}[f.Key], f.Shown-f.Decoded)...), append(data, f.Data...)
			}
			trafs = append(trafs,
				box("traf", box("tfhd", numbers(8, i+1, frameTicks/(i+1))), box("tfdt", numbers(1<<24, start>>32, start)), box("trun", trun))...)
		}
		moof = box("moof", trafs)
	}
	return append(moof, box("mdat", data)...)
}

// demux returns the frames of the picture and of the sound in whole fragments. It checks the packets, their counters
// and their order.
func demux(t interface{ Fatalf(string, ...any) }, ts []byte) (tracks [2][]tsFrame) {
	time := func(b []byte) int {
		return int(b[0]&0x0e)<<29 | int(binary.BigEndian.Uint16(b[1:]))>>1<<15 | int(binary.BigEndian.Uint16(b[3:]))>>1
	}
	counters, before, lengths := map[int]byte{}, -1, []int{}
	for p := range slices.Chunk(ts, 188) {
		pid, first, field, data := int(binary.BigEndian.Uint16(p[1:])&0x1fff), p[1]&0x40 != 0, []byte{}, p[4:]
		if p[3]&0x20 != 0 {
			field, data = data[1:1+data[0]], data[1+data[0]:]
		}
		if len(p) != 188 || p[0] != 0x47 || p[3]&0x1f != 0x10|counters[pid]%16 || len(data) == 0 {
			t.Fatalf("packet %d of PID %#x is %x", counters[pid], pid, p)
		}
		if want, ok := map[int]int{-1: 0, 0: 0x1000}[before]; ok && pid != want {
			t.Fatalf("PID %#x follows %#x", pid, before)
		}
		key := len(field) > 0 && field[0]&0x40 != 0
		if before == 0x1000 && (pid != 0x100 || !key) {
			t.Fatalf("a fragment does not begin with a keyframe: %x", p)
		}
		if counters[pid], before = counters[pid]+1, pid; pid == 0 || pid == 0x1000 {
			continue
		}
		frames := &tracks[pid-0x100]
		if first {
			f := tsFrame{Decoded: time(data[4+data[8]:]), Shown: time(data[9:]), Key: key}
			if pid == 0x101 {
				lengths = append(lengths, int(binary.BigEndian.Uint16(data[4:]))-3-int(data[8]))
			} else if clock := int(binary.BigEndian.Uint64(append(field[1:7:7], 0, 0)) >> 31); (f.Decoded-clock)&(1<<33-1) > 90000 {
				t.Fatalf("a frame for %d comes at %d", f.Decoded, clock)
			}
			*frames, data = append(*frames, f), data[9+data[8]:]
		}
		last := &(*frames)[len(*frames)-1]
		last.Data = append(last.Data, data...)
	}
	for i, f := range tracks[1] {
		if len(f.Data) != lengths[i] {
			t.Fatalf("a frame of %d bytes has the length %d", len(f.Data), lengths[i])
		}
	}
	return tracks
}

func TestMPEGTSHasTheFramesAndTimesOfItsFragments(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const startCode, wrap = "\x00\x00\x00\x01", 1<<33 - 1
		lengthSize := rapid.SampledFrom([]int{2, 4}).Draw(t, "length size")
		time := rapid.SampledFrom([]int{900000, 1<<33 - 4*frameTicks}).Draw(t, "start")
		var ts []byte
		var want [2][]tsFrame
		for n := range rapid.IntRange(1, 18).Draw(t, "fragments") {
			var fragment []byte
			for range rapid.IntRange(1, 2).Draw(t, "moofs") {
				var picture, sound []tsFrame
				for i := range rapid.IntRange(1, 3).Draw(t, "frames") {
					f := tsFrame{time, time + frameTicks*rapid.IntRange(0, 2).Draw(t, "delay"), i == 0, nil}
					converted := startCode + "\x09\xf0" + map[bool]string{true: startCode + "\x67S" + startCode + "\x68P"}[f.Key]
					if rapid.Bool().Draw(t, "has a delimiter") {
						f.Data = append(numbers(2)[4-lengthSize:], 0x09, 0x10)
					}
					for _, size := range rapid.SliceOfN(rapid.IntRange(10, 400), 1, 2).Draw(t, "units") {
						unit := append([]byte{0x41}, bytes.Repeat([]byte{byte(size)}, size)...)
						f.Data, converted = slices.Concat(f.Data, numbers(len(unit))[4-lengthSize:], unit), converted+startCode+string(unit)
					}
					picture, want[0] = append(picture, f), append(want[0], tsFrame{time & wrap, f.Shown & wrap, f.Key, []byte(converted)})

					size := rapid.IntRange(30, 400).Draw(t, "sound")
					data, header := bytes.Repeat([]byte{byte(size)}, size), binary.BigEndian.AppendUint64(nil, 0xfff14c80001ffc|uint64(size+7)<<13)[1:]
					sound, want[1] = append(sound, tsFrame{time, time, true, data}), append(want[1],
						tsFrame{time & wrap, time & wrap, false, append(header, data...)})
					time += frameTicks
				}
				fragment = append(fragment, moofOf(picture, sound)...)
			}
			b, err := toTS(n, tsInit(lengthSize), fragment)
			if err != nil {
				t.Fatal(err)
			}
			ts = append(ts, b...)
		}
		if got := demux(t, ts); !cmp.Equal(want, got, cmp.Comparer(bytes.Equal)) {
			t.Fatal(cmp.Diff(want, got))
		}
	})
}

// A player with a small buffer needs the sound beside its picture, and MP4 has it after the whole moof.
func TestMPEGTSHasPictureAndSoundInTurn(t *testing.T) {
	frames := slices.Repeat([]tsFrame{{Data: append(numbers(96), bytes.Repeat([]byte{1}, 96)...)}}, 3)
	var order []byte
	for p := range slices.Chunk(must(toTS(0, tsInit(4), moofOf(frames, frames)))(t), 188) {
		if p[1] == 0x41 {
			order = append(order, "PS"[p[2]])
		}
	}
	if string(order) != "PSPSPS" {
		t.Errorf("the order is %s", order)
	}
}

func FuzzTS(f *testing.F) {
	frames := []tsFrame{{Key: true, Data: append(numbers(200), bytes.Repeat([]byte{1}, 200)...)}, {Shown: 6000, Data: numbers(1, 2)}}
	hevc := trak(1000, "hvc1", make([]byte, 78), box("hvcC", make([]byte, 21), []byte{3, 1, 32, 0, 1, 0, 2, 0x40, 1}))
	f.Add(tsInit(4), moofOf(frames, frames))
	f.Add(append(box("ftyp"), box("moov", hevc, aacTrack(0x11, 0x80, 0x04, 0xc4, 0x00, 0x00, 0x20, 0x00))...), moofOf(frames, frames))
	f.Fuzz(func(t *testing.T, init, fragment []byte) {
		ts, _ := toTS(1, init, fragment)
		for p := range slices.Chunk(ts, 188) {
			if len(p) != 188 || p[0] != 0x47 {
				t.Fatalf("got the packet %x", p)
			}
		}
	})
}
