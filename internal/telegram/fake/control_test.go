package fake_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// Ids in a new fake Telegram, and the control API's path of the chat between its first user and its
// first bot.
const (
	firstUser = "777000001"
	mainBot   = "7000001"
	channel   = "1700000001"
	mainChat  = "/v1/users/" + firstUser + "/chats/" + mainBot
)

// port is the control API of a fake Telegram, served over HTTP.
type port struct {
	t   *testing.T
	url string
}

func newPort(t *testing.T) *port {
	t.Helper()
	s, err := fake.New(fake.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return portOf(t, s)
}

func portOf(t *testing.T, s *fake.Server) *port {
	srv := httptest.NewServer(s.Handler())
	t.Cleanup(srv.Close)
	return &port{t, srv.URL}
}

// do sends a request to the control API and returns the status and the body of the response. For a
// redirect it returns the target instead of the body. header has pairs of names and values.
func (p *port) do(ctx context.Context, method, path, body string, header ...string) (int, []byte) {
	p.t.Helper()
	r, err := http.NewRequestWithContext(ctx, method, p.url+path, strings.NewReader(body))
	if err != nil {
		p.t.Fatal(err)
	}
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
		if header[i] == "Host" {
			r.Host = header[i+1]
		}
	}
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	a, err := client.Do(r)
	if err != nil {
		p.t.Fatal(err)
	}
	defer a.Body.Close()
	b, err := io.ReadAll(a.Body)
	if err != nil {
		p.t.Fatal(err)
	}
	if a.StatusCode == http.StatusFound {
		b = []byte(a.Header.Get("Location"))
	}
	return a.StatusCode, b
}

// want sends a request to the control API and compares the status and the JSON of the response with
// the expected ones. The text "*" in the expected JSON stands for any value. want returns the
// response.
func (p *port) want(method, path, body string, status int, response string) []byte {
	p.t.Helper()
	got, b := p.do(p.t.Context(), method, path, body)
	if got != status {
		p.t.Fatalf("control request %s %s: got status %d, want %d: %s", method, path, got, status, b)
	}
	if diff := cmp.Diff(parse(p.t, []byte(response)), parse(p.t, b), anything); diff != "" {
		p.t.Fatalf("control request %s %s: the response differs from the expected one (-want +got):\n%s", method, path, diff)
	}
	return b
}

// refused sends a request to the control API that must fail, and compares the status and the error
// code with the expected ones.
func (p *port) refused(method, path, body string, status int, code string) {
	p.t.Helper()
	p.want(method, path, body, status, `{"error":{"code":"`+code+`","message":"*"}}`)
}

func parse(t *testing.T, b []byte) any {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		t.Fatalf("the control API returned invalid JSON: %v in %s", err, b)
	}
	return v
}

// field returns one value of a JSON response. The path consists of field names and list indexes,
// for example "messages", 0, "text".
func field[T any](t *testing.T, b []byte, path ...any) T {
	t.Helper()
	v := parse(t, b)
	for _, step := range path {
		switch s := step.(type) {
		case string:
			m, _ := v.(map[string]any)
			v = m[s]
		case int:
			if l, _ := v.([]any); s < len(l) {
				v = l[s]
			} else {
				v = nil
			}
		}
	}
	out, ok := v.(T)
	if !ok {
		t.Fatalf("the field %v of a JSON response has the unexpected type %T in %s", path, v, b)
	}
	return out
}

// anything is an option of cmp.Diff for comparing JSON values: the text "*" equals any value.
var anything = cmp.FilterValues(func(a, b any) bool { return (a == "*") != (b == "*") && isText(a, b) }, cmp.Comparer(func(a, b any) bool { return true }))

func isText(a, b any) bool {
	s, _ := a.(string)
	t, _ := b.(string)
	return s == "*" || t == "*"
}

// number returns one number of a JSON response. The path consists of field names and list indexes.
func number(t *testing.T, b []byte, path ...any) json.Number {
	t.Helper()
	return field[json.Number](t, b, path...)
}
