package telegram_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestJoinPartsWithAThumbnail(t *testing.T) {
	picture := func(width int) []byte {
		var b bytes.Buffer
		jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, width, 40)), nil)
		return b.Bytes()
	}
	good := picture(teleplay.MaxUploadThumbnailSide)
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		for i, c := range []struct {
			name      string
			thumbnail []byte
			fault     jsonObject
		}{
			{"good", good, nil},
			{"too wide", picture(321), nil},
			{"too large", append(bytes.Clone(good), make([]byte, 200_000)...), nil},
			{"damaged", good[:20], nil},
			{"lost", good, jsonObject{"method": "messages.uploadMedia", "do": errorFault(400, "FILE_PART_0_MISSING")}},
			{"refused", good, jsonObject{"method": "upload.saveFilePart", "do": errorFault(400, "FILE_PART_INVALID")}},
			{"slow", good, jsonObject{"method": "upload.saveFilePart", "do": jsonObject{"delay": "1m"}}},
		} {
			u := uploadOf(int64(i+1), 1)
			if err := b.SaveParts(t.Context(), u, []byte{1}); err != nil {
				t.Fatal(err)
			}
			if u.Thumbnail = c.thumbnail; c.fault != nil {
				w.addFault(c.fault)
			}
			began := time.Now()
			if d, err := b.JoinParts(t.Context(), u); err != nil || d.Thumb != (c.name == "good") || time.Since(began) > 6*time.Second {
				t.Errorf("with a thumbnail that is %s, JoinParts returns %+v, %v after %v", c.name, d, err, time.Since(began))
			}
		}
	})
}
