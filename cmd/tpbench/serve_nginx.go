package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
)

// nginxForm is one way in which nginx can serve a film.
type nginxForm struct{ name, directives string }

// sliceDirectives make nginx cache a film in slices of 1 MiB, as a node does. The slices come from another server of the same nginx.
const sliceDirectives = `slice 1m; proxy_cache slices; proxy_cache_key $uri$slice_range; proxy_set_header Range $slice_range;
	proxy_cache_valid 200 206 1d; proxy_http_version 1.1; proxy_pass http://origin;`

var (
	sliceCache       = nginxForm{"nginx slice cache", sliceDirectives}
	sliceCacheNoPush = nginxForm{"nginx slice cache with tcp_nopush", "tcp_nopush on; " + sliceDirectives}
	staticFile       = nginxForm{"nginx with a file", "try_files /film =404;"}
)

// nginxConfig has the directory, the origin's address, the arguments of listen, the directives for TLS and those of
// a form. With output_buffers and open_file_cache, nginx needs less CPU time than by default.
const nginxConfig = `daemon off; master_process off; user root root; pid %[1]s/pid; error_log stderr error;
events { worker_connections 1024; }
http {
	access_log off; sendfile on; output_buffers 1 1m; open_file_cache max=256; keepalive_requests 1000000; root %[1]s;
	client_body_temp_path %[1]s/temp; proxy_temp_path %[1]s/temp; fastcgi_temp_path %[1]s/temp; uwsgi_temp_path %[1]s/temp; scgi_temp_path %[1]s/temp;
	proxy_cache_path %[1]s/slices keys_zone=slices:1m inactive=1d;
	upstream origin { server %[2]s; }
	server { listen %[2]s; location / { try_files /film =404; } }
	server { listen %[3]s; %[4]s location / { %[5]s } }
}`

// withNginx calls use with one process of nginx for each form. If c is not nil, they serve TLS.
func withNginx(ctx context.Context, c *certificate, forms []nginxForm, use func([]*cachedServer) error) error {
	var servers []*cachedServer
	for _, form := range forms {
		dir, err := os.MkdirTemp("", "tpbench-nginx-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		s, err := startNginx(ctx, dir, c, form)
		if err != nil {
			return err
		}
		defer s.kill()
		servers = append(servers, s)
	}
	return use(servers)
}

func startNginx(ctx context.Context, dir string, c *certificate, form nginxForm) (*cachedServer, error) {
	program, err := exec.LookPath("nginx")
	if err != nil {
		program = "/usr/sbin/nginx" // the PATH of most users lacks this directory
	}
	origin, err1 := freeAddress()
	address, err2 := freeAddress()
	s := &cachedServer{name: form.name}
	s.target = target{address: address, path: "/api/stream/1", renoSource: renoSource, libraryFile: &libraryFile{size: filmSize}}
	listen, secure := address, ""
	if c != nil {
		s.name, s.tls = s.name+", TLS", c.client
		listen, secure = address+" ssl", fmt.Sprintf("ssl_protocols TLSv1.3; ssl_certificate %[1]s; ssl_certificate_key %[1]s;", c.file)
	}
	film, config := make([]byte, s.size), filepath.Join(dir, "nginx.conf")
	s.seed.fill(0, film)
	if err := errors.Join(err1, err2, os.WriteFile(filepath.Join(dir, "film"), film, 0o600),
		os.WriteFile(config, fmt.Appendf(nil, nginxConfig, dir, origin, listen, secure, form.directives), 0o600)); err != nil {
		return nil, err
	}
	if s.process, err = startProcess(os.Stderr, dir, nil, program, "-e", "stderr", "-c", config); err != nil {
		return nil, fmt.Errorf(`%w: install nginx, for example with "make deps"`, err)
	}
	err = waitUntil(ctx, "nginx did not start in time", func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	})
	if err != nil {
		s.kill()
	}
	return s, err
}
