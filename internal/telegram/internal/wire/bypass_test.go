package wire

import (
	"bytes"
	"context"
	"errors"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// bypassTest is the server of a connection of gotd that has a Bypass. It implements transport.Conn.
type bypassTest struct {
	t        *testing.T
	bypass   Bypass
	frames   FramePool
	conn     *mtproto.Conn
	ids      *proto.MessageIDGen
	requests chan requestID
	sent     chan []byte
	delay    atomic.Int64 // how long the next decryption takes, in ns
}

func withBypass(t *testing.T, test func(*testing.T, *bypassTest)) {
	synctest.Test(t, func(t *testing.T) {
		s := &bypassTest{t: t, ids: proto.NewMessageIDGen(time.Now), requests: make(chan requestID), sent: make(chan []byte)}
		s.conn = NewConn(s,
			mtproto.Options{Key: testKey(t), Salt: 1, Random: seededReader(2), CompressThreshold: -1,
				Cipher: slowCipher{s.bypass.Cipher(Cipher{zeros{}}), &s.delay}})
		var running sync.WaitGroup
		t.Cleanup(running.Wait)
		running.Go(func() {
			_ = s.conn.Run(t.Context(), func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() })
		})
		synctest.Wait()
		test(t, s)
		check.Equal(t, len(s.bypass.calls), 0)
	})
}

func (s *bypassTest) Close() error { return nil }

func (s *bypassTest) Send(_ context.Context, b *bin.Buffer) error {
	m, err := crypto.NewServerCipher(nil).DecryptFromBuffer(testKey(s.t), b)
	if err == nil && (&bin.Buffer{Buf: m.Data()}).ConsumeID(tg.UploadGetFileRequestTypeID) == nil {
		s.requests <- requestID{m.SessionID, m.MessageID}
	}
	return err
}

func (s *bypassTest) Recv(ctx context.Context, b *bin.Buffer) error {
	select {
	case frame := <-s.sent:
		b.Buf = s.frames.get(len(frame))
		copy(b.Buf, frame)
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// request asks for a part, which must have the wanted bytes.
func (s *bypassTest) request(want []byte) (requestID, <-chan error) {
	done := make(chan error, 1)
	decoder := &PartDecoder{len(want), func(got []byte) {
		if !bytes.Equal(got, want) {
			s.t.Errorf("the part begins with %.10q, want %.10q", got, want)
		}
	}, &s.frames}
	go func() {
		done <- s.bypass.Invoke(context.Background(), s.conn, &tg.UploadGetFileRequest{Location: &tg.InputDocumentFileLocation{}}, decoder)
	}()
	return <-s.requests, done
}

func (s *bypassTest) encode(value bin.Encoder) []byte {
	var b bin.Buffer
	check.OK(s.t, b.Encode(value))
	return b.Buf
}

func (s *bypassTest) response(to requestID, value bin.Encoder) crypto.EncryptedMessageData {
	result := &proto.Result{RequestMessageID: to.message, Result: s.encode(value)}
	return crypto.EncryptedMessageData{SessionID: to.session, MessageID: s.ids.New(proto.MessageServerResponse), Message: result}
}

func (s *bypassTest) seal(m crypto.EncryptedMessageData) []byte {
	var b bin.Buffer
	check.OK(s.t, crypto.NewServerCipher(seededReader(uint64(m.MessageID))).Encrypt(testKey(s.t), m, &b))
	return b.Buf
}

func (s *bypassTest) deliver(m crypto.EncryptedMessageData) {
	s.sent <- s.seal(m)
	synctest.Wait()
}

func fileWith(content []byte) bin.Encoder {
	return &tg.UploadFile{Type: &tg.StorageFilePartial{}, Bytes: content}
}

func TestBypassGivesEachCallItsBytes(t *testing.T) {
	needs.RaceDetector(t)
	withBypass(t, func(t *testing.T, s *bypassTest) {
		var frames [][]byte
		var results []<-chan error
		for i := range byte(20) {
			content := bytes.Repeat([]byte{i}, 1024)
			id, done := s.request(content)
			frames, results = append(frames, s.seal(s.response(id, fileWith(content)))), append(results, done)
		}
		for i := range 2 * len(frames) { // each twice, and in another order
			s.sent <- frames[i/2*7%len(frames)]
		}
		for _, done := range results {
			check.OK(t, <-done)
		}
	})
}

func TestBypassUsesNoMessageThatGotdRejects(t *testing.T) {
	for name, spoil := range map[string]func(*crypto.EncryptedMessageData){
		"an hour old":     func(m *crypto.EncryptedMessageData) { m.MessageID -= 3600 << 32 },
		"another session": func(m *crypto.EncryptedMessageData) { m.SessionID++ },
	} {
		t.Run(name, func(t *testing.T) {
			withBypass(t, func(t *testing.T, s *bypassTest) {
				first, done := s.request(nil) // gotd takes the time from the first message
				s.deliver(s.response(first, fileWith(nil)))
				check.OK(t, <-done)
				whole := s.encode(fileWith([]byte("right")))
				for length, want := range map[int]error{len(whole): nil, bin.Word: errpolicy.ErrMalformed} {
					id, done := s.request([]byte("right"))
					rejected := s.response(id, fileWith([]byte("wrong")))
					spoil(&rejected)
					s.deliver(rejected)
					check.Equal(t, len(done), 0)
					s.deliver(s.response(id, raw(whole[:length])))
					if err := <-done; !errors.Is(err, want) {
						t.Errorf("the next response has %d bytes and gives %v, want %v", length, err, want)
					}
				}
			})
		})
	}
}

func TestBypassLeavesOtherResponsesAsTheyAre(t *testing.T) {
	withBypass(t, func(t *testing.T, s *bypassTest) {
		content := []byte("right")
		whole := s.encode(fileWith(content))
		for name, c := range map[string]struct {
			value bin.Encoder
			want  error
		}{
			"compressed":  {value: proto.GZIP{Data: whole}},
			"only a type": {value: raw(whole[:bin.Word]), want: errpolicy.ErrMalformed},
			"too short":   {value: fileWith(content[1:]), want: errpolicy.ErrLength},
			"a redirect":  {value: &tg.UploadFileCDNRedirect{}, want: errpolicy.ErrCDN},
		} {
			id, done := s.request(content)
			s.deliver(s.response(id, c.value))
			if err := <-done; !errors.Is(err, c.want) {
				t.Errorf("%s: got %v, want %v", name, err, c.want)
			}
		}
	})
}

func TestBypassNeedsNoNewMemory(t *testing.T) {
	needs.NoRaceDetector(t)
	// A garbage collection would empty the frame pool, and each processor has its own part of it.
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	withBypass(t, func(t *testing.T, s *bypassTest) {
		const size, parts = 256 << 10, 32
		content, allocated := make([]byte, size), uint64(0)
		for i := range parts {
			id, done := s.request(content)
			m := s.response(id, fileWith(content))
			if i%2 == 1 {
				m = s.container(m)
			}
			frame := s.seal(m)
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			s.sent <- frame
			check.OK(t, <-done)
			runtime.ReadMemStats(&after)
			allocated += after.TotalAlloc - before.TotalAlloc
		}
		if allocated > 2*size {
			t.Errorf("%d parts of %d bytes have allocated %d bytes, want little more than the first frame", parts, size, allocated)
		}
	})
}
