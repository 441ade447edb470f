package telegram

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// All uploads are background traffic. A part takes seconds on a household's line, so its bytes go to the socket at a
// flow.Pace. The window only limits the memory and the time that parts in flight need.

const (
	maxUploadDelay = 75 * time.Millisecond   // how long the queue of the line may be during uploads
	unpacedBytes   = teleplay.UploadPartSize // the first bytes measure the line, and so give the first pace
	meanShare      = 0.85                    // parts are confirmed seldom, so they measure the mean of the rising and falling pace: this share of the line
	minChatRate    = 64 << 10                // a slower part would hold up the pings of the chat's lane until that counts as dead
	// Bytes go to the socket in pieces that take pieceTime, but at least fill a packet.
	pieceTime, minPiece = 5 * time.Millisecond, 1400

	// The window is one part and what is sent in windowTime and windowTrips round trips.
	windowTime, windowTrips = 4 * time.Second, 2
	maxUploadWindow         = 8 << 20 // enough for 670 Mbit/s at a round trip time of 100 ms
	maxPartsInFlight        = 64      // limits the parts of small files

	// The time limit of a part is minPartTimeout and three times what the bytes in flight should need. That is enough
	// for four lanes on a line that has just dropped to 0.5 Mbit/s. minUploadRate is assumed until a rate is measured.
	minPartTimeout = 40 * time.Second
	minUploadRate  = 16 << 10
)

// uplink has a MainBot's estimates of the line to Telegram. It measures only parts that Telegram has confirmed,
// because a write returns when the bytes are in the socket's buffer. uploadLanes.mu guards it.
type uplink struct {
	line      flow.Line
	pace      flow.Pace
	pings     flow.DelayMeter
	roundTrip time.Duration
	flights   []*partTurn // oldest first
	inFlight  int         // bytes of all flights
	delivered int64       // bytes of all parts that Telegram has confirmed
	written   int64       // bytes that have passed nextPiece
}

// partMark is the state of the uplink when a part was sent.
type partMark struct {
	flow.Mark
	written int64
}

// limit returns the household's limit in bytes/s; 0 = none.
func (u *uploadLanes) limit() float64 {
	if limit := u.client.connector.UploadLimit; limit != nil {
		return float64(limit())
	}
	return 0
}

// allowedRate returns how many bytes a second the pace and the limit allow.
func (u *uploadLanes) allowedRate() float64 {
	return min(u.pace.Rate(), cmp.Or(u.limit(), u.pace.Rate()))
}

// rate returns how many bytes a second are being sent; 0 = unknown.
func (u *uploadLanes) rate() float64 {
	if !u.line.Known() {
		return 0
	}
	return min(u.line.Rate(), u.allowedRate())
}

func (u *uploadLanes) period() time.Duration { return windowTime + windowTrips*u.roundTrip }

// window returns how many bytes may be in flight.
func (u *uploadLanes) window() int {
	return int(min(teleplay.UploadPartSize+u.rate()*u.period().Seconds(), maxUploadWindow))
}

func (u *uploadLanes) admits(size int) bool {
	return u.inFlight+size <= u.window() && len(u.flights) < maxPartsInFlight
}

// launch records that a part is sent, and sets its time limit. The caller must pass it to land later.
func (u *uploadLanes) launch(t *partTurn, now time.Time) {
	t.mark = partMark{flow.Mark{At: now, Delivered: u.delivered}, u.written}
	u.flights, u.inFlight = append(u.flights, t), u.inFlight+t.size
	t.oldest = u.flights[0].mark
	needed := time.Duration(float64(u.inFlight) / max(u.rate(), minUploadRate) * float64(time.Second))
	t.timeout = min(minPartTimeout+3*needed, uploadPingTimeout)
}

// land ends the flight of a part. Parts that share the line arrive together, so the rate is measured from the oldest one.
// A low rate is the line's if it is the first of a whole part, or has stayed far below the allowed one for long.
func (u *uploadLanes) land(t *partTurn, saved bool, now time.Time) {
	u.flights, u.inFlight = slices.DeleteFunc(u.flights, func(other *partTurn) bool { return other == t }), u.inFlight-t.size
	if !saved {
		return
	}
	u.delivered += int64(t.size)
	bytes, took := u.delivered-t.oldest.Delivered, now.Sub(t.oldest.At)
	if u.delivered-int64(t.size) < unpacedBytes && u.delivered >= unpacedBytes {
		u.pace.Start(bytes, took, u.roundTrip)
		u.pings.Delay(u.roundTrip, now)
	}
	first := !u.line.Known() && t.size == teleplay.UploadPartSize
	t.oldest.Full = first || (took > u.period() && float64(bytes) < u.allowedRate()*took.Seconds()/2)
	if written := u.written - t.oldest.written; written > 0 && !t.oldest.Full { // earlier parts may have been almost sent by then
		bytes = min(bytes, written)
	}
	u.line.Add(t.oldest.Mark, t.oldest.Delivered+bytes, now)
}

// pacer returns a lane.pace that measures the line's delay on the chat's lane. For that lane itself, chat is nil: it keeps only to the limit.
func (u *uploadLanes) pacer(chat *lane) func(int) int {
	return func(remaining int) int {
		n, wait := u.nextPiece(remaining, chat, time.Now())
		_ = sleep.For(context.Background(), wait)
		return n
	}
}

// nextPiece returns how many of the remaining bytes of a frame may be written next, and after which wait.
func (u *uploadLanes) nextPiece(remaining int, chat *lane, now time.Time) (n int, wait time.Duration) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if (u.delivered < unpacedBytes || chat == nil) && u.limit() == 0 {
		u.written += int64(remaining)
		return remaining, 0
	}
	rate := u.allowedRate()
	if chat == nil {
		rate = max(u.limit(), minChatRate)
	}
	n, wait = min(remaining, max(int(rate*pieceTime.Seconds()), minPiece)), u.pace.Wait(now)
	u.pace.Spend(n, rate, now)
	u.written += int64(n)
	if chat != nil && u.pace.PingIsDue(now) && chat.ping(u.addPing) {
		u.pace.BeginPing(now)
	}
	return n, wait
}

func (u *uploadLanes) addPing(took time.Duration, err error) {
	u.update(func() {
		u.pace.EndPing(pingDelay(&u.pings, took, err), maxUploadDelay, u.line.Rate()/meanShare, u.line.Rate())
	})
}
