package telegram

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
	// maxUploadWindow is enough for 670 Mbit/s at a round trip time of 100 ms.
	maxUploadWindow = 8 << 20
	// maxPartsInFlight limits the parts of small files.
	maxPartsInFlight = 64

	// The time limit of a part is minPartTimeout and three times what the bytes in flight should need. That is enough
	// for four lanes on a line that has just dropped to 0.5 Mbit/s. minUploadRate is assumed until a rate is measured.
	minPartTimeout = 40 * time.Second
	minUploadRate  = 16 << 10
)

// uploadWindow decides how many bytes of uploads may be on their way. It measures only parts that Telegram has
// confirmed, because a write returns when the bytes are in the socket's buffer. The first part gives the first rate, so
// a fast line is full after one round trip. The rate is kept for later uploads. The zero value is ready.
type uploadWindow struct {
	rate      float64 // bytes per second that the line has carried at least; 0 = unknown
	rtt       time.Duration
	flights   []*partFlight // oldest first
	inFlight  int           // bytes of all flights
	confirmed int64         // bytes of all parts that Telegram has confirmed
}

// partFlight is a part on its way to Telegram.
type partFlight struct {
	size            int
	sent            time.Time
	oldestSent      time.Time // when the oldest part was sent that was in flight together with this one
	confirmedBefore int64
}

func (w *uploadWindow) period() time.Duration { return windowTime + windowTrips*w.rtt }

func (w *uploadWindow) size() int {
	return int(min(teleplay.UploadPartSize+w.rate*w.period().Seconds(), maxUploadWindow))
}

func (w *uploadWindow) admits(size int) bool {
	return w.inFlight+size <= w.size() && len(w.flights) < maxPartsInFlight
}

func (w *uploadWindow) add(size int, now time.Time) *partFlight {
	f := &partFlight{size: size, sent: now, confirmedBefore: w.confirmed}
	w.flights, w.inFlight = append(w.flights, f), w.inFlight+size
	f.oldestSent = w.flights[0].sent
	return f
}

// remove ends a flight. If the part was saved, all bytes that were confirmed during its flight have passed the line
// since oldestSent. A lower rate counts only if that took long, because small files do not fill the line.
func (w *uploadWindow) remove(f *partFlight, saved bool, now time.Time) {
	w.flights, w.inFlight = slices.DeleteFunc(w.flights, func(other *partFlight) bool { return other == f }), w.inFlight-f.size
	if !saved {
		return
	}
	w.confirmed += int64(f.size)
	took := max(now.Sub(f.oldestSent), time.Millisecond)
	if rate := float64(w.confirmed-f.confirmedBefore) / took.Seconds(); rate > w.rate || took > w.period() {
		w.rate = rate
	}
}

// timeout returns how long a lane may be silent after the newest part was sent on it.
func (w *uploadWindow) timeout() time.Duration {
	return min(minPartTimeout+time.Duration(3*float64(w.inFlight)/max(w.rate, minUploadRate)*float64(time.Second)), uploadPingTimeout)
}
