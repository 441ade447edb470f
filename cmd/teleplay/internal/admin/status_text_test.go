package admin

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/media/convert"
	api "github.com/teleplay/teleplay/node/api"
)

// threeNodeStatus returns the status of a cluster with three nodes. One node is gone, and one does
// not respond.
func threeNodeStatus(now time.Time) (s health.Status) {
	at := func(ago time.Duration) api.Time { return api.Time{Time: now.Add(-ago)} }
	s.Ready = true
	s.Nodes = []api.NodeStatus{
		{ID: "a", Member: api.Member{Name: "nas", State: "alive"}, Leads: true, OwnedFraction: 0.66, Node: &api.Node{
			Streams: 2, Memory: api.Tier{Bytes: 300 << 20, Size: 2 << 30}, Disk: &api.Tier{Bytes: 12 << 30, Size: 32 << 30},
			Served:  api.Sources{Memory: 60, Disk: 20, Nodes: 15, Telegram: 5},
			Bots:    []api.Bot{{ID: 7, State: "ready"}, {ID: 8, State: "resting", Until: &api.Time{Time: now.Add(90 * time.Second)}}},
			DiskUse: &api.DiskUse{Read: 9 << 30, Filled: 3 << 30, Kept: 40 << 30, Free: 500 << 30}, Sent: &api.Sent{Bytes: 20 << 30, FromCache: 19 << 30},
		}},
		{ID: "b", Member: api.Member{Name: "attic", State: "alive"}},
		{ID: "c", Member: api.Member{Name: "laptop", State: "gone"}, Since: at(5 * time.Minute)},
	}
	s.Cluster = api.ClusterStatus{
		Here: 2, Known: 3, Agree: true, Missing: []api.MissingNode{{Address: "192.168.1.7:7946", Why: "no node responds there", Since: at(5 * time.Minute)}},
	}
	s.Cluster.Expires = &api.Time{Time: now.Add(7 * time.Second)}
	s.Cluster.Incidents = []api.Incident{
		{At: at(5 * time.Minute), Kind: "node", Text: "laptop is gone."}, {At: at(3 * time.Hour), Kind: "leader", Text: "nas leads in epoch 3."},
	}
	s.Problems = health.Problems(s.Status)
	return s
}

func TestStatusText(t *testing.T) {
	now := time.Now()
	want := `Status from nas: 2 of 3 nodes are connected. nas leads.

NODE    STATE        PLAYING  MEMORY      DISK      BOTS  STORES
nas     leads        2        0.3/2.0 GB  12/32 GB  1/2   66 %
attic   no response
laptop  gone 5 min

FILES READ FROM  MEMORY  DISK  OTHER NODES  TELEGRAM
nas              60 %    20 %  15 %         5 %

ON DISK  READ    FILLED  KEPT   FREE    SENT FROM CACHE
nas      9.0 GB  3.0 GB  40 GB  500 GB  95 % of 20 GB

nas: Bot 8 is paused. This ends in 90 s.
attic: The node does not answer. Check that it runs, and its VPN if it has one.
laptop: The node does not answer. Check that it runs, and its VPN if it has
  one.
The node at 192.168.1.7:7946 is missing: no node responds there. This began 5
  min ago.

The leader's lease expires in 7 s unless it is renewed.

5 min ago: laptop is gone.
3 h ago: nas leads in epoch 3.
`
	if got := statusText(threeNodeStatus(now), now); got != want {
		t.Errorf("the status text is\n%s\nwant\n%s", got, want)
	}
}

func TestStatusTextOfConverters(t *testing.T) {
	now := time.Now()
	s := threeNodeStatus(now)
	s.Nodes[0].Converter = &convert.Status{
		FFmpeg: "5.1.9-0+deb12u1", Encoder: "h264_vaapi", Speed: 6.31, Pictures: 3, DiskBytes: 120 << 20, Jobs: []convert.JobStatus{
			{File: 12, Version: "720-stereo0", Picture: true, Viewers: 3, Processes: 2}, {File: 31, Version: "copy-stereo1", Viewers: 1, Processes: 1},
		},
	}
	s.Nodes[1].Node = &api.Node{Converter: &convert.Status{FFmpeg: "7\x1b[2J"}}
	want := `
CONVERTS  FFMPEG        ENCODER     SPEED  PICTURES  ON DISK
nas       5.1.9-0+deb1  h264_vaapi  6.3×   2/3       120 MB
attic     7?[2J         none        -      0/0       0 bytes

JOB ON  FILE  VERSION       VIEWERS  PROCESSES
nas     12    720-stereo0   3        2
nas     31    copy-stereo1  1        1

`
	if got := statusText(s, now); !strings.Contains(got, want) {
		t.Errorf("the status text is\n%s\nwant it to contain\n%s", got, want)
	}
}

// TestStatusTextOfOtherNodes checks the table of the disks for a node that waits for its settings, and
// for a node without a disk cache that has sent nothing.
func TestStatusTextOfOtherNodes(t *testing.T) {
	now := time.Now()
	s := threeNodeStatus(now)
	s.Nodes[0].DiskUse, s.Nodes[0].Sent = nil, nil
	if got := statusText(s, now); strings.Contains(got, "ON DISK") {
		t.Errorf("the status text of a waiting node has a table of the disks:\n%s", got)
	}
	s.Nodes[1].Node = &api.Node{Sent: &api.Sent{}}
	want := "SENT FROM CACHE\nattic    -     -       -     -     -\n\n"
	if got := statusText(s, now); !strings.Contains(got, want) {
		t.Errorf("the status text is\n%s\nwant it to contain\n%s", got, want)
	}
}

// TestStatusTextFitsTerminal checks that all lines of the status text fit into 80 columns, even
// with long names and values, and that the name of a node cannot control the terminal.
func TestStatusTextFitsTerminal(t *testing.T) {
	now := time.Now()
	s := threeNodeStatus(now)
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Name, n.Leads = "\x1b[2Ja machine with a name that nobody types", false
		n.Node = &api.Node{
			Streams: 1234, Memory: api.Tier{Bytes: 9 << 30, Size: 9 << 30}, Disk: &api.Tier{Bytes: 999 << 30, Size: 999 << 30}, Served: api.Sources{Memory: 1},
		}
		n.OwnedFraction = 1
		n.DiskUse, n.Sent = &api.DiskUse{
			Read: 1023 << 30, Filled: 1023 << 30, Kept: 1023 << 30, Free: 1023 << 30,
		}, &api.Sent{Bytes: 1023 << 30, FromCache: 1023 << 30}
		n.Alarms = []api.Alarm{{Kind: "views",
			Text: "The nodes do not agree which node stores which part of a file, so they download parts twice. Allow UDP and TCP between all nodes.\x1b"}}
		for range 10 {
			n.Bots = append(n.Bots, api.Bot{ID: 7_000_000_000, State: "out"})
		}
	}
	got := statusText(s, now)
	for line := range strings.Lines(got) {
		if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > 80 {
			t.Errorf("a line of the status text has %d columns, want at most 80: %s", n, line)
		}
	}
	if strings.Contains(got, "\x1b") || !strings.Contains(got, "No node leads.") {
		t.Errorf("the status text has colours, or does not say that no node leads:\n%s", got)
	}
	shown := redraw(firstLines(got, 5), 40)
	if lines := strings.Split(shown, "\n"); len(lines) != 5 || strings.Contains(shown, "FILES READ") {
		t.Errorf("the text for a screen of 5 lines is %q", shown)
	}
}

// TestStatusTextOfSilentLeader checks the status text after the leader was killed and before the
// other nodes have noticed it.
func TestStatusTextOfSilentLeader(t *testing.T) {
	now := time.Now()
	s := threeNodeStatus(now)
	s.Nodes[0].Leads, s.Nodes[1].Leads = false, true
	if got, want := statusText(s, now), "attic leads, but does not respond."; !strings.Contains(got, want) {
		t.Errorf("%q is missing in the status text:\n%s", want, got)
	}
}

func TestClusterSummary(t *testing.T) {
	for want, c := range map[string]api.ClusterStatus{
		"This is the only node.":                          {Here: 1, Known: 1, Agree: true},
		"1 of 3 nodes are connected.":                     {Here: 1, Known: 3, Agree: true},
		"All 3 nodes agree about the cluster.":            {Here: 3, Known: 3, Agree: true},
		"The 3 nodes do not agree about the cluster yet.": {Here: 3, Known: 3},
	} {
		if got := clusterSummary(c, nil); got != want {
			t.Errorf("for %+v clusterSummary returned %s", c, got)
		}
	}
}
