package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// pictureTimeout limits the wait for a picture. A seek on a line of 1 Mbit/s can take half a minute.
const pictureTimeout = 2 * time.Minute

// browser is a Chromium under the driver in web/e2e/line.
type browser struct {
	*process
	url     string
	viewers atomic.Int64
}

// startBrowser starts the driver from the web app's directory. Its files go into tempDir.
func startBrowser(ctx context.Context, webDir, tempDir string) (*browser, error) {
	address, err := freeAddress()
	if err != nil {
		return nil, err
	}
	_, port, _ := net.SplitHostPort(address)
	env := []string{"DRIVER_PORT=" + port, "PATH=" + os.Getenv("PATH"), "HOME=" + tempDir, "TMPDIR=" + tempDir}
	if program, ok := os.LookupEnv("CHROMIUM"); ok {
		env = append(env, "CHROMIUM="+program)
	}
	p, err := startProcess(os.Stderr, webDir, env, filepath.Join(webDir, "node_modules/.bin/playwright"),
		"test", "--config", "e2e/line", "--reporter", "dot", "--output", filepath.Join(tempDir, "results"))
	if err != nil {
		return nil, err
	}
	go io.Copy(os.Stderr, p.stdout)
	b := &browser{process: p, url: "http://" + address}
	isReady := func() bool { return b.post(ctx, "/", jsonObject{}, nil) == nil }
	if err := poll(ctx, 100*time.Millisecond, 2*waitTimeout, "the browser did not start in time", isReady); err != nil {
		p.kill()
		return nil, err
	}
	return b, nil
}

func (b *browser) post(ctx context.Context, path string, in, out any) error {
	return callJSON(ctx, http.MethodPost, b.url+path, "", in, out)
}

func (b *browser) close() {
	b.post(context.Background(), "/quit", jsonObject{}, nil) // after a failure, stop kills the driver
	b.stop()
}

// browserViewer is one device with one page in the browser.
type browserViewer struct {
	browser *browser
	path    string
}

func (b *browser) newViewer() browserViewer {
	return browserViewer{b, fmt.Sprintf("/%d/", b.viewers.Add(1))}
}

// seen is what a viewer has seen; web/e2e/line/watcher.ts describes the fields. Errors are those of all pages of the viewer.
type seen struct {
	Took, Target, Stalls, Stalled, Position float64
	Errors, Steps                           []string
}

// do orders an action of web/e2e/line/viewers.driver.ts.
func (v browserViewer) do(ctx context.Context, action string, order jsonObject) error {
	return v.browser.post(ctx, v.path+action, order, nil)
}

// picture waits until the picture has moved after the latest start or seek.
func (v browserViewer) picture(ctx context.Context) (s seen, err error) {
	timeout := poll(ctx, 0, pictureTimeout, "the picture did not move in time", func() bool {
		err = v.browser.post(ctx, v.path+"seen", jsonObject{}, &s)
		return err != nil || s.Took > 0
	})
	if timeout != nil {
		return s, fmt.Errorf("%w; the player's errors: %q", timeout, s.Errors)
	}
	return s, err
}

// play orders an action that starts a film or seeks in it, waits for the picture, and lets the film play for a while.
func (v browserViewer) play(ctx context.Context, action string, order jsonObject, play time.Duration) error {
	if err := v.do(ctx, action, order); err != nil {
		return err
	}
	if _, err := v.picture(ctx); err != nil {
		return err
	}
	return sleep.For(ctx, play)
}

// leave closes the viewer's page, which then uses the line no more.
func (v browserViewer) leave(ctx context.Context) error { return v.do(ctx, "close", jsonObject{}) }
