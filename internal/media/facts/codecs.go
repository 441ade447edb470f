package facts

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

// maxHeader is how many bytes are read of a codec's configuration, or of its first frame.
const maxHeader = 4 << 10

// codecNames has our name of each codec, by the beginning of its name in Matroska, in MP4 or, in upper
// case, in Video for Windows. The first match counts.
var codecNames = []struct{ name, prefixes string }{
	{"h264", "V_MPEG4/ISO/AVC avc dva1 dvav H264 X264 AVC1"},
	{"hevc", "V_MPEGH/ISO/HEVC hvc1 hev1 dvh1 dvhe HEVC"},
	{"av1", "V_AV1 av01 dav1"},
	{"vp9", "V_VP9 vp09"},
	{"vp8", "V_VP8 vp08"},
	{"mpeg4", "V_MPEG4/ISO/ mp4v XVID DIVX DX50 FMP4 MP4V"},
	{"msmpeg4v3", "V_MPEG4/MS/V3 DIV3 MP43"},
	{"mpeg2", "V_MPEG2 m2v1 hdv xdv xd5 MPG2"},
	{"mpeg1", "V_MPEG1 m1v"},
	{"vc1", "vc-1 WVC1"},
	{"wmv3", "WMV3"},
	{"h263", "s263 h263 H263"},
	{"mjpeg", "V_MJPEG jpeg mjpa MJPG"},
	{"prores", "V_PRORES apc ap4"},
	{"dvvideo", "dvc dv5 DVSD"},
	{"theora", "V_THEORA"},

	{"aac", "A_AAC mp4a"},
	{"mp3", "A_MPEG/L3 .mp3"},
	{"mp2", "A_MPEG/L2 .mp2"},
	{"ac3", "A_AC3 ac-3"},
	{"eac3", "A_EAC3 ec-3"},
	{"dts", "A_DTS dts"},
	{"truehd", "A_TRUEHD mlpa"},
	{"opus", "A_OPUS Opus"},
	{"vorbis", "A_VORBIS"},
	{"flac", "A_FLAC fLaC"},
	{"alac", "A_ALAC alac"},
	{"pcm", "A_PCM lpcm ipcm fpcm sowt twos in24 in32 fl32 fl64 raw ulaw alaw"},
	{"amr_nb", "samr"},
	{"amr_wb", "sawb"},

	{"srt", "S_TEXT/UTF8 S_TEXT/ASCII"},
	{"ass", "S_TEXT/ASS S_TEXT/SSA S_ASS S_SSA"},
	{"webvtt", "S_TEXT/WEBVTT D_WEBVTT"},
	{"mov_text", "tx3g text"},
	{"pgs", "S_HDMV/PGS"},
	{"vobsub", "S_VOBSUB mp4s"},
	{"dvbsub", "S_DVBSUB"},
	{"eia_608", "c608"},
}

// codecName returns our name of a codec, or else the film's own.
func codecName(own string) string {
	for _, c := range codecNames {
		for prefix := range strings.FieldsSeq(c.prefixes) {
			if strings.HasPrefix(own, prefix) {
				return c.name
			}
		}
	}
	return own
}

// addPictureHeader adds what the configuration of the track's codec says, or else its first frame.
func (t *Track) addPictureHeader(config []byte, firstFrame func() []byte) {
	r := &container.BitReader{Data: config}
	switch t.Codec {
	case "h264":
		t.addH264(config, firstFrame)
	case "hevc":
		t.addHEVC(config, firstFrame)
	case "av1":
		t.addAV1(config)
	case "vp9":
		t.addVP9(firstFrame())
	case "mpeg2":
		t.BitDepth, t.Chroma = 8, "420"
		_, extension, found := bytes.Cut(slices.Concat(config, firstFrame()), []byte("\x00\x00\x01\xb5"))
		r.Data = extension
		if found && r.Bits(4) == 1 { // the sequence extension
			t.setProfile(r.Bits(4) & 7)
			t.Level = r.Bits(4)
			t.Interlaced, t.Chroma = !r.Flag(), chromas[r.Bits(2)]
		}
	case "vp8", "mpeg4", "mpeg1", "vc1", "wmv3", "h263", "msmpeg4v3":
		t.BitDepth, t.Chroma = 8, "420"
	}
}

// chromas has the values of Track.Chroma, by the number that MPEG's codecs have for them.
var chromas = [4]string{"400", "420", "422", "444"}

// addTransfer adds the transfer characteristics, as ITU-T H.273 numbers them.
func (t *Track) addTransfer(n int) {
	t.HDR = cmp.Or(map[int]string{16: HDR10, 18: HLG}[n], t.HDR)
}

// addDolbyVision adds what the base layer of a Dolby Vision track is compatible with. Older films say 0
// for all profiles.
func (t *Track) addDolbyVision(profile, compatibility int) {
	if profile == 0 {
		return
	}
	t.DolbyProfile, t.DolbyBase = profile, compatibility
	if profile == 5 || (profile == 10 && compatibility == 0) {
		t.HDR = DolbyVision
	} else {
		t.HDR = cmp.Or(t.HDR, map[int]string{1: HDR10, 4: HLG, 6: HDR10}[compatibility])
	}
}

// addDolbyVisionRecord adds the content of a box dvcC or dvvC, which Matroska also uses.
func (t *Track) addDolbyVisionRecord(b []byte) {
	t.addDolbyVision(int(bigEndian(b, 2, 1)>>1), int(bigEndian(b, 4, 1)>>4))
}

// addAV1 reads the content of a box av1C, and the colours in the sequence header at its end.
func (t *Track) addAV1(config []byte) {
	if len(config) < 4 {
		return
	}
	r := &container.BitReader{Data: config, At: 8}
	profile, level, tier := r.Bits(3), r.Bits(5), "MH"[r.Bits(1)]
	t.BitDepth = [4]int{8, 8, 10, 12}[r.Bits(2)]
	t.Chroma = [8]string{"444", "440", "422", "420", "400", "400", "400", "400"}[r.Bits(3)]
	t.CodecString = fmt.Sprintf("av01.%d.%02d%c.%02d", profile, level, tier, t.BitDepth)
	t.setProfile(profile)
	t.Level = level

	r.At = 32
	if r.Bits(8) != 0x0a || r.Bits(8) > 127 || r.Bits(5)&3 != 0 || r.Flag() {
		return // no sequence header, or a rare one: with timing, or of a still picture
	}
	hasDelays := r.Flag()
	for range r.Bits(5) + 1 { // the operating points
		r.Skip(12)
		if r.Bits(5) > 7 {
			r.Skip(1)
		}
		if hasDelays {
			r.SkipIf(4)
		}
	}
	r.Skip(r.Bits(4) + r.Bits(4) + 2) // the largest width and height
	r.SkipIf(7)                       // the ids of frames
	r.Skip(7)
	hasOrderHints := r.Flag()
	if hasOrderHints {
		r.Skip(2)
	}
	if r.Either() && !r.Flag() { // tools for screens
		r.Skip(1)
	}
	if hasOrderHints {
		r.Skip(3)
	}
	r.Skip(3)
	if r.Flag() && profile == 2 { // the bit depth
		r.Skip(1)
	}
	if profile != 1 {
		r.Skip(1)
	}
	if r.Flag() {
		t.addTransfer(r.Bits(16) & 0xff)
	}
}

// addVP9 reads the header of a keyframe.
func (t *Track) addVP9(frame []byte) {
	r := &container.BitReader{Data: frame, At: 2}
	profile := r.Bits(1) | r.Bits(1)<<1
	r.Skip(4 + profile/3)
	if r.Bits(24) != 0x498342 {
		return
	}
	t.BitDepth, t.Chroma = 8, "420"
	t.setProfile(profile)
	if profile >= 2 {
		t.BitDepth = 10 + 2*r.Bits(1)
	}
	if isRGB := r.Bits(3) == 7; isRGB {
		t.Chroma = "444"
	} else if profile%2 == 1 {
		t.Chroma = [4]string{"444", "440", "422", "420"}[r.Bits(3)&3]
	}
}
