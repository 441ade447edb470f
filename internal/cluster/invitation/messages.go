package invitation

import (
	"fmt"
	"net/netip"
)

// ServerName is the name with which an invited machine connects to the leader's port for other nodes. It then posts a Request.
const ServerName = "invitation.teleplay.invalid"

// MaxRequest limits a Request in bytes, because anybody can send one.
const MaxRequest = 4 << 10

// Request is sent twice: first to test the ports, and then with Accept. Only that uses up the invitation.
type Request struct {
	Protocol int            `json:"protocol"` // the teleplay.Protocol of the new node
	Token    Token          `json:"token"`
	Address  netip.AddrPort `json:"address"` // of the new node, for gossip
	Accept   bool           `json:"accept"`
	Node     string         `json:"node"` // the id of the new node; only with Accept
}

// Answer answers a Request.
type Answer struct {
	Protocol int    `json:"protocol"`          // the leader's
	Refusal  string `json:"refusal,omitempty"` // the reason, for people
	Site     string `json:"site"`
	// Settings has the secrets of the cluster, by the names of their settings; only with Accept.
	Settings map[string]string `json:"settings"`

	// These are set only without Accept.
	Nodes      []Node   `json:"nodes"`       // the running ones, the leader first
	Removed    []string `json:"removed"`     // the ids of the removed ones
	Library    int64    `json:"library"`     // its first channel
	SecretHash string   `json:"secret_hash"` // of CLUSTER_SECRET
}

// CheckProtocols returns the refusal for a new machine and a leader with different protocols, or "". Both check, because a
// program with the protocol 0 does not.
func CheckProtocols(machine, leader int) (refusal string) {
	const text = "The %s has an earlier version of TelePlay than the %s. Upgrade the %[1]s, and try again. The invitation still works."
	switch {
	case machine < leader:
		return fmt.Sprintf(text, "new machine", "leader")
	case machine > leader:
		return fmt.Sprintf(text, "leader", "new machine")
	}
	return ""
}

// Node is a node of the cluster that the new one must reach.
type Node struct {
	ID      string         `json:"id"`
	Name    string         `json:"name"`
	Address netip.AddrPort `json:"address"`
	Blocked []string       `json:"blocked"` // the ports of the new node that it does not reach
}
