package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
)

// lineHome is one case of the benchmark line on one line: a household behind its own bottleneck, and the case's figures.
type lineHome struct {
	lineCase
	*bottleneck
	*benchmarkRun
	flags   *lineCommand
	browser *browser
	film    string // path

	site    *site
	films   []lineFilm // all have the bytes of film
	web     string     // the address of the web server in a home without nodes
	viewers []browserViewer
	figures map[string]sample // the measurements by their names
}

// lineFilm is a file in the library.
type lineFilm struct {
	ID   int
	Work struct{ ID int }
}

// run starts the case's web server, or its nodes with their attached films, and measures.
func (h *lineHome) run(ctx context.Context) (err error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	if h.nodes == 0 {
		if h.web, err = h.serveFar(ctx, h.serveFilm); err != nil {
			return err
		}
	} else {
		flags, options := h.flags.nodeBenchmark, siteOptions{nodes: h.nodes, helpers: h.helpers, bottleneck: h.bottleneck}
		if h.ffmpeg {
			flags.Set = append([]string{"FFMPEG_PATH=", "PATH=" + os.Getenv("PATH")}, flags.Set...)
		}
		if h.away { // the addresses are only those of the benchmark's network namespace
			options.bottleneck, flags.Set = nil, append([]string{"SERVER_HOST=0.0.0.0"}, flags.Set...)
		}
		if h.released {
			flags.Program, flags.Set = h.flags.Release, nil
		}
		if h.flags.Logs != "" {
			log, err := os.Create(filepath.Join(h.flags.Logs, fmt.Sprintf("%s-%gmbit-%gms.log", h.name, h.mbit, ms(h.rtt))))
			if err != nil {
				return err
			}
			defer log.Close()
			options.log, flags.Set = log, append([]string{"LOG_LEVEL=info"}, flags.Set...)
		}
		if h.site, err = flags.startSite(ctx, options); err != nil {
			return err
		}
		defer h.site.close()
		if err := h.attachFilms(ctx); err != nil {
			return err
		}
	}
	defer func() {
		for _, v := range h.viewers {
			err = errors.Join(err, v.leave(context.WithoutCancel(ctx)))
		}
	}()
	return h.measure(h, ctx)
}

// serveFilm is a plain web server. Its page has a bare video element, and a link that plays the film from the page's "#t=SECOND".
func (h *lineHome) serveFilm(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/film" {
		http.ServeFile(w, r, h.film)
		return
	}
	io.WriteString(w, `<!doctype html><a href="/watch/" onclick="film.src = '/film' + location.hash; return false">Play</a><video id="film" autoplay></video>`)
}

// filmsOfHome is how many films a home has: one for each start of the case flood.
const filmsOfHome = 10

// withFilm gives a post the bytes of the home's film.
func (h *lineHome) withFilm(post jsonObject) jsonObject {
	media := post["media"].(jsonObject)
	media["source"] = jsonObject{"path": h.film}
	if filepath.Ext(h.film) == ".mp4" {
		media["mime_type"] = "video/mp4"
	}
	return post
}

func (h *lineHome) attachFilms(ctx context.Context) error {
	var posts []jsonObject
	for i := range filmsOfHome {
		name := fmt.Sprintf("Film %c (2001)%s", 'A'+i, filepath.Ext(h.film))
		posts = append(posts, h.withFilm(h.site.telegram.videoMessage(name, 0, 0, lineFilmLength*time.Second)))
	}
	folder, err := h.site.nodes[0].attachChannel(ctx, posts...)
	if err != nil {
		return err
	}
	err = h.site.nodes[0].call(ctx, http.MethodGet, fmt.Sprint("/api/files?folder_id=", folder), nil, &struct{ Files *[]lineFilm }{&h.films})
	if err == nil && len(h.films) != filmsOfHome {
		err = fmt.Errorf("the library lists %d of %d attached films", len(h.films), filmsOfHome)
	}
	return err
}

// add reports a measurement of this case.
func (h *lineHome) add(name, notes, unit string, values ...float64) {
	h.figures[name] = values
	h.addMeasurement(h.name+": "+name, h.line.String(), notes, unit, values)
}

func (h *lineHome) check(limit string, value float64) {
	h.checkLimit(fmt.Sprint(limit, " ", h.line, " ", h.name), value)
}

// judge reports a measurement, and checks its median.
func (h *lineHome) judge(name, notes, limit string, values ...float64) {
	h.add(name, notes, limits[limit].unit, values...)
	h.check(limit, sample(values).median())
}

func (h *lineHome) filmPage(address string, film int) string {
	return fmt.Sprintf("http://%s/watch/%d", address, h.films[film].ID)
}

// watch plays one of the films for a new viewer: in the web app of a node, by its number, or from the web server.
func (h *lineHome) watch(ctx context.Context, node, film int) (browserViewer, error) {
	if h.nodes == 0 {
		return h.visit(ctx, jsonObject{"url": "http://" + h.web, "rest": 0})
	}
	return h.visit(ctx, jsonObject{"url": h.filmPage(h.site.nodes[node].address, film)})
}

// visit logs a new viewer in, if the home has nodes, opens a page, and waits for the picture.
func (h *lineHome) visit(ctx context.Context, order jsonObject) (v browserViewer, err error) {
	v = h.browser.newViewer()
	h.viewers = append(h.viewers, v)
	if h.nodes > 0 {
		order["leader"] = h.site.nodes[0].address
		if order["key"], err = h.site.telegram.loginKey(ctx); err != nil {
			return v, err
		}
	}
	return v, v.play(ctx, "open", order, 0)
}

// serveFar starts a web server behind the line, and returns its address as the home sees it. It ends with ctx.
func (h *lineHome) serveFar(ctx context.Context, handler http.HandlerFunc) (string, error) {
	listen, dial := h.farHost()
	ln, err := net.Listen("tcp", listen+":0")
	if err != nil {
		return "", err
	}
	server := &http.Server{Handler: handler}
	context.AfterFunc(ctx, func() { server.Close() })
	go server.Serve(ln)
	return fmt.Sprintf("%s:%d", dial, ln.Addr().(*net.TCPAddr).Port), nil
}

// beside starts some traffic, gives it time to reach its rate, and measures. It fails if the traffic ends first.
func (h *lineHome) beside(ctx context.Context, traffic, measure lineStep) error {
	const warmUp = 10 * time.Second
	g, ctx := errgroup.WithContext(ctx)
	running, stop := context.WithCancel(ctx)
	defer stop()
	g.Go(func() error {
		err := traffic(h, running)
		if running.Err() == nil {
			return errors.Join(errors.New("the traffic beside the measurement ended too early"), err)
		}
		return nil
	})
	g.Go(func() error {
		defer stop()
		if err := sleep.For(ctx, warmUp); err != nil {
			return err
		}
		return measure(h, ctx)
	})
	return g.Wait()
}

// keeping keeps the last film at home.
func (h *lineHome) keeping(ctx context.Context) error {
	film := h.films[filmsOfHome-1].ID
	if err := h.site.nodes[0].call(ctx, http.MethodPost, "/api/keeps", jsonObject{"file_id": film}, nil); err != nil {
		return err
	}
	return h.site.waitAtHome(ctx, h.flags.Timeout, video{libraryFile: &libraryFile{id: fmt.Sprint(film)}})
}

// longestCase returns the seconds for which an upload or a scan must last.
func (h *lineHome) longestCase() int { return 60 + 15*h.flags.Seeks }

func (h *lineHome) uploading(ctx context.Context) error {
	r := &nodeRun{h.site.nodes[0], h.benchmarkRun}
	path, err := r.writeLocalFile(int64(h.up.rate) * int64(h.longestCase()))
	if err != nil {
		return err
	}
	return r.runUpload(ctx, path)
}

func (h *lineHome) scanning(ctx context.Context) error {
	posts := make([]jsonObject, 100*h.longestCase()) // a scan reads at most 100 posts in a second
	for i := range posts {
		posts[i] = h.site.telegram.videoMessage(fmt.Sprintf("Clip %d.mkv", i), uint32(i), filmSize+int64(i), time.Hour)
	}
	_, err := h.site.nodes[0].attachChannel(ctx, posts...)
	return err
}

// downloading is somebody else's endless download over one TCP connection.
func (h *lineHome) downloading(ctx context.Context) error {
	address, err := h.serveFar(ctx, func(w http.ResponseWriter, _ *http.Request) {
		for block, err := make([]byte, 64<<10), error(nil); err == nil; {
			_, err = w.Write(block)
		}
	})
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address, nil)
	if err != nil {
		return err
	}
	resp, err := new(http.Transport).RoundTrip(req) // the default transport would ask a proxy
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	_, err = io.Copy(io.Discard, resp.Body)
	return err
}
