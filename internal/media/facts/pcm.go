package facts

import (
	"cmp"
	"fmt"
)

// setPCM names the kind of PCM from the track's SampleBits.
func (t *Track) setPCM(isFloat, isBigEndian bool) {
	kind, order := "s", "le"
	if isFloat {
		kind = "f"
	}
	if isBigEndian {
		order = "be"
	}
	switch t.SampleBits {
	case 8:
		t.PCM = "pcm_u8"
	case 16, 24, 32, 64:
		t.PCM = fmt.Sprintf("pcm_%s%d%s", kind, t.SampleBits, order)
	}
}

// addMP4PCM takes the type of a track's description, its fixed fields and its boxes.
func (t *Track) addMP4PCM(kind string, fixed []byte, boxes map[string][]byte) {
	switch kind {
	case "ulaw":
		t.PCM, t.SampleBits = "pcm_mulaw", 8
	case "alaw":
		t.PCM, t.SampleBits = "pcm_alaw", 8
	case "lpcm":
		t.SampleBits = int(bigEndian(fixed, 48, 4))
		flags := bigEndian(fixed, 52, 4)
		t.setPCM(flags&1 != 0, flags&2 != 0)
	case "ipcm", "fpcm":
		t.SampleBits = int(bigEndian(boxes["pcmC"], 5, 1))
		t.setPCM(kind == "fpcm", bigEndian(boxes["pcmC"], 4, 1)&1 == 0)
	default:
		t.SampleBits = cmp.Or(map[string]int{"in24": 24, "in32": 32, "fl32": 32, "fl64": 64}[kind], int(bigEndian(fixed, 18, 2)))
		t.setPCM(kind == "fl32" || kind == "fl64", kind != "sowt" && bigEndian(boxes["enda"], 0, 2) == 0)
		if t.SampleBits == 8 && kind != "raw " {
			t.PCM = "pcm_s8"
		}
	}
}
