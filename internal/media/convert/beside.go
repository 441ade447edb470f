package convert

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/vobsub"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

var errNoTrackBeside = wording.Reword(ErrFailed, texts.New("The file beside the film does not have this track. Choose another track."))

// besideKey identifies the bytes of the files beside the film, which can change while their ids stay; "" = there are none.
func (r Request) besideKey() (key string) {
	for _, f := range r.Beside.Files() {
		key += fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, seekable.KeyOf(f))))
	}
	return key
}

// beside returns the source of a file beside the film.
func (s source) beside(f teleplay.File) *source {
	s.request.File, s.isBeside = f, true
	return &s
}

// besideTracks has what a job has read of the files beside its film.
type besideTracks struct {
	sound facts.Facts
	index vobsub.Index
}

func (s *source) readBeside(ctx context.Context) (b besideTracks, err error) {
	v, files := s.request.Version, s.request.Beside
	if files.Sound.ID != 0 {
		b.sound, _, err = s.beside(files.Sound).facts(ctx)
	}
	if err == nil && files.Index.ID != 0 {
		b.index, err = vobsub.Read(s.beside(files.Index).reader(ctx))
	}
	if err == nil && ((v.AudioFile != 0 && v.Audio >= len(b.sound.Audio)) || (v.BurnFile != 0 && v.Burn >= len(b.index.Tracks))) {
		err = errNoTrackBeside
	}
	return b, err
}

// inputsBeside returns the further inputs of a run; see hls.Starter.
func (f hlsFilm) inputsBeside(ctx context.Context, s *source, from float64) (inputs []ffmpeg.Beside) {
	v, files := s.request.Version, s.request.Beside
	if v.AudioFile != 0 {
		sound := s.beside(files.Sound)
		inputs = append(inputs, f.SoundInput(sound.input(f.beside.sound), sound.reader(ctx), f.beside.sound, from))
	}
	if v.BurnFile != 0 {
		inputs = append(inputs, ffmpeg.Beside{Input: s.beside(files.Pictures).input(facts.Facts{}), Index: f.beside.index.From(v.Burn, from)})
	}
	return inputs
}
