package proctest

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// ScannedChannel is a channel of the fixture's user in which the main bot is an administrator without rights.
type ScannedChannel struct {
	f      *Fixture
	ID     int64
	Peer   int64 `json:"peer_id"`
	Status ChannelStatus
}

type ChannelStatus struct {
	ID, Files, Scanned int
	Folder             int32 `json:"folder_id"`
	State              string
}

func NewScannedChannel(f *Fixture, title string) *ScannedChannel {
	c := &ScannedChannel{f: f}
	c.Control("POST", "/channels", map[string]any{"title": title}, c)
	c.SetBot(map[string]any{"role": "admin", "rights": []string{}})
	return c
}

func (c *ScannedChannel) Control(method, path string, in, out any) {
	c.f.T.Helper()
	check.OK(c.f.T, c.f.Control.Do(c.f.T.Context(), method, strings.Replace(path, "{id}", fmt.Sprint(c.ID), 1), in, out))
}

func (c *ScannedChannel) SetBot(member map[string]any) {
	c.Control("PUT", fmt.Sprint("/channels/{id}/members/", c.f.Bot), member, nil)
}

const ScannedFilmSize = 100_000

func (c *ScannedChannel) Film(seed int) map[string]any {
	media := map[string]any{"kind": "video", "file_name": fmt.Sprintf("Tinvale S%02dE%02d.mkv", 1+seed/500, seed%500),
		"source": map[string]any{"seed": seed, "size": ScannedFilmSize}}
	return map[string]any{"media": media}
}

func (c *ScannedChannel) Post(silent bool, items ...any) {
	c.Control("POST", fmt.Sprint("/channels/{id}/messages?silent=", silent), map[string]any{"items": items}, nil)
}

func (c *ScannedChannel) Attach() {
	c.f.Call("POST", "/api/channels", map[string]any{"channel_id": c.Peer}, &c.Status)
}

// WaitUntil waits for as long as the scan advances, because a large channel takes long on a busy machine.
func (c *ScannedChannel) WaitUntil(what string, ok func(ChannelStatus) bool) {
	c.f.T.Helper()
	wait.WhileAdvancing(c.f.T, what, func() (int, bool) {
		c.f.Call("GET", fmt.Sprint("/api/channels/", c.Status.ID), nil, &c.Status)
		return c.Status.Scanned, ok(c.Status)
	})
}

func (c *ScannedChannel) WaitFor(state string, files int) {
	c.f.T.Helper()
	c.WaitUntil(fmt.Sprintf("the channel is %s with %d files", state, files), func(s ChannelStatus) bool { return s.State == state && s.Files == files })
}

// FileIDs returns one id for each name in the channel's folder.
func (c *ScannedChannel) FileIDs() []string {
	c.f.Files = map[string]string{}
	check.OK(c.f.T, c.f.ReadFolder(c.f.T.Context(), c.Status.Folder, ""))
	return slices.Collect(maps.Values(c.f.Files))
}

// EpisodePost returns a post with a film that has the same size as all others.
func EpisodePost(name string, seed uint32) map[string]any {
	return map[string]any{"media": map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": seed, "size": EpisodeSize}}}
}

func EpisodeBytes(seeds ...uint32) (all []byte) {
	for _, seed := range seeds {
		b, _ := io.ReadAll(&SyntheticReader{Seed: seed, End: EpisodeSize})
		all = append(all, b...)
	}
	return all
}

// AttachFilm attaches the channel with a film as its first post.
func (c *ScannedChannel) AttachFilm(seed uint32) SyntheticFilm {
	c.Post(false, EpisodePost("Film.mkv", seed))
	c.Attach()
	c.WaitFor("ready", 1)
	return SyntheticFilm{c.FileIDs()[0], seed, EpisodeSize}
}
