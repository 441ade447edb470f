package playback

import "github.com/teleplay/teleplay/internal/texts"

// The values of Plan.Advice.
var (
	adviceFFmpeg  = texts.New("Install ffmpeg on a node and restart that node. TelePlay then converts this film while it plays.")
	adviceEncoder = texts.New("The server's ffmpeg cannot encode H.264. Install an ffmpeg with libx264, and restart that node.")
	adviceToneMap = texts.New("The server's ffmpeg cannot convert HDR. " +
		"Install an ffmpeg with the filter zscale, such as Homebrew's ffmpeg-full, name it in FFMPEG_PATH, and restart that node.")
	adviceDolbyVision = texts.New("This film has only Dolby Vision, whose colours the server cannot convert. Play it on a device with Dolby Vision.")
	adviceDuration    = texts.New("The file does not say how long the film is, so the server cannot convert it. It may be incomplete.")
)

// reasonFor returns the Reason of a step that avoids a problem.
func reasonFor(kind Kind, problem texts.Message) texts.Message {
	switch kind {
	case NewContainer:
		// Translators: {statement} is a whole sentence without its full stop, such as "This device cannot open AVI files". You may make two sentences.
		return texts.New("{statement}, so the server changes the container.", texts.Values{"statement": problem})
	case ConvertedSound:
		// Translators: {statement} is a whole sentence without its full stop, such as "This device cannot play DTS sound". You may make two sentences.
		return texts.New("{statement}, so the server converts the sound.", texts.Values{"statement": problem})
	default:
		// Translators: {statement} is a whole sentence without its full stop, such as "This screen does not show HDR". You may make two sentences.
		return texts.New("{statement}, so the server converts the picture.", texts.Values{"statement": problem})
	}
}

// flawedReason returns the Reason of a step that plays in spite of a problem.
func flawedReason(problem texts.Message) texts.Message {
	// Translators: {statement} is a whole sentence. Only add the full stop.
	return texts.New("{statement}.", texts.Values{"statement": problem})
}
