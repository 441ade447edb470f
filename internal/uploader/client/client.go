// Package client sends the requests of the upload command to a node, logs in, and decides when a failed
// request is sent again.
package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

const (
	// callTimeout is how long a request without bytes of a file may take. The server holds some for 25 s.
	callTimeout = 90 * time.Second
	// connectTimeout is how long a connection, and the first request to a server, may take.
	connectTimeout = 10 * time.Second
	// maxResponse is the size of the longest response that is read, in bytes.
	maxResponse = 32 << 20
	// headerChecksums protects requests and responses from damage on the way.
	headerChecksums = "Upload-Checksums"
)

// Options configure a Client.
type Options struct {
	Server    string            // a result of ParseAddress
	Token     string            // an access token or an app password; "" = use the login in Logins
	Logins    Logins            // where the logins are saved
	Transport http.RoundTripper // nil = the network
}

// Client talks to one server. Several goroutines may use it at once.
type Client struct {
	o        Options
	http     *http.Client
	current  atomic.Pointer[login] // the saved login as it was last read
	accepted atomic.Bool           // true = the server has accepted Options.Token before
}

// New returns a client. It sends nothing yet.
func New(o Options) *Client {
	if o.Transport == nil {
		// This transport has no HTTP/2, whose single connection and small windows would slow the pieces down.
		o.Transport = &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
			TLSHandshakeTimeout: connectTimeout,
			MaxIdleConnsPerHost: 8,
			IdleConnTimeout:     50 * time.Second, // before proxies close them
		}
	}
	// A redirect could take a login to another server.
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{o: o, http: &http.Client{Transport: o.Transport, CheckRedirect: stay}}
}

// Close closes the client's connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// request describes a request so that it can be sent more than once.
type request struct {
	method, path string
	header       map[string]string
	json         any               // the body; nil = none, or content
	content      func() io.Reader  // returns the bytes of a file for the body
	sums         []fingerprint.Sum // for headerChecksums; a JSON body gets its own
	size         int64             // number of bytes in content
	timeout      time.Duration     // how long the request may make no progress; 0 = callTimeout
}

// call sends a request with the login, which it refreshes if needed, and decodes the response into out.
func (c *Client) call(ctx context.Context, r request, out any) error {
	if c.o.Token != "" {
		err := c.send(ctx, r, c.o.Token, out)
		if HasStatus(err, http.StatusUnauthorized) && c.accepted.Load() { // the token may have been damaged on its way
			err = c.send(ctx, r, c.o.Token, out)
		}
		if HasStatus(err, http.StatusUnauthorized) {
			return ErrTokenRefused
		} else if err == nil {
			c.accepted.Store(true)
		}
		return err
	}
	for refused, tries := "", 1; ; tries++ {
		token, err := c.accessToken(ctx, refused)
		if err != nil {
			return err
		}
		// The second token may come from another command, and may have expired too.
		if err = c.send(ctx, r, token, out); !HasStatus(err, http.StatusUnauthorized) {
			return err
		} else if tries == 3 {
			return ErrNotLoggedIn
		}
		refused = token
	}
}

// send sends a request once. It returns a *StatusError or a *NetworkError, or the cause of ctx's end.
func (c *Client) send(ctx context.Context, r request, token string, out any) error {
	limit := cmp.Or(r.timeout, callTimeout)
	limited, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(limit, func() { cancel(fmt.Errorf("nothing happened for %v", limit)) })
	defer timer.Stop()

	req, err := c.newRequest(limited, r, token, func() { timer.Reset(limit) })
	if err != nil {
		return err
	}
	var body []byte
	res, err := c.http.Do(req)
	if err == nil {
		body, err = io.ReadAll(io.LimitReader(res.Body, maxResponse))
		res.Body.Close()
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		return &NetworkError{cmp.Or(context.Cause(limited), withoutAddresses(err))}
	case res.StatusCode >= 300:
		return newStatusError(res, body)
	case !isIntact(req, res, body):
		return errDamagedResponse
	case out != nil && json.Unmarshal(body, out) != nil:
		return &NetworkError{errNotTelePlay}
	}
	return nil
}

func isIntact(req *http.Request, res *http.Response, body []byte) bool {
	checksum := res.Header.Get(headerChecksums)
	return checksum == "" || checksum == fingerprint.SumOf(append([]byte(req.Header.Get(headerChecksums)), body...)).Checksum()
}

// withoutAddresses returns the cause of an error of the network, without the URL and the sockets.
func withoutAddresses(err error) error {
	if e, ok := errors.AsType[*net.OpError](err); ok {
		return withoutAddresses(e.Err)
	} else if e, ok := errors.AsType[*url.Error](err); ok {
		return e.Err
	}
	return err
}

func (c *Client) newRequest(ctx context.Context, r request, token string, onProgress func()) (*http.Request, error) {
	var body io.Reader
	var kind string
	if r.content != nil {
		body, kind = progressReader{r.content(), onProgress}, "application/octet-stream"
	} else if r.json != nil {
		b, err := json.Marshal(r.json)
		if err != nil {
			return nil, err
		}
		body, kind, r.sums = bytes.NewReader(b), "application/json", []fingerprint.Sum{fingerprint.SumOf(b)}
	}
	req, err := http.NewRequestWithContext(ctx, r.method, c.o.Server+r.path, body)
	if err != nil {
		return nil, err
	}
	if r.content != nil {
		req.ContentLength = r.size
	}
	req.Header.Set("User-Agent", "teleplay upload")
	if kind != "" {
		req.Header.Set("Content-Type", kind)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	var checksums []string
	for _, sum := range r.sums {
		checksums = append(checksums, sum.Checksum())
	}
	if checksums != nil {
		req.Header.Set(headerChecksums, strings.Join(checksums, ","))
	}
	for name, value := range r.header {
		req.Header.Set(name, value)
	}
	return req, nil
}

// progressReader calls onProgress at each read.
type progressReader struct {
	r          io.Reader
	onProgress func()
}

func (p progressReader) Read(b []byte) (int, error) {
	defer p.onProgress()
	return p.r.Read(b)
}
