package container

// BitReader reads the header of a codec. After its end all bits are zero.
type BitReader struct {
	Data []byte
	At   int // in bits
}

// Failed reports whether more bits were read than there are.
func (r *BitReader) Failed() bool { return r.At > 8*len(r.Data) }

func (r *BitReader) Skip(n int) { r.At += n }

func (r *BitReader) Flag() bool { return r.Bits(1) == 1 }

// Either reads a flag that implies a second one, or else that one.
func (r *BitReader) Either() bool {
	if r.Flag() {
		return true
	}
	return r.Flag()
}

// SkipIf reads a flag, and skips n bits if it is set.
func (r *BitReader) SkipIf(n int) {
	if r.Flag() {
		r.Skip(n)
	}
}

// Bits returns the next number of at most 31 bits.
func (r *BitReader) Bits(n int) (v int) {
	for range n {
		v <<= 1
		if r.At < 8*len(r.Data) {
			v |= int(r.Data[r.At/8] >> (7 - r.At%8) & 1)
		}
		r.At++
	}
	return v
}

// Golomb returns the next exponential Golomb code, or less if it is 2^16 or more. So a loop or a skip of
// that length is harmless.
func (r *BitReader) Golomb() int {
	zeros := 0
	for zeros < 32 && !r.Flag() {
		zeros++
	}
	if zeros >= 16 {
		r.Skip(zeros)
		return 0
	}
	return 1<<zeros - 1 + r.Bits(zeros)
}

func (r *BitReader) SkipGolombs(n int) {
	for i := 0; i < n && !r.Failed(); i++ {
		r.Golomb()
	}
}
