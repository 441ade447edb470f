package facts

// bitReader reads the header of a codec. After its end all bits are zero.
type bitReader struct {
	b  []byte
	at int // in bits
}

// failed reports whether more bits were read than there are.
func (r *bitReader) failed() bool { return r.at > 8*len(r.b) }

func (r *bitReader) skip(n int) { r.at += n }

func (r *bitReader) flag() bool { return r.bits(1) == 1 }

// either reads a flag that implies a second one, or else that one.
func (r *bitReader) either() bool {
	if r.flag() {
		return true
	}
	return r.flag()
}

// skipIf reads a flag, and skips n bits if it is set.
func (r *bitReader) skipIf(n int) {
	if r.flag() {
		r.skip(n)
	}
}

// bits returns the next number of at most 31 bits.
func (r *bitReader) bits(n int) (v int) {
	for range n {
		v <<= 1
		if r.at < 8*len(r.b) {
			v |= int(r.b[r.at/8] >> (7 - r.at%8) & 1)
		}
		r.at++
	}
	return v
}

// golomb returns the next exponential Golomb code, or less if it is 2^16 or more. So a loop or a skip of
// that length is harmless.
func (r *bitReader) golomb() int {
	zeros := 0
	for zeros < 32 && !r.flag() {
		zeros++
	}
	if zeros >= 16 {
		r.skip(zeros)
		return 0
	}
	return 1<<zeros - 1 + r.bits(zeros)
}

func (r *bitReader) skipGolombs(n int) {
	for i := 0; i < n && !r.failed(); i++ {
		r.golomb()
	}
}

// bigEndian returns the number in the n bytes of b at an offset, or 0 if b is too short.
func bigEndian(b []byte, at, n int) (v int64) {
	if at+n > len(b) {
		return 0
	}
	for _, c := range b[at : at+n] {
		v = v<<8 | int64(c)
	}
	return v
}

// after returns b without its first n bytes.
func after(b []byte, n int) []byte { return b[min(n, len(b)):] }

// cutSized cuts bytes from b that begin with their length, which has n bytes. They may be incomplete.
func cutSized(b []byte, n int) (content, rest []byte) {
	length := bigEndian(b, 0, n)
	b = after(b, n)
	length = min(length, int64(len(b)))
	return b[:length], b[length:]
}
