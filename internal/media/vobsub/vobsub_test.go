package vobsub_test

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/vobsub"
)

const sample = `# VobSub index file, v7 (do not modify this line!)
size: 720x480
id: en, index: 0
id: DE, index: 2
timestamp: 00:00:01:000, filepos: 000000000
delay: -00:00:00:500
timestamp: 00:00:05:000, filepos: 000000800
timestamp: soon
timestamp: 01:02:03:540, filepos: 00000A000
id: fr, index: 77
timestamp: 00:00:09:000, filepos: 000001000
`

func TestIndexesAsPeopleSaveThem(t *testing.T) {
	const want = "size: 720x480\nid: --, index: 2\ntimestamp: 00:00:04:500, filepos: 000000800\ntimestamp: 01:02:03:040, filepos: 00000a000\n"
	utf16 := "\xff\xfe" + strings.Join(strings.Split(sample, ""), "\x00") + "\x00"
	for _, text := range []string{sample, "\ufeff" + strings.ReplaceAll(sample, "\n", "\r\n"), utf16, sample + "# Fran\xe7ais"} {
		x, err := vobsub.Read(strings.NewReader(text))
		if err != nil || len(x.Tracks) != 1 || x.Tracks[0].Language != "de" || !bytes.HasSuffix(x.From(0, 60), []byte(want)) {
			t.Errorf("%.20q: got %+v, %v", text, x, err)
		}
	}
}

// checkRewritten checks that each index for ffmpeg reads as itself.
func checkRewritten(t *testing.T, data []byte) {
	x, _ := vobsub.Read(bytes.NewReader(data))
	for n := range x.Tracks {
		written := x.From(n, -1)
		if again, _ := vobsub.Read(bytes.NewReader(written)); len(again.Tracks) != 1 || !bytes.Equal(again.From(0, -1), written) {
			t.Fatalf("%q gives %q, which reads as %+v", data, written, again)
		}
	}
}

func TestDamagedIndexes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		data := []byte(sample)
		for range 5 {
			data[random.IntN(len(data))] = sample[random.IntN(len(data))]
		}
		checkRewritten(t, data)
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(sample))
	f.Fuzz(checkRewritten)
}
