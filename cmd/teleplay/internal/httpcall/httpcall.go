// Package httpcall sends the HTTP requests of the commands, to nodes and to the control API of the fake Telegram.
package httpcall

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/config"
)

// Timeout is how long one HTTP request to the fake Telegram's control API or to a node may
// take.
const Timeout = 30 * time.Second

// JSON sends an HTTP request with in as its JSON body, and decodes the JSON response into out.
// Both may be nil. token is a Bearer token or "". For a status of 300 or higher, the error contains
// a StatusError.
func JSON(ctx context.Context, method, url, token string, in, out any) error {
	var body io.Reader
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(b)
	}
	return Do(ctx, method, url, token, "application/json", body, out)
}

// StatusError is the error for an HTTP response with the status 300 or higher.
type StatusError struct {
	StatusCode int
	RetryAfter time.Duration // how long to wait before the next attempt, from the header Retry-After; at least 1 s
	Body       string
}

func (e *StatusError) Error() string { return fmt.Sprintf("HTTP status %d: %s", e.StatusCode, e.Body) }

func Do(ctx context.Context, method, url, token, kind string, body io.Reader, out any) error {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return err
	}
	if body != nil {
		req.Header.Set("Content-Type", kind)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(io.LimitReader(resp.Body, 16<<20))
	if err != nil {
		return err
	}
	if resp.StatusCode >= 300 {
		seconds, _ := strconv.Atoi(resp.Header.Get("Retry-After"))
		return fmt.Errorf("the request %s %s failed: %w", method, req.URL.Path, &StatusError{
			resp.StatusCode, time.Duration(max(seconds, 1)) * time.Second, string(bytes.TrimSpace(b)),
		})
	}
	if out == nil {
		return nil
	}
	return json.Unmarshal(b, out)
}

// GetHeaders sends a GET request, follows no redirect, and closes the body of the response.
func GetHeaders(ctx context.Context, url string, header http.Header, timeout time.Duration) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	maps.Copy(req.Header, header)
	client := &http.Client{Timeout: timeout, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	defer client.CloseIdleConnections()
	resp, err := client.Do(req)
	if err == nil {
		resp.Body.Close()
	}
	return resp, err
}

// IsLocal reports whether a URL leads to the machine on which it is opened.
func IsLocal(address string) bool { return config.Origin(address).IsLocal() }
