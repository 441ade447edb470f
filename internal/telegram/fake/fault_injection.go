package fake

import (
	"strings"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
	"github.com/teleplay/teleplay/internal/sleep"
)

// responseOptions says how the server sends the response to an RPC call. With the zero value it
// sends the response once, and the connection stays open.
type responseOptions struct {
	fault   int64 // id of the fault that has acted on the RPC call; 0 = none
	lost    bool  // whether the client never gets the response to its RPC call
	twice   bool
	closeBy string // who closes the connection after the response, as GET /sessions shows it; "" = the connection stays open
	// ready is when the response was ready to be encoded. The simulated network counts from this
	// time, so that the time for encoding and encrypting is not added to its delays. Zero = when
	// the encrypted response is queued.
	ready time.Time
}

// runWithFaults runs an RPC call and applies the fault that hits it, if there is one. A flood wait,
// a fault or a limit can prevent that the call runs. how says how to send the response, or that the
// client gets none.
func (s *Server) runWithFaults(k *call, q wrappedQuery, method string, a *callArgs) (answer bin.Encoder, how responseOptions, err error) {
	account := s.chargedAccount(k, q)
	var (
		f   fault
		hit bool
	)
	runs := func() bool {
		f, hit = s.faults.faultFor(k, account, method, a)
		return !hit || f.executesCall()
	}
	refusal, given := s.limits.admit(account, k.conn.id, method, a, runs)
	switch {
	case refusal != nil:
		s.stats.floodRefused(account, given)
		if !given && s.limits.ignoresWait(k, account, method) {
			s.stats.add(account, func(c *counter) { c.waitsIgnored.Add(1) })
		}
		err = refusal
	case !hit || f.executesCall():
		answer, err = s.runHandler(k, q.method, q.body)
	}
	if a != nil && a.partBytes > 0 {
		s.stats.add(account, func(c *counter) { c.bytesUploaded.Add(int64(a.partBytes)) })
	}
	if !hit {
		return answer, how, err
	}
	how.fault = f.ID
	if f.Do.Delay > 0 {
		owes := q.requestedBytes()
		k.conn.callEnded(owes)
		defer func() {
			_, file := fileBytes(answer)
			k.conn.delayedCallStarted(owes, file && !how.lost)
		}()
	}
	if f.Do.Delay > 0 && sleep.For(k.ctx, time.Duration(f.Do.Delay)) != nil {
		how.lost = true // the server is stopping, which has ended the delay early, so the client gets no response
		return answer, how, err
	}
	// Forget the query before the fault breaks the connection, because the client may send the
	// query again at once.
	if f.neverReceived() {
		k.forgetQuery()
	}
	answer, err = s.applyFault(k, account, method, f.Do, answer, err, &how)
	how.lost = how.lost || (answer == nil && err == nil)
	return answer, how, err
}

// applyFault does to an RPC call what the fault says, and returns the response or error for the
// client. answer is the call's own response, or nil if the call was not run.
func (s *Server) applyFault(k *call, account int64, method string, do *faultAction, answer bin.Encoder, err error, how *responseOptions) (bin.Encoder, error) {
	switch {
	case do.Error != nil:
		e := tgerr.New(do.Error.Code, do.Error.Message)
		if strings.HasPrefix(e.Type, "FLOOD_") {
			var given bool
			e, given = s.limits.addFlood(account, method, e)
			s.stats.floodRefused(account, given)
		}
		if e.Message == errDuplicated {
			s.endDuplicatedKey(k.key)
			how.closeBy = "duplicate"
		}
		return nil, e
	case do.Drop != nil:
		how.lost = true
	case do.Short != nil:
		return resizeFile(answer, -*do.Short), err
	case do.Long != nil:
		return resizeFile(answer, *do.Long), err
	case do.Twice != nil:
		how.twice = true
	case do.CDNRedirect != nil:
		return cdnRedirect(), nil
	case do.Reset != nil:
		k.conn.reset("fault")
	case do.Stall != nil:
		k.conn.stall(time.Duration(*do.Stall))
	case do.Transport != nil:
		k.conn.sendTransportError(transportError(*do.Transport))
		how.lost = true // the transport error replaces the response
	}
	return answer, err
}

// resizeFile changes the length of the file part in a response: it removes the last −n bytes if n
// is negative, and otherwise adds n zero bytes. It returns responses without a file part unchanged.
func resizeFile(response bin.Encoder, n int) bin.Encoder {
	switch f := response.(type) {
	case *filePart:
		g := *f
		g.size, g.surplus = max(g.size+min(n, 0), 0), max(n, 0)
		return &g
	case *tg.UploadFile:
		g := *f
		g.Bytes = append(g.Bytes[:max(len(g.Bytes)+min(n, 0), 0):len(g.Bytes)], make([]byte, max(n, 0))...)
		return &g
	}
	return response
}

// cdnRedirect returns the response to upload.getFile that sends a client to a CDN for the file. The
// CDN does not exist.
func cdnRedirect() bin.Encoder {
	return &tg.UploadFileCDNRedirect{DCID: 203, FileToken: make([]byte, 32), EncryptionKey: make([]byte, 32), EncryptionIv: make([]byte, 16)}
}
