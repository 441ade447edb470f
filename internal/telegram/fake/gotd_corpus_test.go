package fake

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	mathrand "math/rand"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gotd/log"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	gotdexchange "github.com/gotd/td/exchange"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// corpus returns the inputs that gotd's fuzz test with the given name has found. They are part of
// gotd's Go module. The test fails if there are fewer than least.
func corpus(t *testing.T, name string, least int) [][]byte {
	t.Helper()
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/gotd/td").Output()
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "_fuzz", name, "corpus", "*"))
	if err != nil || len(files) < least {
		t.Fatalf("gotd's module has %d inputs of the fuzz test %s, want at least %d: %v", len(files), name, least, err)
	}
	var list [][]byte
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, b)
	}
	return list
}

// seededBy returns the source of random numbers that gotd's fuzz tests create from an input.
func seededBy(b []byte) *mathrand.Rand {
	seed := make([]byte, 8)
	copy(seed, b)
	return mathrand.New(mathrand.NewSource(int64(binary.BigEndian.Uint64(seed))))
}

// TestExchangeCorpus: after a key exchange, gotd's client and this server have the same auth key
// and salt, whatever random numbers they use.
func TestExchangeCorpus(t *testing.T) {
	needs.NoRaceDetector(t)
	for i, input := range append(corpus(t, "flow", 12), []byte{1, 2, 3}) {
		if i%4 != 0 && !needs.LongVariant() {
			continue // key exchanges are slow, so only every fourth input is tested unless TELEPLAY_SOAK is set
		}
		w := startServer(t, Options{Rand: seededBy(input)}, minimalMethods())
		r, err := gotdexchange.NewExchanger(w.framed(2, gotdcodec.Intermediate{}), 2).WithLogger(log.Nop).WithRand(seededBy(input)).
			Client([]gotdexchange.PublicKey{{RSA: w.PublicKey()}}).Run(context.Background())
		if err != nil {
			t.Errorf("random numbers seeded by %x: the key exchange failed: %v", input, err)
			continue
		}
		k := w.keyring.find(2, r.AuthKey.ID)
		if k == nil || k.key.Value != r.AuthKey.Value || !k.goodSalt(r.ServerSalt, w.opt.Now()) || w.stats.exchanges.Load() != 1 {
			t.Errorf("random numbers seeded by %x: the server has another auth key or salt than gotd's client", input)
		}
	}
}

// TestRSACorpus: in a key exchange, the server rejects encrypted data that does not contain
// p_q_inner_data, whether the encryption is correct or not.
func TestRSACorpus(t *testing.T) {
	needs.NoRaceDetector(t)
	x := &exchange{rsaKey: rsaKey(1), dc: 2}
	for _, input := range corpus(t, "rsa", 17) {
		input = input[:min(len(input), 144)]
		hashed, err := crypto.RSAEncryptHashed(input, &x.rsaKey.PublicKey, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		if clear, err := crypto.RSADecryptHashed(hashed, x.rsaKey); err != nil || !bytes.Equal(clear, input) {
			t.Errorf("gotd encrypted the input %x, but decrypted it to %x, error %v", input, clear, err)
		}
		padded, err := crypto.RSAPad(input, &x.rsaKey.PublicKey, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		for _, data := range [][]byte{hashed, padded, append(make([]byte, 256-len(input)), input...), input} {
			if inner, err := x.decryptInner(data); err != errKeyNotFound || inner != nil {
				t.Errorf("the server accepted the input %x as p_q_inner_data: %v, error %v", input, inner, err)
			}
		}
	}
}

// TestMessageCorpus: no message that gotd's fuzzing has found causes a panic in the server or
// creates an auth key, and each message that needs a response gets one. The test uses every tenth
// message, or all if TELEPLAY_SOAK is set.
func TestMessageCorpus(t *testing.T) {
	needs.NoRaceDetector(t)
	s, log := fuzzServer(t)
	id := int64(proto.NewMessageID(fuzzTime, proto.MessageFromClient))
	made := 0
	x := &exchange{rsaKey: s.rsa, dc: 2, rand: s.opt.Rand, now: s.opt.Now, done: func(crypto.Key, int64) { made++ }}
	var k *authKey
	for i, body := range corpus(t, "handle_message", 14_000) {
		if i%10 != 0 && !needs.LongVariant() {
			continue
		}
		_, _ = x.respond(body)
		if i%500 == 0 { // use a new auth key from time to time, because each message begins a new session of the key
			var err error
			if k, err = s.keyring.newLoggedIn(2, mainBot); err != nil {
				t.Fatal(err)
			}
			k.updateInit(tg.Layer, true)
		}
		c := s.newConn(scriptedConn{bytes.NewReader(nil)}, dcEndpoint{DC: 2})
		err := k.session(int64(i+1), s).receive(context.Background(), c, len(body), &crypto.EncryptedMessageData{
			Salt: k.salt(fuzzTime), SessionID: int64(i + 1), MessageID: id, SeqNo: 1, MessageDataLen: int32(len(body)), MessageDataWithPadding: body})
		s.wg.Wait()
		want := 2 // the server sends new_session_created, then the response
		switch kind, _ := (&bin.Buffer{Buf: body}).PeekID(); kind {
		case mt.PingDelayDisconnectRequestTypeID: // with ping_delay_disconnect a client can ask the server to close the connection at once, before any response
			want = 0
		case proto.MessageContainerTypeID, mt.MsgsStateInfoTypeID, mt.MsgsAllInfoTypeID: // the server rejects the container, or the message needs no response
			want = 1
		}
		if len(body) < 4 {
			want = 1 // the server sends only an error, because the body is too short
		}
		if n := c.queuedFrames(); err != nil || n < want {
			t.Errorf("message %x: the server sent too few frames (%d) or returned the error %v", body, n, err)
		}
		c.cleanUp()
	}
	log.none(t)
	if made != 0 {
		t.Errorf("unencrypted messages created %d auth keys, want none", made)
	}
}
