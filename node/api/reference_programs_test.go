package api_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// referenceServer is nginx, Apache or Go's file server, with the same files as our test server.
type referenceServer struct{ name, url string }

// startReferenceServers serves the files with nginx, Apache and Go's http.ServeContent. Each file's
// name is its size.
func startReferenceServers(t *testing.T, files []teleplay.File) []referenceServer {
	t.Helper()
	dir := t.TempDir()
	for _, f := range files {
		name := filepath.Join(dir, strconv.FormatInt(f.Size, 10))
		check.OK(t, os.WriteFile(name, apitest.FileBytes(f.Message, 0, int(f.Size)), 0o644))
		check.OK(t, os.Chtimes(name, f.Date, f.Date))
	}
	goServer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		f, err := os.Open(filepath.Join(dir, filepath.Base(r.URL.Path)))
		if err != nil {
			http.Error(w, err.Error(), 404)
			return
		}
		defer f.Close()
		info, err := f.Stat()
		if err != nil {
			http.Error(w, err.Error(), 500)
			return
		}
		w.Header().Set("ETag", fmt.Sprintf(`"go-%d"`, info.Size()))
		w.Header().Set("Content-Type", "application/octet-stream")
		http.ServeContent(w, r, "", info.ModTime(), f)
	}))
	t.Cleanup(goServer.Close)
	return []referenceServer{
		{"nginx", apitest.StartProgram(t, nginxConf, dir, "nginx", "-c")},
		{"Apache", apitest.StartProgram(t, apacheConf, dir, "apache2", "-X", "-f")},
		{"Go", goServer.URL},
	}
}

// nginxConf makes nginx serve files. With "if_modified_since before", status 304 is also possible
// for a date after that of the file (RFC 9110 §13.1.3). The buffers are large enough for a Range
// header of 8 KB.
const nginxConf = `
daemon off;
master_process off;
error_log %[1]s/log;
pid %[1]s/pid;
events {}
http {
  access_log off;
  client_body_temp_path %[1]s;
  proxy_temp_path %[1]s;
  fastcgi_temp_path %[1]s;
  uwsgi_temp_path %[1]s;
  scgi_temp_path %[1]s;
  default_type application/octet-stream;
  if_modified_since before;
  large_client_header_buffers 4 16k;
  server {
    listen 127.0.0.1:%[2]d;
    root %[3]s;
  }
}
`

const apacheConf = `
LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
ServerName oracle.test
ServerRoot %[1]s
DefaultRuntimeDir %[1]s
PidFile %[1]s/pid
ErrorLog %[1]s/log
Listen 127.0.0.1:%[2]d
DocumentRoot %[3]s
LimitRequestFieldSize 16380
`
