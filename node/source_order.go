package node

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxGuesses is how many nodes whose chunks are not listed are asked for a chunk before it is
// downloaded. Each costs a round trip.
const maxGuesses = 3

// candidate is a possible source of a chunk: another node, or Telegram through this node's bots.
type candidate struct {
	node   string // id of the other node to ask for the chunk; "" = ask Telegram
	peek   bool   // true = the other node sends the chunk only if it already has it or is loading it
	listed bool   // whether the inventory says that the other node has the chunk
	hedge  bool   // whether this source is asked because another node is late
	rescue bool   // whether the request is a part of the rescue, and so of no order
}

// sourceOrder collects the possible sources of one chunk.
type sourceOrder struct {
	cluster      *ClusterSource
	want         teleplay.Want
	holders      []string
	telegramLate bool
	// The sources are asked in this order: the normal ones, slow nodes, and bots that cannot reach
	// Telegram now.
	normal, slow, last []candidate
}

// candidates returns the possible sources of a chunk, the best first:
//
//  1. The nodes that have the chunk on their disks.
//  2. The owner, then the successor. If neither can reach Telegram, the first of Downloaders that can.
//     So all nodes choose the same node for the download, for viewers and for fills.
//  3. This node's bots. If this node is the chosen one, it first asks nodes that may have the chunk
//     although the inventory does not say so.
//
// A node that cannot reach Telegram is only asked whether it already has the chunk. A slow node is
// asked after this node's own bots, except for fills and for a few chunks that test whether it is
// fast again. If another node wants the chunk from this node, no third node is asked to download it.
//
// If Telegram has just been late, no node counts as slow. The holders of other sites follow those of this site if one of
// them has just rescued a chunk of the post, or if this site has no bot.
func (c *ClusterSource) candidates(w teleplay.Want) []candidate {
	k, s := c.Owners(w.ID), sourceOrder{cluster: c, want: w}
	if c.Inventory != nil {
		s.holders = c.Inventory.Holders(w.ID)
	}
	able := c.canReachTelegram(c.Self)
	useFar := !w.Shared && c.link.rescued.Get(w.ID.Key())
	if !useFar && !able && !w.Shared {
		_, useFar = c.usualDownloaders(w.ID)
	}
	if s.telegramLate = useFar || (w.Urgency <= teleplay.ReadAhead && c.telegram.isLate()); s.telegramLate {
		s.holders, _ = c.everywhere(w.ID)
		s.holders = slices.DeleteFunc(slices.Clone(s.holders), func(node string) bool { return !useFar && c.isFar(node) })
	}
	first := c.Self == k.Owner && able // whether this node's bots come before those of all others
	if slices.Contains(s.holders, k.Owner) {
		s.addPeer(k.Owner, w.Shared)
	}
	for _, node := range s.holders {
		s.addPeer(node, true)
	}
	if !first && !w.Shared {
		s.addPeer(k.Owner, false)
		if c.Self != k.Successor || !able {
			s.addPeer(k.Successor, false)
			s.addDownloader(k, able)
		}
	}
	if !able || !s.asksForDownload() {
		s.addGuesses(k)
	}
	if able {
		s.normal = append(s.normal, candidate{})
	} else {
		s.last = append(s.last, candidate{})
	}
	if first && !w.Shared {
		s.addPeer(k.Successor, false) // if this node cannot download the chunk, another node may be able to
	}
	return slices.Concat(s.normal, s.slow, s.last)
}

// addPeer adds another node, unless it is asked for as much already.
func (s *sourceOrder) addPeer(node string, peek bool) {
	c := s.cluster
	if !c.usable(node) {
		return
	}
	w := candidate{node: node, peek: peek || !c.canReachTelegram(node), listed: slices.Contains(s.holders, node)}
	switch {
	case s.has(func(o candidate) bool { return o.node == node && (w.peek || !o.peek) }):
	case s.want.Urgency == teleplay.Fill, s.telegramLate, !c.Slow(node), !w.peek && c.telegram.probe(s.want.Urgency):
		s.normal = append(s.normal, w)
	case !w.peek || w.listed:
		s.slow = append(s.slow, w)
	}
}

// addDownloader adds the node that downloads a chunk whose owner and successor cannot. A node that
// cannot download by itself adds two such nodes in any case, because it has no other last source.
func (s *sourceOrder) addDownloader(k Owners, able bool) {
	c := s.cluster
	if able && s.asksForDownload() {
		return
	}
	list, _ := c.usualDownloaders(s.want.ID)
	added := 0
	for _, node := range list {
		if (able && (node == c.Self || added == 1)) || added == 2 {
			return
		}
		if node != k.Owner && node != k.Successor && c.usable(node) && c.canReachTelegram(node) {
			s.addPeer(node, false)
			added++
		}
	}
	// No node reaches Telegram. The nodes with bots know why, and one may reach it again soon.
	if !able && !s.asksForDownload() && !slices.Contains(list, c.Self) {
		for _, node := range list {
			if c.usable(node) {
				s.last = append(s.last, candidate{node: node})
			}
		}
	}
}

// addGuesses adds nodes that may have the chunk although the inventory does not say so. The
// successor owned the chunk before this node joined, and may have it only in memory. The owner is not
// added, because the node that needs the chunk has asked it first.
// With an inventory, an owner that is not new asks its successor too: uptime says nothing about a cache.
func (s *sourceOrder) addGuesses(k Owners) {
	c := s.cluster
	if c.Self == k.Owner && (k.NewOwner || c.Inventory != nil) {
		s.addPeer(k.Successor, true)
	}
	if c.Inventory == nil {
		return
	}
	list := slices.DeleteFunc(slices.Clone(c.Inventory.Unlisted()), func(node string) bool { return node == k.Owner || !c.usable(node) })
	for _, node := range list[:min(len(list), maxGuesses)] {
		s.addPeer(node, true)
	}
}

// asksForDownload returns whether another node is asked to download the chunk.
func (s *sourceOrder) asksForDownload() bool {
	return s.has(func(w candidate) bool { return !w.peek })
}

func (s *sourceOrder) has(match func(candidate) bool) bool {
	return slices.ContainsFunc(s.normal, match) || slices.ContainsFunc(s.slow, match)
}

// peeksThenTelegram moves the requests that may wait for another node's download behind Telegram.
func peeksThenTelegram(list []candidate) []candidate {
	rank := func(w candidate) int {
		switch {
		case w.peek:
			return 0
		case w.node == "":
			return 1
		}
		return 2
	}
	slices.SortStableFunc(list, func(a, b candidate) int { return cmp.Compare(rank(a), rank(b)) })
	return list
}

// usable returns whether node is another node that may get requests now.
func (c *ClusterSource) usable(node string) bool {
	return node != "" && node != c.Self && c.Peers.Ready(node)
}

func (c *ClusterSource) canReachTelegram(node string) bool {
	return c.CanFetch == nil || c.CanFetch(node)
}
