package peer

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Nodes with different protocols misunderstand each other, and two libraries have different files under the same keys.
// So each request names the protocol and the library of its sender, and a node with other ones refuses it. The sender
// checks the protocol too, because a node with the protocol 0 checks none.

// gate says with which nodes this node may work. Its methods must not wait.
type gate interface {
	// Protocol returns the teleplay.Protocol of this node, and ProtocolOf that of another member.
	Protocol() int
	ProtocolOf(node string) int
	// Library returns the library of this node; 0 = it still waits for its settings.
	Library() int64
	// IsExcluded reports whether the leader has another protocol or library. This node then works with no other node.
	IsExcluded() bool
}

var (
	// anyProtocolCalls let all nodes report a difference, and stop each other. Their formats never change.
	anyProtocolCalls = []string{pingCall, "status", "drain", "removed"}
	// anyLibraryCalls tell a node which library the leader has.
	anyLibraryCalls = []string{"setup", "storage", "moved"}
)

// A refusal is never ErrNotFound, which a node with the protocol 0 takes for "this node keeps nothing".
var errExcluded = teleplay.Fail(teleplay.ErrUnavailable, errRefused.Code, "The nodes have different versions or libraries.")

// mayPass reports whether a request with this path below rootPath may pass between two nodes.
func mayPass(path []byte, sameProtocol, sameLibrary bool) bool {
	isPath := func(call string) bool { return call == string(path) }
	switch {
	case sameProtocol && sameLibrary, slices.ContainsFunc(anyProtocolCalls, isPath):
		return true
	default:
		return sameProtocol && slices.ContainsFunc(anyLibraryCalls, isPath)
	}
}

// passGate adds this node's protocol and library to a request for another node. It fails if this node must not send it.
func (w *Wire) passGate(node string, req *fasthttp.Request) error {
	g := w.o.Gate
	if g == nil {
		return nil
	}
	if !mayPass(bytes.TrimPrefix(req.RequestURI(), []byte(rootPath+"/")), g.ProtocolOf(node) == g.Protocol(), !g.IsExcluded()) {
		return errExcluded
	}
	setID(req, headerProtocol, int64(g.Protocol()))
	setID(req, headerLibrary, g.Library())
	return nil
}

// admits reports whether this node may answer a node's request with this path below rootPath.
func (w *Wire) admits(node string, req *fasthttp.Request, path []byte) bool {
	g := w.o.Gate
	if g == nil {
		return true
	}
	theirs, ours := parseID(req, headerLibrary), g.Library()
	sameLibrary := theirs == ours || theirs == 0 || ours == 0
	return mayPass(path, w.hasOwnProtocol(node, req), sameLibrary && !g.IsExcluded())
}

// hasOwnProtocol asks gossip too, because a node with the protocol 0 forwards the header as a client has set it.
func (w *Wire) hasOwnProtocol(node string, req *fasthttp.Request) bool {
	own := w.o.Gate.Protocol()
	return parseID(req, headerProtocol) == int64(own) && w.o.Gate.ProtocolOf(node) == own
}

// refuse answers a request that admits has refused.
func (w *Wire) refuse(rc *fasthttp.RequestCtx, c *serverConn, forwarded bool) {
	if forwarded && !w.hasOwnProtocol(c.peerID, &rc.Request) {
		w.serveForwarded(rc, c, w.o.OtherProtocolAPI)
		return
	}
	if rc.Request.Header.ContentLength() != 0 && rc.RequestBodyStream() != nil { // nobody reads the body
		rc.SetConnectionClose()
		c.lingers.Store(true)
	}
	if forwarded { // the sender would pass each other status on to its client
		writeError(rc, errNotLeader)
		return
	}
	writeError(rc, errExcluded)
}

// setID puts a number, such as an id of Telegram, into a header.
func setID(req *fasthttp.Request, header string, id int64) {
	var b [20]byte
	req.Header.SetBytesV(header, strconv.AppendInt(b[:0], id, 10))
}

// parseID returns the number that setID has put into a header, or 0.
func parseID(req *fasthttp.Request, header string) (id int64) {
	if text := req.Header.Peek(header); len(text) > 0 {
		id, _ = strconv.ParseInt(string(text), 10, 64)
	}
	return id
}
