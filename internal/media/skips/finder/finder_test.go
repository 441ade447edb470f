package finder

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	sound "github.com/teleplay/teleplay/internal/testkit/episodes"
)

// bothSkips are those of each film of addEpisode.
const bothSkips = "intro 5-20 credits 46-60 "

// addEpisode adds a minute of film with 6 chunks.
func (h *home) addEpisode(name string, share float64) teleplay.File {
	speech := sound.Speech(uint64(len(h.films)), 30)
	all := slices.Concat(speech.Cut(0, 5), sound.Music(1, 15), speech.Cut(5, 30), sound.Silence(0.4), sound.Music(2, 14.6))
	return h.add(sound.Film(h.t, name, "-c:a pcm_s16le -ar 48000", all), share)
}

func (h *home) want(f teleplay.File, want string) {
	h.t.Helper()
	h.settle()
	var got string
	for _, s := range h.found(f) {
		got += fmt.Sprintf("%s %.0f-%.0f ", s.Kind, s.Start, s.End)
	}
	if got != want {
		h.t.Errorf("%s has %q, want %q", f.Name, got, want)
	}
}

func (h *home) rename(f teleplay.File, name string) {
	_, err := h.db.ChangeFile(h.t.Context(), h.user, f.ID, teleplay.FileChange{Name: &name})
	h.check(err)
}

func TestSkipsFollowTheBytesAtHome(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	first, second := h.addEpisode("Show S01E01.mov", 0), h.addEpisode("Show S01E02.mkv", 0)
	h.want(second, "")
	if h.processes != 0 {
		t.Errorf("%d processes have run for films that are not at home", h.processes)
	}
	h.fetch(first, 0.5)
	h.fetch(second, 0.1) // this ends within the intro
	h.want(second, "")
	h.fetch(second, 0.5)
	h.want(second, "intro 5-20 ")
	h.fetch(first, 1)
	h.want(first, "intro 5-20 ")

	h.Finder, h.processes = New(h.o), 0
	h.settle()
	if h.processes != 0 {
		t.Errorf("a new leader has run %d processes for the same bytes", h.processes)
	}
	for c := range first.Chunks(teleplay.Range{Length: first.Size}) {
		h.disk.Remove("", c.ID)
	}
	h.fetch(second, 1)
	h.unreadable = 4
	h.want(first, "intro 5-20 ")
	h.unreadable = 0
	h.want(first, bothSkips)
	h.check(h.db.TrashFile(t.Context(), h.user, first.ID))
	h.want(second, bothSkips)
}

func TestSkipsFollowRegrouping(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	first, second := h.addEpisode("Show S01E01.mkv", 1), h.addEpisode("Holiday.mkv", 1)
	h.want(first, "")
	for _, version := range []string{"Show S01E01 720p.mkv", "Show S01E01-E02.mkv"} {
		h.rename(second, "Show S01E03.mkv")
		h.want(first, bothSkips)
		h.rename(second, version)
		h.want(first, "")
		h.want(second, "")
		h.rename(first, "Show S01E02.mkv")
	}
}

func TestNewEpisodeAfterARestoreGetsItsSkips(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	first := h.addEpisode("Show S01E01.mkv", 1)
	h.settle()
	other := first
	other.Size++ // the sound of other bytes counts as none
	h.check(h.o.Catalog.SetSound(t.Context(), other, &skips.Sound{}))
	h.want(h.addEpisode("Show S01E02.mkv", 1), bothSkips)
}

func TestRequestOfAPlayerFindsBytesInMemory(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	h.o.Inventory = inventory.NewMemory(inventory.Node{}).Index // a node without a disk cache
	files := []teleplay.File{h.addEpisode("Show S01E01.mkv", 1), h.addEpisode("Show S01E02.mkv", 1)}
	for _, f := range files {
		h.want(f, "")
		grouped, err := h.db.File(t.Context(), h.user, f.ID)
		h.check(err)
		_, err = h.Skips(t.Context(), grouped)
		h.check(err)
	}
	h.want(files[1], bothSkips)
}

func TestFileWhoseIndexDidNotArriveIsReadAgain(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	first, _ := h.addEpisode("Show S01E01.mov", 1), h.addEpisode("Show S01E02.mov", 1)
	h.unreadable = first.ChunkAt(first.Size - 1).ID.Index
	h.want(first, "")
	h.unreadable = 0
	h.want(first, bothSkips)
}

func TestLargeInventoryIsScannedRarely(t *testing.T) {
	t.Parallel()
	h := newHome(t)
	for n := range int32(2000) {
		h.fetch(teleplay.File{Message: 100 + n, Size: 1}, 1)
	}
	var scans []int32
	for second := int32(0); second < 60; second += 2 {
		h.fetch(teleplay.File{Message: 1 + second, Size: 1}, 1)
		known := len(h.home)
		h.looked = time.Unix(int64(second), 0)
		h.check(h.look(t.Context()))
		if len(h.home) > known {
			scans = append(scans, second)
		}
	}
	if want := []int32{0, 20, 40}; !slices.Equal(scans, want) {
		t.Errorf("the scans were at the seconds %v, want %v", scans, want)
	}
}
