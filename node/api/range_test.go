package api_test

import (
	"flag"
	"math"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

func FuzzRange(f *testing.F) {
	for _, r := range ranges {
		f.Add([]byte(r.header), int64(1000))
	}
	f.Add([]byte("bytes=0-"), int64(0))
	f.Add([]byte("bytes=4294967294-4294967296"), int64(4<<30-1))
	f.Add([]byte("bytes=2147483647-2147483648"), int64(4<<30))
	f.Add([]byte("bytes=-9223372036854775808"), int64(math.MaxInt64))
	f.Add([]byte("bytes="+strings.Repeat("0-0,", 2000)), int64(10))
	f.Fuzz(func(t *testing.T, header []byte, size int64) {
		if size < 0 {
			size = -(size + 1)
		}
		checkParseRange(t, header, size)
	})
}

// Compares the results of ParseRange with those of a second implementation, expectedRange, for
// random Range headers, valid and invalid ones.
func TestParseRandomRanges(t *testing.T) {
	checks := flag.Lookup("rapid.checks").Value
	old := checks.String()
	check.OK(t, checks.Set("100000"))
	defer checks.Set(old)
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.SampledFrom([]int64{0, 1, 2, 1000, 1<<20 - 1, 1 << 20, 1<<31 - 1, 1 << 31, 4<<30 - 1, math.MaxInt64}).Draw(t, "size")
		checkParseRange(t, []byte(randomRangeHeader(size).Draw(t, "header")), size)
	})
}

// randomRangeHeader generates random Range headers for a file of size bytes. Most of them have one
// range. Any part of a header may be invalid or missing.
func randomRangeHeader(size int64) *rapid.Generator[string] {
	position := rapid.OneOf(
		rapid.Map(rapid.Int64Range(-3, 3), func(d int64) string {
			return new(big.Int).Abs(new(big.Int).Add(big.NewInt(size), big.NewInt(d))).String()
		}),
		rapid.Map(rapid.Int64Range(0, max(size, 1)), func(n int64) string { return strconv.FormatInt(n, 10) }),
		rapid.SampledFrom([]string{
			"", "0", "00", "007", "1", "9223372036854775808", "18446744073709551616", strings.Repeat("9", 40), "-1", "+1", "0x1", "a", " 1", "1 ", "١",
		}),
	)
	dash := rapid.SampledFrom([]string{"-", "-", "-", "-", "-", "-", "-", "--", "", " - "})
	return rapid.Custom(func(t *rapid.T) string {
		header := rapid.SampledFrom([]string{"bytes=", "bytes=", "bytes=", "bytes=", "bytes=", "BYTES=", " bytes= ", "bytes", "items=", "bytes ="}).Draw(t,
			"unit")
		for i := range rapid.SampledFrom([]int{1, 1, 1, 1, 1, 0, 2, 3}).Draw(t, "ranges") {
			if i > 0 {
				header += rapid.SampledFrom([]string{",", ", ", " ,\t", ",,", ";"}).Draw(t, "comma")
			}
			header += position.Draw(t, "first") + dash.Draw(t, "dash") + position.Draw(t, "last")
		}
		return header + rapid.SampledFrom([]string{"", "", "", ",", " "}).Draw(t, "end")
	})
}

func checkParseRange(t rapid.TB, header []byte, size int64) {
	t.Helper()
	got, answer := headers.ParseRange(header, size)
	want, status := expectedRange(string(header), size)
	if answer != status || (answer != headers.BeyondTheFile && got != want) {
		t.Fatalf("Range %q of a file with %d bytes: got %v %+v, want %v %+v", header, size, answer, got, status, want)
	}
}

var (
	rangeSet  = regexp.MustCompile(`^(?i:bytes)=((?s:.*))$`)
	rangeSpec = regexp.MustCompile(`^([0-9]*)-([0-9]*)$`)
)

// expectedRange is a second implementation of ParseRange, with regular expressions and numbers of
// unlimited size.
func expectedRange(header string, size int64) (teleplay.Range, any) {
	whole := teleplay.Range{Length: size}
	set := rangeSet.FindStringSubmatch(strings.Trim(header, " \t"))
	if set == nil || size == 0 {
		return whole, headers.WholeFile
	}
	valid := 0
	var satisfiable []teleplay.Range
	for _, element := range strings.Split(set[1], ",") {
		element = strings.Trim(element, " \t")
		if element == "" {
			continue
		}
		spec := rangeSpec.FindStringSubmatch(element)
		if spec == nil || element == "-" {
			return whole, headers.WholeFile
		}
		end := big.NewInt(size)
		first, hasFirst := new(big.Int).SetString(spec[1], 10)
		last, hasLast := new(big.Int).SetString(spec[2], 10)
		switch {
		case !hasFirst: // a range without a first byte, such as "-5", means the last bytes of the file
			first, last = new(big.Int).Sub(end, last), end
			if first.Sign() < 0 {
				first = new(big.Int)
			}
		case !hasLast:
			last = end
		case last.Cmp(first) < 0:
			return whole, headers.WholeFile
		default:
			last.Add(last, big.NewInt(1))
		}
		if last.Cmp(end) > 0 {
			last = end
		}
		valid++
		if first.Cmp(end) < 0 {
			satisfiable = append(satisfiable, teleplay.Range{Start: first.Int64(), Length: last.Int64() - first.Int64()})
		}
	}
	switch {
	case valid == 1 && len(satisfiable) == 1:
		return satisfiable[0], headers.PartOfFile
	case valid > 0 && len(satisfiable) == 0:
		return whole, headers.BeyondTheFile
	}
	return whole, headers.WholeFile
}
