package fake

import (
	"cmp"
	"encoding/json"
	"fmt"
	"time"
)

// Limits are the fake Telegram's limits for calls and connections, in the JSON form of PATCH
// /limits. Rates are per second, and the amount of one second may be used at once. A rate or number
// of 0 means no limit. By default nothing is limited, because the limits of the real Telegram are
// unknown.
type Limits struct {
	GetFile  GetFileLimits `json:"get_file"`
	SavePart SavePartLimit `json:"save_part"`
	Send     SendLimits    `json:"send"`
	Read     ReadLimit     `json:"read"`
	// ConnectionsPerAccount is how many open connections a bot may have. A further connection gets
	// the transport error −429 and is closed. 0 = no limit.
	ConnectionsPerAccount int          `json:"connections_per_account"`
	Connect               ConnectLimit `json:"connect"`
}

// GetFileLimits limit the calls of upload.getFile. A call above a limit starts a flood wait: until
// it ends, the server refuses all getFile calls of the account.
type GetFileLimits struct {
	Probability float64 `json:"probability"` // probability that a getFile call starts a flood wait even if it exceeds no limit
	// Error is the error of a flood wait: FLOOD_WAIT, FLOOD_PREMIUM_WAIT, or "both", which means
	// one of these two at random. In Options, "" means "both".
	Error string `json:"error"`
	// Seconds is the range from which the length of a flood wait is chosen at random, in seconds.
	// If the rates allow the call only later than that, the flood wait is longer. In Options, the
	// zero value means 1 to 3.
	Seconds    Seconds `json:"seconds"`
	Account    Rate    `json:"account"`
	Connection Rate    `json:"connection"`
}

// SavePartLimit starts a flood wait each time an account has uploaded Bytes more bytes; 0 = never.
type SavePartLimit struct {
	Bytes   int64   `json:"bytes"`
	Error   string  `json:"error"`   // as in GetFileLimits
	Seconds Seconds `json:"seconds"` // as in GetFileLimits
}

// Rate limits how many getFile calls an account or a connection makes per second, and how many
// bytes per second these calls ask for.
type Rate struct {
	Calls float64 `json:"calls"`
	Bytes float64 `json:"bytes"`
}

// ConnectLimit limits how many new connections one address of a DC accepts: Connections within Per,
// or without a limit if Connections is 0. A further connection gets the transport error −429 and is
// closed.
type ConnectLimit struct {
	Per         jsonDuration `json:"per"` // period in which the new connections of an address are counted; 0 in Options = 10s
	Connections int          `json:"connections"`
}

// SendLimits limit how many messages per second a bot sends, forwards or edits: in one chat (Chat)
// and in all chats together (Account). 0 = no limit.
type SendLimits struct {
	Chat    float64 `json:"chat"`
	Account float64 `json:"account"`
	// PostsPerMinute is how many posts a bot may send, forward or edit in the channel within any 60 seconds.
	PostsPerMinute int `json:"posts_per_minute"`
}

// ReadLimit limits channels.getMessages.
type ReadLimit struct {
	// IDsPerMinute is how many ids a bot may ask for within any 60 seconds, in all channels together. Ids without a post count too.
	IDsPerMinute int `json:"ids_per_minute"`
}

// Seconds is a range of durations in seconds: the shortest and the longest, both included.
type Seconds [2]int

// UnmarshalJSON accepts only a list of exactly two numbers. Without this method, encoding/json
// would accept a list of any length.
func (s *Seconds) UnmarshalJSON(b []byte) error {
	var list []int
	if err := json.Unmarshal(b, &list); err != nil || len(list) != 2 {
		return fmt.Errorf("seconds must be a list [least, most], not %s", b)
	}
	*s = Seconds(list)
	return nil
}

const (
	floodWait    = "FLOOD_WAIT"
	floodPremium = "FLOOD_PREMIUM_WAIT"
	floodBoth    = "both"
)

func (l Limits) withDefaults() Limits {
	l.GetFile.Error = cmp.Or(l.GetFile.Error, floodBoth)
	l.GetFile.Seconds = cmp.Or(l.GetFile.Seconds, Seconds{1, 3})
	l.SavePart.Error = cmp.Or(l.SavePart.Error, floodBoth)
	l.SavePart.Seconds = cmp.Or(l.SavePart.Seconds, Seconds{1, 3})
	l.Connect.Per = cmp.Or(l.Connect.Per, jsonDuration(10*time.Second))
	return l
}

// maxSeconds is the highest number of seconds that a limit can set for a flood wait: 366 days. A
// higher one is refused, because it is probably a mistake. The flood wait of a fault is not longer
// either.
const maxSeconds = 366 * 24 * 3600

func (l Limits) check() error {
	f := l.GetFile
	switch {
	case f.Probability < 0 || f.Probability > 1:
		return invalid("the probability of a flood wait (get_file.probability) must be from 0 to 1, not %v", f.Probability)
	case l.SavePart.Bytes < 0 || l.Send.PostsPerMinute < 0 || l.Read.IDsPerMinute < 0:
		return invalid("the limits save_part.bytes, send.posts_per_minute and read.ids_per_minute must be 0 or more")
	case l.Connect.Per <= 0:
		return invalid("the limit connect.per must be a positive duration")
	case l.ConnectionsPerAccount < 0 || l.Connect.Connections < 0:
		return invalid("the limits connections_per_account and connect.connections must be 0 or more")
	}
	for _, rate := range l.rates() {
		if rate != 0 && (rate < minRate || rate > maxRate) {
			return invalid("a rate limit must be 0 for no limit, or from %v to %v per second", minRate, maxRate)
		}
	}
	return cmp.Or(checkFlood("get_file", f.Error, f.Seconds), checkFlood("save_part", l.SavePart.Error, l.SavePart.Seconds))
}

func checkFlood(limit, kind string, s Seconds) error {
	switch {
	case kind != floodWait && kind != floodPremium && kind != floodBoth:
		return invalid("the limit %s.error must be FLOOD_WAIT, FLOOD_PREMIUM_WAIT or both, not %q", limit, kind)
	case s[0] < 1 || s[1] < s[0] || s[1] > maxSeconds:
		return invalid("the limit %s.seconds must be [least, most] from 1 to %d, not %v", limit, maxSeconds, s)
	}
	return nil
}

// rates returns the allowed rate for each rateKind.
func (l Limits) rates() [rateKinds]float64 {
	return [rateKinds]float64{
		perAccountCalls: l.GetFile.Account.Calls, perAccountBytes: l.GetFile.Account.Bytes,
		perConnCalls: l.GetFile.Connection.Calls, perConnBytes: l.GetFile.Connection.Bytes,
		perChatMessages: l.Send.Chat, perAccountMessages: l.Send.Account,
	}
}

// The lowest and the highest rate per second that a limit can have, apart from 0 for no limit.
const (
	minRate = 1e-6
	maxRate = 1e12
)
