package fake

import (
	"errors"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
)

// wrappedQuery is an RPC call together with what its wrappers say, for example invokeWithLayer and
// initConnection. unwrapCall later replaces layer and inited by the values that are stored for the
// auth key.
type wrappedQuery struct {
	layer  int // API layer that the RPC call names; 0 = none
	inited bool
	// layerMissing says whether the RPC call has an initConnection without an invokeWithLayer around it, which
	// is only allowed if the server already knows the client's layer.
	layerMissing bool
	invalid      *tgerr.Error
	noUpdates    bool
	after        []int64 // msg_ids of the earlier RPC calls that must finish before this one starts
	method       uint32
	body         []byte // the request of the RPC method itself, without the wrappers
}

// unwrap removes the wrappers of an RPC call: invokeWithLayer, initConnection,
// invokeWithoutUpdates, invokeAfterMsg, invokeAfterMsgs and gzip_packed, in any order. It returns
// an error if the call cannot be read. If only a value in a wrapper is invalid, the field invalid
// of the result has the error for the client.
func unwrap(body []byte) (w wrappedQuery, err error) {
	for range maxWrappers {
		if body, err = unzip(body); err != nil {
			return w, err
		}
		b := &bin.Buffer{Buf: body}
		id, err := b.ID()
		if err != nil {
			return w, err
		}
		switch id {
		case tg.InvokeWithLayerRequestTypeID:
			if w.layer, err = b.Int(); err != nil {
				return w, err
			}
			if w.layer < 1 {
				w.invalid = errLayer
			}
		case tg.InitConnectionRequestTypeID:
			wrong, err := readInit(b)
			if err != nil {
				return w, err
			}
			w.inited, w.layerMissing = true, w.layerMissing || w.layer == 0
			if w.invalid == nil {
				w.invalid = wrong
			}
		case tg.InvokeWithoutUpdatesRequestTypeID:
			w.noUpdates = true
		case tg.InvokeAfterMsgRequestTypeID:
			msg, err := b.Long()
			if err != nil {
				return w, err
			}
			w.after = append(w.after, msg)
		case tg.InvokeAfterMsgsRequestTypeID:
			n, err := b.VectorHeader()
			if err != nil {
				return w, err
			}
			for range n {
				msg, err := b.Long()
				if err != nil {
					return w, err
				}
				w.after = append(w.after, msg)
			}
		default:
			w.method, w.body = id, body
			return w, nil
		}
		body = b.Buf
	}
	return w, errWrappers
}

// maxWrappers is how many parts an RPC call may have, one inside the other: its wrappers and the
// method's request. Known clients use at most four wrappers.
const maxWrappers = 16

var (
	errWrappers = errors.New("the RPC call has too many wrappers")
	errLayer    = tgerr.New(400, "CONNECTION_LAYER_INVALID")
)

// readInit reads the fields of initConnection, by which a client introduces itself: flags, api_id,
// six strings, proxy (flag 0) and params (flag 1). wrong is the error that Telegram returns for an
// invalid value.
func readInit(b *bin.Buffer) (wrong *tgerr.Error, err error) {
	flags, err := b.Uint32()
	if err != nil {
		return nil, err
	}
	id, err := b.Int()
	if err != nil {
		return nil, err
	}
	if id < 1 {
		wrong = tgerr.New(400, "CONNECTION_API_ID_INVALID")
	}
	for _, empty := range []string{"CONNECTION_DEVICE_MODEL_EMPTY", "CONNECTION_SYSTEM_EMPTY", "CONNECTION_APP_VERSION_EMPTY",
		"CONNECTION_SYSTEM_LANG_CODE_EMPTY", "", ""} { // the last two strings, lang_pack and lang_code, may be empty
		v, err := b.String()
		if err != nil {
			return nil, err
		}
		if v == "" && empty != "" && wrong == nil {
			wrong = tgerr.New(400, empty)
		}
	}
	if flags&1 != 0 {
		var proxy tg.InputClientProxy
		if err := proxy.Decode(b); err != nil {
			return nil, err
		}
	}
	if flags&2 != 0 {
		if _, err := tg.DecodeJSONValue(b); err != nil {
			return nil, err
		}
	}
	return wrong, nil
}
