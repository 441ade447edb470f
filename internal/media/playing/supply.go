package playing

import (
	"context"
	"errors"
	"strings"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Cause says why a player waits; "" = it does not wait.
type Cause string

const (
	Telegram  Cause = "telegram"
	FloodWait Cause = "flood_wait"
	Converter Cause = "converter"
	Network   Cause = "network"
	OtherNode Cause = "node"
	Disk      Cause = "disk"
)

var causeTexts = map[Cause]string{
	Telegram:  "The line to Telegram is too slow or down; keep the film at home before watching it, or add a helper bot if the line itself is fast.",
	FloodWait: "Telegram has told the bots to wait; add a helper bot, or keep the film at home before watching it.",
	Converter: "The converter cannot keep up; choose a lower quality, use an app that plays the file directly, or add a faster machine.",
	Network:   "The viewer's network is too slow; choose a lower quality, or use a cable or better Wi-Fi.",
	OtherNode: "Another machine sends the film too slowly; check its load and its network, or keep the film in the viewer's house.",
	Disk:      "The disk of the cache is too slow or was asleep; check its load, or move the cache to a faster disk.",
}

// Text returns one sentence with the cause and what helps.
func (c Cause) Text() string { return causeTexts[c] }

// CauseOf returns what a player waits for after a failure of the part that it has asked.
func CauseOf(err error, asked Cause) Cause {
	e, ok := errors.AsType[*teleplay.Error](err)
	switch {
	case ok && e.FloodWait:
		return FloodWait
	case ok && asked == Converter && strings.HasPrefix(e.Code, "upstream_"):
		return Telegram
	case errors.Is(err, teleplay.ErrUnavailable) && !attach.IsUnavailable(err), errors.Is(err, context.DeadlineExceeded):
		return asked
	}
	return "" // the player has left, or waiting does not help
}

// Sources counts bytes by where they came from.
type Sources struct {
	Memory   int64 `json:"memory"`
	Disk     int64 `json:"disk"`
	Nodes    int64 `json:"nodes"`
	Telegram int64 `json:"telegram"`
}

// Count adds n bytes that came from Telegram, OtherNode or Disk, or else from the memory.
func (s *Sources) Count(from Cause, n int64) {
	switch from {
	case Telegram:
		s.Telegram += n
	case OtherNode:
		s.Nodes += n
	case Disk:
		s.Disk += n
	default:
		s.Memory += n
	}
}

func (s *Sources) add(o Sources) {
	*s = Sources{s.Memory + o.Memory, s.Disk + o.Disk, s.Nodes + o.Nodes, s.Telegram + o.Telegram}
}

func (s Sources) total() int64 { return s.Memory + s.Disk + s.Nodes + s.Telegram }

// Supply counts the bytes that a Stream has sent since it was last asked, and says why it waits now.
type Supply struct {
	Sent  Sources
	Waits Cause
	// Failed is true if its last attempt has failed. The player then also waits after the stream has ended.
	Failed bool
	// Bytes of a converted film play for Seconds. Each fragment is named once.
	Bytes, Seconds float64
	// Start is named once, after the stream has sent its first bytes.
	Start *Start
}

// Stream is a response on its way to a player; node.Reader implements it.
type Stream interface {
	// TakeSupply returns immediately. Any goroutine may call it, also after the stream has ended.
	TakeSupply() Supply
}

// votes counts samples by what the node has waited for.
type votes map[Cause]int

// winner returns the most frequent cause, or "" if the node had the bytes most of the time.
func (v votes) winner() (cause Cause) {
	most, all := 0, 0
	for _, c := range []Cause{FloodWait, Telegram, OtherNode, Disk, Converter} {
		all += v[c]
		if v[c] > most {
			cause, most = c, v[c]
		}
	}
	if all < v[""] {
		return ""
	}
	return cause
}
