package api_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// recordedCall is a request that an app for the old TelePlay has sent, with the response of the old
// server. The directory testdata/calls contains 161 recorded calls, which must be sent in order.
// Its file library.json describes the library that the calls expect.
type recordedCall struct {
	Name    string
	Request struct {
		Method, Path string
		Body         any
		// how the call logs in: none, bearer (with the current access token), query (the same token, but in ?token=), or another token to send
		As      string
		Headers map[string]string
	}
	Status  int
	Headers map[string]string
	Body    any
	Length  *int64 // length of a response body that is not JSON
}

// callDifference is a field of a response whose value differs from the recorded response of the old
// server. Equal differences in the elements of a list count once.
type callDifference struct{ call, field, ours, theirs string }

// Apps for the old TelePlay may read every field of the old server's responses. So our responses
// must have each recorded field with the same JSON type, and lists must name the same files and
// folders. recorded_differences_test.go contains the intended differences.
func TestRecordedCalls(t *testing.T) { newReplay(t, false).replayAll(expectedDifferences) }

func (r *replayer) replayAll(expectedDifferences []expectedDifference) {
	t := r.T
	seen := map[int]map[string]bool{}
	for _, file := range []string{"auth", "files", "stream", "tv", "folders", "changes", "misc"} {
		for _, x := range readRecorded[[]recordedCall](t, file) {
			x.Name = file + ": " + x.Name
			if nodeRole == apitest.FollowerNode && strings.Contains(x.Name, "dead public link") {
				r.Clock.Advance(time.Minute) // a follower may notice up to a minute later that a public link was deleted
			}
			for _, d := range r.replayCall(x) {
				row := slices.IndexFunc(expectedDifferences, d.isExpected)
				if row < 0 {
					t.Errorf("%s: field %s is %s, but the recorded response has %s", d.call, d.field, d.ours, d.theirs)
					continue
				}
				if seen[row] == nil {
					seen[row] = map[string]bool{}
				}
				seen[row][d.call] = true
			}
			r.calls++
		}
	}
	if r.calls != 161 {
		t.Errorf("%d recorded calls were sent, want 161", r.calls)
	}
	for i, row := range expectedDifferences {
		for _, c := range row.calls {
			if !seen[i][c] {
				t.Errorf("%s: the field %s no longer has the different value %s, remove the call from expectedDifferences", c, row.field, row.ours)
			}
		}
		if len(seen[i]) == 0 {
			t.Errorf("no response has the field %s with %s instead of %s, remove the row from expectedDifferences", row.field, row.ours, row.theirs)
		}
	}
}

func (d callDifference) isExpected(row expectedDifference) bool {
	return row.field == d.field && row.ours == d.ours && row.theirs == d.theirs &&
		(row.calls == nil || slices.Contains(row.calls, d.call))
}

func readRecorded[T any](t *testing.T, file string) (v T) {
	t.Helper()
	f, err := os.Open("testdata/calls/" + file + ".json")
	check.OK(t, err)
	defer f.Close()
	dec := json.NewDecoder(f)
	dec.UseNumber()
	check.OK(t, dec.Decode(&v))
	return v
}

// replayer sends the recorded calls of old apps to a server that has the library which the calls
// expect.
type replayer struct {
	*apitest.Server
	calls       int
	values      map[string]string // values from the last responses that replace the placeholders {code}, {access}, {refresh} and {hash} in later calls
	ids         map[string]int32  // ID of each file or folder when a call last named it; the key is its kind and its name
	lastID      int32
	differences []callDifference
}

// newReplay starts a server with the library of the recorded calls. If shared is true, its folders and
// their files belong to Bob, who shares them with Ada.
func newReplay(t *testing.T, shared bool) *replayer {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Limits.Off = true
		o.URLTokens = true // old apps send their access token in the URL
		o.CORSOrigins = []string{"http://localhost:5173"}
		o.Web = fstest.MapFS{"index.html": {Data: []byte("<!doctype html>")}}
	})
	r := &replayer{Server: srv, values: map[string]string{"hash": strings.Repeat("f", 32)}, ids: map[string]int32{}}
	_, err := srv.DB.SaveUser(t.Context(), teleplay.Person{ID: srv.Ada.TelegramID, Username: "ada", FirstName: "Ada", LastName: "Judge"})
	check.OK(t, err)
	library := readRecorded[struct {
		Folders []struct{ Key, Name, Parent string }
		Files   []struct {
			Name, Type, Mime, Folder string
			Seconds                  float64
			Thumb                    bool
		}
	}](t, "library")
	sizes := map[string]int64{}
	for _, x := range append(readRecorded[[]recordedCall](t, "files"), readRecorded[[]recordedCall](t, "tv")...) {
		collectSizes(x.Body, sizes)
	}
	folders, owner := map[string]int32{}, srv.Ada
	if shared {
		owner = srv.Bob
	}
	for _, f := range library.Folders {
		made, err := srv.DB.AddFolder(t.Context(), owner.ID, f.Name, folders[f.Parent])
		check.OK(t, err)
		if folders[f.Key] = made.ID; shared && f.Parent == "" {
			check.OK(t, srv.DB.SetShares(t.Context(), owner.ID, made.ID, []teleplay.Share{{Member: srv.Ada.ID}}))
		}
	}
	for _, f := range library.Files {
		srv.Clock.Advance(time.Minute) // each file gets a later date, because lists show the newest file first
		file := teleplay.File{Name: f.Name, Kind: teleplay.FileKind(f.Type), MIME: f.Mime, Folder: folders[f.Folder], Duration: f.Seconds, Size: sizes[f.Name]}
		if f.Type == "video" {
			file.Width, file.Height = 640, 360
		}
		made := srv.Add(map[bool]teleplay.User{true: srv.Ada, false: owner}[f.Folder == ""], file)
		if f.Thumb {
			check.OK(t, srv.DB.SetThumb(t.Context(), made.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("jpeg")}))
		}
	}
	srv.Add(srv.Bob, teleplay.File{Name: "Eve private.mp4", Size: 10})
	return r
}

// collectSizes adds the size of each file in a recorded response to sizes, by file name.
func collectSizes(v any, sizes map[string]int64) {
	switch v := v.(type) {
	case []any:
		for _, e := range v {
			collectSizes(e, sizes)
		}
	case map[string]any:
		if n, ok := v["file_size"].(json.Number); ok {
			sizes[v["file_name"].(string)], _ = n.Int64()
		}
		for _, e := range v {
			collectSizes(e, sizes)
		}
	}
}

// prepareCall makes the changes that were made before the call with this name was recorded. For
// example, it confirms a login code.
func (r *replayer) prepareCall(call string) {
	switch call {
	case "auth: verify, approved":
		r.AnswerCode(r.Ada, r.values["code"], 0)
	case "auth: code made by the bot":
		c, err := r.DB.AddBotCode(r.T.Context(), r.Ada.ID)
		check.OK(r.T, err)
		r.values["botcode"] = c.Code
		approveTypedCode(r.Server, r.Ada)
	case "auth: verify, expired":
		r.Clock.Advance(6 * time.Minute)
	}
}

// replayCall sends one recorded call and returns the differences between our response and the
// recorded one.
func (r *replayer) replayCall(x recordedCall) []callDifference {
	r.T.Helper()
	r.prepareCall(x.Name)
	r.differences = nil
	c := apitest.Call{Method: x.Request.Method, Path: r.fillPlaceholders(x.Request.Path), Header: http.Header{"User-Agent": {"OldApp/1.0"}}}
	if x.Request.Body != nil {
		b, err := json.Marshal(x.Request.Body)
		check.OK(r.T, err)
		c.Body = r.fillPlaceholders(string(b))
	}
	for k, v := range x.Request.Headers {
		c.Header.Set(k, v)
	}
	switch as := x.Request.As; as {
	case "none":
	case "bearer":
		c.Token = r.values["access"]
	case "query":
		c.Path += "?token=" + r.values["access"]
	default:
		c.Token = r.fillPlaceholders(as)
	}
	a := r.Do(c)
	differ := func(field string, ours, theirs any) {
		if o, t := fmt.Sprint(ours), fmt.Sprint(theirs); o != t {
			r.differences = append(r.differences, callDifference{x.Name, field, o, t})
		}
	}
	differ("status", a.StatusCode, x.Status)
	if x.Status >= 300 || a.StatusCode != x.Status {
		return r.differences
	}
	theirs, _, _ := mime.ParseMediaType(x.Headers["content-type"])
	ours, _, _ := mime.ParseMediaType(a.Header.Get("Content-Type"))
	differ("Content-Type", ours, theirs)
	if x.Status == 206 {
		differ("Content-Range", a.Header.Get("Content-Range"), x.Headers["content-range"])
		differ("length", len(a.Bytes), *x.Length)
	}
	if kind, _, _ := strings.Cut(x.Headers["content-disposition"], ";"); kind != "" {
		ours, _, _ := strings.Cut(a.Header.Get("Content-Disposition"), ";")
		differ("Content-Disposition", ours, kind)
	}
	if x.Body != nil {
		var body any
		dec := json.NewDecoder(strings.NewReader(string(a.Bytes)))
		dec.UseNumber()
		if err := dec.Decode(&body); err != nil && err != io.EOF {
			r.T.Fatalf("the response to %s is not JSON: %v", x.Name, err)
		}
		compareJSON("body", x.Body, body, differ)
		r.storeValues(body)
	}
	slices.SortFunc(r.differences, func(a, b callDifference) int {
		return cmp.Or(cmp.Compare(a.field, b.field), cmp.Compare(a.ours, b.ours))
	})
	return slices.Compact(r.differences)
}

// comparedFields lists the JSON fields whose values must be equal to the recorded ones. For all
// other fields only the types must be equal.
var comparedFields = map[string]bool{
	"file_name": true, "name": true, "file_size": true, "mime_type": true, "file_type": true, "duration": true, "position": true,
	"total": true, "page": true, "per_page": true, "total_size": true, "limit": true, "file_count": true, "username": true, "token_type": true,
}

// compareJSON checks that our response (ours) has every field of the recorded one (theirs), and
// calls differ for each difference. If a recorded value is null, our value may be anything.
func compareJSON(field string, theirs, ours any, differ func(field string, ours, theirs any)) {
	switch t := theirs.(type) {
	case nil:
		return
	case map[string]any:
		if o, ok := ours.(map[string]any); ok {
			for k, v := range t {
				if mine, there := o[k]; there {
					compareJSON(k, v, mine, differ)
				} else {
					differ(k, "missing", jsonType(v))
				}
			}
			return
		}
	case []any:
		if o, ok := ours.([]any); ok {
			differ(field, fmt.Sprint(len(o), " long"), fmt.Sprint(len(t), " long"))
			for i, v := range t {
				if len(o) != len(t) {
					i = slices.IndexFunc(o, func(mine any) bool { return nameField(mine) == nameField(v) })
				}
				if i < 0 {
					differ(field, "missing", nameField(v))
				} else {
					compareJSON(field, v, o[i], differ)
				}
			}
			return
		}
	}
	is, was := jsonType(ours), jsonType(theirs)
	if is == "integer" && was == "number" {
		is = was
	}
	differ(field, is, was)
	if is == was && comparedFields[field] {
		differ(field, strings.TrimSuffix(fmt.Sprint(ours), ".0"), strings.TrimSuffix(fmt.Sprint(theirs), ".0"))
	}
}

func nameField(v any) any {
	fields, _ := v.(map[string]any)
	if name := fields["file_name"]; name != nil {
		return name
	}
	return fields["name"]
}

// jsonType returns the JSON type of a value. A number without a decimal point is an integer.
func jsonType(v any) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case bool:
		return "boolean"
	case string:
		return "string"
	case json.Number:
		if _, err := v.Int64(); err == nil {
			return "integer"
		}
		return "number"
	case []any:
		return "array"
	}
	return "object"
}

// storeValues stores the login code, the tokens and the token of a public link in a response,
// because later recorded calls contain them.
func (r *replayer) storeValues(body any) {
	fields, _ := body.(map[string]any)
	for field, as := range map[string]string{"code": "code", "access_token": "access", "refresh_token": "refresh", "public_hash": "hash"} {
		if s, ok := fields[field].(string); ok {
			r.values[as] = s
		}
	}
}

var placeholder = regexp.MustCompile(`"?\{(\w+)([:@]?)([^{}"]*)\}"?`)

// fillPlaceholders replaces placeholders in a recorded call: {code}, {access} and others by values
// from earlier responses, and {file:NAME} and {folder:NAME} by an ID. {file@NAME} is the ID of a
// file that had this name earlier and was renamed or deleted.
func (r *replayer) fillPlaceholders(s string) string {
	return placeholder.ReplaceAllStringFunc(s, func(hole string) string {
		m := placeholder.FindStringSubmatch(hole)
		kind, at, name := m[1], m[2], m[3]
		value, ok := r.values[kind]
		if ok || (kind != "file" && kind != "folder") {
			return strings.Replace(hole, "{"+kind+at+name+"}", value, 1)
		}
		if at == ":" {
			r.lastID = r.findID(kind, name)
			r.ids[kind+name] = r.lastID
		}
		id, known := r.ids[kind+name]
		if !known {
			id = r.lastID
		}
		return fmt.Sprint(id)
	})
}

// findID returns the ID of the file or folder with this name, or an unknown ID if there is none.
func (r *replayer) findID(kind, name string) int32 {
	if kind == "folder" {
		all, err := r.DB.Folders(r.T.Context(), r.Ada.ID, nil)
		check.OK(r.T, err)
		for _, f := range all {
			if f.Name == name {
				return f.ID
			}
		}
		return 2147483000
	}
	all, err := r.DB.Files(r.T.Context(), r.Ada.ID, teleplay.FileQuery{PerPage: 100})
	check.OK(r.T, err)
	for _, f := range all.Files {
		if f.Name == name {
			return f.ID
		}
	}
	return 2147483000
}
