package playback

import (
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
)

// Possible returns all versions that the converters can make of a film with an audio track, for a caller that judges
// them itself. Those with a converted picture draw the subtitle track burn. Both tracks may be None.
//
// The versions are sorted by their picture and then by their sound, the best first. Each has MPEG-TS and fragmented MP4
// next to each other, if both can hold it. Sound that ffmpeg cannot decode is copied or left out.
func Possible(f facts.Facts, audio, burn int, converters Converters) (versions []Version) {
	f, _ = WithoutCovers(f)
	if len(f.Video) == 0 || f.Duration <= 0 || !converters.Sound {
		return nil
	}
	p := planner{film: f, video: f.Video[0], wish: Wish{Audio: audio}, converters: converters}
	if audio != None {
		p.audio = f.Audio[audio]
	}
	if f.Indexed {
		versions = p.possibleAt(0, None)
	}
	for _, q := range Qualities {
		if p.pictureObstacle().IsZero() && q.Height <= p.height() {
			versions = append(versions, p.possibleAt(q.Height, burn)...)
		}
	}
	if p.audio.NoDecoder {
		versions = append(versions, Possible(f, None, burn, converters)...)
	}
	return versions
}

func (p planner) possibleAt(height, burn int) (versions []Version) {
	for _, sound := range p.possibleSounds(height) {
		for _, p.client = range []Client{{"ts-segments"}, nil} {
			holdsSound := sound != Copy || p.wish.Audio == None || (p.audio.File == 0 && p.client.takesInFragments(p.audio))
			if holdsSound && (height != 0 || p.client.takesInFragments(p.video)) {
				versions = append(versions, *p.version(height, sound, burn))
			}
		}
	}
	return versions
}

func (p planner) possibleSounds(height int) []Sound {
	sounds := []Sound{Copy, Stereo, MP3}
	switch {
	case p.wish.Audio == None || p.audio.NoDecoder:
		return []Sound{Copy}
	case p.audio.Channels > 2:
		sounds = []Sound{Copy, Dolby, Surround, Stereo, MP3}
	case height != 0: // as in pictureSteps
		sounds = []Sound{Stereo, MP3, Copy}
	}
	return slices.DeleteFunc(sounds, func(s Sound) bool { return s == MP3 && !p.converters.MP3 })
}
