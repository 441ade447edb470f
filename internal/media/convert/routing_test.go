package convert

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

func withoutFFmpeg(_ *testNode, o *Options) { o.Start, o.Abilities = nil, nil }

func withSpeed(speed float64) func(*testNode, *Options) {
	return func(n *testNode, o *Options) { n.abilities.Speed, o.Pictures = speed, new(1) }
}

func elsewhere(_ *testNode, o *Options) { o.Site = "cabin" }

// inCluster runs a test with a node without ffmpeg, a fast one and a slow one.
func inCluster(t *testing.T, test func(t *testing.T, pi, desktop, laptop *testNode)) {
	synctest.Test(t, func(t *testing.T) {
		c := &testCluster{t: t}
		test(t, c.add("pi", withoutFFmpeg), c.add("desktop", withSpeed(7)), c.add("laptop", withSpeed(1)))
	})
}

func (p *player) wantNode(first, last int, want string) {
	p.node.t.Helper()
	if got := p.play(first, last); got != want {
		p.node.t.Fatalf("%s has got fragment %d from %s, want %s", p.Viewer, last, got, want)
	}
}

func TestJobGoesToTheAblestNodeWithRoom(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		cabin := pi.site.add("cabin", withSpeed(20), elsewhere)
		pi.player("a", 1, converted).open(0).wantNode(0, 1, "desktop")
		second := pi.player("b", 2, converted).open(0)
		second.wantNode(0, 1, "laptop")
		pi.player("c", 3, converted).open(0).wantNode(0, 1, "cabin")
		pi.player("d", 4, converted).wantError(0, ErrBusy)

		laptop.Leave("a")
		desktop.want(0, 0)
		second.wantNode(2, 3, "laptop")
		desktop.player("e", 2, converted).open(1).wantNode(1, 4, "laptop") // it has the job
		desktop.player("f", 2, converted).open(90).wantNode(90, 91, "desktop")
		laptop.want(1, 0)
		cabin.want(1, 0)
	})
}

func TestConverters(t *testing.T) {
	c := &testCluster{t: t}
	pi := c.add("pi", withoutFFmpeg)
	want := func(site string, want playback.Converters) {
		t.Helper()
		if got := pi.Converters(site); got != want {
			t.Errorf("site %q has %+v, want %+v", site, got, want)
		}
	}
	want("", playback.Converters{})
	pi.player("a", 1, copied).wantError(0, ErrNoConverter)
	c.add("nas", func(_ *testNode, o *Options) { o.Pictures = new(0) })
	want("", playback.Converters{Sound: true})
	pi.player("a", 1, converted).wantError(0, errNoEncoder)
	c.add("cabin", withSpeed(7), elsewhere).abilities.ToneMap = true
	cabin := playback.Converters{Sound: true, Picture: true, ToneMap: true, Machine: playback.Machine{Speed: 7, Threads: 2}}
	want("", cabin)
	c.add("laptop", withSpeed(1))
	want("", playback.Converters{Sound: true, Picture: true, Machine: playback.Machine{Speed: 1, Threads: 2}})
	want("cabin", cabin)
}

func TestAnotherNodeContinuesWithinTheRequest(t *testing.T) {
	needs.RaceDetector(t)
	for _, c := range []struct {
		waiting, frozen bool
		limit           time.Duration // beyond the second for the fragment
	}{{false, false, 0}, {true, false, exitTime}, {false, true, claimWait}, {true, true, 5*time.Second + exitTime}} {
		inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
			p := pi.player("tv", 1, converted).open(0)
			p.wantNode(0, 0, "desktop")
			if !c.waiting {
				desktop.kill(c.frozen)
			}
			started := time.Now()
			result, _ := p.ask(1)
			if c.waiting {
				desktop.kill(c.frozen)
			}
			if err := <-result; err != nil || time.Since(started) > c.limit+time.Second {
				t.Errorf("%+v: got %v after %v", c, err, time.Since(started))
			}
			started = time.Now()
			if p.wantNode(2, 4, "laptop"); time.Since(started) != 3*time.Second {
				t.Errorf("%+v: three more fragments took %v", c, time.Since(started))
			}
			laptop.kill(c.frozen)
			p.wantError(20, errSilent)
		})
	}
}

func TestPlayerLoadsAgainIfTheOutputDiffers(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		laptop.abilities.Version = "7.1"
		p := pi.player("tv", 1, converted).open(0)
		p.wantNode(0, 4, "desktop")
		desktop.kill(false)
		p.wantError(5, ErrOutputChanged)
		p.open(5).wantNode(5, 6, "laptop")
		laptop.want(1, 5)
	})
}

func TestDrainingNodeTakesNoNewJobs(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, _ *testNode) {
		p := pi.player("a", 1, copied).open(0)
		desktop.Drain()
		p.wantNode(0, 20, "desktop")
		desktop.player("b", 2, copied).open(0).wantNode(0, 1, "laptop")
	})
}

func TestOnlyFaultsOfANodeLeadToTheNextOne(t *testing.T) {
	needs.RaceDetector(t)
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		missing := teleplay.Fail(teleplay.ErrNotFound, "file_missing", "The file was deleted.")
		desktop.failAt(0, missing)
		p := pi.player("tv", 1, copied)
		p.wantError(0, missing)

		abandoned, _ := p.ask(100)
		p.wantNode(200, 200, "desktop")
		if err := <-abandoned; !HasCode(err, ErrBusy) {
			t.Errorf("the abandoned request has ended with %v", err)
		}

		desktop.failAt(300, errors.New("the driver has crashed"))
		p.wantNode(300, 305, "laptop")
		desktop.want(0, 0, 100, 200, 300)
		laptop.want(1, 300)
	})
}

func TestErrorsKeepTheirMessageBetweenNodes(t *testing.T) {
	damaged := texts.New("It is damaged at {time}: {statement}.", texts.Values{"time": "0:01:02", "statement": texts.New("there is no picture")})
	sent, err := json.Marshal(newRemoteError(wording.Reword(ErrDamaged, damaged)))
	if err != nil {
		t.Fatal(err)
	}
	const ofOlderNode = `{"kind":"unavailable","code":"converter_busy","detail":"Try again later."}`
	for wire, want := range map[string]texts.Message{string(sent): damaged, ofOlderNode: texts.New("Try again later.")} {
		var in remoteError
		if err := json.Unmarshal([]byte(wire), &in); err != nil || wording.OfError(in.err()) != want || in.Detail != want.String() {
			t.Errorf("%s: got %+v, %v", wire, in, err)
		}
	}
}

func TestTruncatedAnswerIsAnError(t *testing.T) {
	in, err := readReply(io.NopCloser(strings.NewReader("{\"size\":5}\nabc")))
	if err == nil {
		_, err = io.ReadAll(in.Body)
	}
	if err != io.ErrUnexpectedEOF {
		t.Errorf("got %v", err)
	}
}

// Each message gets an answer that the sender can read.
func FuzzHandle(f *testing.F) {
	f.Add([]byte(`{"action":"get","request":{"kind":"segment","version":"720-stereo0"},"file":{"size":-1}}`))
	f.Add([]byte(`{"action":"claim"}`))
	f.Add([]byte(`{"action":"of a later version"}`))
	f.Add([]byte(`{"action":`))
	f.Fuzz(func(t *testing.T, message []byte) {
		answer := Open(Options{}).Handle(t.Context(), message)
		if _, err := readReply(answer); err != nil {
			t.Error(err)
		}
		if in, err := readReply(io.NopCloser(bytes.NewReader(message))); err == nil {
			_, _ = io.ReadAll(in.Body)
		}
	})
}

func TestAttachedFilmsWithOtherTagsShareNoJob(t *testing.T) {
	inCluster(t, func(t *testing.T, pi, desktop, laptop *testNode) {
		attached := func(name string, tag uint16) *player {
			p := pi.player(name, -7, converted)
			p.File.Address = posts.Address{Channel: -1001, Message: 1, Tag: tag}
			return p
		}
		attached("a", 1).open(0).wantNode(0, 1, "desktop")
		attached("b", 2).open(0).wantNode(0, 1, "laptop") // the desktop has room for one picture
	})
}
