package dav_test

import (
	"bytes"
	"encoding/xml"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/apps/dav"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// withWebDAV returns a new leader and a follower that serve WebDAV.
func withWebDAV(srv *apitest.Server, change ...func(*apitest.Options)) []*apitest.Server {
	use := func(o *apitest.Options) {
		o.Protocols = []api.Protocol{dav.Protocol()}
		for _, c := range change {
			c(o)
		}
	}
	return []*apitest.Server{srv.AnotherNode(use), srv.FollowerOverNetwork(use)}
}

// davCall returns a request with the headers of a login and, unless it is "", a depth.
func davCall(method, path, depth string, login http.Header) apitest.Call {
	c := apitest.Call{Method: method, Path: path, Header: http.Header{}}
	for name, values := range login {
		c.Header[name] = values
	}
	if depth != "" {
		c.Header.Set("Depth", depth)
	}
	return c
}

// send does what do does, for a route that openapi.json does not describe.
func send(srv *apitest.Server, c apitest.Call) apitest.Response {
	srv.T.Helper()
	a := srv.Raw(c)
	defer a.Body.Close()
	var err error
	a.Bytes, err = io.ReadAll(a.Body)
	check.OK(srv.T, err)
	return a
}

type davEntry struct {
	Href     string `xml:"DAV: href"`
	Propstat []struct {
		Status string `xml:"DAV: status"`
		Prop   struct {
			All []struct {
				XMLName xml.Name
				Value   string `xml:",innerxml"`
			} `xml:",any"`
		} `xml:"DAV: prop"`
	} `xml:"DAV: propstat"`
}

// properties returns the properties that have a status.
func (e davEntry) properties(status string) map[string]string {
	found := map[string]string{}
	for _, group := range e.Propstat {
		for _, p := range group.Prop.All {
			if strings.Contains(group.Status, status) {
				found[strings.TrimPrefix(p.XMLName.Space+p.XMLName.Local, "DAV:")] = p.Value
			}
		}
	}
	return found
}

func propfind(srv *apitest.Server, c apitest.Call) []davEntry {
	srv.T.Helper()
	var body struct {
		XMLName xml.Name   `xml:"DAV: multistatus"`
		Entries []davEntry `xml:"DAV: response"`
	}
	check.OK(srv.T, xml.Unmarshal(srv.WantRaw(207, c), &body))
	return body.Entries
}

func hrefsOf(entries []davEntry) (hrefs []string) {
	for _, e := range entries {
		hrefs = append(hrefs, e.Href)
	}
	return hrefs
}

func TestWebDAVListsWhatItSends(t *testing.T) {
	srv := apitest.New(t)
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "<Films>", 0)
	check.OK(t, err)
	film := srv.Add(srv.Ada, teleplay.File{Name: "Amélie #1 50% a+b & c;d?.mp4", Folder: folder.ID, Size: 5000})
	long := srv.Add(srv.Ada, teleplay.File{
		Name: "Long %41.mkv", Folder: folder.ID, Segments: []teleplay.Segment{{Message: 7, Document: 7, Size: 300}, {Message: 8, Document: 8, Size: 20}},
	})
	login := apitest.BasicAuth(srv.AppPassword(srv.Ada, "watch").Password)
	const folderURL, filmURL, longURL = "/dav/%3CFilms%3E/",
		"/dav/%3CFilms%3E/Am%C3%A9lie%20%231%2050%25%20a%2Bb%20%26%20c%3Bd%3F.mp4", "/dav/%3CFilms%3E/Long%20%2541.mkv"
	for _, node := range withWebDAV(srv, func(o *apitest.Options) { o.PrepareNext = func([]int32) { t.Error("WebDAV has prepared a film") } }) {
		for _, c := range []struct {
			path, depth string
			want        []string
		}{
			{"/dav", "1", []string{"/dav/", folderURL}}, {"/dav/", "0", []string{"/dav/"}}, {"/dav//%3cFilms%3e", "1", []string{folderURL, filmURL, longURL}},
			{folderURL, "0", []string{folderURL}}, {filmURL, "1", []string{filmURL}}, {filmURL, "", []string{filmURL}},
		} {
			if diff := cmp.Diff(c.want, hrefsOf(propfind(node, davCall("PROPFIND", c.path, c.depth, login)))); diff != "" {
				t.Errorf("%s with depth %q:\n%s", c.path, c.depth, diff)
			}
		}
		entries := propfind(node, davCall("PROPFIND", folderURL, "1", login))
		if got := entries[0].properties("200"); got["resourcetype"] != "<D:collection/>" || len(got) != 3 {
			t.Errorf("the folder has %v, want its type and two dates", got)
		}
		for i, f := range []teleplay.File{film, long} {
			for _, method := range []string{"GET", "HEAD"} {
				a := send(node, davCall(method, entries[i+1].Href, "", login))
				want := map[string]string{"resourcetype": "", "getcontentlength": a.Header.Get("Content-Length"),
					"getcontenttype": a.Header.Get("Content-Type"), "getetag": a.Header.Get("ETag"),
					"getlastmodified": a.Header.Get("Last-Modified"), "creationdate": f.Created.Format("2006-01-02T15:04:05Z")}
				if diff := cmp.Diff(want, entries[i+1].properties("200")); diff != "" || a.ContentLength != f.Size {
					t.Errorf("PROPFIND and %s differ for %s:\n%s", method, f.Name, diff)
				}
				if got := a.Header.Get("Cache-Control"); got != "private, no-cache, no-transform" {
					t.Errorf("Cache-Control is %q, but a path can get another file", got)
				}
			}
		}
		part := davCall("GET", "/dav/%3Cfilms%3E/Ame%CC%81lie%20%231%2050%25%20a+b%20&%20c;d%3F.mp4", "", login)
		if part.Header.Set("Range", "bytes=100-199"); !bytes.Equal(node.WantRaw(206, part), apitest.FileBytes(film.Message, 100, 100)) {
			t.Error("another spelling of the path gives wrong bytes")
		}

		some := davCall("PROPFIND", folderURL, "1", login)
		some.Body = `<propfind xmlns="DAV:"><prop><displayname/><getcontentlength/><sum xmlns="urn:x:"/></prop></propfind>`
		entries = propfind(node, some)
		if diff := cmp.Diff([]map[string]string{
			{}, {"displayname": "", "getcontentlength": "", "urn:x:sum": ""}, {"getcontentlength": "5000"}, {"displayname": "", "urn:x:sum": ""},
		},
			[]map[string]string{
				entries[0].properties("200"), entries[0].properties("404"), entries[1].properties("200"), entries[1].properties("404"),
			}); diff != "" {
			t.Errorf("named properties:\n%s", diff)
		}
		page := send(node, davCall("GET", "/dav", "", login))
		if !strings.Contains(string(page.Bytes), `<a href="`+folderURL+`">&lt;Films&gt;/</a>`) || page.Header.Get("Last-Modified") != "" ||
			send(node, davCall("HEAD", "/dav/", "", login)).ContentLength != page.ContentLength {
			t.Errorf("the page of a folder is %s with %v", page.Bytes, page.Header)
		}
	}
}

func TestWebDAVRefusals(t *testing.T) {
	srv := apitest.New(t)
	srv.Add(srv.Ada, teleplay.File{Name: "a.mp4", Size: 5})
	login := apitest.BasicAuth(srv.AppPassword(srv.Ada, "all").Password)
	with := func(body string) apitest.Call {
		c := davCall("PROPFIND", "/dav/", "0", login)
		c.Body = body
		return c
	}
	for _, node := range withWebDAV(srv) {
		want := func(status int, c apitest.Call, header, value string) {
			t.Helper()
			if a := send(node, c); a.StatusCode != status || !strings.HasPrefix(a.Header.Get(header), value) {
				t.Errorf("%s %.80s: got status %d with %v, want %d with %s: %s", c.Method, c.Path, a.StatusCode, a.Header, status, header, value)
			}
		}
		want(200, davCall("OPTIONS", "/dav", "", nil), "DAV", "1")
		want(200, davCall("OPTIONS", "/dav/a.mp4", "", login), "Allow", "OPTIONS, PROPFIND, GET, HEAD")
		for _, method := range strings.Fields("PUT POST DELETE PATCH MKCOL COPY MOVE PROPPATCH LOCK UNLOCK REPORT") {
			want(405, davCall(method, "/dav/a.mp4", "", login), "Allow", "OPTIONS, PROPFIND, GET, HEAD")
		}
		for _, method := range []string{"PROPFIND", "GET", "HEAD"} {
			want(401, davCall(method, "/dav/a.mp4", "0", nil), "WWW-Authenticate", "Basic ")
			want(401, davCall(method, "/dav/", "0", apitest.BasicAuth("wrong")), "WWW-Authenticate", "Basic ")
			for path, status := range map[string]int{
				"/dav/x/../a.mp4": 400, "/dav/%2e%2e/api/files": 400, "/dav/%ff": 400, "/dav/a.mp4%00": 400, "/dav/%2Fa.mp4": 404, "/dav/a.mp4/b": 404,
				"/dav/%2561.mp4": 404, "/dav/" + strings.Repeat("a/", 4000): 404, "/dav/" + strings.Repeat("1", 8000): 404,
			} {
				want(status, davCall(method, path, "0", login), "Content-Type", "text/plain")
			}
		}
		for _, depth := range []string{"", "Infinity"} {
			if body := node.WantRaw(403, davCall("PROPFIND", "/dav/", depth, login)); !bytes.Contains(body, []byte("<D:propfind-finite-depth/>")) {
				t.Errorf("depth %q gets %s", depth, body)
			}
		}
		node.WantRaw(400, davCall("PROPFIND", "/dav/", "2", login))
		node.WantRaw(400, with(`<!DOCTYPE a [<!ENTITY b "c">]><propfind xmlns="DAV:"><prop>&b;</prop></propfind>`))
		node.WantRaw(413, with(strings.Repeat("<a>", 7000)))
		node.WantRaw(200, davCall("GET", "/dav/a.mp4", "", login))
	}
}

func TestWebDAVSaysHowToLogIn(t *testing.T) {
	for _, node := range withWebDAV(apitest.New(t), func(*apitest.Options) {}) {
		if got := node.WantRaw(401, davCall("GET", "/dav/", "", apitest.BasicAuth("wrong"))); !strings.Contains(string(got), "Connect a device") {
			t.Errorf("a wrong password gets %q, which does not say where to get one", got)
		}
	}
}
