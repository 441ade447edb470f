package evening_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

const (
	filmPause      = 10 * time.Second // between two converted films
	conversionLife = 3 * time.Minute  // a node keeps the files of a conversion for two minutes after the last request
)

type film struct {
	proctest.SyntheticFilm
	path string // with a ticket
}

// sendFilms returns a film for each viewer. Together they are larger than all caches, which are therefore full after the first third.
func (e *evening) sendFilms() (films []film) {
	for i := range 4 {
		f := e.SendVideo(fmt.Sprintf("Film %c.mkv", 'A'+i), 512<<20)
		films = append(films, film{f, e.TicketPath(f.ID)})
	}
	return films
}

// seek jumps through a film at all nodes, and saves its place. A ticket must work at each node that is up.
func (e *evening) seek(ctx context.Context, random *rand.Rand, f film) {
	for sleep.For(ctx, time.Second) == nil && !e.T.Failed() {
		at, from := e.nodes[random.IntN(len(e.nodes))], random.Int64N(f.Size)
		wasUp := stayUp(at)
		err := proctest.CompareRange(ctx, at.url+f.path, f.Seed, from, min(f.Size, from+1+random.Int64N(3<<20)))
		e.judge(ctx, fmt.Sprintf("byte %d of film %d at %s", from, f.Seed, at.name), err, wasUp(), &e.seeks)

		wasUp = stayUp(at, e.nodes[0])
		place := map[string]any{"position": 1 + from*1000/f.Size, "duration": 1200}
		err = retry(ctx, wasUp, func() error {
			return httpcall.JSON(ctx, http.MethodPut, at.url+"/api/files/"+f.ID+"/progress", e.Token, place, nil)
		})
		e.judge(ctx, "saving the place at "+at.name, err, wasUp(), new(atomic.Int64))
	}
}

// retry repeats a request that one node passes on to another, as the apps do. On a busy machine, the other node may seem frozen for a moment.
func retry(ctx context.Context, nodesWereUp func() bool, request func() error) error {
	for attempt := 1; ; attempt++ {
		err := request()
		if err == nil || errors.Is(err, proctest.ErrWrongBytes) || !nodesWereUp() || attempt == 3 || sleep.For(ctx, 2*time.Second) != nil {
			return err
		}
	}
}

// judge counts a request. It may only fail while a node that it needs is away, and never with wrong bytes.
func (e *evening) judge(ctx context.Context, what string, err error, nodesWereUp bool, successes *atomic.Int64) {
	switch {
	case err == nil:
		successes.Add(1)
	case ctx.Err() != nil:
	case nodesWereUp || errors.Is(err, proctest.ErrWrongBytes):
		e.T.Errorf("%s, %s: %v", time.Now().Format(time.TimeOnly), what, err)
	default:
		e.excused.Add(1)
	}
}

const frameRate, fragmentSeconds = 5, 4

// sendFilmsToConvert returns the ids of several films, so that each node gets one to convert.
func (e *evening) sendFilmsToConvert() (ids []string) {
	clip := clips.Clip{
		File: "Film.mkv", Size: "160x90", Rate: strconv.Itoa(frameRate), Seconds: 400, Args: "-c:v libx264 -preset ultrafast -g 10 -c:a ac3 -b:a 32k",
	}.Make(e.T)
	for i := range int(conversionLife / filmPause) { // so each conversion has ended when its film is played again
		media := map[string]any{"kind": "video", "file_name": fmt.Sprintf("Surround %c.mkv", 'A'+i), "source": map[string]any{"path": clip}}
		id, err := e.SendFile(e.T.Context(), map[string]any{"media": media})
		if err != nil {
			e.T.Fatal(err)
		}
		ids = append(ids, id)
	}
	return ids
}

// watchConverted plays a piece of one film after the other. It leaves without saying so, as a television does that is switched off.
func (e *evening) watchConverted(ctx context.Context, random *rand.Rand, ids []string) {
	for i := 0; sleep.For(ctx, filmPause) == nil && !e.T.Failed(); i++ {
		at, wereUp := e.nodes[random.IntN(len(e.nodes))], stayUp(e.nodes...)
		err := retry(ctx, wereUp, func() error {
			return e.playFragment(ctx, random, at.url+"/api/files/"+ids[i%len(ids)]+"/converted/copy-stereo0/")
		})
		e.judge(ctx, "a converted film at "+at.name, err, wereUp(), &e.fragments)
	}
}

// playFragment loads a fragment of the version at this URL, and lets ffprobe decode its frames.
func (e *evening) playFragment(ctx context.Context, random *rand.Rand, version string) error {
	var errs error
	load := func(uri string) []byte {
		res, body := proctest.SendWithToken(e.T, e.Token, http.MethodGet, version+uri, nil)
		if res.StatusCode != http.StatusOK || res.ContentLength > int64(len(body)) {
			errs = errors.Join(errs, fmt.Errorf("%s has the status %d and %d bytes: %.200q", uri, res.StatusCode, len(body), body))
		}
		return body
	}
	uris := slices.DeleteFunc(strings.Fields(string(load("index.m3u8?viewer=tv"))), func(line string) bool { return line[0] == '#' })
	if errs != nil {
		return errs
	}
	uri := uris[random.IntN(len(uris))]
	piece := append(load("init.mp4?viewer=tv"), load(uri)...)
	if errs != nil {
		return errs
	}
	ffprobe := exec.CommandContext(ctx, "ffprobe", "-v", "error", "-select_streams", "v", "-count_frames",
		"-show_entries", "stream=nb_read_frames", "-of", "csv=p=0", "-")
	ffprobe.Stdin = bytes.NewReader(piece)
	if out, err := ffprobe.CombinedOutput(); err != nil || strings.TrimSpace(string(out)) != strconv.Itoa(frameRate*fragmentSeconds) {
		return fmt.Errorf("%w: ffprobe counts the frames of %s: %s %v", proctest.ErrWrongBytes, uri, out, err)
	}
	return nil
}
