package container

// Fields reads the numbers in the content of a box, one after the other. After its end they are 0, and Short is set.
type Fields struct {
	Rest  []byte
	Short bool
}

// Bytes reads n bytes, or none if fewer are left.
func (f *Fields) Bytes(n int) (b []byte) {
	if f.Short || n < 0 || n > len(f.Rest) {
		f.Short = true
		return nil
	}
	b, f.Rest = f.Rest[:n], f.Rest[n:]
	return b
}

// Number reads a number of up to four bytes.
func (f *Fields) Number(size int) int { return int(f.int64(size)) }

func (f *Fields) Uint32() uint32 { return uint32(f.int64(4)) }

func (f *Fields) int64(size int) (n int64) {
	for _, b := range f.Bytes(size) {
		n = n<<8 | int64(b)
	}
	return n
}

// optional reads a number that is there if flags has the flag.
func (f *Fields) optional(flags, flag, otherwise uint32) uint32 {
	if flags&flag == 0 {
		return otherwise
	}
	return f.Uint32()
}

// Time reads a time, which has 64 bits in version 1 of a box.
func (f *Fields) Time(versionAndFlags uint32) uint64 {
	high := f.optional(versionAndFlags, 1<<24, 0)
	return uint64(high)<<32 | uint64(f.Uint32())
}

// Field returns the number at an offset of the content of a box, or 0 if the content is too short. In version 1
// of the box, the number is at the offset wideAt and has wideSize bytes instead of four.
func Field(content []byte, at, wideAt, wideSize int) int64 {
	size := 4
	if len(content) > 0 && content[0] == 1 {
		at, size = wideAt, wideSize
	}
	f := Fields{Rest: content[min(at, len(content)):]}
	return f.int64(size)
}

// ClockRate returns the units a second in the content of a box mvhd or mdhd. It needs 24 bytes.
func ClockRate(content []byte) float64 { return float64(Field(content, 12, 20, 4)) }

// HeaderDuration returns the duration in the content of a box mvhd or mdhd, in its units. It needs 32 bytes.
func HeaderDuration(content []byte) float64 { return float64(Field(content, 16, 24, 8)) }

// FragmentedDuration returns the duration in the content of a box mehd, in the units of mvhd. It needs 12 bytes.
func FragmentedDuration(content []byte) float64 { return float64(Field(content, 4, 4, 8)) }
