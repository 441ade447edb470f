package dav_test

import (
	"bytes"
	"context"
	"database/sql"
	"fmt"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// rclone lists 10,000 files in one folder and 10,000 in 250 folders, with the default limits. The files are
// imported ones, whose details only Telegram has.
func TestWebDAVScan(t *testing.T) {
	needs.Program(t, "rclone")
	needs.NoRaceDetector(t)
	url, err := sqlitetest.Create(t.TempDir())
	check.OK(t, err)
	db, err := catalog.Open(t.Context(), catalog.Options{URL: url})
	check.OK(t, err)
	ada, err := db.SaveUser(t.Context(), teleplay.Person{ID: 700000001})
	check.OK(t, err)
	check.OK(t, db.Close())
	raw, err := sql.Open("sqlite", "file:"+strings.TrimPrefix(url, "sqlite:///"))
	check.OK(t, err)
	_, err = raw.Exec(`INSERT INTO folders (id, user_id, name, name_key, name_sort, created_at, updated_at)
		WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 251) SELECT i, $1, 'f' || i, 'f' || i, '', i, i FROM n`, ada.ID)
	check.OK(t, err)
	_, err = raw.Exec(
		`INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)
		SELECT i, $1, min(251, (i + 39) / 40), i, 'Film ' || i || '.mkv', '', '', 1000, 'video/x-matroska', 'video', 100, 1920, 1080, i, i FROM n`, ada.ID)
	check.OK(t, err)
	check.OK(t, raw.Close())

	srv := apitest.Setup{Database: url}.Start(t)
	password := srv.AppPassword(srv.Ada, "watch").Password
	var calls atomic.Int64 // of each function by which the API reaches Telegram
	follower := withWebDAV(srv, func(o *apitest.Options) {
		open := o.Open
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			calls.Add(1)
			return open(client, f, r)
		}
		o.Prepare, o.PrepareNext = func(teleplay.File, float64) { calls.Add(1) }, func([]int32) { calls.Add(1) }
		o.AddImportDetails = func(_ context.Context, f teleplay.File) teleplay.File { calls.Add(1); return f }
	})[1]
	// Without retries, rclone fails at the first status 429.
	list := exec.CommandContext(t.Context(), "rclone", "lsf", "--config=", "--recursive",
		"--files-only", "--format=pst", "--retries=1", "--low-level-retries=1",
		"--webdav-url=http://"+follower.Addr+"/dav/", "--webdav-bearer-token="+password, ":webdav:")
	var problems bytes.Buffer
	list.Stderr = &problems
	out, err := list.Output()
	if all, large := bytes.Count(out, []byte(".mkv;1000;")), bytes.Count(out, []byte("f251/")); all != 20_000 || large != 10_000 || err != nil {
		t.Errorf("rclone lists %d files, %d of them in the large folder: %v\n%s", all, large, err, &problems)
	}
	for _, node := range []*apitest.Server{follower, follower.BehindNginx()} { // nginx asks with HTTP/1.0, which has no chunks
		node.WantRaw(200, davCall("HEAD", "/dav/f251/", "", apitest.BasicAuth(password)))
		if page := node.WantRaw(200, davCall("GET", "/dav/f251/", "", apitest.BasicAuth(password))); bytes.Count(page, []byte("<li>")) != 10_000 ||
			!bytes.HasSuffix(page, []byte("</ul>\n")) {
			t.Errorf("the page of the large folder is incomplete: %d bytes", len(page))
		}
	}
	for i := range 150 { // Kodi asks for pictures and NFO files of each film, first without its password
		for _, method := range []string{"HEAD", "PROPFIND"} {
			path := fmt.Sprintf("/dav/f251/Film%%20%d-poster.jpg", 10_001+i)
			follower.WantRaw(401, davCall(method, path, "0", nil))
			follower.WantRaw(404, davCall(method, path, "0", apitest.BasicAuth(password)))
		}
	}
	if calls.Load() != 0 {
		t.Errorf("the scan has caused %d calls to Telegram", calls.Load())
	}
	follower.WantRaw(200, davCall("GET", "/dav/f2/Film%2070%20[id70].mkv", "", apitest.BasicAuth(password)))
	if calls.Load() == 0 {
		t.Error("the test does not notice calls to Telegram")
	}
}
