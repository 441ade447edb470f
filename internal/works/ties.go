package works

import (
	"hash/crc32"
	"strconv"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Tie is the hash of something by which files of a unit find each other, such as a title. A file that offers it has the
// positive number, and one that asks for it the negative one. These two files are relatives. Two that only ask are not,
// so the first word of "IMG_1.jpg" and "IMG_2.jpg" does not connect them. Equal hashes only make more files relatives.
type Tie = int32

func newTie(kind, text string) Tie { return Tie(crc32.ChecksumIEEE([]byte(kind+" "+text))>>1 | 1) }

// The kinds of ties.
const (
	stemTie    = "stem" // a folded name without its extension
	titleTie   = "title"
	idTie      = "id"      // of a provider
	numberTie  = "number"  // of an episode of any series
	episodeTie = "episode" // the same with its season
	discTie    = "disc"
	albumTie   = "album"
	coverTie   = "cover"
)

// trace records how the files of a unit have influenced each other. Each rule that looks at another file must note a tie
// or a fact here, or Regroup gives wrong places.
type trace struct {
	top   *folder // nil = nothing is recorded
	asker *entry  // the file that is looking for its video
	round int     // counts the calls of placeMainVideos, which have their own facts
	ties  map[int32][]Tie
	facts map[factName]*fact
}

func (e *entry) tie(kind, text string, signs ...Tie) {
	if t := e.folder.trace; t.top != nil {
		for _, sign := range signs {
			t.ties[e.ID] = append(t.ties[e.ID], sign*newTie(kind, text))
		}
	}
}

func (e *entry) offer(kind, text string) { e.tie(kind, text, 1) }
func (e *entry) ask(kind, text string)   { e.tie(kind, text, -1) }
func (e *entry) share(kind, text string) { e.tie(kind, text, 1, -1) }

// beginSearch makes the file the one that asks in the following calls of withStem and videosNamed.
func (e *entry) beginSearch() { e.folder.trace.asker = e }

// withStem returns the videos directly in the folder that have this folded name.
func (f *folder) withStem(stem string) []*video {
	f.trace.asker.ask(stemTie, stem)
	return f.byStem[stem]
}

// askFor ties the file to all videos that may fit a description. If it fits two rivals, no other video can change the
// result. So "01.srt" does not make relatives of all series.
func (e *entry) askFor(d description, rivals []*video) {
	for _, v := range rivals {
		e.ask(stemTie, fold(v.stem))
	}
	if len(rivals) > 0 {
		return
	}
	e.ask(titleTie, d.film)
	if d.episode.series != "" {
		e.ask(titleTie, d.episode.series)
	} else if d.isEpisode() {
		e.ask(numberTie, strconv.Itoa(d.episode.number))
	}
}

// tieToWork makes relatives of the videos that Join may join.
func (v *video) tieToWork() {
	work := v.place.Work
	if work.Kind == "" {
		return
	}
	v.share(titleTie, work.Key)
	for _, id := range []string{strconv.Itoa(work.IDs.TMDB), strconv.Itoa(work.IDs.TVDB), strconv.Itoa(work.IDs.TVmaze), work.IDs.IMDb} {
		if id != "" && id != "0" {
			v.share(idTie, id)
		}
	}
}

// offerToCompanions offers the other keys under which folder.content lists the video.
func (v *video) offerToCompanions() {
	if isEpisode(v.place.Role) {
		v.offer(titleTie, Key(v.Episode.Series))
		v.offer(numberTie, strconv.Itoa(v.place.Episode))
	} else if v.place.Work.Kind == teleplay.WorkFilm {
		for _, key := range v.filmKeys() {
			v.offer(titleTie, key)
		}
	}
}
