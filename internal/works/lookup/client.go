package lookup

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	maxAnswerBytes = 16 << 20 // enough for a picture in its original size, and for thousands of episodes
	// After status 429 a client sends nothing for as long as the provider asks, within these limits.
	usualPause, longestPause = 10 * time.Second, 10 * time.Minute
)

// client calls one provider. Its errors never have a URL, which may contain the key and a title.
type client struct {
	name      string
	origins   []string // the only ones that it calls, also after a redirect; the first one is that of the API
	onlyJSON  bool     // true = the provider also sends its errors as JSON
	limiter   *rate.Limiter
	timeout   time.Duration               // of a request, with its redirects and the body
	permit    func(context.Context) error // is asked before each request
	transport http.RoundTripper
	recent    recentAnswers

	mu          sync.Mutex
	pausedUntil time.Time
	problem     string // why the last call has failed; "" = it has not
}

// getJSON reads an answer of the API into v. Its only errors are ErrNotFound, ErrUnavailable and those of permit.
func (c *client) getJSON(ctx context.Context, path string, query url.Values, token string, v any) error {
	address := c.origins[0] + path + "?" + query.Encode()
	if body := c.recent.get(token + address); body != nil && json.Unmarshal(body, v) == nil {
		return nil
	}
	body, err := c.get(ctx, address, token)
	switch {
	case errors.Is(err, teleplay.ErrInvalid), errors.Is(err, teleplay.ErrDenied):
		err = unavailable(texts.New("{provider} cannot be used: {sentence}", texts.Values{"provider": c.name, "sentence": wording.OfError(err)}))
	case err == nil && (json.Unmarshal(body, v) != nil || string(body) == "null"):
		err = c.unreadable()
	case err == nil:
		c.recent.add(token+address, body)
	}
	c.noteProblem(ctx, err)
	return err
}

// noteProblem remembers the result of a call for administrators.
func (c *client) noteProblem(ctx context.Context, err error) {
	if unlessNotFound(err) == nil {
		c.setProblem("")
	} else if errors.Is(err, teleplay.ErrUnavailable) && ctx.Err() != context.Canceled {
		c.setProblem(err.Error())
	}
}

var (
	errOtherServer = teleplay.Fail(teleplay.ErrDenied, "", "It names a server that does not belong to the provider.")
	errTooLarge    = teleplay.Fail(teleplay.ErrInvalid, "", "Its answer is larger than 16 MiB.")
	errKeyRefused  = teleplay.Fail(teleplay.ErrUnavailable, "provider_down",
		"TMDB does not accept the key. An administrator must enter a valid one in the settings.")
)

func (c *client) get(ctx context.Context, address, token string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, "GET", address, nil)
	if err != nil {
		return nil, errOtherServer
	}
	req.Header.Set("User-Agent", "TelePlay")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := (&http.Client{Transport: c}).Do(req)
	if err != nil {
		return nil, c.networkError(err)
	}
	defer resp.Body.Close()
	switch status := resp.StatusCode; {
	case status == http.StatusOK:
	case status == http.StatusNotFound && c.onlyJSON && strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html"):
		return nil, c.wrongAddress() // this page is from a proxy
	case status == http.StatusNotFound:
		return nil, wording.Fail(teleplay.ErrNotFound, "", texts.New("{provider} has no such entry.", texts.Values{"provider": c.name}))
	case status == http.StatusUnauthorized && (token != "" || req.URL.Query().Has("api_key")):
		return nil, errKeyRefused
	case status == http.StatusTooManyRequests:
		return nil, c.pause(resp.Header.Get("Retry-After"))
	default:
		return nil, unavailable(texts.New("{provider} has answered with status {number}. Try again later.", texts.Values{"provider": c.name, "number": status}))
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxAnswerBytes+1))
	if err != nil {
		return nil, c.networkError(err)
	} else if len(body) > maxAnswerBytes {
		return nil, errTooLarge
	}
	return body, nil
}

// RoundTrip sends one request, if it is allowed. Each redirect passes here too.
func (c *client) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.URL.User != nil || !slices.Contains(c.origins, req.URL.Scheme+"://"+req.URL.Host) {
		return nil, errOtherServer
	}
	if c.limiter.Wait(req.Context()) != nil {
		return nil, c.busy(time.Second)
	}
	c.mu.Lock()
	pause := time.Until(c.pausedUntil)
	c.mu.Unlock()
	if pause > 0 {
		return nil, c.busy(pause)
	}
	if err := c.permit(req.Context()); err != nil {
		return nil, err
	}
	return c.transport.RoundTrip(req)
}

func (c *client) pause(retryAfter string) error {
	pause := usualPause
	if seconds, err := strconv.ParseInt(retryAfter, 10, 32); err == nil && seconds > 0 {
		pause = min(time.Duration(seconds)*time.Second, longestPause)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pausedUntil = time.Now().Add(pause)
	return c.busy(pause)
}

func (c *client) busy(pause time.Duration) error {
	return unavailable(texts.New("{provider} gets too many requests. Try again later.", texts.Values{"provider": c.name})).After(pause)
}

func (c *client) networkError(err error) error {
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		return e
	}
	return unavailable(texts.New("{provider} cannot be reached. Check the node's connection to the internet, or set HTTPS_PROXY.",
		texts.Values{"provider": c.name}))
}

func (c *client) wrongAddress() error {
	return unavailable(texts.New("{provider} does not answer at this address. Check the settings TMDB_URL and TVMAZE_URL.",
		texts.Values{"provider": c.name}))
}

func (c *client) unreadable() error {
	return unavailable(texts.New("{provider} has sent an answer that TelePlay cannot read. A proxy or a filter may have replaced it.",
		texts.Values{"provider": c.name}))
}

func unavailable(detail texts.Message) *teleplay.Error {
	return wording.Fail(teleplay.ErrUnavailable, "provider_down", detail)
}

func (c *client) setProblem(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.problem = text
}

func (c *client) lastProblem() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.problem
}

// searchError keeps status 404 of a search, which means a wrong address, from counting as "no match".
func (c *client) searchError(err error) error {
	if errors.Is(err, teleplay.ErrNotFound) {
		err = c.wrongAddress()
		c.setProblem(err.Error())
	}
	return err
}
