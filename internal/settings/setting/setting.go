// Package setting describes the settings that administrators change on the Server page, and remembers how a change has ended.
// The list of these settings and their checks are in package settings.
package setting

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Kind says how the page shows a setting, and which form its value has.
type Kind string

const (
	Switch  Kind = "switch"  // on or off
	Address Kind = "address" // a URL
	Size    Kind = "size"    // a number of bytes; in a Change it may have a unit
	Bots    Kind = "bots"    // it has no value, because tokens never leave the nodes
	HTTPS   Kind = "https"   // the name at DuckDNS; "" = off

	// These limit background traffic. A change needs no restart.
	Rate   Kind = "rate"   // bytes a second; 0 = no limit
	Amount Kind = "amount" // bytes a day; 0 = no limit
	Hours  Kind = "hours"  // such as 23-5
)

// Setting is a setting of the library or of one node. Nodes and browsers get it as JSON.
type Setting struct {
	Name     string  `json:"name"` // as in the environment
	Kind     Kind    `json:"kind"`
	Title    string  `json:"title"`
	About    string  `json:"about"`
	Node     string  `json:"node_id"`
	NodeName string  `json:"node_name"` // "" = the setting is for all nodes
	Value    string  `json:"value"`
	Bots     []Bot   `json:"bots,omitempty"`
	Fixed    string  `json:"fixed"` // why it cannot be changed; "" = it can
	Last     Outcome `json:"last_change,omitzero"`

	HTTPS *HTTPSState `json:"https,omitempty"`
}

// HTTPSState says how far the automatic HTTPS of a node is.
type HTTPSState struct {
	Origin  string `json:"origin"`  // where to open the node; "" = it does not work yet
	Address string `json:"address"` // HTTPS_ADDRESS; "" = the node finds its own
	Steps   []Step `json:"steps"`
}

// Step is one thing that HTTPS needs. After a failure, Text says why, and what to do.
type Step struct {
	State StepState `json:"state"`
	Text  string    `json:"text"`
}

// StepState says how far a Step is.
type StepState string

const (
	StepWaiting StepState = "waiting" // for an earlier step
	StepRunning StepState = "running"
	StepDone    StepState = "done"
	StepFailed  StepState = "failed"
)

// Bot is a helper bot.
type Bot struct {
	ID       int64  `json:"id"`
	Username string `json:"username"` // "" = it has not logged in
}

// Change is an administrator's request to change one setting.
type Change struct {
	Name      string `json:"name"`
	Node      string `json:"node_id"`       // "" = the leader
	Value     string `json:"value"`         // for Bots, a text with the tokens to add
	RemoveBot int64  `json:"remove_bot"`    // instead of Value
	Confirmed bool   `json:"confirmed"`     // accepts an address at which no node answers
	Off       bool   `json:"off,omitempty"` // instead of Value: it turns HTTPS off, and gives a limit its default
	Origin    string `json:"-"`             // of the administrator's page

	// These are only for the kind HTTPS.
	Token   string `json:"token,omitempty"`   // "" = the present one
	Address string `json:"address,omitempty"` // "" = the node finds its own
}

// Service lists and changes the settings of all nodes.
type Service interface {
	List(context.Context) []Setting
	// Change checks a value, and lets the node restart with it if that is needed. List then tells how that has ended.
	Change(context.Context, Change) (Outcome, error)
}

// ErrUnknown refuses a Change whose name is not in the list.
var ErrUnknown = teleplay.Fail(teleplay.ErrInvalid, "", "This setting cannot be changed here.")
