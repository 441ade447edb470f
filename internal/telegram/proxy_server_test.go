package telegram_test

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/gotd/td/mtproxy/obfuscated2"
)

// startProxy starts a proxy and returns its address. open responds to a client. It returns the
// client's stream without the proxy's own protocol, and a connection to the server that the client
// wants.
func startProxy(t *testing.T, open func(client net.Conn) (io.ReadWriter, net.Conn, error)) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	runInBackground(t, "proxy", func(ctx context.Context) error {
		defer context.AfterFunc(ctx, func() { _ = listener.Close() })()
		var all sync.WaitGroup
		defer all.Wait()
		for {
			client, err := listener.Accept()
			if err != nil {
				return nil
			}
			all.Go(func() {
				defer client.Close()
				defer context.AfterFunc(ctx, func() { _ = client.Close() })()
				stream, server, err := open(client)
				if err != nil {
					return // close the connection without giving a reason, as real proxies do
				}
				all.Go(func() {
					_, _ = io.Copy(server, stream)
					_ = server.Close()
				})
				_, _ = io.Copy(stream, server)
			})
		}
	})
	return listener.Addr().String()
}

// mtproxy returns an MTProxy with a secret of 16 bytes for startProxy. If website is not empty, the
// connections must imitate TLS connections to this website. servers has the addresses of the data
// centres by their ids; an address for media has the negative id.
func mtproxy(secret []byte, website string, servers map[int]string) func(net.Conn) (io.ReadWriter, net.Conn, error) {
	return func(client net.Conn) (stream io.ReadWriter, server net.Conn, err error) {
		stream = client
		if website != "" {
			if stream, err = acceptTLS(client, secret, website); err != nil {
				return nil, nil, err
			}
		}
		stream, about, err := obfuscated2.Accept(stream, secret)
		if err != nil {
			return nil, nil, err
		}
		if about.Protocol != [4]byte{0xdd, 0xdd, 0xdd, 0xdd} { // some MTProxies accept only this transport
			return nil, nil, errors.New("wrong secret or transport")
		}
		if server, err = net.Dial("tcp", servers[int(int16(about.DC))]); err == nil {
			_, err = server.Write(about.Protocol[:])
		}
		return stream, server, err
	}
}

// Types of TLS records.
const (
	recordChangeCipher = 0x14
	recordHandshake    = 0x16
	recordData         = 0x17
)

// tlsStream is the connection between an MTProxy and a client that imitates TLS.
type tlsStream struct {
	net.Conn
	unread []byte
}

// acceptTLS responds to the first message of a client that imitates TLS. The client and the server
// prove with the random bytes of their first messages that they know the secret.
func acceptTLS(client net.Conn, secret []byte, website string) (*tlsStream, error) {
	const random, randomEnd = 11, 11 + 32 // begin and end of the 32 random bytes in the first TLS message of the client, and in that of the server
	hello, err := readRecord(client)
	if err != nil || hello[0] != recordHandshake || !bytes.Contains(hello, []byte(website)) {
		return nil, errors.New("no TLS connection to the website")
	}
	clientRandom := bytes.Clone(hello[random:randomEnd])
	clear(hello[random:randomEnd])
	proof := hmac.New(sha256.New, secret)
	proof.Write(hello)
	// the last 4 of the 32 random bytes are not compared, because the client has combined them with the time
	if !bytes.Equal(proof.Sum(nil)[:28], clientRandom[:28]) {
		return nil, errors.New("wrong secret")
	}
	response := slices.Concat(record(recordHandshake, make([]byte, 100)), record(recordChangeCipher, []byte{1}), record(recordData, make([]byte, 200)))
	proof = hmac.New(sha256.New, secret)
	proof.Write(clientRandom)
	proof.Write(response)
	copy(response[random:], proof.Sum(nil))
	if _, err = client.Write(response); err != nil {
		return nil, err
	}
	if next, _ := readRecord(client); !bytes.Equal(next, record(recordChangeCipher, []byte{1})) {
		return nil, errors.New("the client has not changed the cipher")
	}
	return &tlsStream{Conn: client}, nil
}

func record(kind byte, data []byte) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{kind, 3, 3}, uint16(len(data))), data...)
}

// maxRecordData is how many bytes TLS allows in one record.
const maxRecordData = 16 << 10

// readRecord reads a TLS record and returns it with its header of 5 bytes.
func readRecord(r io.Reader) ([]byte, error) {
	b := make([]byte, 5, 1<<10)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, err
	}
	length := binary.BigEndian.Uint16(b[3:])
	if length > maxRecordData {
		return nil, errors.New("the TLS record is too long")
	}
	b = append(b, make([]byte, length)...)
	_, err := io.ReadFull(r, b[5:])
	return b, err
}

func (s *tlsStream) Read(b []byte) (int, error) {
	for len(s.unread) == 0 {
		r, err := readRecord(s.Conn)
		if err != nil {
			return 0, err
		}
		if !bytes.HasPrefix(r, []byte{recordData, 3, 3}) { // Telegram's MTProxy closes the connection in this case
			return 0, errors.New("no TLS record with data")
		}
		s.unread = r[5:]
	}
	n := copy(b, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

func (s *tlsStream) Write(b []byte) (int, error) {
	for part := range slices.Chunk(b, maxRecordData) {
		if _, err := s.Conn.Write(record(recordData, part)); err != nil {
			return 0, err
		}
	}
	return len(b), nil
}

// socks5 returns a SOCKS5 proxy for startProxy. If login is not empty, it requires this user and
// password, separated by a colon.
func socks5(login string) func(net.Conn) (io.ReadWriter, net.Conn, error) {
	return func(client net.Conn) (io.ReadWriter, net.Conn, error) {
		read := func(n byte) []byte {
			b := make([]byte, n)
			_, _ = io.ReadFull(client, b) // if the client closes the connection early, b contains zeros, and the checks below reject them
			return b
		}
		method := byte(0)
		if login != "" {
			method = 2
		}
		if methods := read(read(2)[1]); !bytes.Contains(methods, []byte{method}) {
			return nil, nil, errors.New("the client has no login")
		}
		_, _ = client.Write([]byte{5, method})
		if login != "" {
			user := read(read(2)[1])
			password := read(read(1)[0])
			if string(user)+":"+string(password) != login {
				_, _ = client.Write([]byte{1, 1})
				return nil, nil, errors.New("wrong password")
			}
			_, _ = client.Write([]byte{1, 0})
		}
		request := read(10) // a SOCKS5 request: version, command, 0, type of the address, IPv4 address, port
		if !bytes.Equal(request[:4], []byte{5, 1, 0, 1}) {
			return nil, nil, errors.New("unknown request")
		}
		server, err := net.DialTCP("tcp", nil, &net.TCPAddr{IP: request[4:8], Port: int(binary.BigEndian.Uint16(request[8:]))})
		if err == nil {
			_, err = client.Write([]byte{5, 0, 0, 1, 0, 0, 0, 0, 0, 0})
		}
		return client, server, err
	}
}
