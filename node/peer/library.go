package peer

import (
	"bytes"
	"strconv"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
)

// Two libraries have different files under the same keys. So each request names the library of its sender, and a node
// of another library refuses it. Older nodes, and nodes that still wait for their settings, name none.

// libraryBorder says with which nodes this node may work. Its methods must not wait.
type libraryBorder interface {
	// ID returns the library of this node; 0 = it has none yet.
	ID() int64
	// IsWrong reports whether the leader has another library. This node then works with no other node.
	IsWrong() bool
	// IsCommon reports whether a call is also allowed between the nodes of different libraries.
	IsCommon(call string) bool
}

var errOtherLibrary = teleplay.Fail(teleplay.ErrUnavailable, errRefused.Code, "The nodes belong to different libraries.")

// nameLibrary adds this node's library to a request. It fails if this node must not send the request.
func (w *Wire) nameLibrary(req *fasthttp.Request) error {
	own := w.o.Library
	if own == nil {
		return nil
	}
	if own.IsWrong() && !w.isCommon(bytes.TrimPrefix(req.RequestURI(), []byte(rootPath+"/"))) {
		return errOtherLibrary
	}
	setID(req, headerLibrary, own.ID())
	return nil
}

// admitsLibrary reports whether this node may answer a request with this path below rootPath.
func (w *Wire) admitsLibrary(req *fasthttp.Request, path []byte) bool {
	own := w.o.Library
	if own == nil {
		return true
	}
	theirs, ours := parseID(req, headerLibrary), own.ID()
	return !own.IsWrong() && (theirs == ours || theirs == 0 || ours == 0) || w.isCommon(path)
}

func (w *Wire) isCommon(path []byte) bool {
	return string(path) == pingCall || w.o.Library.IsCommon(string(path))
}

// refuseLibrary answers a request that admitsLibrary has refused.
func refuseLibrary(rc *fasthttp.RequestCtx, c *serverConn, forwarded bool) {
	if rc.Request.Header.ContentLength() != 0 && rc.RequestBodyStream() != nil { // nobody reads the body
		rc.SetConnectionClose()
		c.lingers.Store(true)
	}
	if forwarded { // the sender would pass each other status on to its client
		writeError(rc, errNotLeader)
		return
	}
	writeError(rc, errOtherLibrary)
}

// setID puts an id of Telegram into a header.
func setID(req *fasthttp.Request, header string, id int64) {
	var b [20]byte
	req.Header.SetBytesV(header, strconv.AppendInt(b[:0], id, 10))
}

// parseID returns the id that setID has put into a header, or 0.
func parseID(req *fasthttp.Request, header string) (id int64) {
	if text := req.Header.Peek(header); len(text) > 0 {
		id, _ = strconv.ParseInt(string(text), 10, 64)
	}
	return id
}
