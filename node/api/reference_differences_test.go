package api_test

import "strings"

// serverDifference is one field in which the response of nginx, Apache or Go's file server differs
// from ours.
type serverDifference struct{ request, server, field, ours, theirs string }

// knownDifferences contains all allowed differences between our responses and those of nginx,
// Apache and Go's file server, each with the reason (§ of RFC 9110). Each request in asks must show
// the difference on each server of the row.
var knownDifferences = []struct {
	why                          string
	servers, field, ours, theirs string
	asks                         []string
}{
	{
		"an invalid Range may be refused or ignored (§14.2), and all players accept the whole file",
		"nginx Go", "status", "200", "416",
		[]string{
			"bytes=5-4", "bytes=99999999999999999999-99999999999999999998", "bytes=99999999999999999999-5", "bytes=abc", "bytes=1",
			"bytes=-", "bytes=0x1-5", "bytes=1--5", "bytes=--5", "bytes=0-4;5-6", "bytes=0-0,abc",
		},
	},
	{"an invalid Range may be refused or ignored (§14.2), and all players accept the whole file",
		"nginx", "status", "200", "416", []string{"bytes=+1-5", "bytes=,"}},
	{"positions consist of digits only (§14.1.1), so a sign is invalid", "Go", "status", "200", "206", []string{"bytes=+1-5"}},
	{"spaces inside a range are invalid (§14.1.1)", "nginx Go", "status", "200", "206", []string{"bytes=0 - 4"}},
	{"a space before the first range is invalid too, but we accept it like the two other servers", "Apache", "status", "206", "200", []string{"bytes= 0-4"}},
	{
		"an unknown unit must be ignored (§14.2), and so must a header without a unit",
		"Go", "status", "200", "416",
		[]string{"items=0-4", "bytes =0-4", "bytes", "0-4", "empty file, items=1-2"},
	},
	{"the unit in a Range header is not case-sensitive (§14.1)", "Go", "status", "206", "416", []string{"BYTES=0-4", "ByTeS=0-4"}},
	{"a list may have empty elements (§5.6.1.2)", "nginx", "status", "206", "416", []string{"bytes=0-4,", "bytes=,,0-4"}},
	{"a list may have empty elements (§5.6.1.2)", "Apache", "status", "206", "200", []string{"bytes=,,0-4"}},
	{
		"a last position or a suffix beyond the end means the end of the file (§14.1.2), whatever its number of digits",
		"nginx Go", "status", "206", "416",
		[]string{"bytes=-99999999999999999999999", "bytes=5-99999999999999999999999", "8 KB, one range"},
	},
	{
		"a last position or a suffix beyond the end means the end of the file (§14.1.2), whatever its number of digits", "Apache", "status", "206", "200",
		[]string{"bytes=-99999999999999999999999", "bytes=5-99999999999999999999999", "8 KB, one range"},
	},
	{
		"a first position beyond the end cannot be satisfied (§14.1.2), whatever its number of digits", "Apache", "status", "416", "200",
		[]string{"bytes=99999999999999999999-", "bytes=9223372036854775808-9223372036854775809", "bytes=18446744073709551616-18446744073709551617"},
	},
	{
		"a 416 should contain the file size (§14.4), and ExoPlayer needs it", "Go", "Content-Range", "there", "none",
		[]string{"bytes=99999999999999999999-", "bytes=9223372036854775808-9223372036854775809", "bytes=18446744073709551616-18446744073709551617"},
	},
	{
		"a 416 should contain the file size (§14.4), and ExoPlayer needs it", "Apache", "Content-Range", "there", "none",
		[]string{
			"bytes=1000-", "bytes=1000-2000", "bytes=2000-,3000-4000", "bytes=9223372036854775807-",
			"If-Range, equal tag, beyond the end", "some range beyond the end",
		},
	},
	{"a suffix of 0 bytes cannot be satisfied (§14.1.2)", "Apache", "status", "416", "200", []string{"bytes=-0", "bytes=-00", "bytes=-0,1000-"}},
	{"a suffix of 0 bytes cannot be satisfied (§14.1.2), and a 206 needs at least one byte (§14.4)",
		"Go", "status", "416", "206", []string{"bytes=-0", "bytes=-00", "bytes=-0,1000-"}},
	{
		"a server may ignore Range (§14.2), no player requests several ranges, and multipart responses had security holes in other servers",
		"nginx Apache Go", "status", "200", "206",
		[]string{"bytes=0-0,-1", "bytes=0-4,10-14", "bytes=0-4,2000-", "bytes=2000-,0-4"},
	},
	{"Range must be one line (§5.3); the other servers use the first line", "nginx Go", "status", "200", "206", []string{"two lines"}},
	{"Range is only defined for GET (§14.2)", "nginx Apache Go", "status", "200", "206", []string{"HEAD, bytes=0-4"}},
	{"Range is only defined for GET (§14.2)", "nginx Apache Go", "status", "200", "416", []string{"HEAD, bytes=1000-"}},
	{"an empty file is always sent with status 200, because players treat a 416 as a broken file",
		"nginx", "status", "200", "416", []string{"empty file, bytes=5-", "empty file, bytes=5-4"}},
	{"an empty file is always sent with status 200, and a 206 needs at least one byte (§14.4)",
		"Go", "status", "200", "206", []string{"empty file, bytes=-1", "empty file, bytes=-0"}},
	{"a response to HEAD should have the same headers as one to GET (§9.3.2)", "Apache", "Content-Length", "there", "none", []string{"HEAD of an empty file"}},
	{"If-Unmodified-Since is ignored together with If-Match (§13.1.4)", "nginx", "status", "200", "412", []string{"If-Match ours, older date"}},
	{"an invalid date must be ignored (§13.1.4)", "nginx", "status", "200", "412", []string{"If-Unmodified-Since garbage"}},
	{"the path of a film only supports GET and HEAD", "Go", "status", "405", "200", []string{"POST", "PUT", "DELETE", "TRACE"}},
	{"the path of a film only supports GET and HEAD", "Apache", "status", "405", "200", []string{"POST", "TRACE"}},
	{"a 405 must list the allowed methods (§15.5.6)", "nginx", "Allow", "there", "none", []string{"POST", "PUT", "DELETE", "TRACE"}},
}

// expectedServerDifferences returns all differences of knownDifferences. The value of each is
// false; a test sets it to true when the difference occurs.
func expectedServerDifferences() map[serverDifference]bool {
	list := map[serverDifference]bool{}
	for _, d := range knownDifferences {
		for _, server := range strings.Fields(d.servers) {
			for _, ask := range d.asks {
				list[serverDifference{ask, server, d.field, d.ours, d.theirs}] = false
			}
		}
	}
	return list
}
