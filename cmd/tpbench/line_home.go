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
	films   []int // ids in the library; all have the bytes of film
	viewers []browserViewer
	figures map[string]sample // the measurements by their names
}

// run starts the case's nodes, if it has any, attaches its films, and measures.
func (h *lineHome) run(ctx context.Context) (err error) {
	if h.nodes > 0 {
		flags, options := h.flags.nodeBenchmark, siteOptions{nodes: h.nodes, helpers: h.helpers, bottleneck: h.bottleneck}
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
			err = errors.Join(err, v.do(context.WithoutCancel(ctx), "close", jsonObject{}))
		}
	}()
	return h.measure(h, ctx)
}

// filmsOfHome is how many films a home has: one for each start of the case flood.
const filmsOfHome = 10

func (h *lineHome) attachFilms(ctx context.Context) error {
	var posts []jsonObject
	for i := range filmsOfHome {
		post := h.site.telegram.videoMessage(fmt.Sprintf("Film %c.mkv", 'A'+i), 0, 0, lineFilmLength*time.Second)
		post["media"].(jsonObject)["source"] = jsonObject{"path": h.film}
		posts = append(posts, post)
	}
	folder, err := h.site.nodes[0].attachChannel(ctx, posts...)
	if err != nil {
		return err
	}
	var list struct{ Files []struct{ ID int } }
	err = h.site.nodes[0].call(ctx, http.MethodGet, fmt.Sprint("/api/files?folder_id=", folder), nil, &list)
	for _, f := range list.Files {
		h.films = append(h.films, f.ID)
	}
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

func (h *lineHome) newViewer() browserViewer {
	v := h.browser.newViewer()
	h.viewers = append(h.viewers, v)
	return v
}

func (h *lineHome) filmPage(node *nodeProcess, film int) string {
	return fmt.Sprintf("http://%s/watch/%d", node.address, h.films[film])
}

// watch logs a new viewer in, and plays one of the films in a node's web app.
func (h *lineHome) watch(ctx context.Context, node *nodeProcess, film int) (browserViewer, error) {
	v := h.newViewer()
	key, err := h.site.telegram.loginKey(ctx)
	if err != nil {
		return v, err
	}
	return v, v.open(ctx, jsonObject{"url": h.filmPage(node, film), "leader": "http://" + h.site.nodes[0].address, "key": key})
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
	film := h.films[filmsOfHome-1]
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
