package wire

import (
	"bytes"
	"crypto/aes"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/ige"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"
)

var _ mtproto.Cipher = Cipher{}

// seededReader returns a reader of random bytes, which are the same for the same seed.
func seededReader(seed uint64) io.Reader {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	return rand.NewChaCha8(key)
}

func testKey(t testing.TB) crypto.AuthKey {
	t.Helper()
	var key crypto.Key
	if _, err := io.ReadFull(seededReader(1), key[:]); err != nil {
		t.Fatal(err)
	}
	return key.WithID()
}

// plainMessage returns an unencrypted MTProto message with a body of n bytes. The fields of its
// header have different values.
func plainMessage(n int) crypto.EncryptedMessageData {
	body := make([]byte, n)
	for i := range body {
		body[i] = byte(i * 7)
	}
	return crypto.EncryptedMessageData{Salt: 1, SessionID: 2, MessageID: 3, SeqNo: 4,
		MessageDataLen: int32(n), MessageDataWithPadding: body}
}

type zeros struct{}

func (zeros) Read(b []byte) (int, error) { clear(b); return len(b), nil }

// TestEncryptSameAsGotd: with the same random bytes, Cipher and gotd encrypt a message to the
// same frame.
func TestEncryptSameAsGotd(t *testing.T) {
	key := testKey(t)
	for n := range uint64(200) {
		var got, want bin.Buffer
		if err := crypto.NewClientCipher(seededReader(n)).Encrypt(key, plainMessage(int(n)*4), &want); err != nil {
			t.Fatal(err)
		}
		data := plainMessage(int(n) * 4)
		if n%2 == 0 { // pass every second message in the form that gotd's connections use
			data = crypto.EncryptedMessageData{Salt: 1, SessionID: 2, MessageID: 3, SeqNo: 4, Message: raw(data.MessageDataWithPadding)}
		}
		if err := (Cipher{seededReader(n)}).Encrypt(key, data, &got); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(got.Buf, want.Buf) {
			t.Fatalf("Cipher encrypted a message to a frame of %d bytes that differs from gotd's frame of %d bytes", len(got.Buf), len(want.Buf))
		}
	}
}

type raw []byte

func (r raw) Encode(b *bin.Buffer) error { b.Put(r); return nil }

func TestDecryptSameAsGotd(t *testing.T) {
	key := testKey(t)
	server := crypto.NewServerCipher(seededReader(2))
	for _, n := range []int{0, 4, 16, 64, 1000, 16 << 10, 512<<10 + 20} {
		var b bin.Buffer
		if err := server.Encrypt(key, plainMessage(n), &b); err != nil {
			t.Fatal(err)
		}
		want, err := crypto.NewClientCipher(nil).DecryptFromBuffer(key, &bin.Buffer{Buf: bytes.Clone(b.Buf)})
		if err != nil {
			t.Fatal(err)
		}
		memory := b.Buf
		got, err := Cipher{}.DecryptFromBuffer(key, &b)
		if err != nil {
			t.Fatalf("Cipher could not decrypt a valid message of %d bytes: %v", n, err)
		}
		if d := cmp.Diff(want, got, cmp.Comparer(bytes.Equal)); d != "" {
			t.Errorf("Cipher and gotd decrypt a message of %d bytes differently (− gotd, + Cipher):\n%s", n, d)
		}
		if &got.MessageDataWithPadding[0] != &memory[frameHeader+32] {
			t.Errorf("Cipher did not decrypt a message of %d bytes in the memory of the frame", n)
		}
	}
}

// sealFrame encrypts a plaintext to an MTProto frame, as a server does. The plaintext may be
// invalid, but must have whole blocks of 16 bytes.
func sealFrame(key crypto.AuthKey, clear []byte) []byte {
	msgKey := crypto.MessageKey(key.Value, clear, crypto.Server)
	aesKey, iv := crypto.Keys(key.Value, msgKey, crypto.Server)
	block, err := aes.NewCipher(aesKey[:])
	if err != nil {
		panic(err)
	}
	frame := append(append(bytes.Clone(key.ID[:]), msgKey[:]...), clear...)
	ige.EncryptBlocks(block, iv[:], frame[frameHeader:], clear)
	return frame
}

// plainFrame returns the plaintext of an MTProto frame: a header of 32 bytes, and then rest bytes
// for the message and its padding. length is what the header says about the length of the message.
func plainFrame(length int32, rest int) []byte {
	clear := make([]byte, 32+rest)
	binary.LittleEndian.PutUint32(clear[28:], uint32(length))
	return clear
}

func TestDecryptErrors(t *testing.T) {
	key := testKey(t)
	good := sealFrame(key, plainFrame(4, 32))
	change := func(at int) []byte { b := bytes.Clone(good); b[at] ^= 1; return b }
	for name, c := range map[string]struct {
		frame  []byte
		forged bool
	}{
		"nothing":               {nil, true},
		"half a head":           {good[:frameHeader-1], true},
		"a new auth key":        {change(0), true},
		"half a block":          {good[:len(good)-8], true},
		"a block less":          {good[:len(good)-16], true},
		"changed msg_key":       {change(8), true},
		"changed first byte":    {change(frameHeader), true},
		"changed last byte":     {change(len(good) - 1), true},
		"no message":            {sealFrame(key, nil), false},
		"half a message head":   {sealFrame(key, make([]byte, 16)), false},
		"negative length":       {sealFrame(key, plainFrame(-4, 32)), false},
		"least length":          {sealFrame(key, plainFrame(-1<<31, 32)), false},
		"length beyond the end": {sealFrame(key, plainFrame(36, 32)), false},
		"length not by four":    {sealFrame(key, plainFrame(5, 32)), false},
		"padding of 8":          {sealFrame(key, plainFrame(24, 32)), false},
		"padding of 1028":       {sealFrame(key, plainFrame(12, 1040)), false},
	} {
		m, err := Cipher{}.DecryptFromBuffer(key, &bin.Buffer{Buf: bytes.Clone(c.frame)})
		if err == nil || m != nil || errors.Is(err, errForged) != c.forged {
			t.Errorf("invalid frame %q: Cipher returned the message %v and error %v, want no message, and errForged only for a frame that is not authentic",
				name, m, err)
		}
	}
	for name, clear := range map[string][]byte{"padding of 12": plainFrame(4, 16), "padding of 1024": plainFrame(16, 1040)} {
		if _, err := (Cipher{}).DecryptFromBuffer(key, &bin.Buffer{Buf: sealFrame(key, clear)}); err != nil {
			t.Errorf("Cipher rejected a valid frame with a %s bytes: %v", name, err)
		}
	}
}

func TestEncryptNeedsRandomness(t *testing.T) {
	for n := range 2 { // with 0 random bytes, the length of the padding cannot be chosen; with 1, the padding itself cannot be made
		err := Cipher{io.LimitReader(zeros{}, int64(n))}.Encrypt(testKey(t), plainMessage(4), &bin.Buffer{})
		if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("with only %d random bytes, Cipher.Encrypt returned error %v, want io.EOF or io.ErrUnexpectedEOF", n, err)
		}
	}
}

// FuzzDecrypt decrypts random frames, and frames with a random plaintext that was encrypted with
// the right key. Cipher must reject all frames that gotd rejects, and may also reject those
// with less than 12 bytes of padding. From all other frames it must return the same message as
// gotd.
func FuzzDecrypt(f *testing.F) {
	key := testKey(f)
	f.Add(plainFrame(4, 32), true)
	f.Add(plainFrame(-4, 48), true)
	f.Add(plainFrame(2000, 2032), true)
	f.Add(sealFrame(key, plainFrame(4, 32)), false)
	f.Fuzz(func(t *testing.T, b []byte, seal bool) {
		if seal {
			b = sealFrame(key, b[:len(b)/16*16])
		}
		want, refused := crypto.NewClientCipher(nil).DecryptFromBuffer(key, &bin.Buffer{Buf: bytes.Clone(b)})
		got, err := Cipher{}.DecryptFromBuffer(key, &bin.Buffer{Buf: bytes.Clone(b)})
		if err != nil {
			if refused == nil && len(want.MessageDataWithPadding)-int(want.MessageDataLen) >= minPadding {
				t.Fatalf("Cipher rejected a valid frame: %v", err)
			}
			return
		}
		if refused != nil {
			t.Fatalf("Cipher accepted a frame that gotd rejects with: %v", refused)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Fatalf("Cipher and gotd return different messages from the same frame (− gotd, + Cipher):\n%s", d)
		}
	})
}

func BenchmarkDecrypt(b *testing.B) {
	key := testKey(b)
	var sealed bin.Buffer
	if err := crypto.NewServerCipher(seededReader(2)).Encrypt(key, plainMessage(512<<10), &sealed); err != nil {
		b.Fatal(err)
	}
	for _, c := range []struct {
		name   string
		cipher mtproto.Cipher
	}{{"own", Cipher{}}, {"gotd", crypto.NewClientCipher(nil)}} {
		b.Run(c.name, func(b *testing.B) {
			frame := make([]byte, sealed.Len())
			b.SetBytes(int64(len(frame)))
			b.ReportAllocs()
			for b.Loop() {
				copy(frame, sealed.Buf)
				if _, err := c.cipher.DecryptFromBuffer(key, &bin.Buffer{Buf: frame}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
