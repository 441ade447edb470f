package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// plainCommand runs the plain server, which only writes bytes from memory. It shows how fast this
// machine can respond, so it is the baseline for a node's times. For each byte that a client sends,
// the server responds with Size bytes, in writes of 1 MiB.
type plainCommand struct {
	Size  int64  `default:"100000000"`
	TLS   bool   `help:"Accept TLS connections."`
	Relay string `help:"Only pass each connection on to the plain server at this address, over TLS."`
}

type plainReady struct {
	Address string `json:"address"`
}

func (c *plainCommand) Run(ctx context.Context) error {
	ctx = untilEOF(ctx)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { ln.Close() })()
	config, err := selfSignedTLS()
	if err != nil {
		return err
	}
	data := make([]byte, c.Size)
	// Write to all of data. Otherwise the kernel would map all pages of data to the same empty
	// page, which is faster to read.
	fileSeed(0).fill(0, data)
	if err := json.NewEncoder(os.Stdout).Encode(plainReady{ln.Addr().String()}); err != nil {
		return err
	}
	for {
		conn, err := ln.Accept()
		if err != nil {
			return nil // the end of ctx closes the listener, and then Accept fails
		}
		if err := setCongestion(conn.(*net.TCPConn)); err != nil {
			return err
		}
		switch {
		case c.Relay != "":
			go relay(conn, c.Relay)
		case c.TLS:
			go c.sendAll(ctx, tls.Server(conn, config), data)
		default:
			go c.sendAll(ctx, conn, data)
		}
	}
}

// sendAll writes all of data to a client's connection for each byte that the client sends.
func (c *plainCommand) sendAll(ctx context.Context, conn net.Conn, data []byte) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	for request := make([]byte, 1); ; {
		if _, err := conn.Read(request); err != nil {
			return
		}
		for b := data; len(b) > 0; {
			n, err := conn.Write(b[:min(len(b), teleplay.ChunkSize)])
			if err != nil {
				return
			}
			b = b[n:]
		}
	}
}

// relay copies bytes in both directions between a client and a TLS connection to address, until
// one of them closes its connection.
func relay(client net.Conn, address string) {
	defer client.Close()
	server, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true}) // the server is another process of tpbench
	if err != nil {
		return // the client notices that its connection is closed
	}
	go func() {
		defer server.Close()
		io.Copy(server, client)
	}()
	io.Copy(client, server)
}

func selfSignedTLS() (*tls.Config, error) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, private)
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}}, err
}

// plainServer is a process that runs plainCommand.
type plainServer struct {
	*process
	plainReady
}

// startPlainServer starts a plain server that responds to each request with size bytes.
func startPlainServer(stderr io.Writer, size int64, flags ...string) (p plainServer, err error) {
	if p.process, err = startSelf(stderr, append([]string{"plain", fmt.Sprintf("--size=%d", size)}, flags...)...); err != nil {
		return p, err
	}
	defer p.killAfterTimeout().Stop()
	if err := json.NewDecoder(p.stdout).Decode(&p.plainReady); err != nil {
		p.stop()
		return p, fmt.Errorf("the plain server, which only sends bytes from memory, did not start: %w", err)
	}
	return p, nil
}

// timeResponse requests bytes from the plain server over a new connection and receives n of them.
// Both times count from the start of the connection.
func (p plainServer) timeResponse(n int64) (first, last time.Duration, err error) {
	began := time.Now()
	conn, err := net.DialTimeout("tcp", p.Address, waitTimeout)
	if err != nil {
		return 0, 0, err
	}
	defer conn.Close()
	connecting := time.Since(began)
	first, err = timePlainResponse(conn, n)
	return connecting + first, time.Since(began), err
}

// timePlainResponse requests bytes over an open connection to a plain server and receives n of them.
// It returns the time until the first byte.
func timePlainResponse(conn net.Conn, n int64) (first time.Duration, err error) {
	began, b := time.Now(), []byte{1}
	conn.SetDeadline(began.Add(waitTimeout))
	if _, err := conn.Write(b); err != nil {
		return 0, err
	}
	if _, err := conn.Read(b); err != nil {
		return 0, err
	}
	first = time.Since(began)
	return first, discard(conn.(*net.TCPConn), n-1)
}
