package fake

import (
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxWait  = 60 * time.Second // longest time that a control API request can wait for changes
	maxLimit = 1000             // highest value of the query parameter limit, which says how many entries a response may list
)

// pathID returns the id that the request's path contains under the given name. If it is no number,
// the error says that nothing has this id.
func pathID(r *http.Request, name string) (int64, error) {
	text := r.PathValue(name)
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no %s with the id %q", name, text))
	}
	return n, nil
}

// pathMessageID returns the message id in the request's path.
func pathMessageID(r *http.Request) (int32, error) {
	n, err := strconv.ParseInt(r.PathValue("message"), 10, 32)
	if err != nil {
		return 0, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no message with the id %q", r.PathValue("message")))
	}
	return int32(n), nil
}

// queryParams reads the query parameters in a request's URL. check returns an error for the first
// invalid parameter, or for one that the control API call does not know.
type queryParams struct {
	values url.Values
	known  map[string]bool
	err    error
}

func parseQuery(r *http.Request) *queryParams {
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		err = invalid("the query parameters in the URL cannot be read")
	}
	return &queryParams{values: values, known: map[string]bool{}, err: err}
}

func (q *queryParams) text(name string) string {
	q.known[name] = true
	return q.values.Get(name)
}

func (q *queryParams) fail(name, want string) {
	if q.err == nil {
		q.err = invalid("the query parameter %s must be %s", name, want)
	}
}

// number returns the value of a query parameter that must be a whole number between least and most.
// It returns fallback if the parameter is missing.
func (q *queryParams) number(name string, fallback, least, most int64) int64 {
	text := q.text(name)
	if text == "" {
		return fallback
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < least || n > most {
		q.fail(name, fmt.Sprintf("a number from %d to %d", least, most))
	}
	return n
}

func (q *queryParams) limit() int { return int(q.number("limit", maxLimit, 1, maxLimit)) }

// wait returns the query parameter wait: how long the server may delay its response until there is
// something new.
func (q *queryParams) wait() time.Duration {
	text := q.text("wait")
	if text == "" {
		return 0
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 || d > maxWait {
		q.fail("wait", "a duration up to 60s")
	}
	return d
}

// flag returns the value of a query parameter that is true or false, or nil if the parameter is
// missing.
func (q *queryParams) flag(name string) *bool {
	text := q.text(name)
	if text == "" {
		return nil
	}
	b, err := strconv.ParseBool(text)
	if err != nil {
		q.fail(name, "true or false")
	}
	return &b
}

func (q *queryParams) check() error {
	for name := range q.values {
		if q.err == nil && !q.known[name] {
			q.err = invalid("unknown query parameter %q", name)
		}
	}
	return q.err
}
