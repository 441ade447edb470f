package flow

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

const (
	// The window is one part and what the measured rate allows in windowTime and windowTrips round trips. While the
	// line is full, the measurement gives half of its rate, so parts then wait for about a second.
	windowTime  = 2 * time.Second
	windowTrips = 4
	// MaxUploadWindow is enough for 670 Mbit/s at a round trip time of 100 ms.
	MaxUploadWindow = 8 << 20
	// maxPartsInFlight limits the parts of small files.
	maxPartsInFlight = 64

	// The time limit of a part is minPartTimeout and three times what the bytes in flight should need. That is enough
	// for four lanes on a line that has just dropped to 0.5 Mbit/s. minUploadRate is assumed until a rate is measured.
	minPartTimeout = 40 * time.Second
	minUploadRate  = 16 << 10
)

// UploadWindow decides how many bytes of uploads may be on their way. It measures only parts that Telegram has
// confirmed, because a write returns when the bytes are in the socket's buffer. The first part gives the first rate, so
// a fast line is full after one round trip. The rate is kept for later uploads. The zero value is ready.
type UploadWindow struct {
	Rate      float64       // bytes per second that the line has carried at least; 0 = unknown
	RTT       time.Duration // round trip time of the line, which the caller sets
	flights   []*PartFlight // oldest first
	InFlight  int           // bytes of all flights
	Confirmed int64         // bytes of all parts that Telegram has confirmed
}

// PartFlight is a part on its way to Telegram.
type PartFlight struct {
	size            int
	sent            time.Time
	oldestSent      time.Time // when the oldest part was sent that was in flight together with this one
	confirmedBefore int64
}

func (w *UploadWindow) period() time.Duration { return windowTime + windowTrips*w.RTT }

// Size returns how many bytes may be in flight.
func (w *UploadWindow) Size() int {
	return int(min(teleplay.UploadPartSize+w.Rate*w.period().Seconds(), MaxUploadWindow))
}

// Admits reports whether a part of size bytes may be sent now.
func (w *UploadWindow) Admits(size int) bool {
	return w.InFlight+size <= w.Size() && len(w.flights) < maxPartsInFlight
}

// Add records that a part was sent. The caller must pass the result to Remove later.
func (w *UploadWindow) Add(size int, now time.Time) *PartFlight {
	f := &PartFlight{size: size, sent: now, confirmedBefore: w.Confirmed}
	w.flights, w.InFlight = append(w.flights, f), w.InFlight+size
	f.oldestSent = w.flights[0].sent
	return f
}

// Remove ends a flight. If the part was saved, all bytes that were confirmed during its flight have passed the line
// since oldestSent. A lower rate counts only if that took long, because small files do not fill the line.
func (w *UploadWindow) Remove(f *PartFlight, saved bool, now time.Time) {
	w.flights, w.InFlight = slices.DeleteFunc(w.flights, func(other *PartFlight) bool { return other == f }), w.InFlight-f.size
	if !saved {
		return
	}
	w.Confirmed += int64(f.size)
	took := max(now.Sub(f.oldestSent), time.Millisecond)
	if rate := float64(w.Confirmed-f.confirmedBefore) / took.Seconds(); rate > w.Rate || took > w.period() {
		w.Rate = rate
	}
}

// Timeout returns how long a lane may be silent after the newest part was sent on it.
func (w *UploadWindow) Timeout() time.Duration {
	return minPartTimeout + time.Duration(3*float64(w.InFlight)/max(w.Rate, minUploadRate)*float64(time.Second))
}
