//go:build !linux

package clientconn

import (
	"net"

	"github.com/teleplay/teleplay/node"
)

// setSocketOptions does nothing, because its options exist only on Linux.
func setSocketOptions(net.Conn, string) {}

func postponeBBR(net.Listener) string { return "" }

// HasDisconnected always returns false, because this check exists only for Linux. On other systems,
// the next write fails after a client has disconnected.
func HasDisconnected(net.Conn) bool { return false }

func withSendFile(p pausableWriter) node.Pauser { return p }

func writeBeforeMore(net.Conn, []byte) int { return 0 }
