package playback

// Converters says what the nodes of a site can convert together. The zero value means that none has ffmpeg.
type Converters struct {
	Sound   bool // a node has ffmpeg, so it can change the container and convert the sound
	Picture bool // a node can encode H.264
	ToneMap bool // a node that encodes can also map HDR to ordinary colours
	MP3     bool // a node can encode MP3
	// MaxHeight is the largest picture that a node encodes faster than it plays; 0 = 1080.
	MaxHeight int
}
