package jellyfin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// request is a call with its parameters.
type request struct {
	api.Call
	*parameters
	reader reader
}

// object is a JSON object that is the same, or nearly, in each response.
type object = map[string]any

const jsonType = "application/json; charset=utf-8"

// handle returns the function of a Mount that reads the parameters, calls h, and writes its result.
func (s *server) handle(h handler) func(context.Context, api.Call) error {
	return func(ctx context.Context, c api.Call) error {
		p, err := readParameters(c)
		if err != nil {
			return err
		}
		r := reader{view: c.View, library: c.Library(), viewer: c.Viewer, keys: c.Access().Keys(), server: s.id, fields: p.costlyFields()}
		q := &request{c, p, r}
		result, err := h(ctx, q)
		if err == nil && p.invalid == nil {
			q.logUnsupported(result)
		}
		switch _, responded := result.(sent); {
		case p.invalid != nil || err != nil:
			return cmp.Or(p.invalid, err)
		case responded:
			return nil
		case result == nil:
			c.SetStatusCode(204)
			return nil
		}
		c.SetContentType(jsonType)
		c.Response.Header.Set("Cache-Control", "no-store")
		body, err := json.Marshal(result)
		c.Response.SetBodyRaw(body)
		return err
	}
}

// item returns the item whose id is in the path. An id that this server has not made is like that of a hidden item.
func (q *request) item() (access.Item, error) { return q.reader.parse(q.Param("id")) }

// parameters has the values of a request by their names in lower case. Apps send the same value in the query, in a
// form or in a JSON object, so all three count. If a value is wrong, its method sets invalid and returns the default.
type parameters struct {
	values  map[string][]string
	invalid error

	// See logUnsupported.
	isList      bool
	read        []string
	unsupported []string
}

// maxValues is how many values one list may have.
const maxValues = 1000

func badRequest(format string, args ...any) error {
	return teleplay.Fail(teleplay.ErrInvalid, "bad_request", fmt.Sprintf(format, args...))
}

func readParameters(c api.Call) (*parameters, error) {
	p := &parameters{values: map[string][]string{}}
	if body := bytes.TrimSpace(c.PostBody()); bytes.HasPrefix(body, []byte("{")) || bytes.Contains(c.Request.Header.ContentType(), []byte("json")) {
		if err := p.addJSON(body); err != nil {
			return nil, err
		}
	} else {
		for name, value := range c.PostArgs().All() {
			p.add(string(name), string(value))
		}
	}
	for name, value := range c.QueryArgs().All() {
		p.add(string(name), string(value))
	}
	return p, nil
}

func (p *parameters) add(name, value string) {
	if name = strings.ToLower(name); value != "" && (value != "null" || name == "searchterm") { // Roku writes null for a missing value
		p.values[name] = append(p.values[name], value)
	}
}

// addJSON adds the fields of an object. A value that is no string is added as JSON.
func (p *parameters) addJSON(body []byte) error {
	var fields map[string]json.RawMessage
	if len(body) > 0 && json.Unmarshal(body, &fields) != nil {
		return badRequest("The request body must be a JSON object.")
	}
	for name, raw := range fields {
		value := string(raw)
		_ = json.Unmarshal(raw, &value) // it changes value only for a string
		p.add(name, value)
	}
	return nil
}

// all returns the values of a parameter, and notes that the handler has read it.
func (p *parameters) all(name string) []string {
	values := p.values[name]
	if values != nil && !slices.Contains(p.read, name) {
		p.read = append(p.read, name)
	}
	return values
}

func (p *parameters) has(name string) bool { return len(p.all(name)) > 0 }

// rename is for a route that has its own name for a usual parameter.
func (p *parameters) rename(own, usual string) {
	if p.has(own) {
		p.values[usual] = p.values[own]
	}
}

func (p *parameters) text(name string) string {
	if !p.has(name) {
		return ""
	}
	return p.values[name][0]
}

// words returns the values of a parameter that is repeated or has separators, in lower case.
func (p *parameters) words(name string) (list []string) {
	separator := ","
	if slices.Contains([]string{"genres", "officialratings", "artists", "albums"}, name) { // their names may have a comma
		separator = "|"
	}
	for _, value := range p.all(name) {
		for word := range strings.SplitSeq(strings.ReplaceAll(value, "|", separator), separator) {
			word = strings.TrimSpace(word)
			if len(list) == maxValues {
				p.invalid = badRequest("The parameter %s may have at most %d values.", name, maxValues)
				return nil
			} else if word != "" {
				list = append(list, strings.ToLower(word))
			}
		}
	}
	return list
}

// lists reports whether a list has a word, in any case.
func (p *parameters) lists(name, word string) bool {
	return slices.Contains(p.words(name), strings.ToLower(word))
}

// number returns a number without its fraction, which some apps send.
func (p *parameters) number(name string, otherwise int64) int64 {
	if !p.has(name) {
		return otherwise
	}
	n, err := strconv.ParseFloat(p.text(name), 64)
	if err != nil || !(math.Abs(n) < 1<<62) {
		p.invalid = badRequest("The parameter %s must be a number.", name)
		return otherwise
	}
	return int64(n)
}

// count returns a number that is not negative.
func (p *parameters) count(name string, otherwise int) int {
	n := p.number(name, int64(otherwise))
	if n < 0 {
		p.invalid = badRequest("The parameter %s must not be negative.", name)
		return otherwise
	}
	return int(min(n, math.MaxInt32))
}

func (p *parameters) flag(name string, otherwise bool) bool {
	if !p.has(name) {
		return otherwise
	}
	value, err := strconv.ParseBool(strings.ToLower(p.text(name)))
	if err != nil {
		p.invalid = badRequest("The parameter %s must be true or false.", name)
		return otherwise
	}
	return value
}

// seconds returns a time in ticks as seconds; 0 = it is missing or negative.
func (p *parameters) seconds(name string) float64 {
	return float64(max(p.number(name, 0), 0)) / ticksPerSecond
}

const ticksPerSecond = 10_000_000

// ticks returns 0 for a time that no file can have.
func ticks(seconds float64) int64 {
	if !(seconds > 0 && seconds < 1e10) {
		return 0
	}
	return int64(math.Round(seconds * ticksPerSecond))
}

// date returns a time in a form that all apps read, or "" for the zero time.
func date(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format("2006-01-02T15:04:05.000Z")
}
