package dial

import (
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/teleplay"
	"golang.org/x/time/rate"
)

// DataCentre is what all connections of this process to one data centre share, whichever bot opens
// them. Telegram refuses connections if too many are opened to one address in a short time, and no
// longer accepts an auth key that was used from two IP addresses at once. So all connections that
// the server may still have open use IPv4, or all use IPv6. The zero value is ready.
type DataCentre struct {
	mu           sync.Mutex
	turns        *rate.Limiter        // one for each new connection; nil until it is needed
	pausedUntil  time.Time            // no connection to this data centre is opened before this time
	refusalWait  time.Duration        // length of the last wait after Telegram refused a connection (transport error −429)
	refusedUntil time.Time            // when the wait after Telegram's last refusal of a connection ends
	failedAt     map[string]time.Time // for each server address, when a connection to it last failed
	mediaRetryAt time.Time
	open         int
	ipv6         bool      // whether the open connections use IPv6; if none is open, whether the last one did
	closedAt     time.Time // by this time the server has closed the last connection, because it got no more pings on it
}

// choose returns a server address from list that has never failed, or else the one that failed
// longest ago. limit is the time limit for connecting to this address. The limit is short if the
// address has never failed and others in list can be used, because a network may block some
// addresses. ok is false if no address in list can be used.
func (d *DataCentre) choose(list []tg.DCOption) (address tg.DCOption, limit time.Duration, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	list = slices.DeleteFunc(slices.Clone(list), func(o tg.DCOption) bool { return !d.mayUse(o) })
	if len(list) == 0 {
		return tg.DCOption{}, 0, false
	}
	address = slices.MinFunc(list, func(a, b tg.DCOption) int { return d.failedAt[hostPort(a)].Compare(d.failedAt[hostPort(b)]) })
	if len(list) > 1 && d.failedAt[hostPort(address)].IsZero() {
		return address, firstConnectTimeout, true
	}
	return address, connectTimeout, true
}

// mayUse reports whether a new connection may use a server address. The address must have the same
// IP version as the connections that the server may still have open.
func (d *DataCentre) mayUse(o tg.DCOption) bool {
	return isIPv6(o) == d.ipv6 || (d.open == 0 && !time.Now().Before(d.closedAt))
}

func isIPv6(o tg.DCOption) bool { return strings.Contains(o.IPAddress, ":") }

func hostPort(o tg.DCOption) string { return net.JoinHostPort(o.IPAddress, strconv.Itoa(o.Port)) }

// addressFailed records that a connection to a server address failed. The next connections use
// other addresses of the data centre, if there are any.
func (d *DataCentre) addressFailed(o tg.DCOption) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.failedAt == nil {
		d.failedAt = map[string]time.Time{}
	}
	d.failedAt[hostPort(o)] = time.Now()
}

// connected counts a new connection to the data centre. It returns false if another connection with
// the other IP version was opened in the meantime; then the new connection must not be used.
func (d *DataCentre) connected(address tg.DCOption) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.mayUse(address) {
		return false
	}
	d.open++
	d.ipv6 = isIPv6(address)
	return true
}

// disconnected is called when a connection is closed that the method connected has counted. worked
// says whether anything has arrived on it. If the server does not notice the end of a connection,
// it closes the connection disconnectDelay after the last ping.
func (d *DataCentre) disconnected(address tg.DCOption, worked bool) {
	d.mu.Lock()
	d.open--
	if worked {
		d.closedAt = teleplay.Later(d.closedAt, time.Now().Add(disconnectDelay))
	}
	d.mu.Unlock()
	if !worked {
		d.addressFailed(address)
	}
}

// MayStayOpen records that the server may keep a connection that ends now for longer than disconnectDelay.
func (d *DataCentre) MayStayOpen(delay time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.closedAt = teleplay.Later(d.closedAt, time.Now().Add(delay))
}

const mediaRetryTime = 5 * time.Minute // after a failure, a data centre's addresses that are only for transferring files are not tried for this time

func (d *DataCentre) mayTryMedia(now time.Time) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return now.After(d.mediaRetryAt)
}

// MediaFailed records that an address that is only for transferring files did not work.
func (d *DataCentre) MediaFailed(now time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.mediaRetryAt = now.Add(mediaRetryTime)
}
