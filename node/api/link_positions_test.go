package api_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

const latitude = "48.1371"

// phoneClip returns a video whose position begins just before the end of its first chunk, and the offset of that position.
func phoneClip() (content []byte, at int) {
	box := func(kind, content string) string {
		return string(binary.BigEndian.AppendUint32(nil, uint32(8+len(content)))) + kind + content
	}
	pictures := box("mdat", strings.Repeat("\x01", teleplay.ChunkSize-56))
	s := box("ftyp", "qt  \x00\x00\x00\x00") + pictures + box("moov", box("udta", box("\xa9xyz", "\x00\x12\x15\xc7+"+latitude+"+011.5754/")))
	return []byte(s), strings.Index(s, latitude)
}

// photoWithPosition returns a JPEG with the position in its XMP.
func photoWithPosition() []byte {
	xmp := "http://ns.adobe.com/xap/1.0/\x00" + `<x:xmpmeta><rdf:Description exif:GPSLatitude="` + latitude + `N"/></x:xmpmeta>`
	return append(binary.BigEndian.AppendUint16([]byte("\xff\xd8\xff\xe1"), uint16(2+len(xmp))), xmp+"\xff\xd9"...)
}

// holiday is a folder with a public link, a leader and a follower.
type holiday struct {
	*apitest.Server
	nodes        []*apitest.Server
	token, link  string
	folder, id   int32
	openedStream atomic.Int32
}

func newHoliday(t *testing.T) *holiday {
	h := &holiday{nodes: make([]*apitest.Server, 2)}
	h.Server = newTestServer(t, countStreams(&h.openedStream), func(o *apitest.Options) { o.Peers = leaderOf(func() *api.API { return h.nodes[1].API }) })
	h.nodes[0], h.nodes[1] = h.Server, h.AnotherNode(func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, h.API) })
	h.token, h.folder = h.Login(h.Ada).AccessToken, h.NewObject(h.Ada, "folder")
	created, link := h.AddLink(h.token, map[string]any{"folder_id": h.folder})
	h.id, h.link = created.ID, link
	return h
}

// add returns a new file in the folder, and its path for guests.
func (h *holiday) add(name string, kind teleplay.FileKind, content []byte) (teleplay.File, string) {
	f := h.Add(h.Ada, teleplay.File{Folder: h.folder, Name: name, Kind: kind, Size: int64(len(content))})
	h.Posts.Given.Store(f.Message, content)
	return f, fmt.Sprint(h.link, "/files/", f.ID)
}

func (h *holiday) allowLocation(allow bool) {
	h.WantStatus(200, apitest.Call{Method: "PATCH", Path: fmt.Sprint("/api/links/", h.id), Token: h.token, Body: map[string]any{"with_location": allow}})
	for _, node := range h.nodes {
		refreshLists(node)
	}
}

func TestGuestsGetNoPosition(t *testing.T) {
	h := newHoliday(t)
	original, at := phoneClip()
	clip, path := h.add("Heat (1995).mp4", teleplay.Video, original)
	photo, photoPath := h.add("IMG_1.jpg", teleplay.Image, photoWithPosition())
	check.OK(t, h.DB.SetThumb(t.Context(), photo.ID, teleplay.Thumb{Bytes: photoWithPosition()}))
	_, own := h.AddLink(h.token, map[string]any{"file_id": clip.ID})
	shared := apitest.Decode[sharedFile](t, h.WantStatus(200, apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/share", clip.ID), Token: h.token}))
	owners := h.WantStatus(200, apitest.GetWith(h.token, "/api/stream/%d", clip.ID))
	for _, node := range h.nodes {
		get := func(status int, path string, header http.Header) apitest.Response {
			t.Helper()
			return node.WantStatus(status, apitest.Call{Method: "GET", Path: path, Header: header})
		}
		clean := get(200, path, nil)
		thumbnail := fmt.Sprint(h.link, "/thumbnail/", photo.ID)
		for _, url := range []string{path, path + "?download=1", own, own + "/a.mp4", *shared.PublicStreamURL, photoPath, thumbnail} {
			if b := get(200, url, nil).Bytes; bytes.Contains(b, []byte(latitude)) || (len(b) != len(original) && len(b) != int(photo.Size)) {
				t.Errorf("%s has the position, or another size", url)
			}
		}
		etag, part := clean.Header.Get("ETag"), fmt.Sprintf("bytes=%d-%d", at+1, at+5)
		check.Equal(t, get(206, path, http.Header{"Range": {part}, "If-Range": {etag}}).Bytes, clean.Bytes[at+1:at+6])
		for _, whole := range []http.Header{{"Range": {part + ",0-1"}}, {"Range": {part}, "If-Range": owners.Header.Values("Last-Modified")}} {
			check.Equal(t, bytes.Equal(get(200, path, whole).Bytes, clean.Bytes), true)
		}
		head := node.WantStatus(200, apitest.Call{Method: "HEAD", Path: path})
		for _, a := range []apitest.Response{clean, head, get(304, path, http.Header{"If-None-Match": {etag}})} {
			check.Equal(t, []string{a.Header.Get("ETag"), a.Header.Get("Cache-Control"), a.Header.Get("Last-Modified")},
				[]string{etag, "private, no-cache, no-transform", ""})
		}

		h.allowLocation(true) // the cache has kept the original
		check.Equal(t, bytes.Equal(get(200, path, http.Header{"Range": {part}, "If-Range": {etag}}).Bytes, original), true)
		h.allowLocation(false)
		check.Equal(t, bytes.Equal(get(200, path, nil).Bytes, clean.Bytes), true)
	}
	before := h.openedStream.Load()
	h.WantStatus(200, apitest.Call{Method: "GET", Path: path})
	check.Equal(t, h.openedStream.Load()-before, int32(1)) // the patches are remembered
}

func TestGuestsGetNoFileThatCannotBeCleaned(t *testing.T) {
	h := newHoliday(t)
	_, raw := h.add("IMG_1.NEF", teleplay.Image, []byte("MM\x00*\x00\x00\x00\x08"))
	_, camcorder := h.add("00001.MTS", teleplay.Video, make([]byte, 1000))
	for _, node := range h.nodes {
		for _, path := range []string{raw, raw + "?download=1", camcorder, camcorder + "/converted/copy-stereo0/stream.mp4"} {
			node.WantError(403, "location_not_removable", apitest.Call{Method: "GET", Path: path})
		}
		node.WantStatus(403, apitest.Call{Method: "HEAD", Path: raw})
		if status, page := openPage(node, camcorder, nil); status != 403 || !strings.Contains(page, "turn on “With location”") ||
			!strings.Contains(page, "leaves this file out") {
			t.Errorf("the page has status %d, and lacks the remedy: %s", status, page)
		}
	}
	h.allowLocation(true)
	for _, node := range h.nodes {
		node.WantStatus(200, apitest.Call{Method: "GET", Path: raw})
	}
}

func TestPageOfAHEICPhotoHasAPictureForEachBrowser(t *testing.T) {
	h := newHoliday(t)
	photo, path := h.add("IMG_1.HEIC", teleplay.Image, photoWithPosition())
	check.OK(t, h.DB.SetThumb(t.Context(), photo.ID, teleplay.Thumb{Bytes: photoWithPosition()}))
	want := fmt.Sprintf("<source type=\"image/heic\" srcset=\"%s?download=0\">\n<img src=\"%s/thumbnail/%d\"", path, h.link, photo.ID)
	if _, page := openPage(h.Server, path, nil); !strings.Contains(page, want) {
		t.Errorf("the page lacks %s: %s", want, page)
	}
}

func TestGuestsGetNoSidecarWithPositions(t *testing.T) {
	h := newHoliday(t)
	const cue = "1\n00:00:01,000 --> 00:00:02,000\n"
	_, flight := h.add("Flight.mp4", teleplay.Video, []byte("the film"))
	h.add("Flight.de.srt", teleplay.Document, []byte(cue+"Hallo\n"))
	h.add("prices.json", teleplay.Document, []byte(`{"ferry": 12.5}`))
	sidecars := map[string]string{
		"Flight.srt": cue + "[latitude: 48.1371]\n", "IMG_1.jpg.json": "{}", "metadata.json": `{"latitude": 48.1371}`, "Hike.gpx": "<gpx/>",
	}
	var paths []string
	for name, content := range sidecars {
		f, path := h.add(name, teleplay.Document, []byte(content))
		if paths = append(paths, path); name == "Flight.srt" {
			paths = append(paths, fmt.Sprint(h.link, "/subtitles/", f.ID))
		}
	}
	for _, want := range []struct{ status, files, tracks int }{{404, 3, 1}, {200, 7, 2}} {
		h.allowLocation(want.status == 200)
		for _, node := range h.nodes {
			for _, path := range paths {
				node.WantStatus(want.status, apitest.Call{Method: "GET", Path: path})
			}
			list := apitest.Decode[struct{ Files []any }](t, node.WantStatus(200, apitest.Call{Method: "GET", Path: h.link}))
			_, page := openPage(node, flight, nil)
			check.Equal(t, []int{len(list.Files), strings.Count(page, "<track")}, []int{want.files, want.tracks})
		}
	}
}

func TestTakingTheLocationBackClosesStreams(t *testing.T) {
	v := newViewing(t)
	link, guest := v.byLink(map[string]any{"with_location": true})
	var open []apitest.Response
	for _, node := range []*apitest.Server{v.Server, v.follower} {
		open = append(open, node.Raw(guest[0]))
	}
	v.asAda(200, "PATCH", link, map[string]any{"with_location": false})()
	refreshLists(v.Server)
	refreshLists(v.follower)
	close(v.rest)
	for _, a := range open {
		if _, err := io.Copy(io.Discard, a.Body); a.StatusCode != 200 || err == nil {
			t.Errorf("the original, with status %d, was sent to its end", a.StatusCode)
		}
		_ = a.Body.Close()
	}
}
