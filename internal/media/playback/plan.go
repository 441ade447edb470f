package playback

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Kind says how much a step changes.
type Kind string

const (
	Direct           Kind = "direct"    // the client plays the file itself
	NewContainer     Kind = "container" // picture and sound are copied into fragments
	ConvertedSound   Kind = "sound"     // the picture is copied
	ConvertedPicture Kind = "picture"
	External         Kind = "external" // another program plays the file
)

// Step is one way to play a film.
type Step struct {
	Kind    Kind
	Reason  texts.Message // a sentence for people
	Version *Version      // nil for Direct and External
	Flawed  bool          // true = the film plays with the fault that Reason names
	Silent  bool          // true = that fault is that the version has no sound
}

// Wish has a person's choices for one film. Its tracks must exist in the film, or be None.
type Wish struct {
	Audio, Subtitle int
	Quality         int // the greatest Height; 0 = that of the film
}

// Plan says how a client plays a film.
type Plan struct {
	// Steps are in the order of their cost, and a client takes the next one when a step fails. A cheap step that
	// shows the film with a flaw follows the converted picture. The last step is External.
	Steps     []Step
	Qualities []Quality     // those that need less bandwidth than the film
	Advice    texts.Message // why no step converts the picture, and what to do about it; zero = one does
}

var (
	directStep   = Step{Kind: Direct, Reason: texts.New("This device plays the file as it is.")}
	externalStep = Step{Kind: External, Reason: texts.New("A player such as VLC opens almost every file.")}
)

// NewPlan returns the plan for a film. If the facts have no picture, the client can only try the file.
func NewPlan(f facts.Facts, c Client, w Wish, converters Converters) Plan {
	plan := newPlan(f, c, w, converters)
	if w.Audio == None || len(f.Video) == 0 || !f.Audio[w.Audio].NoDecoder {
		return plan
	}
	// The client may still decode the sound itself. After that, the picture alone is better than nothing.
	reason := texts.New("The server's ffmpeg cannot decode the sound ({format}), so the film plays without sound. Install a newer ffmpeg, or use VLC.",
		texts.Values{"format": displayName(cmp.Or(f.Audio[w.Audio].Codec, "?"))})
	steps := slices.DeleteFunc(plan.Steps, func(s Step) bool { return s.Kind == External || (s.Version != nil && s.Version.Sound != Copy) })
	w.Audio = None
	for _, s := range newPlan(f, c, w, converters).Steps {
		if s.Kind == NewContainer {
			s.Kind = ConvertedSound // clients take this kind when they have heard nothing
		}
		if s.Version != nil {
			steps = append(steps, Step{Kind: s.Kind, Reason: reason, Version: s.Version, Flawed: true, Silent: true})
		}
	}
	plan.Steps = append(steps, externalStep)
	return plan
}

// Converts reports whether a step of the plan is made by a node.
func (p Plan) Converts() bool {
	return slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Version != nil })
}

func newPlan(f facts.Facts, c Client, w Wish, converters Converters) Plan {
	if len(f.Video) == 0 {
		plan := Plan{Steps: []Step{directStep, externalStep}}
		if f.Container == "" && !converters.Sound { // ffprobe might know the file
			plan.Advice = adviceFFmpeg
		}
		return plan
	}
	f, _ = WithoutCovers(f)
	takesVersions := c.can("hls") || c.can("stream")
	if !takesVersions || f.Duration <= 0 {
		converters = Converters{}
	}
	p := planner{film: f, video: f.Video[0], client: c, wish: w, converters: converters}
	if w.Audio != None {
		p.audio = f.Audio[w.Audio]
	}
	obstacle := p.pictureObstacle()
	var plan Plan
	if obstacle.IsZero() {
		plan.Qualities = p.qualities()
		if w.Quality > 0 && p.exceeds(qualityAtMost(w.Quality)) {
			// Translators: {height} is a plain number, so "720p" stays one word in each direction.
			plan.Steps = append(p.pictureSteps(texts.New("The quality is limited to {height}p", texts.Values{"height": p.height()})), externalStep)
			return plan
		}
	}

	var flawed []Step
	var problem texts.Message // why the steps so far are not enough
	for _, s := range p.cheapSteps() {
		switch problem = cmp.Or(s.problem, s.flaw); {
		case problem.IsZero():
			plan.Steps = append(plan.Steps, s.Step)
		case s.problem.IsZero():
			flawed = append(flawed, Step{Kind: s.Kind, Reason: flawedReason(s.flaw), Version: s.Version, Flawed: true})
		}
	}
	if obstacle.IsZero() {
		plan.Steps = append(plan.Steps, p.pictureSteps(cmp.Or(problem, texts.New("The film did not play in another way")))...)
	} else if takesVersions {
		plan.Advice = obstacle
	}
	if plan.Steps = append(plan.Steps, flawed...); len(plan.Steps) == 0 {
		// A film without its sound is better than none, and a client may play more than it says.
		plan.Steps = []Step{{Kind: Direct, Reason: flawedReason(p.direct().problem), Flawed: true}}
	}
	if c.can("no-direct") && len(plan.Steps) > 1 {
		plan.Steps = slices.DeleteFunc(plan.Steps, func(s Step) bool { return s.Kind == Direct })
	}
	plan.Steps = append(plan.Steps, externalStep)
	return plan
}

// DamagedPlan returns the plan for a film that the server cannot read. A player may still manage a part of it.
func DamagedPlan() Plan {
	return Plan{Steps: []Step{{Kind: Direct, Reason: wording.OfError(facts.ErrDamaged), Flawed: true}, externalStep}}
}

// planner has the inputs of one plan.
type planner struct {
	film         facts.Facts
	video, audio facts.Track // audio is zero if the wish has none
	client       Client
	wish         Wish
	converters   Converters
}

// cheapStep is a step that does not convert the picture. With a problem it does not play, and with a flaw it plays
// worse than a converted picture. Both are statements without a full stop.
type cheapStep struct {
	Step
	problem, flaw texts.Message
}

// cheapSteps returns the steps that do not convert the picture, the cheapest first.
func (p planner) cheapSteps() []cheapStep {
	direct := p.direct()
	steps := []cheapStep{direct}
	if !p.converters.Sound || !p.film.Indexed || !p.client.takesInFragments(p.video) {
		return steps
	}
	add := func(kind Kind, sound Sound, problem texts.Message) {
		step := Step{Kind: kind, Reason: reasonFor(kind, problem), Version: p.version(0, sound, None)}
		steps = append(steps, cheapStep{step, p.client.pictureProblem(p.video), cmp.Or(p.subtitleFlaw(false), p.hdrFlaw())})
	}
	if p.wish.Audio == None || p.copiesSound() {
		add(NewContainer, Copy, cmp.Or(direct.problem, direct.flaw, texts.New("The file did not play as it is")))
	}
	for _, sound := range p.convertedSounds() {
		add(ConvertedSound, sound, cmp.Or(p.client.soundProblem(p.audio), texts.New("The film's own sound does not play here")))
	}
	return steps
}

// largestLoadedWhole is the size in bytes up to which a film loads about as fast as a version of it starts.
const largestLoadedWhole = 12 << 20

// StartsLate reports whether a player may have to load all of a large file before it starts. A version needs only its own part.
func StartsLate(f facts.Facts) bool {
	return f.Fragmented && float64(f.Bitrate)/8*f.Duration > largestLoadedWhole
}

func (p planner) direct() cheapStep {
	c := cheapStep{directStep, cmp.Or(p.client.pictureProblem(p.video), p.client.containerProblem(p.film)), cmp.Or(p.subtitleFlaw(true), p.hdrFlaw())}
	if p.wish.Audio != None {
		c.problem = cmp.Or(c.problem, p.client.soundProblem(p.audio))
	}
	matroska := p.film.Container == "mkv" || p.film.Container == "webm"
	switch usual := matroska || p.film.Container == "mp4"; {
	case !usual && p.wish.Audio > 0 && !p.client.can("tracks"): // in MP4 and Matroska, the node can make any track the first one
		c.problem = cmp.Or(c.problem, texts.New("This device cannot choose the audio track"))
	case matroska && !p.film.Indexed:
		c.flaw = cmp.Or(c.flaw, texts.New("The film has no index for seeking"))
	case usual && p.film.Start >= 1: // players show the file's own clock, so positions and subtitles would not fit
		c.flaw = cmp.Or(c.flaw, texts.New("The film's clock does not start at zero"))
	case StartsLate(p.film):
		c.flaw = cmp.Or(c.flaw, texts.New("This device may have to load the whole recording before it starts"))
	}
	return c
}

// hdrFlaw is empty if the client shows HDR, and also if a converter would have to make the picture smaller: most
// devices that decode HDR can show it somehow.
func (p planner) hdrFlaw() texts.Message {
	if p.video.HDR == "" || p.client.can("hdr") || (p.converters.ToneMap && heightClass(p.video) > p.height()) {
		return texts.Message{}
	}
	return texts.New("This screen does not show HDR")
}

// subtitleFlaw is empty if the chosen subtitles need not be drawn into the picture.
func (p planner) subtitleFlaw(direct bool) texts.Message {
	if p.wish.Subtitle == None {
		return texts.Message{}
	}
	t := p.film.Subtitles[p.wish.Subtitle]
	switch kind := SubtitleKind(p.film, t); {
	case kind == TextSubtitle, kind == "", direct && t.File == 0 && p.client.can("tracks") && p.client.can(t.Codec):
		return texts.Message{}
	case kind == PGSSubtitle && p.client.can("pgs") && (direct || p.client.can("hls")): // a client of the single stream draws only what is in the stream
		return texts.Message{}
	}
	return texts.New("This device cannot draw these subtitles")
}

func (p planner) copiesSound() bool {
	return p.client.takesInFragments(p.audio) && p.client.soundProblem(p.audio).IsZero()
}

// convertedSounds returns the best converted sound, and then stereo, which every client plays.
func (p planner) convertedSounds() []Sound {
	if p.wish.Audio == None {
		return nil
	}
	return slices.Compact([]Sound{p.client.convertedSound(p.audio), Stereo})
}

// pictureObstacle returns the advice if no node can convert the picture, and otherwise zero.
func (p planner) pictureObstacle() texts.Message {
	switch {
	case p.video.HDR == facts.DolbyVision:
		return adviceDolbyVision
	case p.film.Duration <= 0:
		return adviceDuration
	case !p.converters.Sound:
		return adviceFFmpeg
	case !p.converters.Picture:
		return adviceEncoder
	case p.video.HDR != "" && !p.converters.ToneMap:
		return adviceToneMap
	}
	return texts.Message{}
}

// pictureSteps returns the steps that convert the picture. Beside the picture, converting the sound costs
// nothing, so only surround sound is copied.
func (p planner) pictureSteps(problem texts.Message) (steps []Step) {
	const smallestWithSurround = 720 // below it, surround sound would take a large part of the bandwidth
	sounds := p.convertedSounds()
	switch {
	case p.wish.Audio == None:
		sounds = []Sound{Copy}
	case p.wish.Quality > 0 && p.wish.Quality < smallestWithSurround:
		sounds = []Sound{Stereo}
	case sounds[0] != Stereo && p.copiesSound():
		sounds[0] = Copy
	}
	burn := None
	if !p.subtitleFlaw(false).IsZero() {
		burn = p.wish.Subtitle
	}
	for _, sound := range sounds {
		version := p.version(p.height(), sound, burn)
		steps = append(steps, Step{Kind: ConvertedPicture, Reason: reasonFor(ConvertedPicture, problem), Version: version})
	}
	return steps
}

// version returns a version with the chosen audio track. It names a track beside the film by its file, because the
// numbers in the plan change when files come and go.
func (p planner) version(height int, sound Sound, burn int) *Version {
	v := Version{Height: height, Audio: p.wish.Audio, Sound: sound, Burn: burn, TS: p.client.takesTS()}
	v.FromZero = p.client.can("zero-segments") && !v.TS
	if p.audio.File != 0 {
		v.AudioFile, v.Audio = p.audio.File, p.audio.Number
	}
	if burn != None && p.film.Subtitles[burn].File != 0 {
		v.BurnFile, v.Burn = p.film.Subtitles[burn].File, p.film.Subtitles[burn].Number
	}
	return &v
}

// height returns the Height of the converted picture.
func (p planner) height() int {
	limit := p.maxHeight()
	return qualityAtMost(min(limit, cmp.Or(p.wish.Quality, limit))).Height
}

func (p planner) maxHeight() int {
	return min(heightClass(p.video), p.client.maxHeight(), p.converters.Machine.maxHeight(p.video), cmp.Or(p.converters.MaxHeight, Qualities[0].Height))
}

// exceeds reports whether the film has a larger picture than a quality, or needs clearly more bandwidth.
func (p planner) exceeds(q Quality) bool {
	return heightClass(p.video) > q.Height || p.film.Bitrate > q.Bitrate*3/2
}

func (p planner) qualities() []Quality {
	largest := qualityAtMost(p.maxHeight())
	return slices.DeleteFunc(slices.Clone(Qualities), func(q Quality) bool { return q.Height > largest.Height || !p.exceeds(q) })
}

// qualityAtMost returns the largest quality up to a height, or else the smallest one.
func qualityAtMost(height int) Quality {
	for _, q := range Qualities {
		if q.Height <= height {
			return q
		}
	}
	return Qualities[len(Qualities)-1]
}
