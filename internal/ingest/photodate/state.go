package photodate

// State is what the catalog knows about the date of a video or a sidecar.
type State struct {
	Done bool // the file has a date, and was examined before
	// HomeVideo is true if Photos shows the video. It is false while the video waits for its length, which may make it a film.
	HomeVideo bool
}

// These are the results of the job for a video. The catalog repeats a skipped task when the video becomes a home video.
const Examined, Skipped = "examined", "skipped"
