package api_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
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
		must(t, os.WriteFile(name, fileBytes(f.Message, 0, int(f.Size)), 0o644))
		must(t, os.Chtimes(name, f.Date, f.Date))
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
		{"nginx", startProgram(t, nginxConf, dir, "nginx", "-c")},
		{"Apache", startProgram(t, apacheConf, dir, "apache2", "-X", "-f")},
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

// startProgram runs a web server on a free port until the test ends, and returns its URL. conf is
// its configuration, with placeholders for a writable directory, for the port, and for files: the
// directory to serve, or the address of the server behind a proxy.
func startProgram(t *testing.T, conf, files, program string, args ...string) string {
	t.Helper()
	needs.Program(t, program)
	path, err := exec.LookPath(program)
	if err != nil {
		path = "/usr/sbin/" + program // /usr/sbin is not in every PATH
	}
	dir, port := t.TempDir(), freeport.For(t)
	must(t, os.Chmod(filepath.Dir(dir), 0o755)) // if the tests run as root, the web server runs as the user nobody, who must be able to read this directory
	file, log := filepath.Join(dir, "conf"), filepath.Join(dir, "log")
	must(t, os.WriteFile(file, fmt.Appendf(nil, conf, dir, port, files), 0o644))
	output, err := os.Create(log)
	must(t, err)
	defer output.Close()
	cmd := exec.Command(path, append(args, file)...)
	cmd.Stderr = output
	if os.Getuid() == 0 {
		const uid = 65534
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uid, Gid: uid}}
		must(t, errors.Join(os.Chown(dir, uid, uid), os.Chown(log, uid, uid)))
	}
	if err := cmd.Start(); err != nil {
		t.Fatalf("%v (\"make deps\" installs it)", err)
	}
	ended := make(chan struct{})
	go func() { _ = cmd.Wait(); close(ended) }()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-ended
		if b, _ := os.ReadFile(log); t.Failed() && len(b) > 0 {
			t.Logf("output of %s:\n%s", program, b)
		}
	})
	url := fmt.Sprintf("http://127.0.0.1:%d", port)
	wait.Until(t, program+" responds", func() bool {
		select {
		case <-ended:
			t.Fatalf("%s has ended: %v", program, cmd.ProcessState)
		default:
		}
		res, err := http.Get(url)
		if err == nil {
			_ = res.Body.Close()
		}
		return err == nil
	})
	return url
}
