package clips

import "cmp"

// Rare returns kinds of film that clips.json lacks, for long tests.
func Rare() (all []Clip) {
	for _, c := range rareKinds {
		c.Size, c.Rate, c.Seconds = cmp.Or(c.Size, "80x48"), cmp.Or(c.Rate, "25"), cmp.Or(c.Seconds, 10)
		all = append(all, c)
	}
	return all
}

const (
	x264 = "-c:v libx264 -preset ultrafast -bf 2 -g 50 "
	aac  = "-c:a aac -aac_coder fast "
)

var rareKinds = []Clip{
	{File: "h264-422-10-bits.mp4", Args: x264 + aac + "-pix_fmt yuv422p10le"},
	{File: "h264-444-odd-size.mkv", Size: "81x49", Args: x264 + aac + "-vf format=yuv444p"},
	{File: "h264-rgb.mkv", Args: x264 + aac + "-c:v libx264rgb"},
	{File: "h264-anamorphic.mkv", Args: x264 + aac + "-aspect 2.35"},
	{File: "h264-upside-down.mp4", Args: x264 + aac + "-vf hflip,vflip", Remux: "-metadata:s:v rotate=180"},
	{File: "h264-open-gop.mkv", Args: x264 + aac + "-x264-params open-gop=1"},
	{File: "h264-intra-refresh.ts", Args: x264 + aac + "-bf 0 -intra-refresh 1"},
	{File: "h264-only-keyframes.mov", Args: x264 + "-g 1 -c:a pcm_s24be"},
	{File: "h264-120-fps.mp4", Rate: "120", Args: x264 + aac},
	{File: "h264-1-fps.mp4", Rate: "1", Seconds: 20, Args: x264 + aac + "-g 5"},
	{File: "h264-1-fps.ts", Rate: "1", Seconds: 20, Args: x264 + aac + "-g 5"},
	{File: "h264-one-second.mp4", Seconds: 1, Args: x264 + aac},
	{File: "h264-no-sound.mkv", Args: x264 + "-an"},
	{File: "h264-no-sound.ts", Args: x264 + "-an"},
	{File: "h264-aac-7.1.mp4", Args: x264 + aac + "-ac 8"},
	{File: "h264-aac-8-khz.mp4", Args: x264 + aac + "-ar 8000"},
	{File: "h264-flac-7.1-96-khz.mkv", Args: x264 + "-c:a flac -ac 8 -ar 96000"},
	{File: "h264-opus-5.1.mkv", Args: x264 + "-c:a libopus -compression_level 0 -ac 6"},
	{File: "h264-mp3-12-khz.mkv", Args: x264 + "-c:a libmp3lame -ar 12000"},
	{File: "h264-alac.mov", Args: x264 + "-c:a alac"},
	{File: "h264-mp3.avi", Args: x264 + "-bf 0 -c:a libmp3lame"}, // with B-frames, AVI itself shows the picture two frames late
	{File: "h264-aac.flv", Args: x264 + aac},
	{File: "h264-latm.ts", Args: x264 + aac + "-ac 6 -mpegts_flags latm"},
	{File: "h264-pcm.m2ts", Args: x264 + "-c:a pcm_bluray -ac 2"},
	{File: "hevc-eac3.ts", Args: "-c:v libx265 -preset ultrafast -x265-params log-level=none:keyint=50 -c:a eac3 -ac 6"},
	{File: "vp8-vorbis.webm", Args: "-c:v libvpx -deadline realtime -g 50 -c:a libvorbis"},
	{File: "vp9-odd-size.webm", Size: "81x49", Args: "-c:v libvpx-vp9 -deadline realtime -g 50 -c:a libopus -compression_level 0"},
	{File: "prores.mov", Args: "-c:v prores -c:a pcm_s24le -ac 4 -timecode 01:00:00:00"},
	{File: "mjpeg-ulaw.mov", Rate: "15", Args: "-c:v mjpeg -q:v 3 -pix_fmt yuvj420p -c:a pcm_mulaw -ar 8000"},
	{File: "svq1-ima4.mov", Rate: "12", Args: "-c:v svq1 -q:v 3 -c:a adpcm_ima_qt -ar 22050"},
	{File: "animation-rgb.mov", Args: "-c:v qtrle -c:a pcm_s16be"},
	{File: "ffv1.mkv", Args: "-c:v ffv1 -c:a pcm_s16le -ac 3"},
	{File: "mpeg4-vorbis.mkv", Args: "-c:v mpeg4 -bf 2 -g 100 -q:v 3 -c:a libvorbis"},
	{File: "mpeg4-ac3.avi", Rate: "24000/1001", Args: "-c:v mpeg4 -bf 2 -g 250 -q:v 3 -c:a ac3 -ac 6"},
	{File: "msmpeg4-adpcm.avi", Args: "-c:v msmpeg4 -q:v 3 -c:a adpcm_ms -ar 22050"},
	{File: "msvideo1.avi", Rate: "15", Args: "-c:v msvideo1 -c:a pcm_u8 -ar 8000"},
	{File: "wmv1.asf", Rate: "15", Args: "-c:v wmv1 -q:v 3 -c:a wmav1 -ar 22050"},
	{File: "rv10.rm", Rate: "15", Args: "-c:v rv10 -q:v 3 -c:a ac3"},
	{File: "flv1-nellymoser.flv", Rate: "10", Args: "-c:v flv1 -q:v 3 -c:a nellymoser -ar 22050"},
	{File: "theora-opus.ogv", Args: "-c:v libtheora -q:v 7 -c:a libopus -compression_level 0"},
	{File: "mpeg2-lpcm.vob", Rate: "30000/1001", Args: "-c:v mpeg2video -bf 2 -q:v 3 -c:a pcm_dvd -ac 2"},
	{File: "mpeg2.mxf", Args: "-c:v mpeg2video -bf 2 -q:v 3 -pix_fmt yuv422p -c:a pcm_s24le"},
	{File: "mpeg2.wtv", Args: "-c:v mpeg2video -bf 2 -q:v 3 -c:a ac3"},
	{File: "mpeg2-clock-wrap.ts", Args: "-c:v mpeg2video -bf 2 -q:v 3 -c:a mp2 -output_ts_offset 95439"},
}
