package wire

import (
	"bytes"
	"encoding/binary"
	"runtime"
	"runtime/debug"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/proto"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestDownloadAllocatesOneCopy: without a Bypass, a downloaded part needs
// new memory only for gotd's copy of the response.
func TestDownloadAllocatesOneCopy(t *testing.T) {
	needs.NoRaceDetector(t)
	const size, parts = 512 << 10, 64
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // no garbage collections, because they would empty the frame pool
	key, memory := testKey(t), new(FramePool)
	var answer, sealed bin.Buffer
	if err := answer.Encode(&proto.Result{RequestMessageID: 9, Result: fileResponse(t, size)}); err != nil {
		t.Fatal(err)
	}
	if err := crypto.NewServerCipher(seededReader(1)).Encrypt(key, crypto.EncryptedMessageData{
		MessageDataLen: int32(answer.Len()), MessageDataWithPadding: answer.Buf}, &sealed); err != nil {
		t.Fatal(err)
	}
	stream := binary.LittleEndian.AppendUint32(nil, uint32(sealed.Len()))
	stream = append(stream, sealed.Buf...)
	p := &PartDecoder{size, func([]byte) {}, memory}
	one := func() {
		var b bin.Buffer
		var r proto.Result
		if err := (frameCodec{large: new(LargeFrames), frames: memory}).Read(bytes.NewReader(stream), &b); err != nil {
			t.Fatal(err)
		}
		m, err := Cipher{}.DecryptFromBuffer(key, &b)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Decode(&bin.Buffer{Buf: m.Data()}); err != nil {
			t.Fatal(err)
		}
		if err := p.Decode(&bin.Buffer{Buf: r.Result}); err != nil {
			t.Fatal(err)
		}
	}
	one()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range parts {
		one()
	}
	runtime.ReadMemStats(&after)
	// Allow a tenth more: a goroutine that moves to another processor may not find the memory that
	// it has put into a sync.Pool.
	if per := float64(after.TotalAlloc-before.TotalAlloc) / (parts * size); per > 1.1 {
		t.Errorf("a download allocated %.2f bytes of memory for each received byte, want about 1", per)
	}
}
