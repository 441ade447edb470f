package facts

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
