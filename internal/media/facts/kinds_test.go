package facts_test

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestReadAgreesWithFFprobe has the details of containers and codecs that the clips of the matrix do not have.
func TestReadAgreesWithFFprobe(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"text.srt":     "1\n00:00:01,000 --> 00:00:02,000\nHello\n",
		"chapters.txt": ";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/10\nSTART=0\nEND=25\ntitle=Anfang\n[CHAPTER]\nTIMEBASE=1/10\nSTART=25\nEND=60\ntitle=Schluß\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const (
		made  = "-f lavfi -i testsrc=s=96x64:r=5:d=6 -pix_fmt yuv420p -g 6 "
		sound = "-f lavfi -i sine=r=48000:d=6 "
		x264  = "-c:v libx264 -preset ultrafast -bf 2 "
		x265  = "-c:v libx265 -preset ultrafast -x265-params log-level=none:pools=none:frame-threads=1"
		vp9   = "-c:v libvpx-vp9 -deadline realtime -cpu-used 8 "
		base  = "-i DIR/base.mp4 "
		many  = base + "-i DIR/text.srt -i DIR/chapters.txt -i DIR/cover.jpg -map_chapters 2 -map 0:v -map 0:a -map 0:a -map 1 -map 1 -map 3 -c copy " +
			"-metadata:s:a:0 language=ger -metadata:s:a:1 language=jpn -disposition:a:0 0 -disposition:a:1 default -disposition:s:1 forced -disposition:v:1 attached_pic "
		sounds   = base + "-map 0:v -map 0:a -map 0:a -map 0:a -map 0:a -map 0:a -c:v copy -strict -2 "
		purposes = base + "-i DIR/text.srt -map 0:v -map 0:a -map 0:a -map 1 -c copy -disposition:a:0 comment " +
			"-disposition:a:1 visual_impaired+descriptions -disposition:s hearing_impaired+captions "
		surround = sounds + "-ac 6 -c:a:0 ac3 -c:a:1 eac3 -c:a:2 dca -c:a:3 libopus -c:a:4 flac "
	)
	ffmpeg := func(t *testing.T, name, args string) string {
		path := filepath.Join(dir, name)
		if err := os.Rename(clips.Encode(t, name, strings.Fields(strings.ReplaceAll(args, "DIR", dir))...), path); err != nil {
			t.Fatal(err)
		}
		return path
	}
	ffmpeg(t, "base.mp4", sound+made+x264+"-c:a aac -aac_coder fast")
	ffmpeg(t, "cover.jpg", base+"-frames:v 1")
	for _, c := range []struct {
		name, args string
		duration   float64
		indexed    bool
		shows      string // a part of the facts as JSON, which proves that ffmpeg has made this kind of file
	}{
		{"many tracks.mp4", many + "-c:s mov_text", 6, true, `"forced":true,"position":4}],"chapters":[{"start":0,"title":"Anfang"}`},
		{"a track of chapters.mov", many + "-c:s mov_text -movflags disable_chpl", 6, true, `{"start":2.5,"title":"Schluß"}`},
		{"many tracks.mkv", strings.Replace(many, "-map 3 ", "",
			1) + "-c:s:1 ass -metadata:s:a:1 title=Kommentar -attach DIR/cover.jpg -metadata:s:t mimetype=image/jpeg", 6, true, `"title":"Kommentar"`},
		{"purposes.mp4", purposes + "-c:s mov_text", 6, true, `"purpose":"narration"`},
		{"purposes.mkv", purposes + "-c:s srt", 6, true, `"purpose":"deaf"`},
		{"sounds first.mov", base + "-map 0:a -map 0:a -map 0:v -c copy -timecode 01:00:00:00", 6, true, `"position":2,"tag":"avc1"`},
		{"bit rates.mkv", base + "-map 0:a -map 0:v -c copy -metadata:s:a BPS-eng=60000 -metadata:s:v BPS=9000", 6, true, `"bitrate":60000}`},
		{"references.mp4", sound + made + x264 + "-refs 9 -8x8dct 1 -level 5.1 -b:v 20k -c:a aac -aac_coder fast -profile:a aac_main",
			6, true, `"profile":"High","level":51,"ref_frames":9,"bitrate":`},
		{"PCM.mov", sounds + "-c:a:0 pcm_s24le -c:a:1 pcm_f32be -c:a:2 pcm_u8 -c:a:3 pcm_mulaw -c:a:4 pcm_s8", 6, true, `"pcm_mulaw"`},
		{"PCM and Baseline.mkv", sounds + x264 + "-profile:v baseline -c:a pcm_s24le -c:a:1 pcm_f32le -c:a:2 pcm_u8 -c:a:3 pcm_s16be",
			6, true, `"Constrained Baseline"`},
		{"surround.mp4", surround, 6, true, `"codec":"dts","default":true,"channels":6`},
		{"surround.mkv", surround + "-c:a:4 truehd", 6, true, `"codec":"truehd"`},
		{"other sounds.mp4",
			sounds +
				"-c:a:0 libmp3lame -c:a:1 libmp3lame -ac:a:1 2 -c:a:2 alac -ar:a:2 96000 -c:a:3 aac -aac_coder fast -filter:a:3 aformat=channel_layouts=5.1(side) -c:a:4 libvorbis",
			6, true, `"codec":"mp3"`},
		{"QuickTime sounds.mov",
			sounds + "-c:a:0 pcm_s16be -c:a:1 pcm_s24le -ar:a:1 96000 -ac:a:1 4 -c:a:2 aac -aac_coder fast -ac:a:2 6 -c:a:3 ac3 -ac:a:3 6 -c:a:4 alac",
			6, true, `"channels":4,"sample_rate":96000`},
		{"turned.mp4", base + "-c copy -metadata:s:v rotate=90 -aspect 2", 6, true, `"rotation":270`},
		// In this file's header, ffmpeg 5 states 6.02 s and ffmpeg 9 states 6.2 s.
		{"no edit list.mp4", base + "-c copy -use_editlist 0 -avoid_negative_ts disabled", 6.1, true, `"avc1.4d400a"`},
		{"negative offsets.mp4", base + "-c copy -movflags negative_cts_offsets", 6, true, `"mp4a.40.2"`},
		{"cut between keyframes.mp4", "-ss 1.7 " + base + "-c copy", 4.3, true, ""},
		{"late.mp4", base + "-c copy -output_ts_offset 100", 6, true, `"start":99.9`},
		{"late.mkv", base + "-c copy -output_ts_offset 100", 6, true, `"start":100`},
		{"live.mkv", base + "-c copy -live 1", 6, false, ""},
		{"fragments.mp4", base + "-c copy -movflags frag_keyframe", 6.4, true, ""},
		{"only fragments.mp4", base + "-c copy -movflags frag_keyframe+empty_moov+delay_moov", 6, true, ""},
		{"fragments with sidx.mp4", base + "-an -c copy -movflags frag_keyframe+empty_moov+default_base_moof+global_sidx+skip_trailer", 6.4, true, ""},
		{"fragments without index.mp4", base + "-c copy -movflags frag_keyframe+empty_moov+skip_trailer", 6.4, false, ""},
		{"fragments between keyframes.mp4", base + "-c copy -movflags empty_moov -frag_duration 700000", 6.2, false, ""},
		{"interlaced.mp4", made + x264 + "-flags +ildct -vf setsar=16/11 -x264-params cqm=jvt", 6, true, `"interlaced":true`},
		{"4:2:2.mkv", made + x264 + "-pix_fmt yuv422p10le -bsf:v h264_metadata=transfer_characteristics=18:sample_aspect_ratio=7/5", 6, true, `"hdr":"hlg"`},
		{"HDR only in the SPS.mkv", made + "-pix_fmt yuv420p10le " + x265 + ":transfer=smpte2084:scaling-list=default:temporal-layers=1",
			6, true, `"hvc1.2.4.L30.90"`},
		{"HLG.mov", made + "-pix_fmt yuv420p10le " + x265 + ":transfer=arib-std-b67:sar=14", 6, true, `"hdr":"hlg"`},
		{"VP9.webm", made + vp9 + "-pix_fmt yuv420p10le -vf setparams=color_trc=smpte2084 -color_trc smpte2084", 6, true, `"container":"webm"`},
		{"VP9.mp4", made + vp9 + "-pix_fmt yuv444p", 6, true, `"chroma":"444"`},
		{"AV1.mp4", made + "-c:v libaom-av1 -usage realtime -cpu-used 8 -pix_fmt yuv420p10le -vf setparams=color_trc=smpte2084 -color_trc smpte2084",
			6, true, `"av01.0.00M.10"`},
		{"MPEG-2.mkv", made + "-c:v mpeg2video -flags +ildct -vf setfield=tff", 6, true, `"interlaced":true`},
		{"Video for Windows.mkv", sound + made + "-c:v msmpeg4 -c:a wmav2", 6, true, `"wmav2"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			f := compareWithFFprobe(t, ffmpeg(t, c.name, c.args))
			text, _ := json.Marshal(f)
			if math.Abs(f.Duration-c.duration) > 0.11 || f.Indexed != c.indexed || !strings.Contains(string(text), c.shows) {
				t.Errorf("the facts are %s, want a duration of %v, indexed: %v, and %s", text, c.duration, c.indexed, c.shows)
			}
		})
	}
}

func TestTheRateOfAClockIsNoFrameRate(t *testing.T) {
	f, err := facts.FromFFprobe([]byte(`{"format": {"format_name": "dv"}, "streams": [
		{"codec_type": "video", "codec_name": "dvvideo", "width": 720, "height": 576, "avg_frame_rate": "60000/1", "r_frame_rate": "25/1"}]}`))
	if err != nil || len(f.Video) != 1 || f.Video[0].FrameRate != 25 {
		t.Errorf("got %+v, %v; want 25 frames a second", f.Video, err)
	}
}

func TestClipsAgreeWithFFprobe(t *testing.T) {
	for _, clip := range clips.All() {
		if clip.Seconds = clips.Seconds; !needs.LongVariant() {
			clip.Seconds = 5
		}
		if clip.Large && !needs.LongVariant() {
			continue
		}
		t.Run(clip.File, func(t *testing.T) {
			t.Parallel()
			f := compareWithFFprobe(t, clip.Make(t))
			indexed := slices.Contains([]string{"mp4", "mkv", "webm"}, f.Container) && !strings.Contains(clip.File, "no-index")
			if (math.Abs(f.Duration-float64(clip.Seconds)) > 0.6 && !strings.Contains(clip.File, "no-index")) || f.Duration == 0 || f.Indexed != indexed {
				t.Errorf("the facts are %+v, want a duration of %d s, and indexed: %v", f, clip.Seconds, indexed)
			}
			v := f.Video[0]
			for word, has := range map[string]bool{
				"-hdr-": v.HDR == facts.HDR10, "-hlg-": v.HDR == facts.HLG, "rotated": v.Rotation != 0, "interlaced": v.Interlaced,
				"anamorphic": v.PixelAspect > 1.4, "late-start": f.Start > 500, "high10": v.BitDepth == 10, "no-sound": len(f.Audio) == 0,
			} {
				if strings.Contains(clip.File, word) && !has {
					t.Errorf("the facts %+v do not say %s", f, word)
				}
			}
		})
	}
}
