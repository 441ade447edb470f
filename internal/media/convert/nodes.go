package convert

import (
	"cmp"
	"context"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/playback"
)

// Cluster connects a Service with those of the other nodes.
type Cluster interface {
	// Others returns the other nodes that are running.
	Others() []Node
	// Send calls Service.Handle on a node. Send and the reader fail within seconds if that node is dead or frozen.
	Send(ctx context.Context, node string, message []byte) (io.ReadCloser, error)
}

// Node is a member of the cluster.
type Node struct {
	ID       string // "" = this node
	Site     string
	Draining bool
	Can
}

// Can lists the abilities that a node announces. The zero value is a node without ffmpeg and vips.
type Can struct {
	Sound, Picture, ToneMap bool // see playback.Converters
	MP3                     bool // likewise
	Photos                  bool // whether the node has vips
	Programs                ProgramIDs
	Machine                 playback.Machine
}

// ProgramIDs identify the ffmpeg and the vips of one node, and change when the program does; 0 = missing or unknown.
type ProgramIDs struct{ FFmpeg, Vips uint32 }

// Can returns what this node can convert. It changes when the trial of the encoders ends.
func (s *Service) Can() Can {
	if s.o.Start == nil {
		return Can{Photos: s.o.ScalePhoto != nil, Programs: s.o.Programs}
	}
	a, picture := s.o.Abilities(), s.pictureLimit() > 0
	return Can{
		Sound: true, Picture: picture, ToneMap: picture && a.ToneMap, MP3: a.MP3, Machine: s.machine(),
		Photos: s.o.ScalePhoto != nil, Programs: s.o.Programs,
	}
}

func (c Can) does(r Request) bool { return c.Sound && (c.Picture || r.Version.Height == 0) }

func (s *Service) nodes() []Node {
	list := []Node{{Site: s.o.Site, Can: s.Can()}}
	if s.o.Cluster != nil {
		list = append(list, s.o.Cluster.Others()...)
	}
	return list
}

// FFmpegIDs returns the known ids of the ffmpeg of all nodes.
func (s *Service) FFmpegIDs() []uint32 {
	return s.programIDs(func(p ProgramIDs) uint32 { return p.FFmpeg })
}

// VipsIDs returns the known ids of the vips of all nodes.
func (s *Service) VipsIDs() []uint32 {
	return s.programIDs(func(p ProgramIDs) uint32 { return p.Vips })
}

func (s *Service) programIDs(of func(ProgramIDs) uint32) (list []uint32) {
	for _, n := range s.nodes() {
		if id := of(n.Programs); id != 0 {
			list = append(list, id)
		}
	}
	return list
}

// converters returns the nodes with ffmpeg: first those of a site, and the ablest first. Of equal nodes, this one is first.
func (s *Service) converters(site string) []Node {
	list := slices.DeleteFunc(s.nodes(), func(n Node) bool { return !n.Sound })
	slices.SortFunc(list, func(a, b Node) int {
		return cmp.Or(trueFirst(a.Site == site, b.Site == site), trueFirst(a.Picture, b.Picture), trueFirst(a.ToneMap, b.ToneMap),
			cmp.Compare(b.Machine.Speed, a.Machine.Speed), cmp.Compare(a.ID, b.ID))
	})
	return list
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// Converters says what is converted for the players of a site; "" = this node's site. It does not wait.
func (s *Service) Converters(site string) (c playback.Converters) {
	nodes := slices.DeleteFunc(s.converters(cmp.Or(site, s.o.Site)), func(n Node) bool { return n.Draining })
	c.Sound, c.MP3 = len(nodes) > 0, slices.ContainsFunc(nodes, func(n Node) bool { return n.MP3 })
	for _, n := range nodes {
		if n.Picture { // this node gets the pictures while it has room
			c.Picture, c.ToneMap, c.Machine = true, n.ToneMap, n.Machine
			break
		}
	}
	return c
}
