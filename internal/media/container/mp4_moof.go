package container

// A fragmented MP4 file has its samples in moofs. A moof is a box of that type, which lists samples, and the box
// mdat with their bytes. The specification calls it a movie fragment.

// These flags say which fields a box tfhd or trun has (ISO/IEC 14496-12, 8.8.7 and 8.8.8).
const (
	tfhdBase, tfhdDescription         = 0x1, 0x2
	tfhdDuration, tfhdSize, tfhdFlags = 0x8, 0x10, 0x20

	trunOffset, trunFirstFlags                   = 0x1, 0x4
	trunDuration, trunSize, trunFlags, trunDelay = 0x100, 0x200, 0x400, 0x800
)

// TrackHeader is a box tfhd. It describes the samples of one track in a moof.
type TrackHeader struct {
	Track                 uint32 // its id
	Base                  int64  // the offset from which those of the samples count
	Duration, Size, Flags uint32 // of the samples that state none
}

// Read reads the content of a box tfhd, and reports whether it is complete. What the box does not state stays as it is.
func (h *TrackHeader) Read(content []byte) bool {
	f := Fields{Rest: content}
	flags := f.Uint32()
	h.Track = f.Uint32()
	if flags&tfhdBase != 0 {
		h.Base = f.int64(8)
	}
	f.optional(flags, tfhdDescription, 0)
	h.Duration = f.optional(flags, tfhdDuration, h.Duration)
	h.Size = f.optional(flags, tfhdSize, h.Size)
	h.Flags = f.optional(flags, tfhdFlags, h.Flags)
	return !f.Short
}

// SampleList reads a box trun, which lists samples that follow each other in the file.
type SampleList struct {
	Count  uint32 // as the box states it; the caller must bound it
	Offset uint32 // of the first sample

	header              TrackHeader
	fields              Fields
	boxFlags, nextFlags uint32
}

// ListedSample is an entry of a SampleList. Its times are in the units of its track.
type ListedSample struct {
	Duration, Size int64
	Delay          int64 // from when it is decoded until it is shown
	Flags          uint32
}

// Samples begins to read the content of a box trun. offset is the Offset if the box states none.
func (h *TrackHeader) Samples(content []byte, offset uint32) SampleList {
	l := SampleList{header: *h, fields: Fields{Rest: content}}
	l.boxFlags = l.fields.Uint32()
	l.Count = l.fields.Uint32()
	l.Offset = l.fields.optional(l.boxFlags, trunOffset, offset)
	l.nextFlags = l.fields.optional(l.boxFlags, trunFirstFlags, h.Flags)
	return l
}

// Next returns the next sample. If the box ends too early, the missing numbers are 0 and complete is false.
func (l *SampleList) Next() (s ListedSample, complete bool) {
	s.Duration = int64(l.fields.optional(l.boxFlags, trunDuration, l.header.Duration))
	s.Size = int64(l.fields.optional(l.boxFlags, trunSize, l.header.Size))
	s.Flags = l.fields.optional(l.boxFlags, trunFlags, l.nextFlags)
	s.Delay = int64(int32(l.fields.optional(l.boxFlags, trunDelay, 0)))
	l.nextFlags = l.header.Flags
	return s, !l.fields.Short
}
