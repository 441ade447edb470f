package fake

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// frameContent returns the types of the messages in the next frame, after that of their container if they have one.
func (c *client) frameContent() []uint32 {
	c.t.Helper()
	id, b, err := c.recvFrame()
	check.OK(c.t, err)
	kind, _ := b.PeekID()
	kinds := []uint32{kind}
	var container proto.MessageContainer
	if kind == proto.MessageContainerTypeID {
		check.OK(c.t, container.Decode(b))
	}
	for _, m := range container.Messages {
		if m.ID >= id {
			c.t.Errorf("the container %d has the message %d, want a lower msg_id", id, m.ID)
		}
		kind, _ = (&bin.Buffer{Buf: m.Body}).PeekID()
		kinds = append(kinds, kind)
	}
	return kinds
}

func TestContainers(t *testing.T) {
	const container, result = proto.MessageContainerTypeID, proto.ResultTypeID
	methods := minimalMethods()
	methods[tg.UploadGetFileRequestTypeID] = withoutLogin(func(_ *call, r *tg.UploadGetFileRequest) (bin.Encoder, error) {
		return &tg.UploadFile{Type: &tg.StorageFilePartial{}, Bytes: make([]byte, r.Limit)}, nil
	})
	w := startServer(t, Options{}, methods)
	w.settings.Store(new(settings))
	w.ackAfter = func() time.Duration { return time.Hour }
	c := w.client(0)
	part := func(n int) bin.Encoder {
		return &tg.UploadGetFileRequest{Location: &tg.InputDocumentFileLocation{}, Limit: n}
	}
	c.send(layered(tg.Layer, nearest))
	check.Equal(t, c.frameContent(), []uint32{container, mt.NewSessionCreatedTypeID})
	check.Equal(t, c.frameContent(), []uint32{result})
	for _, step := range []struct {
		query bin.Encoder
		times int
		want  []uint32
	}{
		{nearest, 1, []uint32{container, mt.MsgsAckTypeID, result}},
		{&mt.PingRequest{}, 1, []uint32{mt.PongTypeID}},
		{&mt.PingRequest{}, 1, []uint32{container, mt.PongTypeID}},
		{part(16 << 10), 1, []uint32{container, mt.MsgsAckTypeID, result}},
		{part(16 << 10), 7, []uint32{result}},
		{part(1 << 20), 1, []uint32{result}},
	} {
		for range step.times {
			c.send(step.query)
			check.Equal(t, c.frameContent(), step.want)
		}
	}

	w.settings.Store(&settings{RepeatMessages: true})
	first, _ := c.response(c.send(nearest))
	c.send(&mt.PingRequest{})
	check.Equal(t, c.expect(new(resultMessage)), first)
	c.expect(new(mt.Pong))
}

// TestParallelCalls: no call fails if a client makes 200 at the same time, which is more than the server runs at once for one
// connection. The msg_ids of the frames increase, because clients take a much older one for a replay.
func TestParallelCalls(t *testing.T) {
	w := startWithoutControl(t)
	w.ackAfter = func() time.Duration { return time.Hour }
	c, last := w.readyClient(mainBot), int64(0)
	for range 20 {
		for range 200 {
			c.send(&tg.UsersGetUsersRequest{ID: []tg.InputUserClass{&tg.InputUserSelf{}}})
		}
		for range 200 {
			id, b, err := c.recv()
			var result proto.Result
			check.OK(t, errors.Join(err, result.Decode(b)))
			check.OK(t, new(tg.UserClassVector).Decode(&bin.Buffer{Buf: result.Result}))
			if id <= last {
				t.Fatalf("the msg_id %d follows %d, want a higher one", id, last)
			}
			last = id
		}
	}
}

type resultMessage struct{ proto.Result }

func (resultMessage) TypeID() uint32 { return proto.ResultTypeID }

func TestGotdAcknowledgesResponsesInContainers(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	w.settings.Store(new(settings))
	k := must(w.keyring.newLoggedIn(2, 0))(t)
	line := w.framed(2, gotdcodec.Intermediate{})
	conn := mtproto.New(func(context.Context) (transport.Conn, error) { return line, nil },
		mtproto.Options{Key: k.key, Salt: k.salt(time.Now()), AckBatchSize: 1})
	ctx, end := context.WithCancel(t.Context())
	defer end()
	_ = conn.Run(ctx, func(ctx context.Context) error {
		defer end()
		for range 4 {
			check.OK(t, conn.Invoke(ctx, layered(tg.Layer, nearest), new(tg.NearestDC)))
		}
		s := w.sessionLog.opened()[0].session
		wait.Until(t, "all responses are acknowledged", func() bool {
			s.mu.Lock()
			defer s.mu.Unlock()
			return s.unackedBytes == 0
		})
		return nil
	})
}
