package fake

import (
	"sync"
	"time"

	"github.com/gotd/td/crypto"
)

// authKey is an MTProto authorization key of one DC. The API layer, initConnection and the login
// belong to the key, not to a connection or a session. So a client that opens a new session with
// the same key need not send initConnection or log in again.
type authKey struct {
	key     crypto.AuthKey
	dc      int
	keyring *keyring

	mu           sync.Mutex
	bot          int64
	lastBot      int64
	revocation   string // text of the error that most RPC calls with this auth key get, because its login was revoked; "" = not revoked
	layer        int
	inited       bool
	layerLogged  bool  // whether the server has logged that the client uses an unsupported API layer
	exchangeSalt int64 // server salt from the key exchange, which is valid in the key's first hour; 0 = none
	created      time.Time
	sessions     map[int64]*mtprotoSession
	nextCleanup  int             // how many sessions the auth key must have before the server removes old ones; values below minSweep count as minSweep
	lastMsgIDs   map[int64]int64 // for the id of each session that was removed recently, the highest msg_id that the session had received

	lastMsgIDsLimit int // when lastMsgIDs has this many entries, the server removes old ones
}

// updateInit stores for the auth key the API layer that an RPC call names (0 = none), and whether
// the call contains initConnection. It returns the layer that is now stored for the key (0 = no
// call has named one), and whether any call with the key has contained initConnection.
func (k *authKey) updateInit(layer int, inited bool) (now int, ok bool) {
	k.mu.Lock()
	changed := (layer != 0 && layer != k.layer) || (inited && !k.inited)
	if layer != 0 {
		k.layer = layer
	}
	k.inited = k.inited || inited
	now, ok = k.layer, k.inited
	k.mu.Unlock()
	if changed {
		k.keyring.changed()
	}
	return now, ok
}
