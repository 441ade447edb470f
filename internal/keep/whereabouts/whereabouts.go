// Package whereabouts gives the one answer to the question "where is this file?". It is the same for stored and attached
// files, and for deleted and blocked channels. The catalog makes a Map from its tables and from what the leader observes.
package whereabouts

import (
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Reach says whether Telegram gives the bytes of a file. A higher value is worse.
type Reach int

const (
	InTelegram Reach = iota
	OutOfReach       // for now: Telegram is down, a storage channel has begun to refuse the bots, or a channel forbids saving
	Gone             // its post was deleted or edited, or its channel is lost
)

// Refusal says why a channel gives no files. The zero value means that it gives them.
type Refusal struct {
	LostAt        time.Time // when the loss began; zero = the channel does not count as lost
	Refuses       bool
	ForbidsSaving bool // it did so when it could last be read
}

// Map knows which channels give their files. In the zero value all do, and nothing is at home. Nobody may change its maps.
type Map struct {
	Storage posts.Storage
	// Stored has the refusals of storage channels, which concern all their posts. Attached has those that concern only
	// attached posts, except the numbers in Exempt.
	Stored, Attached map[int64]Refusal
	Exempt           map[int32]bool
	Outage           bool
	Home             Home // may be nil

	lasting bool
}

// Lasting returns the map for decisions that must not change with an outage, or with a node that is switched off.
func (m Map) Lasting() Map {
	m.Outage, m.lasting = false, true
	return m
}

// Answer says where a file is. The zero value is that of a file without any trouble.
type Answer struct {
	Reach   Reach
	GoneAt  time.Time // tells one loss of the file from the next
	Channel Refusal   // the worst of its posts' channels
	AtHome  bool      // the disks have all its bytes; looked up only for a file that is not InTelegram
	Unsure  bool      // they may have them, on a machine that has not answered; only a lasting map says so
	// Doubtful means that it may be a damaged copy of another file, and that nobody has decided yet. Only the catalog sets it.
	Doubtful bool
}

// IsCalm reports whether each file that is not marked as missing is InTelegram.
func (m Map) IsCalm() bool { return !m.Outage && len(m.Stored)+len(m.Attached) == 0 }

// Of returns where a file is.
func (m Map) Of(f teleplay.File) (a Answer) {
	if !m.IsCalm() {
		a.Channel = m.refusalOf(f)
	}
	switch {
	case !f.Missing.IsZero():
		a.Reach, a.GoneAt = Gone, f.Missing
	case !a.Channel.LostAt.IsZero():
		a.Reach, a.GoneAt = Gone, a.Channel.LostAt
	case a.Channel.Refuses, m.Outage:
		a.Reach = OutOfReach
	}
	switch {
	case a.Reach == InTelegram, m.Home == nil:
	case m.lasting:
		c := m.Home.CopyOf(f)
		a.AtHome, a.Unsure = c >= Cached, c == Unknown
	default:
		a.AtHome = m.Home.HasAllAnywhere(f)
	}
	return a
}

func (m Map) refusalOf(f teleplay.File) (worst Refusal) {
	for _, post := range f.Posts() {
		channel := m.Storage.Locate(post.Message, post.Address).Channel
		worst = worst.and(m.Stored[channel])
		if post.Address.Attached && !m.Exempt[post.Message] {
			worst = worst.and(m.Attached[channel])
		}
	}
	return worst
}

func (r Refusal) and(other Refusal) Refusal {
	if !other.LostAt.IsZero() {
		r.LostAt = other.LostAt
	}
	return Refusal{r.LostAt, r.Refuses || other.Refuses, r.ForbidsSaving || other.ForbidsSaving}
}

// Plays reports whether Telegram or the disks at home can give the whole file now.
func (a Answer) Plays() bool { return a.Reach == InTelegram || (a.AtHome && !a.Channel.ForbidsSaving) }

// IsLastCopy reports whether only the disks at home have the file, and may send it to Telegram again.
func (a Answer) IsLastCopy() bool { return a.Reach == Gone && a.Plays() }

// Rank orders the versions of a film. Play takes one with the highest rank.
func (a Answer) Rank() (rank int) {
	if !a.Plays() {
		rank = -2 * int(a.Reach)
	}
	if a.Doubtful {
		rank--
	}
	return rank
}
