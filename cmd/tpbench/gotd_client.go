package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/crypto"
	"github.com/gotd/td/session"
	gotd "github.com/gotd/td/telegram"
	"github.com/gotd/td/telegram/dcs"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// gotdClient is the client of the Telegram library gotd. It shows what a download costs without
// TelePlay's own download code.
type gotdClient struct {
	film      *film
	location  tg.InputFileLocationClass
	api       *tg.Client
	pool      gotd.CloseInvoker // gotd's pool of several connections to Telegram; nil if this client has only one connection
	clock     receiveClock
	cancel    context.CancelFunc
	runResult chan error
}

// newGotdClient connects gotd's client to the fake Telegram. The client gets its own bot and its
// own film. If lanes > 0, the client also has a pool with that many connections. close ends the
// client.
func (t *fakeTelegram) newGotdClient(ctx context.Context, lanes int, seed uint32) (*gotdClient, error) {
	bots, err := t.unusedBots(ctx, 1)
	if err != nil {
		return nil, err
	}
	f, err := t.addFilm(ctx, seed)
	if err != nil {
		return nil, err
	}
	g, err := t.connectGotd(ctx, bots[0], lanes)
	if err != nil {
		return nil, err
	}
	g.film = f
	if g.location, err = g.locate(ctx, t.Channels[0].ID, f.message); err != nil {
		return nil, errors.Join(err, g.close())
	}
	return g, nil
}

// connectGotd returns a client without a film, for a bot whose auth key is in t.keys.
func (t *fakeTelegram) connectGotd(ctx context.Context, b bot, lanes int) (*gotdClient, error) {
	k, _ := t.keys.Key(b.ID, t.HomeDC)
	key := crypto.Key(k.Value).WithID()
	storage := new(session.StorageMemory)
	if err := (&session.Loader{Storage: storage}).Save(ctx, &session.Data{
		DC: t.HomeDC, Addr: t.dcAddress, AuthKey: key.Value[:], AuthKeyID: key.ID[:], Salt: k.Salt,
	}); err != nil {
		return nil, err
	}
	host, port, err := net.SplitHostPort(t.dcAddress)
	if err != nil {
		return nil, err
	}
	portNumber, err := strconv.Atoi(port)
	if err != nil {
		return nil, err
	}
	g := &gotdClient{clock: receiveClock{start: time.Now()}, runResult: make(chan error, 1)}
	c := gotd.NewClient(1, "fake", gotd.Options{
		// TelePlay's own connections are obfuscated, too, so the comparison is fair.
		Resolver:   dcs.Plain(dcs.PlainOptions{Dial: g.clock.dial, Obfuscated: true}),
		PublicKeys: []gotd.PublicKey{{RSA: t.publicKey}}, SessionStorage: storage,
		DC: t.HomeDC, DCList: dcs.List{Options: []tg.DCOption{{ID: t.HomeDC, IPAddress: host, Port: portNumber}}},
	})
	g.api = c.API()
	run, cancel := context.WithCancel(context.WithoutCancel(ctx))
	g.cancel = cancel
	ready := make(chan error, 1)
	go func() {
		g.runResult <- c.Run(run, func(ctx context.Context) error {
			var err error
			if lanes > 0 {
				g.pool, err = c.Pool(int64(lanes))
			}
			ready <- err
			<-ctx.Done()
			return nil
		})
	}()
	select {
	case err = <-ready:
	case err = <-g.runResult:
		g.runResult <- nil
		err = errors.Join(errors.New("gotd's client has ended before it was ready"), err)
	case <-time.After(waitTimeout):
		err = errors.New("gotd's client did not become ready in time")
	}
	if err != nil {
		return nil, errors.Join(err, g.close())
	}
	return g, nil
}

// locate returns the location, with the file reference, that this bot needs to download the film in a message.
func (g *gotdClient) locate(ctx context.Context, channel int64, message int32) (tg.InputFileLocationClass, error) {
	response, err := g.api.ChannelsGetMessages(ctx, &tg.ChannelsGetMessagesRequest{
		Channel: &tg.InputChannel{ChannelID: channel}, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: int(message)}},
	})
	if err != nil {
		return nil, err
	}
	found, ok := response.(*tg.MessagesChannelMessages)
	if !ok || len(found.Messages) != 1 {
		return nil, errors.New("gotd's client did not get the film's message from the storage channel")
	}
	m, _ := found.Messages[0].(*tg.Message)
	if m == nil {
		return nil, errors.New("the film's message in the storage channel is empty")
	}
	media, _ := m.Media.(*tg.MessageMediaDocument)
	if media == nil {
		return nil, errors.New("the film's message in the storage channel has no document")
	}
	d, ok := media.Document.AsNotEmpty()
	if !ok {
		return nil, errors.New("the response has no data about the film's file (documentEmpty)")
	}
	return d.AsInputDocumentFileLocation(""), nil
}

func (g *gotdClient) close() error {
	var err error
	if g.pool != nil {
		err = g.pool.Close()
	}
	g.cancel()
	if ended := <-g.runResult; !errors.Is(ended, context.Canceled) {
		err = errors.Join(err, ended)
	}
	return err
}

// timeCall reads the first length bytes of an unread chunk with one getFile call, and checks them.
// took is the time until the call returned. arrived is the time until the last byte had arrived, so
// it does not include decryption.
func (g *gotdClient) timeCall(ctx context.Context, length int) (took, arrived time.Duration, err error) {
	id, err := g.film.nextChunk()
	if err != nil {
		return 0, 0, err
	}
	began := time.Now()
	b, err := getFile(ctx, g.api, g.location, id.Offset(), length, length)
	took, arrived = time.Since(began), g.clock.lastReceived().Sub(began)
	if err != nil {
		return 0, 0, err
	}
	return took, arrived, g.film.seed.check(id.Offset(), b)
}

// getFile asks for limit bytes with one upload.getFile call. It fails unless it gets length bytes, which are fewer at the end of a file.
func getFile(ctx context.Context, api *tg.Client, location tg.InputFileLocationClass, offset int64, limit, length int) ([]byte, error) {
	response, err := api.UploadGetFile(ctx, &tg.UploadGetFileRequest{Precise: true, Location: location, Offset: offset, Limit: limit})
	if err != nil {
		return nil, err
	}
	file, ok := response.(*tg.UploadFile)
	if !ok || len(file.Bytes) != length {
		return nil, fmt.Errorf("offset %d: Telegram's response does not have the expected %d bytes", offset, length)
	}
	return file.Bytes, nil
}

type gotdChunk struct {
	id   teleplay.ChunkID
	data []byte
}

// readChunks downloads n unread chunks over the pool of gotd's client, with as many calls at the
// same time as the pool has connections (lanes). The caller must check the bytes.
func (g *gotdClient) readChunks(ctx context.Context, n, lanes int) ([]gotdChunk, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	list := make([]gotdChunk, n)
	next := make(chan *gotdChunk, n)
	for i := range list {
		id, err := g.film.nextChunk()
		if err != nil {
			return nil, err
		}
		list[i].id = id
		next <- &list[i]
	}
	close(next)
	api := tg.NewClient(g.pool)
	var workers sync.WaitGroup
	for range lanes {
		workers.Go(func() {
			for chunk := range next {
				var err error
				if chunk.data, err = getFile(ctx, api, g.location, chunk.id.Offset(), teleplay.ChunkSize, teleplay.ChunkSize); err != nil {
					cancel(err)
					return
				}
			}
		})
	}
	workers.Wait()
	return list, context.Cause(ctx)
}

// receiveClock records when a client has last received bytes over any of its connections.
type receiveClock struct {
	start time.Time
	last  atomic.Int64 // nanoseconds from the client's creation until it last received bytes
}

func (c *receiveClock) lastReceived() time.Time { return c.start.Add(time.Duration(c.last.Load())) }

// dial opens a connection to the fake Telegram. Each read from the connection updates the clock c.
// gotd's client calls dial.
func (c *receiveClock) dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return clockedConn{conn, c}, nil
}

// clockedConn is a connection whose reads update a receiveClock.
type clockedConn struct {
	net.Conn
	clock *receiveClock
}

func (c clockedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.clock.last.Store(int64(time.Since(c.clock.start)))
	return n, err
}
