package clientconn

import (
	"net"
	"sync"
)

const (
	// recordSize is how many bytes of a response fit into one TLS record.
	recordSize = 16 << 10
	// gatherSize is how many bytes of TLS records go to the kernel with one system call.
	// They stay in memory while the client is paused.
	gatherSize = 256 << 10
)

var gatherBuffers = sync.Pool{New: func() any { return new(make([]byte, 0, gatherSize+2*recordSize)) }}

// gatheringWriter sends a film to a client that uses TLS. Package tls would make a system call for each record.
type gatheringWriter struct {
	tls   net.Conn
	below *Conn
}

// Write returns when the system has accepted all of b for sending.
//
// Its last record makes Conn send what it has gathered. So a Write that waits for the client always does
// so inside package tls, and closing the TLS connection ends it.
func (w gatheringWriter) Write(b []byte) (n int, err error) {
	if first := (len(b) - 1) / recordSize * recordSize; first > 0 {
		w.below.gathers.Store(true)
		n, err = w.tls.Write(b[:first])
		w.below.gathers.Store(false)
		if err != nil {
			return n, err
		}
	}
	last, err := w.tls.Write(b[n:])
	return n + last, err
}

// writeRecord adds a record to the gathered ones, and sends them if they are enough, or if gathering has ended.
// Package tls makes one call at a time.
func (c *Conn) writeRecord(record []byte) (int, error) {
	if c.gathered == nil {
		c.gathered = gatherBuffers.Get().(*[]byte)
	}
	records := c.gathered
	if *records = append(*records, record...); len(*records) < gatherSize && c.gathers.Load() {
		return len(record), nil
	}
	c.gathered = nil
	_, err := c.writeNow(*records)
	*records = (*records)[:0]
	gatherBuffers.Put(records)
	if err != nil {
		return 0, err
	}
	return len(record), nil
}
