package api_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

// schemaHints contains valid values that the test program schemathesis cannot guess, by the name of
// the field or by the kind of object, such as "file".
type schemaHints struct {
	t     *testing.T
	path  string
	known map[string][]any

	withAudio bool
}

// specWithHints returns openapi.json with examples of valid values, such as the IDs of existing
// files. Each operation has objects of its own, so that no operation fails because another one has
// deleted them.
func specWithHints(srv *apitest.Server) []byte {
	srv.T.Helper()
	b, err := os.ReadFile("openapi.json")
	check.OK(srv.T, err)
	var doc map[string]any
	check.OK(srv.T, json.Unmarshal(b, &doc))
	paths := doc["paths"].(map[string]any)
	for _, path := range slices.Sorted(maps.Keys(paths)) { // the paths are sorted, so that the same random seed gives the same requests
		item := paths[path].(map[string]any)
		for _, method := range slices.Sorted(maps.Keys(item)) {
			op, h := item[method].(map[string]any), newHints(srv, path)
			h.withAudio = method == "head" && path == "/api/stream/{id}"
			for _, part := range []string{"parameters", "requestBody"} {
				if op[part] != nil {
					op[part] = h.addTo(doc, "", op[part])
				}
			}
		}
	}
	b, err = json.Marshal(doc)
	check.OK(srv.T, err)
	return b
}

// newHints creates files, login codes and other objects that requests to this path need, and
// returns their IDs and values.
func newHints(srv *apitest.Server, path string) schemaHints {
	srv.T.Helper()
	known := map[string][]any{"Range": {"bytes=0-0", "bytes=-5"}, "at": {"2026-07-01T12:00:00Z"},
		"Upload-Length": {4}, "Upload-Metadata": {"filename YS50eHQ="}, "Upload-Offset": {0}}
	if srv.NeedsTrack = strings.Contains(path, "{track}"); srv.NeedsTrack {
		known["track"] = []any{0}
	}
	if strings.Contains(path, "{version}") {
		known["version"], known["part"] = []any{"copy-stereo0", "360"}, []any{"index.m3u8", "init.mp4", "0.m4s", "stream.mp4"}
	}
	if strings.Contains(path, "{seconds}") {
		known["seconds"] = []any{0, 60}
	}
	kinds := []string{"file", "folder"}
	if strings.HasPrefix(path, "/api/lists") || path == "/api/keeps" {
		kinds = append(kinds, "list", "work", "playlist file")
	}
	if strings.Contains(path, "{id}") {
		if own := objectKind(srv.T, path, ""); !slices.Contains(kinds, own) {
			kinds = append(kinds, own)
		}
	}
	for range 4 {
		for _, kind := range kinds {
			known[kind] = append(known[kind], srv.NewObject(srv.Ada, kind))
		}
	}
	switch {
	case strings.Contains(path, "verify"):
		for i := range 4 {
			secret := fmt.Sprintf("%s %d", path, i)
			sum := sha256.Sum256([]byte(secret))
			c, err := srv.DB.AddCode(srv.T.Context(), teleplay.LoginCode{
				Kind: teleplay.DeviceCode, DeviceHash: sum[:], Match: 47, DeviceName: "A judge", State: teleplay.CodeWaiting,
				// the login codes get an address of their own, because an address with many codes loses the oldest ones
				Address: "198.51.100.7", Expires: srv.Clock.Now().Add(time.Hour),
			})
			check.OK(srv.T, err)
			if i > 0 {
				srv.AnswerCode(srv.Ada, c.Code, 0)
			}
			known["device_code"] = append(known["device_code"], secret)
		}
	case strings.Contains(path, "web-link"):
		for i := range 4 {
			key := fmt.Sprintf("a key for a judge %d", i)
			sum := sha256.Sum256([]byte(key))
			check.OK(srv.T, srv.DB.AddKey(srv.T.Context(), sum[:], srv.Ada.ID, srv.Clock.Now().Add(time.Hour)))
			known["key"] = append(known["key"], key)
		}
	case path == "/api/auth/telegram":
		for i := range 4 {
			known["init_data"] = append(known["init_data"], initData(botToken, map[string]string{
				"auth_date": fmt.Sprint(srv.Clock.Now().Unix()), "query_id": fmt.Sprint(i),
				"user": fmt.Sprintf(`{"id":%d,"first_name":"Ada"}`, srv.Ada.TelegramID),
			}))
		}
	case path == "/api/works/regroup":
		video := srv.Add(srv.Ada, teleplay.File{Name: "Regrouped.mkv", Kind: teleplay.Video}).ID
		for _, to := range []any{"none", "automatic", map[string]any{"kind": "film", "title": "Regrouped"}} {
			known["body"] = append(known["body"], map[string]any{"file_ids": []any{video}, "to": to})
		}
	case path == "/api/files/{id}/subtitles":
		known["file"] = []any{srv.Add(srv.Ada, teleplay.File{Name: "Boat.mkv", Kind: teleplay.Video}).ID}
		known["language"], known[""] = []any{"de"}, []any{oneCue("Hallo")} // a body has no name
	case path == "/api/auth/profile":
		known["body"] = []any{map[string]any{"profile_id": nil}}
	case path == "/api/auth/lock":
		known["body"] = []any{map[string]any{"auto_lock": false}}
	case path == "/api/auth/app-passwords":
		known["body"] = []any{map[string]any{"name": "TV"}, map[string]any{"name": "TV", "scope": "watch", "short": true}}
	case path == "/api/auth/pin":
		known["pin"] = []any{"2468"}
	case strings.Contains(path, "/join-requests/"):
		known["body"] = []any{map[string]any{"state": "allowed"}, map[string]any{"state": "allowed", "add_folder_ids": known["folder"][:1]}}
	case path == "/api/keeps":
		known["series_key"] = []any{newSeries(srv, srv.Ada)}
	case strings.Contains(path, "/pictures/"):
		known["name"] = []any{"poster"}
	case path == "/api/language":
		known["body"] = []any{map[string]any{"language": "ru"}, map[string]any{"language": ""}}
	case path == "/api/languages":
		known["audio"], known["subtitles"] = []any{"ja", "deu"}, []any{"pt-BR"}
	case strings.HasSuffix(path, "/candidates"), strings.HasSuffix(path, "/match"):
		srv.SwitchLookupsOn()
		known["match"] = []any{"none", "tmdb:7"}
	case path == "/api/admin/lookups":
		known["tmdb_key"] = []any{lookuptest.Key}
	case path == "/api/keeps/limit":
		known["bytes"] = []any{0}
	case path == "/api/uploads/check":
		known["source"] = []any{"Films/Alien.mkv"}
	case path == "/api/auth/code":
		c, err := srv.DB.AddBotCode(srv.T.Context(), srv.Ada.ID)
		check.OK(srv.T, err)
		approveTypedCode(srv, srv.Ada)
		known["code"] = []any{c.Code}
	case strings.Contains(path, "{token}"):
		for _, field := range []string{"file_id", "folder_id"} {
			_, link := srv.AddLink(srv.Login(srv.Ada).AccessToken, map[string]any{field: known[field[:len(field)-3]][0]})
			known["token"] = append(known["token"], link[strings.LastIndex(link, "/")+1:])
		}
		if strings.Contains(path, "{version}") { // all four values in the path must fit
			known["token"], known["file"] = known["token"][:1], known["file"][:1]
		}
	case path == "/api/archive": // an archive needs a file
		for _, folder := range known["folder"] {
			srv.Add(srv.Ada, teleplay.File{Name: "Plan.txt", Folder: folder.(int32), Kind: teleplay.Document, Size: 5})
		}
	case path == "/api/works/unrated":
		known["folder_ids"] = []any{fmt.Sprint(known["folder"][0])}
	case strings.Contains(path, "{offset}"):
		known["offset"] = []any{0}
	case strings.Contains(path, "{album}"):
		known["album"] = []any{newAlbum(srv, srv.Ada)}
	case strings.Contains(path, "{key}"):
		known["key"] = []any{newSeries(srv, srv.Ada)}
	case strings.Contains(path, "refresh"):
		known["refresh_token"] = []any{srv.Login(srv.Ada).RefreshToken}
	}
	return schemaHints{t: srv.T, path: path, known: known}
}

// addTo returns a part v of openapi.json with the valid values of h added, and with references
// replaced by what they refer to. name is the field or parameter that v describes.
func (h schemaHints) addTo(doc map[string]any, name string, v any) any {
	switch v := v.(type) {
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = h.addTo(doc, name, v[i])
		}
		// The files here have no audio tracks, so that this parameter makes a request fail. Only HEAD /api/stream/{id} keeps it.
		return slices.DeleteFunc(out, func(item any) bool {
			parameter, _ := item.(map[string]any)
			return parameter["name"] == "audio" && !h.withAudio
		})
	case map[string]any:
		if ref, ok := v["$ref"].(string); ok {
			at := any(doc)
			for _, step := range strings.Split(strings.TrimPrefix(ref, "#/"), "/") {
				at = at.(map[string]any)[step]
			}
			return h.addTo(doc, name, at)
		}
		if s, ok := v["name"].(string); ok && v["in"] != nil {
			name = s
		}
		out := map[string]any{}
		for k, inner := range v {
			fields, ok := inner.(map[string]any)
			if !ok || k != "properties" {
				out[k] = h.addTo(doc, name, inner)
				continue
			}
			of := map[string]any{}
			for field, shape := range fields {
				of[field] = h.addTo(doc, field, shape)
			}
			out[k] = of
		}
		if name == "wait" && out["maximum"] != nil {
			out["maximum"] = 0 // generated requests must not wait for the confirmation of a login, because other tests cover such waits
		}
		if name == "Idempotency-Key" && v["type"] != nil {
			// generated requests may have only an empty Idempotency-Key, because the server refuses a key that another request has
			// used; see TestRepeatedWritesHappenOnce
			out["maxLength"] = 0
		}
		if v["format"] == "binary" && strings.HasPrefix(h.path, "/api/uploads/") {
			out["minLength"], out["maxLength"] = 4, 4 // the size of the uploads from newObject
		}
		if bodies := h.known["body"]; bodies != nil && name == "" && v["properties"] != nil {
			return map[string]any{"anyOf": []any{map[string]any{"enum": bodies}, out}}
		}
		if h.path == "/api/archive" && name == "folder_ids" && v["format"] == "int32" { // only one parameter at a time gets a known value
			return map[string]any{"enum": h.known["folder"]}
		}
		if h.path == "/api/files/{id}/subtitles" && name == "name" && v["type"] != nil { // all four values must fit
			return map[string]any{"enum": []any{"Boat.de.srt"}}
		}
		known := h.known[name]
		if v["format"] == "int32" {
			known = h.known[objectKind(h.t, h.path, name)]
		}
		if v["type"] != nil && known != nil && v["properties"] == nil && v["items"] == nil {
			return map[string]any{"anyOf": []any{map[string]any{"enum": known}, out}}
		}
		return out
	}
	return v
}
