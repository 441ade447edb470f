package api_test

// expectedDifference is an intended difference between our responses and the recorded responses of
// the old server. Apps for the old TelePlay tolerate it or profit from it.
type expectedDifference struct {
	why                 string
	field, ours, theirs string
	calls               []string // names of the recorded calls in which the difference occurs; nil = it may occur in any call
}

// expectedDifferences contains all intended differences from the old server's responses.
// TestRecordedCalls fails if one of them no longer occurs.
var expectedDifferences = []expectedDifference{
	{"apps continue to ask whether a login code is confirmed after status 404, and stop after status 410", "status", "404", "400",
		[]string{"auth: verify, waiting", "auth: verify, waiting, lower case", "auth: verify, unknown code", "auth: code, unknown"}},
	{"apps continue to ask whether a login code is confirmed after status 404, and stop after status 410",
		"status", "410", "400", []string{"auth: verify, spent", "auth: verify, expired"}},
	{"URLs are stored in logs and browser histories, so a token in a URL must not open an account", "status", "401", "200", []string{"auth: me by ?token="}},
	{"logout now exists and needs a login", "status", "401", "405", []string{"auth: logout"}},

	{"apps show 0 as a position, and null as no position", "last_pos", "null", "integer", nil},
	{"folder 0 is the root folder", "files", "7 long", "0 long", []string{"files: folder_id 0"}},
	{"folder 0 is the root folder", "total", "7", "0", []string{"files: folder_id 0"}},
	{"folder 0 is the root folder", "body", "1 long", "0 long", []string{"folders: parent_id 0"}},
	{"the root folder is null in every response", "parent_id", "null", "integer", []string{"folders: create, parent 0"}},
	{"a search ignores the case of all letters", "files", "1 long", "0 long", []string{"files: search non-ASCII, other case"}},
	{"a search ignores the case of all letters", "total", "1", "0", []string{"files: search non-ASCII, other case"}},
	{"a search ignores the case of all letters, and ß equals ss", "files", "10 long", "9 long", []string{"tv: search"}},
	{"missing objects and objects of other users are a 404 everywhere", "status", "404", "200", []string{"files: progress of an unknown file"}},
	{"players send fractions of a second", "status", "200", "422", []string{"files: progress, fractional position"}},
	{"a position cannot be negative", "position", "0", "-5", []string{"files: progress, negative"}},
	{"a name needs at least one character", "status", "422", "200", []string{"changes: rename, empty"}},
	{"a name needs at least one character", "status", "422", "201", []string{"folders: create, empty name"}},
	{"two folders with the same name cannot be told apart", "status", "400", "200", []string{"folders: rename to a taken name"}},
	{"two folders with the same name cannot be told apart, whatever the case", "status", "400", "201", []string{"folders: create, same name other case"}},

	{"a suffix range is the end of the file (RFC 9110 §14.1.2)", "Content-Range",
		"bytes 7460516-7460615/7460616", "bytes 0-7460615/7460616", []string{"stream: suffix"}},
	{"a suffix range is the end of the file (RFC 9110 §14.1.2)", "length", "100", "7460616", []string{"stream: suffix"}},
	{"without exactly one valid range the whole file is sent (§14.2)", "status", "200", "206", []string{"stream: two ranges", "stream: garbage range"}},
	{"without exactly one valid range the whole file is sent (§14.2)", "status", "200", "416", []string{"stream: backwards"}},
	{"players first send a HEAD request", "status", "200", "405", []string{"stream: HEAD"}},
	{"an HTML file from a sender must not run as a page of this server", "Content-Type",
		"application/octet-stream", "text/html", []string{"stream: html file"}},
	{"browsers may show images", "Content-Disposition", "inline", "attachment", []string{"stream: image file"}},

	{"an unknown path supports no method", "status", "404", "405", []string{"misc: unknown API path, POST"}},
	{"browsers accept any status 2xx for a CORS preflight request, and this response is empty", "status", "204", "200", []string{"misc: preflight"}},
}
