package client_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/uploader/client"
)

const address = "http://localhost:8000"

// handler answers requests without a socket.
type handler func(http.ResponseWriter, *http.Request)

func (h handler) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	h(w, r)
	return w.Result(), r.Context().Err()
}

func answer(w http.ResponseWriter, status int, format string, args ...any) {
	w.WriteHeader(status)
	fmt.Fprintf(w, format, args...)
}

// loginServer has one login. Like a node, it ends the login if it gets a refresh token that it has replaced.
type loginServer struct {
	dir string

	mu         sync.Mutex
	polls      []time.Time
	generation int // of the tokens
	expired    bool
	ended      bool
}

func (s *loginServer) serve(w http.ResponseWriter, r *http.Request) {
	var in struct {
		Token string `json:"refresh_token"`
	}
	if r.Body != nil {
		json.NewDecoder(r.Body).Decode(&in)
	}
	if in.Token != "" {
		time.Sleep(time.Second)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	issue := func() {
		s.generation, s.expired, s.ended = s.generation+1, false, false
		answer(w, 200, `{"access_token":"a%d","refresh_token":"r%[1]d","expires_in":900}`, s.generation)
	}
	switch path := r.URL.Path; {
	case path == "/api/auth/code/generate":
		answer(w, 200, `{"code":"123456","match":"42","device_code":"d","interval":5}`)
	case path == "/api/auth/code/verify":
		if s.polls = append(s.polls, time.Now()); len(s.polls) == 1 {
			answer(w, 202, `{"status":"pending"}`)
		} else {
			issue()
		}
	case in.Token == fmt.Sprint("r", s.generation) && !s.ended:
		issue()
	case r.Header.Get("Authorization") == fmt.Sprint("Bearer a", s.generation) && !s.expired && !s.ended:
		answer(w, 200, `{"max_size":1}`)
	default:
		s.ended = s.ended || in.Token != ""
		answer(w, 401, `{"code":"unauthenticated"}`)
	}
}

// command returns the client of a new run of the command.
func (s *loginServer) command() *client.Client {
	return client.New(client.Options{Server: address, Logins: client.Logins{Dir: s.dir}, Transport: handler(s.serve)})
}

func loggedIn(t *testing.T) *loginServer {
	s := &loginServer{dir: filepath.Join(t.TempDir(), "new")}
	var shown client.Code
	if err := s.command().LogIn(t.Context(), "test", client.Retry{}, func(c client.Code) { shown = c }); err != nil ||
		shown.Code != "123456" || shown.Match != "42" {
		t.Fatalf("the login showed %+v and ended with %v", shown, err)
	}
	return s
}

func TestLoginIsSavedForItsServerOnly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := loggedIn(t)
		if pause := s.polls[1].Sub(s.polls[0]); pause != 5*time.Second {
			t.Errorf("the client asked again after %v, want the server's 5s", pause)
		}
		logins := client.Logins{Dir: s.dir}
		if info, err := os.Stat(filepath.Join(s.dir, "logins.json")); err != nil || info.Mode() != 0o600 || logins.LastServer() != address {
			t.Errorf("the file is %v (%v), and has the server %q", info, err, logins.LastServer())
		}
		if _, err := s.command().Limits(t.Context()); err != nil {
			t.Errorf("the next command is not logged in: %v", err)
		}
		other := client.New(client.Options{Server: "http://localhost:8001", Logins: logins, Transport: handler(func(http.ResponseWriter, *http.Request) {
			t.Error("another server got a request")
		})})
		if _, err := other.Limits(t.Context()); !errors.Is(err, client.ErrNotLoggedIn) {
			t.Errorf("a request to another server gives %v", err)
		}
	})
}

func TestRedirectIsNotFollowed(t *testing.T) {
	requests := 0
	c := client.New(client.Options{Server: address, Token: "secret", Transport: handler(func(w http.ResponseWriter, r *http.Request) {
		requests++
		http.Redirect(w, r, "http://localhost:8001/", http.StatusTemporaryRedirect)
	})})
	if _, err := c.Limits(t.Context()); err == nil || requests != 1 {
		t.Errorf("there were %d requests, and the error %v", requests, err)
	}
}

func TestCommandsAtOnceRefreshOnce(t *testing.T) {
	needs.RaceDetector(t)
	for name, expire := range map[string]func(*loginServer){
		"by the client's clock": func(*loginServer) { time.Sleep(15 * time.Minute) },
		"by the server's word":  func(s *loginServer) { s.expired = true },
	} {
		synctest.Test(t, func(t *testing.T) {
			s := loggedIn(t)
			commands := []*client.Client{s.command(), s.command()}
			for round := range 2 {
				expire(s)
				var requests sync.WaitGroup
				for i := range 6 {
					requests.Go(func() {
						if _, err := commands[i%2].Limits(t.Context()); err != nil {
							t.Errorf("%s: %v", name, err)
						}
					})
				}
				if requests.Wait(); s.generation != round+2 {
					t.Fatalf("%s: the tokens have the number %d, want %d", name, s.generation, round+2)
				}
			}
		})
	}
}

func TestInterruptedRefreshKeepsTheLogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := loggedIn(t)
		s.expired = true
		ctx, cancel := context.WithTimeout(t.Context(), time.Second/2)
		defer cancel()
		if _, err := s.command().Limits(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the interrupted request gives %v", err)
		}
		if _, err := s.command().Limits(t.Context()); err != nil {
			t.Errorf("the next command gives %v", err)
		}
	})
}

func TestWaitForTheLockIsAnOutage(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := loggedIn(t)
		time.Sleep(time.Hour)
		c := client.New(client.Options{Server: address, Logins: client.Logins{Dir: s.dir}, Transport: handler(func(_ http.ResponseWriter, r *http.Request) {
			<-r.Context().Done()
		})})
		var requests sync.WaitGroup
		for range 5 {
			requests.Go(func() {
				if _, err := c.Limits(t.Context()); !client.IsOutage(err) {
					t.Errorf("a request to a silent server gives %v, want an outage", err)
				}
			})
		}
		requests.Wait()
	})
}

func TestEndedOrDamagedLoginIsForgotten(t *testing.T) {
	for _, spoil := range []func(*loginServer){
		func(s *loginServer) { s.ended = true },
		func(s *loginServer) { os.WriteFile(filepath.Join(s.dir, "logins.json"), []byte("{"), 0o600) },
	} {
		synctest.Test(t, func(t *testing.T) {
			s := loggedIn(t)
			spoil(s)
			if _, err := s.command().Limits(t.Context()); !errors.Is(err, client.ErrNotLoggedIn) || (client.Logins{Dir: s.dir}).Has(address) {
				t.Errorf("the request gives %v, want that the login is gone", err)
			}
		})
	}
}

// flakyNetwork fails the first requests, each after the same time.
type flakyNetwork struct {
	failures int
	after    time.Duration
}

func (n *flakyNetwork) RoundTrip(r *http.Request) (*http.Response, error) {
	if n.failures--; n.failures >= 0 {
		time.Sleep(n.after)
		return nil, io.ErrUnexpectedEOF
	}
	return handler(func(w http.ResponseWriter, _ *http.Request) { answer(w, 401, `{"code":"unauthenticated"}`) }).RoundTrip(r)
}

func TestProbeRepeatsOnlyQuickFailures(t *testing.T) {
	for network, succeeds := range map[flakyNetwork]bool{{2, 0}: true, {3, 0}: false, {1, 10 * time.Second}: false} {
		synctest.Test(t, func(t *testing.T) {
			left := network
			if err := client.New(client.Options{Server: address, Transport: &left}).Probe(t.Context()); (err == nil) != succeeds {
				t.Errorf("%+v gives %v", network, err)
			}
		})
	}
}

func TestProbeSaysWhatIsWrong(t *testing.T) {
	for _, c := range []struct {
		status               int
		body, location, want string
	}{
		{401, `{"code":"unauthenticated","detail":"Log in first."}`, "", "<nil>"},
		{503, `{"code":"no_leader","detail":"No node leads."}`, "", "<nil>"},
		{405, `{"code":"method_not_allowed","detail":"Method not allowed."}`, "", "too old"},
		{404, `{"detail":"Not Found"}`, "", "too old"},
		{404, `<html>`, "", "is not a TelePlay server"},
		{401, `<html>`, "", "is not a TelePlay server"},
		{200, `<html>`, "", "is not a TelePlay server"},
		{502, `<html>`, "", "behind the proxy"},
		{308, ``, "https://localhost/api/uploads/read-back", "redirects to https://localhost: "},
	} {
		err := client.New(client.Options{Server: address, Token: "secret", Transport: handler(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "" {
				t.Error("an unknown server got the token")
			}
			w.Header().Set("Location", c.location)
			answer(w, c.status, "%s", c.body)
		})}).Probe(t.Context())
		if !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%d %s gives %v, want %q", c.status, c.body, err, c.want)
		}
	}
}
