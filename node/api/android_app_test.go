package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// A node without a library and without a leader offers the APK as soon as somebody has copied it there.
func TestAndroidApp(t *testing.T) {
	dir := t.TempDir()
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Catalog, o.APKPlaces = nil, []apk.Place{{Dir: dir, Name: "in the data directory"}}
	})
	get := func(status int, header http.Header) apitest.Response {
		t.Helper()
		return srv.WantStatus(status, apitest.Call{Method: "GET", Path: "/app", Header: header})
	}
	wantJSON := func(want string) {
		t.Helper()
		if got := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/app"}).Bytes; strings.TrimSpace(string(got)) != want {
			t.Errorf("/api/app says %s, want %s", got, want)
		}
	}
	wantPage := func(text string) {
		t.Helper()
		wantJSON(`{"available":false,"version":"","version_code":0}`)
		a := get(200, nil)
		if page := string(a.Bytes); !strings.HasPrefix(a.Header.Get("Content-Type"), "text/html") ||
			!strings.Contains(page, text) || strings.Contains(page, dir) {
			t.Errorf("want a page with %q and without the node's paths, got %s", text, page)
		}
	}
	wantPage("<code>teleplay.apk</code>")
	wantPage("<code>sudo install -m 644 bin/teleplay.apk /var/lib/teleplay/</code>")
	for _, typed := range []string{"/app/", "/App", "/APP/"} {
		check.Equal(t, srv.WantStatus(302, apitest.Call{Method: "GET", Path: typed}).Header.Get("Location"), "/app")
	}

	file, err := os.ReadFile(filepath.Join(apitest.SampleAPKDir(), apk.FileName))
	check.OK(t, err)
	check.OK(t, os.WriteFile(filepath.Join(dir, apk.FileName), file[:200], 0o644))
	wantPage("The file teleplay.apk in the data directory is no APK, or was not copied completely.")

	check.OK(t, os.WriteFile(filepath.Join(dir, apk.FileName), file, 0o644))
	wantJSON(`{"available":true,"version":"1.2.0","version_code":29975040}`)
	whole := get(200, http.Header{"Accept": {"text/html,application/xhtml+xml"}})
	if h := whole.Header; !bytes.Equal(whole.Bytes, file) || h.Get("Content-Type") != "application/vnd.android.package-archive" ||
		h.Get("Content-Disposition") != `attachment; filename="teleplay.apk"` || h.Get("Accept-Ranges") != "bytes" {
		t.Errorf("got %d of %d bytes with the headers %v", len(whole.Bytes), len(file), h)
	}
	if head := srv.WantStatus(200, apitest.Call{Method: "HEAD", Path: "/app"}); head.ContentLength != int64(len(file)) {
		t.Errorf("HEAD names the length %d, want %d", head.ContentLength, len(file))
	}

	etag := whole.Header.Get("ETag")
	rest := get(206, http.Header{"Range": {"bytes=100-"}, "If-Range": {etag}})
	if want := fmt.Sprintf("bytes 100-%d/%d", len(file)-1, len(file)); !bytes.Equal(rest.Bytes, file[100:]) || rest.Header.Get("Content-Range") != want {
		t.Errorf("a continued download gets %d bytes as %q, want %q", len(rest.Bytes), rest.Header.Get("Content-Range"), want)
	}
	get(200, http.Header{"Range": {"bytes=100-"}, "If-Range": {`"an older APK"`}})
	get(412, http.Header{"Range": {"bytes=100-"}, "If-Match": {`"an older APK"`}})
	get(416, http.Header{"Range": {"bytes=99999-"}})
	get(304, http.Header{"If-None-Match": {etag}})
}
