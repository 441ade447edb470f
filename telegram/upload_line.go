package telegram

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/telegram/internal/flow"
)

// All uploads are background traffic. A part takes seconds on a household's line, so its bytes go to the socket at a
// flow.Pace. The window only limits the memory and the time that parts in flight need.

const (
	maxUploadDelay = 75 * time.Millisecond   // how long the queue of the line may be during uploads
	unpacedBytes   = teleplay.UploadPartSize // the first bytes measure the line, and so give the first pace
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

// uplink is what a MainBot knows of the line to Telegram. It measures only parts that Telegram has confirmed,
// because a write returns when the bytes are in the socket's buffer. uploadLanes.mu guards it.
type uplink struct {
	line      flow.Line
	pace      flow.Pace
	pings     flow.DelayMeter
	roundTrip time.Duration
	flights   []*partTurn // oldest first
	inFlight  int         // bytes of all flights
	delivered int64       // bytes of all parts that Telegram has confirmed
}

// limit returns the household's limit in bytes/s; 0 = none.
func (u *uploadLanes) limit() float64 {
	if limit := u.client.connector.UploadLimit; limit != nil {
		return float64(limit())
	}
	return 0
}

// rate returns how many bytes a second are being sent; 0 = unknown.
func (u *uploadLanes) rate() float64 {
	if !u.line.Known() {
		return 0
	}
	return min(u.line.Rate(), u.pace.Rate(), cmp.Or(u.limit(), u.pace.Rate()))
}

// window returns how many bytes may be in flight.
func (u *uploadLanes) window() int {
	return int(min(teleplay.UploadPartSize+u.rate()*(windowTime+windowTrips*u.roundTrip).Seconds(), maxUploadWindow))
}

func (u *uploadLanes) admits(size int) bool {
	return u.inFlight+size <= u.window() && len(u.flights) < maxPartsInFlight
}

// launch records that a part is sent, and sets its time limit. The caller must pass it to land later.
func (u *uploadLanes) launch(t *partTurn, now time.Time) {
	t.mark = flow.Mark{At: now, Delivered: u.delivered}
	u.flights, u.inFlight = append(u.flights, t), u.inFlight+t.size
	t.oldest = u.flights[0].mark
	needed := time.Duration(float64(u.inFlight) / max(u.rate(), minUploadRate) * float64(time.Second))
	t.timeout = min(minPartTimeout+3*needed, uploadPingTimeout)
}

// land ends the flight of a part. Parts that share the line arrive together, so the rate is measured from the oldest one.
// A low rate counts only if the parts took longer than the pace needs for them: small files do not fill the line.
func (u *uploadLanes) land(t *partTurn, saved bool, now time.Time) {
	u.flights, u.inFlight = slices.DeleteFunc(u.flights, func(other *partTurn) bool { return other == t }), u.inFlight-t.size
	if !saved {
		return
	}
	u.delivered += int64(t.size)
	if u.delivered-int64(t.size) < unpacedBytes && u.delivered >= unpacedBytes {
		u.pace.Start(u.delivered-t.oldest.Delivered, now.Sub(t.oldest.At), u.roundTrip)
	}
	took, paced := now.Sub(t.oldest.At), min(u.pace.Rate(), cmp.Or(u.limit(), u.pace.Rate()))
	t.oldest.Full = took > windowTime+windowTrips*u.roundTrip && float64(u.delivered-t.oldest.Delivered) < paced*took.Seconds()/2 ||
		!u.line.Known() && t.size == teleplay.UploadPartSize && u.limit() == 0
	u.line.Add(t.oldest, u.delivered, now)
}

// pacer returns a lane.pace that measures the line's delay on the chat's lane. For that lane itself, chat is nil.
func (u *uploadLanes) pacer(chat *lane) func(int) int {
	return func(remaining int) int {
		u.mu.Lock()
		now, limit := time.Now(), u.limit()
		if u.delivered < unpacedBytes && limit == 0 {
			u.mu.Unlock()
			return remaining
		}
		rate := min(u.pace.Rate(), cmp.Or(limit, u.pace.Rate()))
		n, wait := min(remaining, max(int(rate*pieceTime.Seconds()), minPiece)), u.pace.Wait(now)
		u.pace.Spend(n, limit, now)
		if chat != nil && u.pace.BeginPing(now) {
			go u.measureDelay(chat)
		}
		u.mu.Unlock()
		_ = sleep.For(context.Background(), wait)
		return n
	}
}

func (u *uploadLanes) measureDelay(chat *lane) {
	took, err := chat.ping()
	u.update(func() {
		u.pings.Delay(time.Duration(chat.firstRTT.Load()), time.Now())
		u.pace.EndPing(pingDelay(&u.pings, took, err), maxUploadDelay, &u.line, u.line.Rate())
	})
}
