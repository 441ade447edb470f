package api_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// idSlot is a valid request with one place for an ID, which the test chooses. kind is the kind of
// object that the ID must belong to, for example "file"; it is empty if the request has no ID.
type idSlot struct {
	name, kind         string
	method, path, body string // parts of the request; the test replaces the text slotID in them by an ID
	header             http.Header
}

const slotID = "@id@"

// unknownID is an ID that no object has. It has as many digits as the IDs of files, so that
// responses that contain the ID have the same length.
const unknownID = 9_999_999

func (p idSlot) with(id int32, token string) apitest.Call {
	c := apitest.Call{Method: p.method, Path: strings.ReplaceAll(p.path, slotID, apitest.Itoa(id)), Token: token, Header: p.header.Clone()}
	if p.body != "" {
		c.Body = strings.ReplaceAll(p.body, slotID, apitest.Itoa(id))
	}
	return c
}

// objectKinds tells the tests which kind of object to create for an ID in a request, by the name of
// the ID's field or by a part of the request's path.
var objectKinds = []struct{ word, thing string }{
	{"work_id", "work"}, {"work_ids", "work"}, {"list_id", "list"}, {"/entries", "playlist file"},
	{"parent_id", "folder"}, {"folder_id", "folder"}, {"folder_ids", "folder"}, {"move_files_to", "folder"},
	{"file_id", "file"}, {"file_ids", "file"}, {"profile_id", "profile"}, {"/profiles", "profile"},
	{"view_folder_ids", "folder"}, {"add_folder_ids", "folder"}, {"/join-requests", "join request"}, {"/channels", "channel"}, {"/send-again", "missing file"},
	{"/lists", "list"}, {"/works", "work"}, {"/separate", "joined file"}, {"/uploads", "upload"}, {"/subtitles", "file"}, {"/admin/users", "user"},
	{"/sessions", "session"}, {"/app-passwords", "app password"}, {"/links", "link"}, {"/keeps", "keep"}, {"/invitations", "invitation"},
	{"/folder", "folder"}, {"/files", "file"}, {"/stream", "file"}, {"/download", "file"}, {"/thumbnail", "file"},
}

func objectKind(t *testing.T, path, field string) string {
	t.Helper()
	if path == "/api/lists" && field == "file_id" {
		return "playlist file"
	}
	for _, row := range objectKinds {
		if field == row.word || (row.word[0] == '/' && strings.Contains(path, row.word)) {
			return row.thing
		}
	}
	t.Fatalf("%s: unknown object kind for field %q, add a row to objectKinds and a case to newObject", path, field)
	return ""
}

// newSeries adds two episodes of a new series to a user's root folder, and returns the key of the series.
func newSeries(srv *apitest.Server, user teleplay.User) string {
	srv.T.Helper()
	srv.Objects++
	name := fmt.Sprintf("Show%d", srv.Objects)
	srv.Add(user, teleplay.File{Name: name + " S01E01.mkv"})
	srv.Add(user, teleplay.File{Name: name + " S01E02.mkv"})
	return base64.RawURLEncoding.EncodeToString([]byte(strings.ToLower(name)))
}

// idSlots lists the places for IDs in the requests of one API operation: each place once without
// flags, and once with each flag set to 1. A flag is a query parameter that can be 0 or 1.
func idSlots(srv *apitest.Server, user teleplay.User, method, path string, op *openapi3.Operation) (list []idSlot) {
	srv.T.Helper()
	for _, fill := range unfilledSlots(srv, user, method, path, op) {
		list = append(list, fill())
	}
	return list
}

// validCall returns the first request of idSlots with new objects of Ada, and without a token.
func validCall(srv *apitest.Server, method, path string, op *openapi3.Operation) apitest.Call {
	srv.T.Helper()
	p := unfilledSlots(srv, srv.Ada, method, path, op)[0]()
	return p.with(srv.NewObject(srv.Ada, p.kind), "")
}

// unfilledSlots returns a function for each result of idSlots. Only its call makes the objects for the other places.
func unfilledSlots(srv *apitest.Server, user teleplay.User, method, path string, op *openapi3.Operation) (list []func() idSlot) {
	srv.T.Helper()
	srv.NeedsTrack = strings.Contains(path, "{track}")
	var ids, query []string // ids lists where the request has IDs, such as "path id"; query lists other parameters, such as "q=1"
	flags, header := []string{""}, http.Header{}
	for _, p := range op.Parameters {
		switch s := p.Value.Schema.Value; {
		case isID(s):
			ids = append(ids, p.Value.In+" "+p.Value.Name)
		case p.Value.Name == "key":
			path = strings.ReplaceAll(path, "{key}", newSeries(srv, user))
		case p.Value.Name == "album":
			path = strings.ReplaceAll(path, "{album}", newAlbum(srv, user))
		case p.Value.In == "header" && p.Value.Required:
			header.Set(p.Value.Name, fmt.Sprint(p.Value.Example))
		case p.Value.Name == "offset" && p.Value.In == "path":
			path = strings.ReplaceAll(path, "{offset}", "0")
		case p.Value.In == "path" && p.Value.Example != nil:
			path = strings.ReplaceAll(path, "{"+p.Value.Name+"}", fmt.Sprint(p.Value.Example))
		case p.Value.In == "path":
			path = strings.ReplaceAll(path, "{"+p.Value.Name+"}", "film.mp4")
		case p.Value.Required && p.Value.Name == "name":
			query = append(query, fmt.Sprint("name=", p.Value.Example))
		case p.Value.Required:
			query = append(query, p.Value.Name+"="+sampleValue(srv, s))
		case p.Value.Name == "from_trash": // it needs an object in the trash; see TestTrashDeletesOnlyWhatIsInIt
		case slices.Equal(s.Enum, []any{"0", "1"}):
			flags = append(flags, p.Value.Name+"=1")
		}
	}
	for _, body := range requestBodies(op) {
		all := slices.Clone(ids)
		for name, s := range body.Properties {
			if isID(s.Value) {
				all = append(all, "body "+name)
			}
		}
		if isID(body) {
			all = append(all, "body ids")
		}
		if slices.Sort(all); len(all) == 0 {
			all = []string{""}
		}
		for _, at := range all {
			for _, flag := range flags {
				list = append(list, func() idSlot {
					p := fillSlots(srv, user, at, all, path, append(slices.Clone(query), flag), body)
					if p.method, p.header = method, header; header.Get("Upload-Offset") != "" || strings.Contains(path, "/pieces/") {
						p.body = "four"
						header.Set("Content-Type", pieceType)
					} else if op.OperationID == "addSubtitle" {
						p.body = oneCue("Hello")
						header.Set("Content-Type", "application/octet-stream")
					}
					return p
				})
			}
		}
	}
	return list
}

// fillSlots returns a request with the text slotID at the tested place. The other places in the
// path and in the body get the IDs of new objects; those in the query are left out.
func fillSlots(srv *apitest.Server, user teleplay.User, at string, all []string, path string, query []string, body *openapi3.Schema) idSlot {
	srv.T.Helper()
	p := idSlot{name: at}
	fields := map[string]string{}
	for _, name := range all {
		in, field, _ := strings.Cut(name, " ")
		needed := name == "query file_id" && at == "path id" && strings.HasSuffix(path, "/items")      // the entry to remove
		unneeded := in == "body" && name != at && at != "path id" && strings.HasSuffix(path, "/items") // a child would not see these further entries
		if in == "" || (in == "query" && name != at && !needed) || unneeded {
			continue
		}
		kind, id := objectKind(srv.T, path, field), slotID
		if name == at {
			p.kind = kind
		} else if kind == "list" {
			id = "2" // the favourites, which each profile has
		} else {
			id = apitest.Itoa(srv.NewObject(user, kind))
		}
		switch in {
		case "path":
			path = strings.ReplaceAll(path, "{"+field+"}", id)
		case "query":
			query = append(query, field+"="+id)
		case "body":
			fields[field] = id
		}
	}
	p.path, p.body = path+"?"+strings.Join(query, "&"), requestBody(srv, user, body, fields)
	return p
}

func isID(s *openapi3.Schema) bool {
	return s.Format == "int32" || (s.Items != nil && s.Items.Value.Format == "int32")
}

// requestBodies returns the JSON schemas that an API operation accepts for the request body, or an
// empty schema if the operation has no body.
func requestBodies(op *openapi3.Operation) (list []*openapi3.Schema) {
	if op.RequestBody == nil || op.RequestBody.Value.Content.Get("application/json") == nil {
		return []*openapi3.Schema{{}}
	}
	s := op.RequestBody.Value.Content.Get("application/json").Schema.Value
	for _, one := range s.AnyOf {
		list = append(list, one.Value)
	}
	if list == nil {
		list = append(list, s)
	}
	return list
}

// requestBody returns a JSON request body of this shape, with these IDs and all required fields.
func requestBody(srv *apitest.Server, user teleplay.User, shape *openapi3.Schema, ids map[string]string) string {
	if shape.Items != nil {
		return "[" + ids["ids"] + "]"
	}
	var fields []string
	for name, s := range shape.Properties {
		v := ids[name]
		switch {
		case v != "" && s.Value.Items != nil:
			v = "[" + v + "]"
		case name == "scope" && ids["profile_id"] != "":
			v = `"watch"`
		case v == "" && !slices.Contains(shape.Required, name):
			continue
		case v == "" && s.Value.Items != nil:
			v = "[]"
		case name == "to":
			v = `"none"`
		case name == "series_key":
			v = `"` + newSeries(srv, user) + `"`
		case v == "":
			if v = sampleValue(srv, s.Value); s.Value.Type.Includes("string") {
				v = `"` + v + `"`
			}
		}
		fields = append(fields, `"`+name+`":`+v)
	}
	if shape.Type == nil {
		return ""
	}
	return "{" + strings.Join(fields, ",") + "}"
}

// sampleValue returns a valid value for a field: false, the example of a pattern, the first of the allowed values, or a
// different number each time.
func sampleValue(srv *apitest.Server, s *openapi3.Schema) string {
	if s.Type.Includes("boolean") {
		return "false"
	}
	if s.Pattern != "" && s.Example != nil {
		return fmt.Sprint(s.Example)
	}
	if len(s.Enum) > 0 {
		return fmt.Sprint(s.Enum[0])
	}
	if srv.Objects++; s.Max != nil && float64(srv.Objects) > *s.Max {
		return fmt.Sprint(int64(*s.Max))
	}
	return apitest.Itoa(int32(srv.Objects))
}
