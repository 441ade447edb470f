package fake

import (
	"time"

	"github.com/gotd/td/tg"
)

const (
	// maxPendingBytes limits the bytes of one connection that are being created or wait to be sent.
	// maxRunningCalls is how many RPC calls of one connection run at once, without those that a
	// fault delays. Beyond these limits the server handles no further messages of the connection
	// until bytes were sent or calls have ended.
	maxPendingBytes = 16 << 20
	maxRunningCalls = 100
	// writeTimeout is how long one write to the socket may take if the client does not read. After
	// this time the server closes the connection.
	writeTimeout = time.Minute
)

// waitForCapacity blocks the goroutine that reads from the connection while too many RPC calls are
// running or too many response bytes are pending. It returns early when the connection ends.
func (c *conn) waitForCapacity() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for !c.closed && (c.pendingBytes > maxPendingBytes || c.runningCalls >= maxRunningCalls) {
		c.capacityChanged.Wait()
	}
}

// callStarted counts a running RPC call. The file bytes that the call asks for (owes) count as
// pending until the call ends or a fault delays it.
func (c *conn) callStarted(owes int) {
	c.mu.Lock()
	c.runningCalls++
	c.pendingBytes += owes
	c.mu.Unlock()
}

// callEnded stops counting an RPC call as running and the file bytes that it asked for (owes) as
// pending. It is called when the call has ended or when a fault delays it.
func (c *conn) callEnded(owes int) {
	c.mu.Lock()
	c.runningCalls--
	c.pendingBytes -= owes
	c.mu.Unlock()
	c.capacityChanged.Broadcast()
}

// delayedCallStarted counts an RPC call as running again after a fault has delayed it. If the
// response contains file bytes, it first waits until the connection has few enough pending bytes,
// because the file bytes are created afterwards.
func (c *conn) delayedCallStarted(owes int, file bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for file && !c.closed && c.pendingBytes > maxPendingBytes {
		c.capacityChanged.Wait()
	}
	c.runningCalls++
	c.pendingBytes += owes
}

// frameWritten is called when a frame of n bytes was sent. Its bytes no longer count as pending.
func (c *conn) frameWritten(n int) {
	c.mu.Lock()
	c.pendingBytes -= n
	c.mu.Unlock()
	c.capacityChanged.Broadcast()
}

// requestedBytes returns how many file bytes an RPC call asks for. It returns 0 for all methods
// except upload.getFile.
func (w wrappedQuery) requestedBytes() int {
	if w.method != tg.UploadGetFileRequestTypeID {
		return 0
	}
	if a := parseCallArgs(w.method, w.body); a != nil && !a.invalidPart {
		return a.Limit
	}
	return 0
}

// joinAccount counts the connection for the account that is logged in with the key, if it is not
// counted there already. It returns false if the connection would exceed the account's limit of
// open connections.
func (c *conn) joinAccount(key *authKey) bool {
	account := key.account()
	if old := c.account.Load(); account == 0 || (old != nil && old.id == account) {
		return true
	}
	return c.server.stats.moveConn(c, account, int64(c.server.limits.current().ConnectionsPerAccount))
}
