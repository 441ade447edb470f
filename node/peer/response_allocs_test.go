package peer_test

import (
	"crypto/tls"
	"io"
	"net"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// countingConn is a connection that counts the received bytes.
type countingConn struct {
	net.Conn
	bytes int
}

func (c *countingConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.bytes += n
	return n, err
}

// TestResponseAllocations checks that a node allocates memory at most 4 times to send a complete
// chunk. The test's client only reads the encrypted bytes, so that it allocates nothing itself.
func TestResponseAllocations(t *testing.T) {
	needs.NoRaceDetector(t)
	a, _, ch, address := loopback(t)
	raw, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer raw.Close()
	c := &countingConn{Conn: raw}
	line := tls.Client(c, &tls.Config{Certificates: []tls.Certificate{a.cert}, InsecureSkipVerify: true})
	request := []byte("GET /peer/v1/chunks/1000/0?want=4&from=2097152 HTTP/1.1\r\nHost: node\r\n" +
		"Tp-Ring: 7\r\nTp-Epoch: 7\r\nTp-Hop: 1\r\nTp-Urgency: 0\r\nTp-Deadline: 9999\r\n\r\n")
	answer := make([]byte, len(ch.Bytes)+1000)
	length := 0
	for range 2 { // measure the length of the second response, because the first one on a TLS connection has another length
		c.bytes = 0
		if _, err := line.Write(request); err != nil {
			t.Fatal(err)
		}
		for length = 0; length < len(ch.Bytes)+8+64*8+8+12 || string(answer[length-8-12:length-8-12+4]) != "\x02\x02\x00\x00"; {
			n, err := line.Read(answer[length:])
			if err != nil {
				t.Fatal(err)
			}
			length += n
		}
	}
	ciphers := make([]byte, c.bytes)
	allocs := testing.AllocsPerRun(100, func() {
		if _, err := line.Write(request); err != nil {
			t.Error(err)
		}
		if _, err := io.ReadFull(raw, ciphers); err != nil {
			t.Error(err)
		}
	})
	if allocs > 4 {
		t.Errorf("sending a chunk took %v allocations, want at most 4", allocs)
	}
}
