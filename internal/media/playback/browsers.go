package playback

import "strings"

// GuestHeight is the largest picture that is converted for a public link.
const GuestHeight = 720

// Browser returns what a browser surely plays without scripts, by its User-Agent. The page of a public link
// cannot ask it.
func Browser(userAgent string) Client {
	const others = "mp4,webm,stream,h264,vp8,vp9,aac,mp3,opus,vorbis,flac"
	switch {
	case strings.Contains(userAgent, "Chrome/"):
		return ParseClient(others + ",mkv,av1")
	case strings.Contains(userAgent, "AppleWebKit/") && strings.Contains(userAgent, "Mac OS X"):
		// Safari, and each browser on an iPhone, play no MP4 without ranges
		return ParseClient("mp4,hls,h264,hevc,hevc-10,hdr,aac,mp3,ac3,eac3")
	}
	return ParseClient(others)
}
