package device

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// fileProblems returns the reasons why the device cannot play a file with one of its audio tracks, or with None.
func (p *Profile) fileProblems(f facts.Facts, audio int) (r reasons) {
	tracks := []track{pictureOf(f)}
	if audio != playback.None {
		external := f.Audio[audio].File != 0
		r.addIf(external, externalSound)
		tracks = append(tracks, soundOf(soundType, f.Container, f.Audio[audio], audio > 0 && !external))
	}
	r.add(p.unlisted(tracks...)...)
	r.add(tracks[0].exceeded(p.ContainerProfiles)...)
	for _, t := range tracks {
		r.add(t.exceeded(p.CodecProfiles)...)
	}
	return r
}

// unlisted returns what the closest of the DirectPlayProfiles lacks for the tracks of one file. A picture comes first.
func (p *Profile) unlisted(tracks ...track) reasons {
	var lacks []reasons
	for _, f := range p.DirectPlayProfiles {
		if cmp.Or(f.Type, pictureType) == tracks[0].kind && f.Container.Allows(tracks[0].container) {
			lacks = append(lacks, f.unlisted(tracks...))
		}
	}
	if len(lacks) == 0 {
		return reasons{wrongContainer}
	}
	return slices.MinFunc(lacks, func(a, b reasons) int { return len(a) - len(b) })
}

func (f Formats) unlisted(tracks ...track) (r reasons) {
	for _, t := range tracks {
		r.addIf(!t.isSound() && !f.VideoCodec.Allows(t.codec), wrongPicture)
		r.addIf(t.isSound() && !f.AudioCodec.Allows(t.codec), wrongSound)
	}
	return r
}

// SongProblems returns the TranscodeReasons why the device cannot play the file of a song.
func (p *Profile) SongProblems(container string, t facts.Track) []string {
	return append(p.unlisted(soundOf(songType, container, t, false)), p.SongLimits(container, t)...)
}

// SongLimits is like SongProblems, but asks only the CodecProfiles.
func (p *Profile) SongLimits(container string, t facts.Track) []string {
	return soundOf(songType, container, t, false).exceeded(p.CodecProfiles)
}
