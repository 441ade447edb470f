package demo

import (
	"context"
	"crypto/rand"
	"embed"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo/longfilm"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	tourNodes    = 3
	longFilmName = "A Day at Sea (2026)"
	keptFilmName = "Into the Set (2024)"
)

// tourFiles are the pictures and the description of the long film.
//
//go:embed tourfiles
var tourFiles embed.FS

// tourLine is a household's line of 100 Mbit/s, as the fake Telegram's control API expects it.
var tourLine = map[string]any{"rtt": "60ms", "rate": 5_000_000, "downlink": 12_500_000, "uplink": 5_000_000, "slow_start": true}

// tour prepares the films of the tour, and carries out its steps for the nodes (tour_steps.go).
type tour struct {
	url      string // only the nodes know its secret path, so no web page can reach it
	path     string
	listener net.Listener
	filmFile string
	drawn    func() error // waits until filmFile is complete

	life    context.Context
	end     context.CancelFunc
	running sync.WaitGroup

	mu       sync.Mutex // one step at a time
	admin    Client
	bots     []fakeBot
	follower demoProcess
	state    tourState
}

// newTour begins to draw the long film into the directory data. The caller must call stop.
func newTour(ctx context.Context, data string) (*tour, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	t := &tour{path: "/" + rand.Text(), listener: listener, filmFile: filepath.Join(data, longFilmName+".mp4")}
	t.url = "http://" + listener.Addr().String() + t.path
	t.life, t.end = context.WithCancel(ctx)
	t.drawn = sync.OnceValue(t.drawFilm)
	t.running.Go(func() { t.drawn() })
	return t, nil
}

// drawFilm gives the file the same date at each start, because the fake Telegram refuses a file whose date has changed.
func (t *tour) drawFilm() error {
	if err := longfilm.Write(t.life, t.filmFile, longfilm.Seconds); err != nil {
		os.Remove(t.filmFile)
		return fmt.Errorf("cannot write the tour's film, which needs 600 MB; choose another disk with --data: %w", err)
	}
	return os.Chtimes(t.filmFile, time.Time{}, time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
}

// prepare adds the films, slows the line down unless flags have done so, and begins to answer the nodes.
func (t *tour) prepare(ctx context.Context, tg FakeReady, nodes []*demoProcess, flags networkFlags) (err error) {
	t.admin = Client{Control: ControlAPI{tg.ControlURL}, Node: nodes[0].URL, User: tg.Users[0].ID, Bot: tg.Bots[0].ID}
	t.bots, t.follower = tg.Bots, *nodes[1]
	t.state.Follower.Name, t.state.Follower.URL = t.follower.Name, t.follower.URL
	if err := t.admin.Login(ctx); err != nil {
		return err
	}
	if t.state.KeptFilm, err = t.addFilm(ctx, keptFilmName, t.keptFilm); err != nil {
		return err
	}
	if t.state.Film, err = t.addFilm(ctx, longFilmName, t.longFilm); err != nil {
		return err
	}
	if err := t.keepFilm(ctx); err != nil {
		return err
	}
	if err := t.shapeLine(ctx, flags); err != nil {
		return err
	}
	server := &http.Server{Handler: t.handler(), ReadHeaderTimeout: readyTimeout}
	t.running.Go(func() { server.Serve(t.listener) })
	t.running.Go(func() { <-t.life.Done(); server.Close() })
	return nil
}

// addFilm adds those files of a film that its folder lacks, and returns the id of its video.
func (t *tour) addFilm(ctx context.Context, name string, files func(context.Context) ([]File, error)) (int, error) {
	list, err := files(ctx)
	if err != nil {
		return 0, err
	}
	if t.admin.Files == nil {
		if err := t.admin.ReadLibrary(ctx); err != nil {
			return 0, err
		}
	}
	folder := path.Join("Films", name)
	for _, f := range list {
		f.Folder = folder
		if err := t.admin.AddFile(ctx, f); err != nil {
			return 0, err
		}
	}
	if err := t.admin.ReadFolder(ctx, t.admin.Folders[Fold(folder)], folder); err != nil {
		return 0, err
	}
	return strconv.Atoi(t.admin.Files[Fold(path.Join(folder, name+".mp4"))])
}

func (t *tour) keptFilm(ctx context.Context) ([]File, error) {
	return embeddedMedia(ctx, t.admin.Control, SampleFiles, "sample/Films/"+keptFilmName)
}

func (t *tour) longFilm(ctx context.Context) ([]File, error) {
	list, err := embeddedMedia(ctx, t.admin.Control, tourFiles, "tourfiles")
	name := filepath.Base(t.filmFile)
	media, _ := MessageMedia(name)
	media["source"] = map[string]any{"path": t.filmFile}
	thumb, thumbErr := uploadBlob(ctx, t.admin.Control, coverPictures, "covers/"+name+".jpg")
	media["thumb"], media["duration"], media["width"], media["height"] = thumb, longfilm.Seconds, longfilm.Width, longfilm.Height
	return append(list, File{Name: name, Message: map[string]any{"media": media}}), errors.Join(err, thumbErr, t.drawn())
}

// shapeLine comes last, because filling the library over that line would take much longer.
func (t *tour) shapeLine(ctx context.Context, flags networkFlags) error {
	if flags == (networkFlags{Profile: "none"}) {
		if err := t.admin.Control.Do(ctx, http.MethodPatch, "/network", map[string]any{"default": tourLine}, nil); err != nil {
			return err
		}
	}
	return t.admin.Control.Do(ctx, http.MethodGet, "/network", nil, &struct{ Default *line }{&t.state.Line})
}

// waitFor asks the leader until a field of its answer is true. problem says what it means if that takes too long.
func (t *tour) waitFor(ctx context.Context, problem, path, field string) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	for {
		var answer map[string]any
		if t.admin.API(ctx, http.MethodGet, path, nil, &answer) == nil && answer[field] == true {
			return nil
		}
		if sleep.For(ctx, time.Second/4) != nil { // the requests count towards the administrator's rate limit
			return fmt.Errorf("%s. Try again", problem)
		}
	}
}

// stop also ends the follower, whose process the demo does not know if a step has started it.
func (t *tour) stop() {
	t.end()
	t.listener.Close()
	t.running.Wait()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.follower.childProcess != nil {
		t.follower.stop(stopTimeout / 2)
	}
}

// tourText returns what the demo prints when its tour is ready.
func (r Ready) tourText() string {
	return fmt.Sprintf("The tour is ready: %d nodes and a simulated Telegram. Open this address, and click \"Log in as …\":\n\n    %s\n\n"+
		"The chat with the bot is at %s/, and the data is in %s.\nPress ctrl-c to stop the demo.\n", len(r.Nodes), r.LoginURL, r.controlBase(), r.Data)
}
