package main

import (
	"context"
	"crypto/tls"
	"debug/buildinfo"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/freeport"
)

// nodeProcess is a node: a process of "teleplay serve" with its own data directory.
type nodeProcess struct {
	*process
	telegram     *fakeTelegram
	stderr       *gcTrace
	program      string
	launcher     []string // a command that runs the program; nil = none
	dataDir      string
	nodeSettings []string
	address      string
	tls          *tls.Config // for requests to a node that serves HTTPS; otherwise nil

	accessToken string // access token of the user for whom tpbench sends requests to the node

	// comparedBytes is how many bytes viewers have compared with the expected ones. wrongBytes is
	// how many of them differed.
	comparedBytes, wrongBytes atomic.Int64
}

// programFlag is the command-line flag --teleplay, which chooses the teleplay binary to measure.
type programFlag struct {
	Program string `name:"teleplay" help:"The teleplay binary to measure. Default: the one in the directory of tpbench." placeholder:"FILE" type:"path"`
}

func (f programFlag) path() (string, error) {
	if f.Program != "" {
		return f.Program, nil
	}
	self, err := os.Executable()
	return filepath.Join(filepath.Dir(self), "teleplay"), err
}

// commit returns the git commit that the measured teleplay binary was built from, or "unknown".
func (f programFlag) commit() (string, error) {
	name, err := f.path()
	if err != nil {
		return "", err
	}
	info, err := buildinfo.ReadFile(name)
	if err != nil {
		return "", fmt.Errorf("%w: build teleplay first, or choose a binary with --teleplay", err)
	}
	return commitFrom(info), nil
}

// newNodeProcess returns a node that is not started yet, with a directory of the given name and the settings that all nodes have.
func newNodeProcess(tg *fakeTelegram, stderr io.Writer, program, name string) (*nodeProcess, error) {
	address, err := freeAddress()
	host, port, _ := net.SplitHostPort(address)
	dir, key := filepath.Join(tg.tempDir, name), filepath.Join(tg.tempDir, name+".pem")
	return &nodeProcess{telegram: tg, stderr: &gcTrace{other: stderr}, program: program, dataDir: dir, address: address, nodeSettings: []string{
		fmt.Sprintf("TELEGRAM_DC_ADDR=%d=%s", tg.HomeDC, tg.dcAddress), "TELEGRAM_PUBLIC_KEY_FILE=" + key,
		"FFMPEG_PATH=off", "DATA_DIR=" + dir, "LOG_LEVEL=error", "PRIVATE_BIND=127.0.0.1:0", "SERVER_HOST=" + host, "SERVER_PORT=" + port,
	}}, errors.Join(err, os.MkdirAll(dir, 0o700), os.WriteFile(key, []byte(tg.PEM), 0o600))
}

// startNode starts a node that uses the fake Telegram tg, and logs a user in. settings are
// additional settings of the node, each as NAME=VALUE. close ends the node.
func (f programFlag) startNode(ctx context.Context, tg *fakeTelegram, stderr io.Writer, settings ...string) (*nodeProcess, error) {
	name, err := f.path()
	if err != nil {
		return nil, err
	}
	n, err := newNodeProcess(tg, stderr, name, "node")
	if err != nil {
		return nil, err
	}
	var helpers []string
	for _, b := range tg.Bots[1:] {
		helpers = append(helpers, b.Token)
	}
	n.nodeSettings = slices.Concat(n.nodeSettings, []string{
		"TELEGRAM_API_ID=1", "TELEGRAM_API_HASH=fake", fmt.Sprintf("TELEGRAM_STORAGE_CHANNEL_ID=%d", tg.Channels[0].Peer),
		"TELEGRAM_BOT_TOKEN=" + tg.Bots[0].Token, "TELEGRAM_HELPER_BOT_TOKENS=" + strings.Join(helpers, ","),
		"JWT_SECRET=" + strings.Repeat("not a secret ", 3), "WEB_BASE_URL=http://" + n.address, gcTraceSetting,
	}, settings)
	if err := n.start(ctx); err != nil {
		return nil, err
	}
	if err := n.login(ctx); err != nil {
		n.close()
		return nil, err
	}
	return n, nil
}

// freeAddress returns the address 127.0.0.1 with a free port. The port after it is free, too: nodes
// of a cluster use it to read chunks from each other. Both are below the ports that the kernel
// gives to outgoing connections (on Linux from 32768 by default).
func freeAddress() (string, error) {
	for range 100 {
		port := 20_000 + rand.IntN(12_000)
		if freeport.IsFree(port) && freeport.IsFree(port+1) {
			return fmt.Sprintf("127.0.0.1:%d", port), nil
		}
	}
	return "", errors.New("found no two consecutive free ports between 20000 and 32000")
}

// start starts the node's process and waits until the node is ready. If an earlier process of the
// node was killed, the new one continues with its data directory.
func (n *nodeProcess) start(ctx context.Context) (err error) {
	command := slices.Concat(n.launcher, []string{n.program, "serve", "--no-limits", "--until-eof"})
	if n.process, err = startProcess(n.stderr, n.dataDir, n.nodeSettings, command[0], command[1:]...); err != nil {
		return err
	}
	// New bots first make their auth keys, which takes long on a slow machine.
	isReady := func() bool { return n.call(ctx, http.MethodGet, "/ready", nil, nil) == nil }
	for range 2 { // a release that begins to lead during the first request does not check its bot
		if err := poll(ctx, 10*time.Millisecond, 4*waitTimeout, "the node did not become ready in time", isReady); err != nil {
			n.stop()
			return err
		}
	}
	return nil
}

func (n *nodeProcess) close() { n.stop() }

// call sends a request to the node's HTTP API, with the parameter in as JSON body, and decodes the
// response into out. Both parameters may be nil.
func (n *nodeProcess) call(ctx context.Context, method, path string, in, out any) error {
	if n.tls != nil {
		client := &http.Client{Transport: &http.Transport{TLSClientConfig: n.tls, DisableKeepAlives: true}}
		return callJSONWith(ctx, client, method, "https://"+n.address+path, n.accessToken, in, out)
	}
	return callJSON(ctx, method, "http://"+n.address+path, n.accessToken, in, out)
}

// login gets a login link from the bot and logs a user in with it, as a browser would.
func (n *nodeProcess) login(ctx context.Context) error {
	key, err := n.telegram.loginKey(ctx)
	if err != nil { // a new bot misses a message that comes before it has asked for the state of its updates
		key, err = n.telegram.loginKey(ctx)
	}
	if err != nil {
		return err
	}
	var out struct {
		Token string `json:"access_token"`
	}
	err = n.call(ctx, http.MethodPost, "/api/auth/web-link", jsonObject{"key": key}, &out)
	n.accessToken = out.Token
	return err
}

// loginKey asks the bot for a login link, and returns the key in it.
func (t *fakeTelegram) loginKey(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimSuffix(t.controlURL, "/v1")+"/login", nil)
	if err != nil {
		return "", err
	}
	// RoundTrip does not follow redirects: the login link is the target of the redirect in the
	// response.
	resp, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		return "", err
	}
	resp.Body.Close()
	_, key, ok := strings.Cut(resp.Header.Get("Location"), "#k=")
	if !ok {
		return "", fmt.Errorf("the fake Telegram returned no login link of the bot: %s", resp.Status)
	}
	return key, nil
}
