package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	queueLimit  = 500 * time.Millisecond // a packet that would wait longer in a bottleneck's queue is dropped
	uplinkShare = 0.2                    // of the downlink's rate
	packetSize  = 1500
	payloadPart = 1448.0 / packetSize // the rest of a full packet are the headers of IP and TCP
)

// line is a household's connection to the internet. Its text is like "8mbit/250ms".
type line struct {
	mbit float64 // the downlink's rate in Mbit/s, headers included
	rtt  time.Duration
}

func (l line) String() string { return fmt.Sprintf("%gmbit/%gms", l.mbit, ms(l.rtt)) }

func (l *line) UnmarshalText(text []byte) (err error) {
	rate, rtt, _ := strings.Cut(string(text), "mbit/")
	if l.mbit, err = strconv.ParseFloat(rate, 64); err == nil {
		l.rtt, err = time.ParseDuration(rtt)
	}
	if err != nil || !(l.mbit > 0) || l.rtt < 0 {
		return fmt.Errorf("%q is no line: write it like 8mbit/250ms", text)
	}
	return nil
}

// rate returns the downlink's rate in bytes a second, headers included.
func (l line) rate() float64 { return l.mbit * 1e6 / 8 }

// direction is one direction of a bottleneck: a FIFO queue in front of a wire with a fixed rate.
type direction struct {
	rate      float64 // bytes a second
	delivered atomic.Int64

	mu    sync.Mutex
	empty time.Time // when the last packet of the queue has left
}

// admit queues a packet of n bytes, and returns when its last byte leaves. It returns false if the queue is full.
func (d *direction) admit(now time.Time, n int) (leaves time.Time, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	wait := max(0, d.empty.Sub(now))
	if wait > queueLimit {
		return time.Time{}, false
	}
	d.empty = now.Add(wait + time.Duration(float64(n)*float64(time.Second)/d.rate))
	return d.empty, true
}

// queue returns how long a packet that comes now has to wait.
func (d *direction) queue(now time.Time) time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	return max(0, d.empty.Sub(now))
}

// bottleneck carries IP packets between a home and far servers, both on this machine, with the rates and the delay of a line.
//
// Bottleneck number N has the addresses 10.N.0.1 at home and 10.N.1.1 far away. Each side reaches the other one at the address that
// ends in 2, which is routed into a TUN device. Swapping the last bytes of a packet's two addresses turns it into an arriving
// packet, and keeps its checksums right.
type bottleneck struct {
	line
	number   int
	down, up direction

	packets, lateness atomic.Int64 // delivered packets, and the sum of the nanoseconds by which they were late
}

func newBottleneck(number int, l line) *bottleneck {
	return &bottleneck{line: l, number: number, down: direction{rate: l.rate()}, up: direction{rate: l.rate() * uplinkShare}}
}

// farHost returns the address on which a far server listens, and the one at which the home reaches it.
func (b *bottleneck) farHost() (listen, dial string) {
	return fmt.Sprintf("10.%d.1.1", b.number), fmt.Sprintf("10.%d.1.2", b.number)
}

// payload returns how many bytes have arrived at home, without the headers that full packets have.
func (b *bottleneck) payload() float64 { return float64(b.down.delivered.Load()) * payloadPart }

// addedDelay returns by how much the two queues lengthen a round trip that begins now.
func (b *bottleneck) addedDelay() time.Duration {
	now := time.Now()
	return b.down.queue(now) + b.up.queue(now)
}

// meanLateness returns by how much packets have arrived too late. More than a few milliseconds show that the machine was too busy.
func (b *bottleneck) meanLateness() time.Duration {
	return time.Duration(b.lateness.Load() / max(1, b.packets.Load()))
}

type packet struct {
	data    []byte
	arrives time.Time
}

// carry passes the packets of a TUN device on, until the device is closed.
func (b *bottleneck) carry(tun io.ReadWriter) {
	const source, destination = 12, 16 // offsets of the addresses in an IPv4 header
	const onTheWay = 1 << 16           // more packets than a line of 500 Mbit/s holds
	var wg sync.WaitGroup
	defer wg.Wait()
	directions := [2]*direction{&b.up, &b.down} // by the third byte of the source
	var wires [2]chan packet
	for i, d := range directions {
		wires[i] = make(chan packet, onTheWay)
		defer close(wires[i])
		wg.Go(func() {
			for p := range wires[i] {
				time.Sleep(time.Until(p.arrives))
				b.packets.Add(1)
				b.lateness.Add(int64(time.Since(p.arrives)))
				d.delivered.Add(int64(len(p.data)))
				tun.Write(p.data) // a failure is a lost packet
			}
		})
	}
	for {
		data := make([]byte, packetSize)
		n, err := tun.Read(data)
		if err != nil {
			return
		}
		if data[0]>>4 != 4 {
			continue
		}
		side := data[source+2] & 1
		data[source+3], data[destination+3] = data[destination+3], data[source+3]
		if leaves, ok := directions[side].admit(time.Now(), n); ok {
			wires[side] <- packet{data[:n], leaves.Add(b.rtt / 2)}
		}
	}
}
