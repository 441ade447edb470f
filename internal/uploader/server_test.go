package uploader_test

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/client"
)

const part = teleplay.UploadPartSize

// server stands for a node, without a socket, so that tests can use the clock of testing/synctest. The tests in
// cmd/teleplay/tests use a real node.
type server struct {
	maxSize int64
	speed   float64       // bytes per second from the node to Telegram, for all uploads together; 0 = no limit
	rtt     time.Duration // to Telegram
	// before may answer a request in the server's place. It is called without the lock.
	before func(r *http.Request) (*http.Response, error)

	mu       sync.Mutex
	library  map[string]stored // by source
	uploads  []*upload         // by id - 1; nil = dropped
	received int64             // bytes of pieces
	checked  int               // files that checks have asked about, except in dry runs
	trashed  int
	lineFree time.Time // when the line has sent what it has got
}

type stored struct {
	fingerprint string
	content     []byte
	deleted     bool
	ofOther     bool
}

type upload struct {
	client.File
	id      int
	replace bool
	parts   [][]byte // nil = missing
	done    bool
}

func reply(status int, body any, header ...string) *http.Response {
	w := httptest.NewRecorder()
	for pair := range slices.Chunk(header, 2) {
		w.Header().Set(pair[0], pair[1])
	}
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body)
	return w.Result()
}

func refuse(status int, detail string, header ...string) *http.Response {
	return reply(status, map[string]string{"code": "refused", "detail": detail}, header...)
}

func (s *server) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	if s.before != nil {
		if res, err := s.before(r); res != nil || err != nil {
			return res, err
		}
	}
	if r.Header.Get("Authorization") != "Bearer secret" {
		return refuse(401, "Log in first."), nil
	}
	var id int
	var offset int64
	if n, _ := fmt.Sscanf(r.URL.Path, "/api/uploads/%d/pieces/%d", &id, &offset); n == 2 {
		if err := s.receive(r, id, offset); err != nil {
			return nil, err
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch route := r.Method + " " + r.URL.Path; {
	case route == "GET /api/uploads":
		return reply(200, map[string]any{"max_size": cmp.Or(s.maxSize, teleplay.MaxSegmentedSize)}), nil
	case route == "POST /api/uploads/check":
		return s.check(r), nil
	case route == "POST /api/uploads":
		return reply(201, s.state(s.begin(r))), nil
	case id == 0 || s.uploads[id-1] == nil:
		return refuse(404, "There is no such upload."), nil
	case r.Method == "DELETE":
		s.uploads[id-1] = nil
		return reply(204, nil), nil
	}
	u := s.uploads[id-1]
	// Like a node whose posts must wait, this one stores a larger file only in the request to finish.
	if strings.HasSuffix(r.URL.Path, "/finish") || (r.Method == "PUT" && len(u.parts) == 1) {
		s.store(u)
	}
	return reply(200, s.state(u)), nil
}

func (s *server) check(r *http.Request) *http.Response {
	var in struct {
		Files  []client.File
		DryRun bool `json:"dry_run"`
	}
	json.NewDecoder(r.Body).Decode(&in)
	var out []map[string]any
	for _, f := range in.Files {
		if strings.Contains(f.Source, "refused") {
			return refuse(422, "This name is not allowed.")
		}
		state := "present"
		if old, ok := s.library[f.Source]; !ok {
			state = "new"
		} else if old.fingerprint != f.Fingerprint {
			state = "changed"
		} else if old.deleted {
			state = "deleted"
		}
		out = append(out, map[string]any{"state": state, "stays": state == "changed" && s.library[f.Source].ofOther})
	}
	if !in.DryRun {
		s.checked += len(out)
	}
	return reply(200, map[string]any{"files": out})
}

func (s *server) begin(r *http.Request) *upload {
	about := map[string]string{}
	for pair := range strings.SplitSeq(r.Header.Get("Upload-Metadata"), ",") {
		name, encoded, _ := strings.Cut(pair, " ")
		value, _ := base64.StdEncoding.DecodeString(encoded)
		about[name] = string(value)
	}
	size, _ := strconv.ParseInt(r.Header.Get("Upload-Length"), 10, 64)
	f := client.File{Source: about["source"], Size: size, Fingerprint: about["fingerprint"]}
	for _, u := range s.uploads {
		if u != nil && u.File == f && !u.done {
			return u
		}
	}
	u := &upload{File: f, id: len(s.uploads) + 1, replace: about["replace"] == "1", parts: make([][]byte, (size+part-1)/part)}
	s.uploads = append(s.uploads, u)
	return u
}

// receive reads a piece, and returns when Telegram would have confirmed its last part.
func (s *server) receive(r *http.Request, id int, offset int64) error {
	for end := offset + r.ContentLength; offset < end; offset += part {
		b := make([]byte, min(part, end-offset))
		if _, err := io.ReadFull(r.Body, b); err != nil {
			return err
		}
		s.mu.Lock()
		s.received += int64(len(b))
		wait := max(0, time.Until(s.lineFree))
		if s.speed > 0 {
			wait += time.Duration(float64(len(b)) / s.speed * float64(time.Second))
		}
		s.lineFree = time.Now().Add(wait)
		s.mu.Unlock()
		if err := sleep.For(r.Context(), wait); err != nil {
			return err
		}
		s.locked(func() {
			if u := s.uploads[id-1]; u != nil {
				u.parts[offset/part] = b
			}
		})
	}
	return sleep.For(r.Context(), s.rtt)
}

func (s *server) store(u *upload) {
	if u.done || slices.ContainsFunc(u.parts, func(b []byte) bool { return b == nil }) {
		return
	}
	if u.replace {
		s.trashed++
	}
	u.done, s.library[u.Source] = true, stored{fingerprint: u.Fingerprint, content: slices.Concat(u.parts...)}
}

func (s *server) state(u *upload) map[string]any {
	var missing []client.Range
	for i, b := range u.parts {
		start, end := int64(i)*part, min(int64(i+1)*part, u.Size)
		if n := len(missing); b == nil && n > 0 && missing[n-1].End == start {
			missing[n-1].End = end
		} else if b == nil {
			missing = append(missing, client.Range{Start: start, End: end})
		}
	}
	if u.done {
		return map[string]any{"id": u.id, "file_id": u.id}
	}
	return map[string]any{"id": u.id, "missing": missing, "posts_left": 1}
}

func (s *server) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}
