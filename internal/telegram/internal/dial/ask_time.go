package dial

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
)

// Skew asks a data centre for its time, and returns how far the local clock is behind. It tries each address up to twice.
func (d *Dialer) Skew(ctx context.Context, dc int) (skew time.Duration, err error) {
	for range max(1, 2*len(d.addressesOf(dc, false))) {
		if skew, err = d.askTime(ctx, dc); err == nil || ctx.Err() != nil {
			break
		}
		d.options.DataCentre(dc).ConnectFailed()
	}
	return skew, err
}

// askTime sends a request that needs no auth key (req_pq_multi). The id of the response has the server's time.
func (d *Dialer) askTime(ctx context.Context, dc int) (time.Duration, error) {
	var b bin.Buffer
	nonce, err := crypto.RandInt128(d.options.Rand)
	err = errors.Join(err, b.Encode(&mt.ReqPqMultiRequest{Nonce: nonce}))
	m := proto.UnencryptedMessage{MessageID: int64(proto.NewMessageID(d.options.Now(), proto.MessageFromClient)), MessageData: b.Copy()}
	b.Reset()
	if err = errors.Join(err, m.Encode(&b)); err != nil {
		return 0, fmt.Errorf("make the request for Telegram's time: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	conn, err := d.Dial(ctx, dc, false)
	if err != nil {
		return 0, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err = conn.Send(ctx, &b); err == nil {
		err = conn.Recv(ctx, &b)
	}
	if err == nil {
		err = m.Decode(&b)
	}
	if ctx.Err() != nil { // this has closed the connection, so err hides the cause
		err = context.Cause(ctx)
	}
	if err != nil {
		return 0, fmt.Errorf("ask data centre %d for its time: %w", dc, err)
	}
	return skewOf(proto.MessageID(m.MessageID).Time(), d.options.Now()), nil
}
