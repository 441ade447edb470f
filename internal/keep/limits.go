package keep

import (
	"context"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Limit says how many bytes of files a site may keep.
type Limit struct {
	Bytes   int64 // the limit that applies
	Default int64 // the limit unless an administrator sets one
	Max     int64 // the most that the disks and the nodes' own limits allow
	Used    int64 // the size of the kept files that have room, also of those that are not stored yet
}

// Limit returns the limit of a site; "" = the one with most room.
func (p *Planner) Limit(ctx context.Context, site string) (Limit, error) {
	l, _, err := p.limitAndList(ctx, site)
	return l, err
}

func (p *Planner) limitAndList(ctx context.Context, site string) (best Limit, its *list, _ error) {
	if _, err := p.list.read(ctx); err != nil {
		return Limit{}, nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.updateSites()
	all := p.list.last.Load()
	its = all.at(site)
	for _, s := range p.sortedSites() {
		list := all.at(s.name)
		if s.keeping.list != list {
			s.planKeeping(list)
		}
		if l, _ := s.limit(list.limit); s.name == site || (site == "" && (l.Bytes > best.Bytes || (l.Bytes == best.Bytes && l.Max >= best.Max))) {
			best, best.Used, its = l, s.keeping.used, list
		}
	}
	return best, its, nil
}

// Fit fails with ErrConflict and the code "no_room" if a site cannot keep these files in addition; "" = the one with most
// room. Files that are kept already need no room. If the room of a site is unknown, they fit, and Progress says why they wait.
func (p *Planner) Fit(ctx context.Context, site string, files []teleplay.File) error {
	l, list, err := p.limitAndList(ctx, site)
	if err != nil || (l.Max == 0 && p.o.Silent(site) != "") {
		return err
	}
	listed, counted := list.posts, map[posts.Key]bool{}
	var need int64
	for _, f := range files {
		if !listed[firstPost(f)] && !counted[firstPost(f)] {
			counted[firstPost(f)] = true
			need += f.Size
		}
	}
	free := max(l.Bytes-l.Used, 0)
	if need <= free {
		return nil
	}
	advice := texts.New("Stop keeping other files, or add disk space or a node.")
	switch {
	case l.Max == 0:
		advice = texts.New("The disks are full, or the settings CACHE_DISK_SIZE and KEEP_SIZE allow no kept files.")
	case l.Used+need <= l.Max:
		advice = texts.New("An administrator can raise the limit up to {size}.", texts.Values{"size": texts.Size(l.Max)})
	case l.Used == 0:
		advice = texts.New("Keep a smaller part, or add disk space or a node.")
	}
	noRoom := texts.New("There is no room to keep this at home: it needs {size}, and {free} of {total} are free.",
		texts.Values{"size": texts.Size(need), "free": texts.Size(free), "total": texts.Size(l.Bytes)})
	return wording.Fail(teleplay.ErrConflict, "no_room", wording.Sentences(noRoom, advice))
}

// limit returns the site's limit without Used, and how many bytes each node may keep. The parameter set is the
// administrator's limit. What it has above the default is shared in proportion to the nodes' further room.
func (s *site) limit(set int64) (l Limit, shares []int64) {
	for _, n := range s.nodes {
		l.Default += n.defaultShare()
		l.Max += n.maxShare()
	}
	l.Bytes = min(set, l.Max)
	if set == 0 {
		l.Bytes = l.Default
	}
	for _, n := range s.nodes {
		share := n.defaultShare()
		if l.Bytes > l.Default {
			share += int64(float64(n.maxShare()-share)*float64(l.Bytes-l.Default)/float64(l.Max-l.Default) + 1)
		}
		shares = append(shares, min(share, n.maxShare()))
	}
	return l, shares
}

// maxShare returns the most bytes of files that the node can keep now.
func (n *node) maxShare() int64 {
	most := fileBytes(n.Room.KeptLimit)
	if n.KeepSizeSet {
		return min(most, n.KeepSize)
	}
	return most
}

func (n *node) defaultShare() int64 { return min(max(n.KeepSize, 0), n.maxShare()) }

// fileBytes returns how many bytes of large files fit into this much disk space.
func fileBytes(space int64) int64 {
	return max(space, 0) / cache.SpaceFor(teleplay.ChunkSize) * teleplay.ChunkSize
}
