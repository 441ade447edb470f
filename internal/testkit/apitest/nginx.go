package apitest

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// proxyConf configures nginx as a proxy with the two headers that TelePlay needs, and with
// HTTP/1.0, which nginx before version 1.29.7 uses by default.
const proxyConf = `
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
  server {
    listen 127.0.0.1:%[2]d;
    location / {
      proxy_pass http://%[3]s;
      proxy_http_version 1.0;
      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
      proxy_set_header X-Forwarded-Proto $scheme;
    }
  }
}
`

// BehindNginx starts nginx as a proxy in front of a test server. It returns a copy of the server
// whose requests go through nginx.
func (srv *Server) BehindNginx() *Server {
	srv.T.Helper()
	v := *srv
	v.Addr = strings.TrimPrefix(StartProgram(srv.T, proxyConf, srv.Addr, "nginx", "-c"), "http://")
	return &v
}

// StartProgram runs a web server on a free port until the test ends, and returns its URL. conf is
// its configuration, with placeholders for a writable directory, for the port, and for files: the
// directory to serve, or the address of the server behind a proxy.
func StartProgram(t *testing.T, conf, files, program string, args ...string) string {
	t.Helper()
	needs.Program(t, program)
	path, err := exec.LookPath(program)
	if err != nil {
		path = "/usr/sbin/" + program // /usr/sbin is not in every PATH
	}
	dir, port := t.TempDir(), freeport.For(t)
	check.OK(t, os.Chmod(filepath.Dir(dir), 0o755)) // if the tests run as root, the web server runs as the user nobody, who must be able to read this directory
	file, log := filepath.Join(dir, "conf"), filepath.Join(dir, "log")
	check.OK(t, os.WriteFile(file, fmt.Appendf(nil, conf, dir, port, files), 0o644))
	output, err := os.Create(log)
	check.OK(t, err)
	defer output.Close()
	cmd := exec.Command(path, append(args, file)...)
	cmd.Stderr = output
	if os.Getuid() == 0 {
		const uid = 65534
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uid, Gid: uid}}
		check.OK(t, errors.Join(os.Chown(dir, uid, uid), os.Chown(log, uid, uid)))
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
