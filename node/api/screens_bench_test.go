package api_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/node/api"
)

var screenRounds = flag.Int("screen-rounds", 15, "how often BenchmarkScreens loads each screen at least")

// maxScreenRatio is how many times as much CPU time a screen may take with 100,000 files as with 10,000.
// The time is that of client, server and database together. The limit does not cover:
//
//   - the first list after a start or after ten idle minutes, which reads the owner's works into memory;
//   - the first request after a move or a deleted folder, which reads the tree of folders again;
//   - /api/series, /api/albums and /api/folders?all=1, which have no pages;
//   - a member's /api/tv/revision, which the web app asks for only without an event stream.
const maxScreenRatio = 2

// screenRequest is a request that the web app makes. Its response must have this many works or files.
type screenRequest struct {
	path  string // {film}, {album} and {file} stand for ids, and {last} for the offset of the last 100 films
	count int
}

// screens has the requests of the web app for the first page of each screen. Each screen also needs the frame
// and its pictures. They are measured apart, so that their constant time hides no growth of the others.
var screens = []struct {
	name     string
	requests []screenRequest
}{
	{"home", []screenRequest{{"/api/tv/browse?folder_limit=20", 44}, {"/api/works?kind=film&sort=added&limit=20", 20}, {"/api/works?kind=series&sort=added&limit=20", 20},
		{"/api/works?kind=album&sort=added&limit=20", 20}, {"/api/works/{film}", 3},
		{"/api/files?folder_id=0&recursive=1&hide_companions=1&sort=created_at&order=desc&per_page=20&favorite=1", 20}}},
	{"films", []screenRequest{{"/api/works?kind=film&sort=title&limit=100&sections=1", 100}, {"/api/works/filters?kind=film", 0}}},
	{"jump-to-letter", []screenRequest{{"/api/works?kind=film&sort=title&limit=100&offset={last}", 100}}},
	{"series", []screenRequest{{"/api/works?kind=series&sort=title&limit=100&sections=1", 100}, {"/api/works/filters?kind=series", 0}}},
	{"music", []screenRequest{{"/api/works?kind=album&sort=artist&limit=100&sections=1", 100}}},
	{"artists", []screenRequest{{"/api/works?kind=album&group=artist&limit=100&sections=1", 100}}},
	{"album", []screenRequest{{"/api/works/{album}", 10}}},
	{"person", []screenRequest{{"/api/works?person=Star&limit=100", 20}}},
	{"frame", []screenRequest{{"/api/auth/me", 0}, {"/api/auth/bot-info", 0}, {"/api/trash?per_page=1", 0}, {"/api/keeps", 0}}},
	{"pictures", []screenRequest{{"/api/works/{film}/pictures/poster", 0}, {"/api/thumbnail/{file}", 0}}},
}

// BenchmarkScreens sends the requests of each screen to two servers in turn, whose libraries differ only in
// their size. It does so for the owner, for a member who sees the films, series and music, and for one who
// sees only the films. Before each round nothing changes, or the person saves a position, or a film is added.
func BenchmarkScreens(b *testing.B) {
	b.Run("sqlite", func(b *testing.B) {
		compareScreens(b, func(string) benchDatabase {
			path := filepath.Join(b.TempDir(), "teleplay.db")
			return benchDatabase{"sqlite:///" + path, openRaw(b, "sqlite", "file:"+path+"?_pragma=cache_size(-200000)"), "%d", "SELECT 1", "SELECT ''"}
		})
	})
	b.Run("postgres", func(b *testing.B) {
		server, err := pgtest.Start()
		noError(b, err)
		b.Cleanup(func() { _ = server.Close() })
		compareScreens(b, func(name string) benchDatabase {
			_, err := openRaw(b, "pgx", server.URL("postgres")).Exec(`CREATE DATABASE ` + name)
			noError(b, err)
			return benchDatabase{server.URL(name), openRaw(b, "pgx", server.URL(name)), "to_timestamp(%d / 1000.0)", "VACUUM ANALYZE",
				`SELECT string_agg(pid::text, ' ') FROM pg_stat_activity WHERE datname = current_database() AND backend_type = 'client backend'`}
		})
	})
}

func openRaw(b *testing.B, driver, url string) *sql.DB {
	db, err := sql.Open(driver, url)
	noError(b, err)
	b.Cleanup(func() { _ = db.Close() })
	return db
}

func compareScreens(b *testing.B, create func(name string) benchDatabase) {
	servers := []*screenServer{newScreenServer(b, create("small"), 10_000), newScreenServer(b, create("large"), 100_000)}
	b.Logf("the first load of Home takes %.0f ms of CPU time with 100,000 files", servers[1].load(b, 0, screens[0].requests))
	var missed []string // a benchmark that fails prints no figures, so it fails only at the end
	for _, screen := range screens {
		for person, who := range []string{"owner", "member", "member-of-films"} {
			if person == memberOfFilms && screen.name == "album" {
				continue
			}
			for _, change := range []string{"unchanged", "progress", "new-film"} {
				b.Run(screen.name+"/"+who+"/"+change, func(b *testing.B) {
					var took [2][]float64
					round := func() {
						for i, s := range servers {
							s.change(b, change, person)
							took[i] = append(took[i], s.load(b, person, screen.requests))
						}
					}
					for b.Loop() {
						round()
					}
					for len(took[0]) <= *screenRounds {
						round()
					}
					for _, s := range servers {
						s.removeNewFilms(b)
					}
					small, large := median(took[0][1:]), median(took[1][1:]) // the first round fills the caches
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(large, "p50-cpu-ms")
					b.ReportMetric(large/small, "x-small")
					b.ReportMetric(maxScreenRatio, "x-small-limit")
					if large > maxScreenRatio*small {
						missed = append(missed, fmt.Sprintf("%s: %.1f ms instead of %.1f ms", b.Name(), large, small))
					}
				})
			}
		}
	}
	b.Run("list", func(b *testing.B) { compareLists(b, servers[1]) })
	if missed != nil {
		b.Errorf("screens were too slow in the large library:\n%s", strings.Join(missed, "\n"))
	}
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// screenServer is the API with a library of films, series, music and photos.
type screenServer struct {
	database benchDatabase
	db       *catalog.DB
	url      string
	users    [3]int32 // the owner, the member, and the member of the films
	tokens   [3]string
	ids      map[string]int32
	paths    *strings.Replacer
	film     int32 // a file that everybody sees
	changes  int32
	newFilms []int32 // their folders
}

const memberOfFilms = 2

// newScreenServer fills a library with this many files. Its people have watched and marked the same files,
// whatever its size.
func newScreenServer(b *testing.B, d benchDatabase, files int) *screenServer {
	ctx, s := b.Context(), &screenServer{database: d}
	db, err := catalog.Open(ctx, catalog.Options{URL: d.url})
	noError(b, err)
	for i := range s.users {
		u, err := db.SaveUser(ctx, teleplay.Person{ID: int64(i + 1)})
		noError(b, err)
		s.users[i] = u.ID
	}
	noError(b, db.Close())
	owner, analyze := s.users[0], func() { _, err := d.raw.Exec(d.analyze); noError(b, err) }
	s.ids = writeCollection(b, d, owner, files)
	analyze()
	s.db, err = catalog.Open(ctx, catalog.Options{URL: d.url})
	noError(b, err)
	b.Cleanup(func() { _ = s.db.Close() })
	noError(b, errors.Join(s.db.Works().Regroup(ctx),
		s.db.SetShares(ctx, owner, s.ids["Films"], []teleplay.Share{{Member: s.users[1]}, {Member: s.users[memberOfFilms]}}),
		s.db.SetShares(ctx, owner, s.ids["Series"], []teleplay.Share{{Member: s.users[1]}}),
		s.db.SetShares(ctx, owner, s.ids["Music"], []teleplay.Share{{Member: s.users[1]}})))
	writeDetails(b, d)
	for n := range 20 {
		film, episode := s.ids[hundredFiles(n)[0].path], s.ids[hundredFiles(n)[15].path]
		for person, user := range s.users {
			_, err := s.db.SaveProgress(ctx, user, film, teleplay.ProgressUpdate{Position: 1500})
			noError(b, errors.Join(err, s.db.MarkFiles(ctx, user, []int32{film}, teleplay.Marks{Favorite: new(true)})))
			if s.film = film; person != memberOfFilms {
				_, err = s.db.SaveProgress(ctx, user, episode, teleplay.ProgressUpdate{Position: 3000})
				noError(b, err)
			}
		}
	}
	noError(b, s.db.SetThumb(ctx, s.film, teleplay.Thumb{Bytes: []byte("JPEG")}))
	analyze()
	workOf := func(file int32) string {
		f, err := s.db.File(ctx, owner, file)
		noError(b, err)
		return itoa(f.Work.ID)
	}
	s.paths = strings.NewReplacer("{last}", fmt.Sprint(files/20-100), "{film}", workOf(s.film), "{album}", workOf(s.ids[hundredFiles(0)[35].path]), "{file}", itoa(s.film))
	s.serve(b)
	return s
}

// serve starts the API, and logs the people in.
func (s *screenServer) serve(b *testing.B) {
	o := api.Options{SharedOptions: api.SharedOptions{JWTSecret: []byte("a secret of at least thirty-two bytes")}, Channel: channel}
	began := time.Now()
	o.Limits.Off, o.Now = true, func() time.Time { return began } // no token expires
	server, disks := api.New(o), &memoryDisks{keeps: s.db.Keeps(), posts: map[string][]int32{}}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	noError(b, err)
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- server.Run(ctx, ln) }()
	leader := api.Leader{Library: s.db, Keeper: disks.keeper(), WorkLists: s.db.WorkLists(), WorkDetails: s.db.Works().Details(),
		Bot: func() (teleplay.Person, bool) { return teleplay.Person{Username: "screens_bot"}, true }}
	leader.Parts.Services.Lists = s.db.Parts().Lists
	end, err := server.Lead(ctx, leader)
	noError(b, err)
	b.Cleanup(func() { stop(); <-done; end() })
	s.url = "http://" + ln.Addr().String()
	for i, user := range s.users {
		key := base64.RawURLEncoding.EncodeToString(bytes.Repeat([]byte{byte(i)}, 32))
		sum := sha256.Sum256([]byte(key))
		noError(b, s.db.AddKey(ctx, sum[:], user, time.Now().Add(time.Minute)))
		var l login
		noError(b, json.Unmarshal(s.send(b, "POST", "/api/auth/web-link", "", `{"key":"`+key+`"}`), &l))
		s.tokens[i] = l.AccessToken
	}
}

func (s *screenServer) send(b *testing.B, method, path, token, body string) []byte {
	req, err := http.NewRequestWithContext(b.Context(), method, s.url+path, strings.NewReader(body))
	noError(b, err)
	if req.Header.Set("Content-Type", "application/json"); token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := http.DefaultClient.Do(req)
	noError(b, err)
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != 200 {
		b.Fatalf("%s: status %d, %v: %s", path, res.StatusCode, err, answer)
	}
	return answer
}

// load returns how many ms of CPU time some requests take, one after the other.
func (s *screenServer) load(b *testing.B, person int, requests []screenRequest) float64 {
	answers := make([][]byte, len(requests))
	var backends string
	noError(b, s.database.raw.QueryRow(s.database.backends).Scan(&backends))
	before := cpuTime(b, backends)
	for i, r := range requests {
		answers[i] = s.send(b, "GET", s.paths.Replace(r.path), s.tokens[person], "")
	}
	took := cpuTime(b, backends) - before
	for i, r := range requests {
		if person == memberOfFilms && (strings.Contains(r.path, "kind=series") || strings.Contains(r.path, "kind=album")) {
			continue
		}
		if got := bytes.Count(answers[i], []byte(`"file_name":`)); got < r.count {
			b.Fatalf("%s has %d files, want at least %d", r.path, got, r.count)
		}
	}
	return float64(took) / 1e6
}

// cpuTime returns the CPU time of this process, and of the PostgreSQL processes with some ids. Unlike
// the time on the clock, it hardly depends on what else the machine does.
func cpuTime(b *testing.B, backends string) time.Duration {
	var usage syscall.Rusage
	noError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	ns := usage.Utime.Nano() + usage.Stime.Nano()
	for pid := range strings.FieldsSeq(backends) {
		var running int64
		stat, err := os.ReadFile("/proc/" + pid + "/schedstat")
		noError(b, err)
		_, err = fmt.Sscan(string(stat), &running)
		noError(b, err)
		ns += running
	}
	return time.Duration(ns)
}

func (s *screenServer) change(b *testing.B, change string, person int) {
	switch s.changes++; change {
	case "progress":
		_, err := s.db.SaveProgress(b.Context(), s.users[person], s.film, teleplay.ProgressUpdate{Position: float64(1000 + s.changes%1000)})
		noError(b, err)
	case "new-film":
		name, message := fmt.Sprintf("Arrival %d (2020)", s.changes), 2_000_000+s.changes
		folder, err := s.db.AddFolder(b.Context(), s.users[0], name, s.ids["Films"])
		noError(b, err)
		s.newFilms = append(s.newFilms, folder.ID)
		_, err = s.db.AddFile(b.Context(), teleplay.Upload{Chat: 2, Source: message,
			File: teleplay.File{User: s.users[0], Folder: folder.ID, Message: message, Name: name + ".mkv", Kind: teleplay.Video, Duration: 6000}})
		noError(b, err)
	}
}

// removeNewFilms keeps the small library from growing.
func (s *screenServer) removeNewFilms(b *testing.B) {
	for _, folder := range s.newFilms {
		noError(b, s.db.PurgeFolder(b.Context(), s.users[0], folder, nil))
	}
	s.newFilms = nil
}
