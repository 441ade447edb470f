package apk

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// The manifest in an APK is binary XML: a chunk that contains a pool of strings, the resource ids of the attributes'
// names, and then one chunk for each tag. Android describes it in libs/androidfw/include/androidfw/ResourceTypes.h.
const (
	chunkStrings     = 0x0001
	chunkXML         = 0x0003
	chunkStartTag    = 0x0102
	chunkResourceIDs = 0x0180

	idVersionCode = 0x0101021b
	idVersionName = 0x0101021c

	typeString  = 0x03
	typeDecimal = 0x10
	typeHex     = 0x11

	flagUTF8 = 1 << 8

	maxString = 127 // units; a longer string has a longer length field, and is neither a package nor a version
)

// manifest has attributes of the tag <manifest>. A missing one is zero, and so is one that refers to a resource.
type manifest struct {
	pkg, versionName string
	versionCode      int32
}

// data is little-endian bytes. A read beyond their end gives zero.
type data []byte

func (d data) from(at uint64) data { return d[min(at, uint64(len(d))):] }

func (d data) number(at uint64, size int) uint64 {
	var b [8]byte
	copy(b[:size], d.from(at))
	return binary.LittleEndian.Uint64(b[:])
}

func (d data) u8(at uint64) uint64  { return d.number(at, 1) }
func (d data) u16(at uint64) uint64 { return d.number(at, 2) }
func (d data) u32(at uint64) uint64 { return d.number(at, 4) }

// Each chunk begins with its type, the size of its header and its whole size.
func (d data) body() data { return d.from(d.u16(2)) }

// parseManifest reads the first tag. ok is false if that is no <manifest>.
func parseManifest(xml data) (m manifest, ok bool) {
	if xml.u16(0) != chunkXML {
		return m, false
	}
	var pool, ids data
	for rest := xml.body(); ; {
		size := rest.u32(4)
		if size < 8 || size > uint64(len(rest)) {
			return m, false
		}
		switch chunk := rest[:size]; chunk.u16(0) {
		case chunkStrings:
			pool = chunk
		case chunkResourceIDs:
			ids = chunk.body()
		case chunkStartTag:
			return attributesOf(chunk.body(), pool, ids), poolString(pool, chunk.body().u32(4)) == "manifest"
		}
		rest = rest[size:]
	}
}

func attributesOf(tag, pool, ids data) (m manifest) {
	first, size, count := tag.u16(8), tag.u16(10), tag.u16(12)
	for i := range count {
		a := tag.from(first + i*size)
		name, kind, value := a.u32(4), a.u8(15), a.u32(16)
		switch id := ids.u32(4 * name); {
		case id == idVersionCode && (kind == typeDecimal || kind == typeHex):
			m.versionCode = int32(value)
		case id == idVersionName && kind == typeString:
			m.versionName = poolString(pool, value)
		case id == 0 && kind == typeString && poolString(pool, name) == "package":
			m.pkg = poolString(pool, value)
		}
	}
	return m
}

// poolString returns the string with the index i, or "" if there is none or it is too long.
func poolString(pool data, i uint64) string {
	if i >= pool.u32(8) {
		return ""
	}
	s := pool.from(pool.u32(20) + pool.body().u32(4*i))
	if pool.u32(16)&flagUTF8 != 0 { // the length in UTF-16 units comes before that in bytes
		if n := s.u8(1); s.u8(0) <= maxString && n <= maxString && n+2 <= uint64(len(s)) {
			return strings.ToValidUTF8(string(s[2:2+n]), "\uFFFD")
		}
		return ""
	}
	n := s.u16(0)
	if n > maxString || 2*n+2 > uint64(len(s)) {
		return ""
	}
	units := make([]uint16, n)
	for i := range n {
		units[i] = uint16(s.u16(2 + 2*i))
	}
	return string(utf16.Decode(units))
}
