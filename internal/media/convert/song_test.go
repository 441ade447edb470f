package convert

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestSkippedSongsMakeRoomAndLeaveFilmsTheirPlaces(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		began := time.Now()
		for i := range int32(3 * maxPerPerson) {
			n.player(fmt.Sprint("song ", i), i, playback.CommonSong(facts.Track{})).open(0)
		}
		for i := range int32(maxPerPerson) {
			n.player(fmt.Sprint("film ", i), 100+i, copied).open(0)
		}
		status, processes := n.Status(), 0
		for _, j := range status.Jobs {
			processes += j.Processes
		}
		if took := time.Since(began); processes != 2*maxPerPerson || status.Counts.Refused != 0 || took >= firstIdleTime {
			t.Errorf("after %v the status is %+v", took, status)
		}
	})
}

func TestMP3NeedsItsEncoder(t *testing.T) {
	c := &testCluster{t: t}
	pi := c.add("pi", withoutFFmpeg)
	want := func(mp3 bool) {
		t.Helper()
		if got := pi.Converters(""); !got.Sound || got.MP3 != mp3 {
			t.Errorf("got %+v, want sound, and MP3: %v", got, mp3)
		}
	}
	c.add("small")
	want(false)
	c.add("whole").abilities.MP3 = true
	want(true)
}
