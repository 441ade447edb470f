package progress

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/works/title"
)

// A trailer, a sample or a broken download can have the name of a film. Beside the film it is a clip: Play does not start it,
// no keep takes it instead, and its plays count only for itself.

const (
	// A clip has less than this part of the length. A film has about 0.7 of the length of its recording with adverts.
	shortPart = 0.6
	// If the names state different cuts, one of them may well be twice as long.
	shortPartOfOtherCut = 1.0 / 3
	// A file is too small if it has less than this part of the size, and also fewer bits per second than a picture needs.
	smallPart, lowestBitRate = 0.25, 100_000
	// assumedLength is for the bit rate of a film whose length is unknown, in seconds. It is that of a short episode.
	assumedLength = 1200
	// longestFilm limits the weight that a file can gain by stating a false length, in seconds.
	longestFilm = 4 * 3600
)

// Measure is what tells a clip from a version.
type Measure struct {
	Name     string
	Length   float64 // in seconds; 0 = unknown
	Size     int64   // 0 = unknown
	Episodes int     // 0 counts as 1
}

// IsClipOf reports whether m is much shorter or much smaller than one episode of full.
func (m Measure) IsClipOf(full Measure) bool {
	if m.isTooSmall(full.oneEpisode()) {
		return !full.isTooShort(m.oneEpisode()) || m.Weight() <= full.Weight()
	}
	return m.isTooShort(full.oneEpisode()) && (!full.isTooSmall(m) || m.Weight() < full.Weight())
}

// Weight decides between a much shorter file and a much smaller one. The one that lacks more is the clip: a large trailer
// beside a small film, or a stump that claims to be longer than its film.
func (m Measure) Weight() float64 { return min(m.Length, longestFilm) * float64(m.Size) }

func (m Measure) oneEpisode() Measure {
	if n := m.Episodes; n > 1 {
		m.Length, m.Size = m.Length/float64(n), m.Size/int64(n)
	}
	return m
}

func (m Measure) isTooShort(full Measure) bool {
	return m.Length > 0 && m.Length < shortPart*full.Length &&
		(m.Length < shortPartOfOtherCut*full.Length || title.CutOf(m.Name) == title.CutOf(full.Name))
}

func (m Measure) isTooSmall(full Measure) bool {
	if m.Size == 0 || float64(m.Size) >= smallPart*float64(full.Size) {
		return false
	}
	rate := 8 * float64(m.Size) / max(m.Length, cmp.Or(full.Length, assumedLength))
	if rate < lowestBitRate || rate >= bitRateFor(2160) { // reading the name is slow
		return rate < lowestBitRate
	}
	return rate < bitRateFor(title.Read(title.WithoutExtension(m.Name)).Resolution)
}

// bitRateFor returns the lowest bit rate of a picture with so many lines: 290 kbit/s for 1080p.
func bitRateFor(lines int) float64 { return float64(lines * lines / 4) }

// measure returns the measure of a file. If the other one has the whole item, a part stands for all parts.
func (e Extent) measure(name string, of Item, other Extent) Measure {
	m := Measure{name, e.Length, e.Size, of.Last - of.First + 1}
	if e.Part > 0 && other.Part == 0 {
		parts := max(e.Parts, 2)
		m.Length, m.Size = cmp.Or(e.Whole, e.Length*float64(parts)), e.Size*int64(parts)
	}
	return m
}

// isOfClip reports whether the played file is, or was, only a clip of f.
func (p *Play) isOfClip(f *File) bool {
	if p.Origin == f.ID || !f.hasVersions() {
		return false
	}
	played := p.Extent
	played.Length = cmp.Or(p.Length, p.Duration)
	return played.measure(p.FileName, p.Item, f.Extent).IsClipOf(f.measure(f.FileName, f.Item, played))
}

// IsClip reports whether one of the files is only a clip of another.
func (h *History) IsClip(id int32) bool {
	f := h.files[id]
	p := Play{Origin: id, Item: f.Item, Extent: f.Extent, FileName: f.FileName}
	return p.isOfClipAmong(h.versions[f.Item])
}

func (p *Play) isOfClipAmong(files []*File) bool {
	return slices.ContainsFunc(files, func(o *File) bool { return (o.Part == 0 || p.Part == 0 || o.Part == p.Part) && p.isOfClip(o) })
}

// withoutClips removes the plays of clips from those of a file. If its length is unknown, the other versions tell what a clip
// is, also the deleted ones that were played.
func (h *History) withoutClips(plays []*Play, f *File) []*Play {
	var full []*File
	if f.Length == 0 && f.hasVersions() && len(plays) > 0 {
		full = slices.Clone(h.versions[f.Item])
		for _, p := range plays {
			played := File{ID: -1, FileName: p.FileName, Item: p.Item, Extent: p.Extent}
			played.Length = cmp.Or(p.Length, p.Duration)
			full = append(full, &played)
		}
	}
	return slices.DeleteFunc(plays, func(p *Play) bool { return p.isOfClip(f) || (p.Origin != f.ID && p.isOfClipAmong(full)) })
}
