package apps_test

import (
	"encoding/json"
	"strings"
)

// These are the profiles that five players send with their default settings, as learned from their sources, without
// the entries for songs. Where an app asks its hardware, the comment names the device that is assumed.

// tizenDevice is Jellyfin's web app 10.11 on Tizen 8 with a Full HD screen.
func tizenDevice() deviceProfile {
	const (
		pictures = "h264,hevc,mpeg2video,vc1,msmpeg4v2,vp9,av1"
		sounds   = "aac,mp3,ac3,eac3,mp2,pcm_s16le,pcm_s24le,aac_latm,opus,vorbis"
		ranges   = "VideoRangeType in SDR|HDR10|HDR10Plus|HLG"
		dolby    = "|DOVIWithHDR10|DOVIWithHDR10Plus|DOVIWithEL|DOVIWithELHDR10Plus|DOVIInvalid"
	)
	p := deviceProfile{MaxStreamingBitrate: 120e6}
	p.plays("webm", "vp8,vp9,av1", "vorbis,opus")
	p.plays("mp4,m4v mkv", pictures, sounds)
	p.plays("m2ts", "h264,vc1,mpeg2video", sounds)
	p.plays("ts,mpegts", "h264,hevc,vc1,mpeg2video", sounds)
	p.plays("wmv asf", "", "")
	p.plays("avi", "h264,hevc", sounds)
	p.plays("mpg mpeg flv 3gp mts trp vob vro", "", sounds)
	p.plays("mov", "h264", sounds)
	p.streams("ts", "h264,hevc", "aac,mp3,ac3,eac3,mp2,opus", "6", "")
	p.limits("VideoAudio", "", "IsSecondaryAudio = false")
	p.limits("Video", "h264", squarePixels+usualH264+"; VideoRangeType in SDR; VideoLevel <= 52")
	p.limits("Video", "hevc", squarePixels+"VideoProfile in main|main 10; VideoLevel <= 153; "+ranges+dolby+"|DOVIWithSDR|DOVIWithHLG")
	p.limits("Video", "vp9", ranges)
	p.limits("Video", "av1", squarePixels+"VideoProfile in main; VideoLevel <= 15; "+ranges+dolby)
	p.limits("Video", "", "VideoBitrate <= 20000000!")
	p.shows("External", "vtt ass ssa")
	return p
}

// rokuDevice is the app 3.2 on a stick with HEVC and without a decoder for Dolby's sound, at a Full HD television with two
// speakers. The app names AC3 for converted films even then, and never AAC.
func rokuDevice() deviceProfile {
	const pictures, size = "h264,mpeg4 avc,hevc,h265", "Height <= 1080!; Width <= 1920!"
	p := deviceProfile{Name: "Official Roku Client", MaxStreamingBitrate: 120e6}
	p.plays("mp4,mov,m4v", pictures+",mpeg4", "mp3,pcm,lpcm,flac,alac,aac")
	p.plays("mkv,webm", pictures+",vp9,mpeg4", "mp3,pcm,lpcm,flac,alac,aac,opus,vorbis")
	p.plays("ts", pictures+",mpeg4", "mp3,aac")
	p.streams("ts", pictures, "AC3,mp3", "2", size)
	p.streams("mp4", pictures, "AC3,mp3,flac,alac", "2", size)
	p.limits("VideoAudio", "aac", "AudioChannels <= 2!; AudioProfile != Main!")
	p.limits("VideoAudio", "mp3 opus pcm lpcm flac alac vorbis", "AudioChannels <= 2!")
	p.limits("Video", "h264 hevc vp9", squarePixels+noHDR)
	p.limits("Video", "h264", usualH264+"; VideoBitDepth <= 8; VideoLevel <= 42; VideoBitrate <= 10000000!")
	p.limits("Video", "hevc", "VideoProfile in main|main 10; VideoLevel <= 153; VideoBitrate <= 40000000!")
	p.limits("Video", "vp9", "VideoProfile in profile 0|profile 2; VideoLevel <= 153; VideoBitrate <= 40000000!")
	p.shows("External", "vtt srt ttml sub")
	return p
}

// swiftfinDevice is Swiftfin's default player, VLC, on an Apple TV 4K. That has HEVC and HDR, and no AV1.
func swiftfinDevice() deviceProfile {
	const pictures, sounds = "h263,h264,hevc,mjpeg,mpeg1video,mpeg2video,mpeg4,vp9", "aac,ac3,alac,dts,eac3,flac,mp1,mp2,mp3,opus,vorbis"
	p := deviceProfile{MaxStreamingBitrate: 360e6}
	p.plays("", pictures+",dirac,dv,ffv1,flv1,h261,msmpeg4v1,msmpeg4v2,msmpeg4v3,prores,theora,vc1,vp8,wmv1,wmv2,wmv3",
		sounds+",amr_nb,amr_wb,nellymoser,speex,wavpack,wmalossless,wmapro,wmav1,wmav2,"+
			"pcm_alaw,pcm_bluray,pcm_dvd,pcm_mulaw,pcm_s16be,pcm_s16le,pcm_s24be,pcm_s24le,pcm_u8")
	p.streams("mp4", pictures, sounds, "8", "")
	p.streams("mp4", "vc1", sounds, "8", "")
	p.limits("Video", "h264", squarePixels+usualH264+"; VideoLevel <= 80; "+noHDR+"!")
	p.limits("Video", "hevc", "VideoProfile in main|main 10")
	p.limits("Video", "hevc av1 vp9", squarePixels+"IsInterlaced != true; "+appleHDR+"!")
	p.shows("Embed", "ass ssa subrip mov_text text ttml vtt dvbsub dvdsub pgssub xsub")
	p.shows("External", "subrip ass ssa text ttml")
	p.shows("Encode", "dvbsub dvdsub pgssub vtt xsub")
	return p
}

// appleDevice is Apple's player in Swiftfin, on the same box.
func appleDevice() deviceProfile {
	p := deviceProfile{MaxStreamingBitrate: 360e6}
	p.plays("mp4,m4v", "h264,mpeg4,hevc", "aac,ac3,alac,eac3,flac")
	p.plays("mov", "h264,mjpeg,mpeg4,hevc", "aac,ac3,alac,eac3,mp3,pcm_s16be,pcm_s16le,pcm_s24be,pcm_s24le")
	p.plays("mpegts", "h264,hevc", "aac,ac3,eac3,mp3")
	p.plays("3g2,3gp", "h264,mpeg4", "aac,amr_nb")
	p.plays("avi", "mjpeg", "pcm_mulaw,pcm_s16le")
	p.streams("mp4", "hevc,h264,mpeg4", "aac,ac3,alac,eac3,flac", "8", "")
	p.TranscodingProfiles[0].EnableSubtitlesInManifest = true
	p.limits("Video", "h264 hevc av1", squarePixels+"IsInterlaced != true")
	p.limits("Video", "h264", usualH264+"; VideoLevel <= 80; "+noHDR)
	p.limits("Video", "hevc", "VideoProfile in main|main 10; VideoLevel <= 175; VideoCodecTag in hvc1|dvh1!; VideoFramerate <= 60!")
	p.limits("Video", "hevc av1", appleHDR+"|DOVI")
	p.shows("Embed", "cc_dec ttml")
	p.shows("Encode", "dvbsub dvdsub pgssub xsub")
	p.shows("Hls", "vtt")
	return p
}

// androidDevice is Android TV 0.19 on a box with HEVC, and without AV1, VC-1, HDR10 and Dolby Vision.
func androidDevice() deviceProfile {
	const (
		sounds = "aac,aac_latm,ac3,alac,dca,dts,eac3,flac,mlp,mp2,mp3,opus,pcm_alaw,pcm_mulaw,pcm_s16le,pcm_s20le,pcm_s24le,truehd,vorbis"
		ranges = "DOVIInvalid|DOVIWithEL|DOVIWithELHDR10Plus|DOVI|DOVIWithHDR10|DOVIWithHDR10Plus|HDR10Plus|HDR10"
	)
	p := deviceProfile{Name: "AndroidTV-Default", MaxStreamingBitrate: 100e6}
	p.plays("asf,hls,m4v,mkv,mov,mp4,ogm,ogv,ts,vob,webm,wmv,xvid", "av1,h264,hevc,mpeg,mpeg2video,vc1,vp8,vp9", sounds)
	p.streams("ts", "hevc,h264", sounds, "", "")
	p.TranscodingProfiles[0].EnableSubtitlesInManifest = true
	p.limits("Video", "h264", usualH264, "VideoLevel <= 51 if "+usualH264, "RefFrames <= 12 if Width >= 1200", "RefFrames <= 4 if Width >= 1900")
	p.limits("Video", "hevc", "VideoProfile in main|main 10", "VideoLevel <= 153 if VideoProfile = main", "VideoLevel <= 153 if VideoProfile = main 10",
		"VideoRangeType != "+ranges+" if VideoRangeType in "+ranges)
	p.limits("Video", "h264 hevc", "Width <= 4096; Height <= 2176")
	p.limits("Video", "av1 vc1", "VideoProfile = none", "Width <= 0; Height <= 0")
	p.limits("VideoAudio", "", "AudioChannels <= 8")
	p.shows("Embed", "vtt webvtt srt subrip ttml dvbsub dvdsub idx pgs pgssub")
	p.shows("External", "vtt webvtt srt subrip ttml")
	p.shows("Hls", "vtt webvtt")
	p.shows("Encode", "dvbsub dvdsub idx pgs pgssub ass ssa")
	return p
}

const (
	squarePixels = "IsAnamorphic != true; "
	usualH264    = "VideoProfile in high|main|baseline|constrained baseline"
	noHDR        = "VideoRangeType in SDR|DOVIWithSDR"
	appleHDR     = noHDR + "|HLG|HDR10|HDR10Plus|DOVIWithHLG|DOVIWithHDR10|DOVIWithHDR10Plus|DOVIWithEL|DOVIWithELHDR10Plus"
)

// deviceProfile is Jellyfin's DeviceProfile. In the arguments of its methods, spaces separate containers, codecs
// or formats that get an entry each.
type deviceProfile struct {
	Name                                    string `json:",omitempty"`
	MaxStreamingBitrate                     int
	DirectPlayProfiles, TranscodingProfiles []profileEntry
	CodecProfiles, SubtitleProfiles         []profileEntry
}

type profileEntry struct {
	Type, Context, Protocol, Container, Format, Method string             `json:",omitempty"`
	Codec, VideoCodec, AudioCodec, MaxAudioChannels    string             `json:",omitempty"`
	Conditions, ApplyConditions                        []profileCondition `json:",omitempty"`
	EnableSubtitlesInManifest                          bool               `json:",omitempty"`
}

type profileCondition struct {
	Property, Condition, Value string
	IsRequired                 bool
}

func (p deviceProfile) String() string {
	text, _ := json.Marshal(p)
	return string(text)
}

func (p *deviceProfile) plays(containers, pictures, sounds string) {
	for container := range strings.SplitSeq(containers, " ") {
		p.DirectPlayProfiles = append(p.DirectPlayProfiles, profileEntry{Type: "Video", Container: container, VideoCodec: pictures, AudioCodec: sounds})
	}
}

func (p *deviceProfile) streams(container, pictures, sounds, channels, limits string) {
	p.TranscodingProfiles = append(p.TranscodingProfiles, profileEntry{
		Type: "Video", Context: "Streaming", Protocol: "hls", Container: container,
		VideoCodec: pictures, AudioCodec: sounds, MaxAudioChannels: channels, Conditions: profileConditions(limits),
	})
}

func (p *deviceProfile) limits(kind, codecs string, rules ...string) {
	for codec := range strings.SplitSeq(codecs, " ") {
		for _, rule := range rules {
			limits, when, _ := strings.Cut(rule, " if ")
			p.CodecProfiles = append(p.CodecProfiles,
				profileEntry{Type: kind, Codec: codec, Conditions: profileConditions(limits), ApplyConditions: profileConditions(when)})
		}
	}
}

func (p *deviceProfile) shows(method, formats string) {
	for format := range strings.FieldsSeq(formats) {
		p.SubtitleProfiles = append(p.SubtitleProfiles, profileEntry{Format: format, Method: method})
	}
}

// profileConditions reads a list such as "Width <= 1920!; VideoProfile in main|high". A required condition ends with "!".
func profileConditions(text string) (list []profileCondition) {
	if text == "" {
		return nil
	}
	names := map[string]string{"=": "Equals", "!=": "NotEquals", "in": "EqualsAny", "<=": "LessThanEqual", ">=": "GreaterThanEqual"}
	for condition := range strings.SplitSeq(text, "; ") {
		condition, required := strings.CutSuffix(condition, "!")
		words := strings.SplitN(condition, " ", 3)
		list = append(list, profileCondition{words[0], names[words[1]], words[2], required})
	}
	return list
}
