package headers

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var errRangeNotSatisfiable = teleplay.Fail(teleplay.ErrInvalid, "range_not_satisfiable", "The file has no bytes in the requested range.")

// RangeResult says how to respond to a Range header.
type RangeResult int

const (
	// WholeFile means status 200 and the whole file, because the Range header is missing or invalid, or has several
	// ranges or another unit than bytes.
	WholeFile RangeResult = iota
	// PartOfFile means status 206 and the requested part of the file.
	PartOfFile
	// BeyondTheFile means status 416, because the file has no byte in the requested range.
	BeyondTheFile
)

// RequestedPart returns the part of a file of size bytes that a request asks for, and the status of the response.
func (e Validators) RequestedPart(q *fasthttp.RequestCtx, size int64) (part teleplay.Range, status int, err error) {
	if header, once := Single(q, "Range"); q.IsGet() && once && header != "" && e.allowsRange(q) {
		switch part, result := ParseRange([]byte(header), size); result {
		case PartOfFile:
			return part, 206, nil
		case BeyondTheFile:
			q.Response.Header.Set("Content-Range", fmt.Sprintf("bytes */%d", size))
			q.Response.Header.Set("Accept-Ranges", "bytes")
			return part, 0, errRangeNotSatisfiable
		}
	}
	return teleplay.Range{Length: size}, 200, nil
}

// SetPart sets the status and the headers for a result of RequestedPart.
func SetPart(q *fasthttp.RequestCtx, status int, part teleplay.Range, size int64) {
	q.SetStatusCode(status)
	q.Response.Header.Set("Accept-Ranges", "bytes")
	if status == 206 {
		q.Response.Header.Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", part.Start, part.End()-1, size))
	}
}

// ParseRange reads the Range header of a request for a file of size bytes (RFC 9110 §14). It
// returns the part of the file to send: the whole file if the header is invalid, has several ranges
// or has another unit than bytes, as the RFC allows. Numbers of any length are valid. The time that
// ParseRange needs grows only linearly with the length of the header, and it allocates no memory.
//
// fasthttp's own parser is not used, because it rejects valid headers and does not know If-Range.
func ParseRange(header []byte, size int64) (teleplay.Range, RangeResult) {
	whole := teleplay.Range{Length: size}
	unit, set, ok := bytes.Cut(trimSpace(header), []byte{'='})
	if !ok || size == 0 || !bytes.EqualFold(unit, []byte("bytes")) {
		return whole, WholeFile
	}
	var got teleplay.Range
	specs, satisfiable := 0, false
	for more := true; more; {
		var spec []byte
		spec, set, more = bytes.Cut(set, []byte{','})
		if spec = trimSpace(spec); len(spec) == 0 {
			continue // a list of ranges may have empty elements, as in "0-9,,20-29" (RFC 9110 §5.6.1.2)
		}
		r, exists, valid := parseSpec(spec, size)
		if !valid {
			return whole, WholeFile
		}
		specs++
		satisfiable = satisfiable || exists
		got = r
	}
	switch {
	case specs == 0:
		return whole, WholeFile
	case !satisfiable:
		return teleplay.Range{}, BeyondTheFile
	case specs > 1:
		return whole, WholeFile
	}
	return got, PartOfFile
}

// parseSpec reads one range of bytes: "first-last", "first-" or "-n", which means the last n bytes.
// exists is false if the range is valid but the file has no byte in it.
func parseSpec(spec []byte, size int64) (r teleplay.Range, exists, valid bool) {
	first, last, ok := bytes.Cut(spec, []byte{'-'})
	if !ok || !isDigits(first) || !isDigits(last) || len(first)+len(last) == 0 {
		return r, false, false
	}
	if len(first) == 0 {
		n := min(parseNumber(last), size)
		return teleplay.Range{Start: size - n, Length: n}, n > 0, true
	}
	if len(last) > 0 && isLess(last, first) {
		return r, false, false
	}
	from, to := parseNumber(first), size-1
	if len(last) > 0 {
		to = min(parseNumber(last), to)
	}
	if from >= size {
		return r, false, true
	}
	return teleplay.Range{Start: from, Length: to - from + 1}, true, true
}

func isDigits(b []byte) bool {
	return !slices.ContainsFunc(b, func(c byte) bool { return c < '0' || c > '9' })
}

// parseNumber returns the value of decimal digits, or 2^63 − 1 if the value is larger.
func parseNumber(b []byte) int64 {
	var n int64
	for _, c := range b {
		d := int64(c - '0')
		if n > (math.MaxInt64-d)/10 {
			return math.MaxInt64
		}
		n = n*10 + d
	}
	return n
}

// isLess reports whether the decimal number a is less than b. The numbers may have any length.
func isLess(a, b []byte) bool {
	a, b = bytes.TrimLeft(a, "0"), bytes.TrimLeft(b, "0")
	if len(a) != len(b) {
		return len(a) < len(b)
	}
	return bytes.Compare(a, b) < 0
}

// trimSpace removes spaces and tabs at both ends, the optional whitespace of RFC 9110.
func trimSpace(b []byte) []byte { return bytes.Trim(b, " \t") }
