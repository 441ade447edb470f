package telegram_test

import (
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestUploadOnASlowLine(t *testing.T) {
	needs.RaceDetector(t)
	for _, rate := range []int64{slowLine, slowLine / 4} {
		onUplink(t, rate, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
			const size = 3 * uploadPart
			var sending sync.WaitGroup
			defer sending.Wait()
			sending.Go(func() {
				if took := sendFiles(t, b, 1, size); took > lineTime(size, 0.9*float64(rate)) {
					t.Errorf("the upload took %v at %d bytes/s", took, rate)
				}
				if n := w.uploadCounts().Received; n > size*11/10 {
					t.Errorf("%d bytes were sent for a file of %d", n, size)
				}
			})
			for part := range 3 { // parts that shared the line would arrive together at the end
				time.Sleep(lineTime(uploadPart, float64(rate)) / 2)
				began := time.Now()
				if _, err := b.WriteText(t.Context(), 0, "hello"); err != nil ||
					time.Since(began) > time.Second || len(w.calls("upload.saveFilePart")) != part {
					t.Errorf("during part %d a message took %v (error %v), and %d parts have arrived",
						part, time.Since(began), err, len(w.calls("upload.saveFilePart")))
				}
				time.Sleep(lineTime(uploadPart, float64(rate)) / 2)
			}
		})
	}
}

// gotd asks for new salts each 20 minutes. That request waits behind a part, which must not end the connection.
func TestUploadOnASlowLineOutlastsTheRequestForSalts(t *testing.T) {
	const rate, size = slowLine / 8, 5 * uploadPart // from minute 57 to minute 63
	onUplink(t, rate, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		began := time.Now()
		sendFiles(t, b, 1, uploadPart)
		for time.Since(began) < 57*time.Minute { // small files keep the connection open
			time.Sleep(45 * time.Second)
			sendFiles(t, b, 1, 1<<10)
		}
		before := w.uploadCounts().Received
		sendFiles(t, b, 1, size)
		if n := len(w.callsSince("help.getConfig", 0, began)); n != 1 { // the first call on each connection
			t.Errorf("the uploads have opened %d connections, want one for the whole hour", n)
		}
		if n := w.uploadCounts().Received - before; n > size+uploadPart {
			t.Errorf("%d bytes were sent for a file of %d", n, size)
		}
	})
}

func TestUploadWhenTheLineSlowsDown(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		sendFiles(t, b, 1, 4*uploadPart)
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"uplink": slowLine}}, nil)
		sendFiles(t, b, 1, 8*uploadPart)
		if c := w.uploadCounts(); c.Uploaded != 12*uploadPart || c.MaxConnections != 5 {
			t.Errorf("Telegram has counted %+v, want each part once", c)
		}
	})
}
