package hls

import (
	"bytes"
	"encoding/binary"
	"io"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// SongTypes has the MIME type of each container of SongStream.
var SongTypes = map[string]string{"mp4": "audio/mp4", "mp3": "audio/mpeg", "aac": "audio/aac", "flac": "audio/flac", "ogg": "audio/ogg"}

// SongStream returns one continuous file in a container into which the song fits. It begins with the frame that contains the
// second start. parts has an init section, the fragment with that frame, and the later ones.
func SongStream(parts io.Reader, format playback.Song, into string, start float64) io.Reader {
	var pack packer
	first, length := int64((start+timeOffset)*float64(format.SampleRate)), frameLength(format)
	return &pieces{next: func() (b []byte, err error) {
		if pack == nil {
			if b, _, err = readInit(parts); err == nil {
				b, pack, err = newPacker(b, format, into)
			}
			return b, err
		}
		frames, at, err := readFrames(parts)
		early := min(max(first-at, 0)/length, int64(len(frames)))
		return pack(frames[early:], err == io.EOF), err
	}}
}

// packer returns the next bytes of a file for its next frames.
type packer func(frames [][]byte, last bool) []byte

// newPacker also returns the bytes with which the file begins.
func newPacker(init []byte, format playback.Song, into string) (head []byte, _ packer, _ error) {
	entry := container.Fields{Rest: container.FindIn(init, "moov", "trak", "mdia", "minf", "stbl", "stsd")}
	entry.Bytes(16 + soundEntrySize)
	appendFrame, length := appendUnchanged, frameLength(format)
	switch into {
	case "mp4":
		var end int64
		return init, func(frames [][]byte, _ bool) []byte {
			start := end
			end += int64(len(frames)) * length
			return soundMoof(frames, start, length)
		}, nil
	case "ogg":
		config := container.Fields{Rest: container.FindIn(entry.Rest, "dOps")}
		config.Bytes(2)
		o := &oggStream{frameLength: length}
		return o.opusHeaders(format, config.Number(2)), o.pack, nil
	case "flac":
		config := container.Fields{Rest: container.FindIn(entry.Rest, "dfLa")}
		config.Bytes(4)
		head = append([]byte("fLaC"), config.Rest...)
	case "aac":
		c, ok := readMPEGSound(container.Fields{Rest: container.FindIn(entry.Rest, "esds")})
		if !ok {
			return nil, nil, errBadBox
		}
		appendFrame = c.appendFrame
	}
	return head, func(frames [][]byte, _ bool) (b []byte) {
		for _, f := range frames {
			b = appendFrame(b, f, true)
		}
		return b
	}, nil
}

// oggStream puts packets of Opus into pages (RFC 3533 and RFC 7845).
type oggStream struct {
	frameLength, samples int64
	pages                uint32
	sizes, packets       []byte // of the open page
}

const oggFirstPage, oggLastPage = 2, 4

// opusHeaders returns the first two pages. delay is the number of samples that a decoder drops.
func (o *oggStream) opusHeaders(format playback.Song, delay int) []byte {
	head := append([]byte("OpusHead"), 1, byte(format.Channels), byte(delay), byte(delay>>8))
	o.add(append(binary.LittleEndian.AppendUint32(head, uint32(format.SampleRate)), 0, 0, 0))
	first := o.closePage(oggFirstPage)
	o.add(append([]byte("OpusTags"), make([]byte, 8)...))
	return append(first, o.closePage(0)...)
}

func (o *oggStream) pack(frames [][]byte, last bool) (b []byte) {
	const sizesInPage = 100 // a page may have 255, and a packet needs at most 6
	for _, f := range frames {
		if len(o.sizes) >= sizesInPage {
			b = append(b, o.closePage(0)...)
		}
		o.add(f)
		o.samples += o.frameLength
	}
	if last {
		b = append(b, o.closePage(oggLastPage)...)
	}
	return b
}

func (o *oggStream) add(packet []byte) {
	o.sizes = append(append(o.sizes, bytes.Repeat([]byte{255}, len(packet)/255)...), byte(len(packet)%255))
	o.packets = append(o.packets, packet...)
}

func (o *oggStream) closePage(flags byte) []byte {
	const serial, checksumAt = 1, 22
	le := binary.LittleEndian
	page := le.AppendUint64(append([]byte("OggS"), 0, flags), uint64(o.samples))
	page = le.AppendUint32(le.AppendUint32(page, serial), o.pages)
	page = append(append(append(page, 0, 0, 0, 0, byte(len(o.sizes))), o.sizes...), o.packets...)
	le.PutUint32(page[checksumAt:], checksum(0, page))
	o.pages, o.sizes, o.packets = o.pages+1, o.sizes[:0], o.packets[:0]
	return page
}
