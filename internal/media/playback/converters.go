package playback

// Converters says what the nodes of a site can convert together. The zero value means that none has ffmpeg.
type Converters struct {
	Sound   bool    // a node has ffmpeg, so it can change the container and convert the sound
	Picture bool    // a node can encode H.264
	ToneMap bool    // a node that encodes can also map HDR to ordinary colours
	MP3     bool    // a node can encode MP3
	Machine Machine // of the node that gets the pictures
	// MaxHeight limits a converted picture further; 0 = only Machine does.
	MaxHeight int
}
