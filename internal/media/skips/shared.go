package skips

import "slices"

const (
	// Two episodes share only a few things, so their run of the rank chanceRank shows which score chance reaches. A real run has
	// at least aboveChance times that, and minScore.
	chanceRank, aboveChance, minScore = 12, 2.5, 15
	// maxDrowned is for how many frames a voice may drown an intro.
	maxDrowned = 6 * perSecond
	// maxParts is the most runs that different episodes have at one offset.
	maxParts = 4
	// minVariety is the number of pitches that makes a sound more than a tone or a beep.
	minVariety = 3
	// minNotes is the share of notes in the power of music.
	minNotes = 0.6
)

// match is sound that two episodes share.
type match struct {
	here, there Span
	music       bool
}

// shared returns the sound that two prints have in common where a kind is searched. It returns none for two copies of one episode.
func shared(x, y Print, kind Kind) (matches []match) {
	a, b := newSection(x, kind), newSection(y, kind)
	lengths, counts := map[int]int{}, map[int]int{} // of the runs at each offset
	for _, whole := range realRuns(a, b, kind) {
		parts := whole.trimmed(a, b).withoutScenes(a, b)
		parts = slices.DeleteFunc(parts, func(r run) bool { return r.isBackground(a, b) })
		if kind == Intro {
			parts = joined(parts)
		}
		for _, r := range parts {
			lengths[r.offset] += r.end - r.start
			counts[r.offset]++
			if lengths[r.offset] > min(a.frames.known(), b.frames.known())*4/5 || counts[r.offset] > maxParts {
				return nil
			}
			notes, variety := r.tones(a, b)
			here, complete := a.span(r.start, r.end)
			there, alsoComplete := b.span(r.start+r.offset, r.end+r.offset)
			if complete && alsoComplete && variety >= minVariety {
				matches = append(matches, match{here, there, notes >= minNotes})
			}
		}
	}
	return matches
}

// joined joins the parts of an intro between which the music was turned down for an announcer.
func joined(parts []run) (list []run) {
	const maxAnnouncement = 20 * perSecond
	for _, r := range parts {
		if last := len(list) - 1; last >= 0 && r.start-list[last].end <= maxAnnouncement {
			list[last].end = r.end
		} else {
			list = append(list, r)
		}
	}
	return list
}

// realRuns returns the runs that chance does not explain. Of those that pair the same two places, it returns the best.
func realRuns(a, b *section, kind Kind) []run {
	var all []run
	for _, offset := range likelyOffsets(a, b) {
		all = append(all, runsAt(a, b, offset)...)
	}
	chance := 0.0
	if best := bestDistinct(all); len(best) == chanceRank {
		chance = best[chanceRank-1].score
	}
	var solid []run
	for _, r := range all {
		switch last := len(solid) - 1; {
		case r.score < max(chance, maxLoss):
		case kind == Intro && last >= 0 && solid[last].offset == r.offset && r.start-solid[last].end <= maxDrowned:
			solid[last].end, solid[last].score = r.end, solid[last].score+r.score-maxLoss
		default:
			solid = append(solid, r)
		}
	}
	return slices.DeleteFunc(bestDistinct(solid), func(r run) bool { return r.score < max(minScore, aboveChance*chance) })
}

// bestDistinct returns up to chanceRank runs, the best first, without those that pair the same two places as a better one.
func bestDistinct(all []run) (best []run) {
	for _, r := range slices.SortedStableFunc(slices.Values(all), bestFirst) {
		if len(best) < chanceRank && !slices.ContainsFunc(best, r.overlaps) {
			best = append(best, r)
		}
	}
	return best
}

// span returns the times of some frames. complete is false if their sound may continue where the section does not know it.
func (s *section) span(start, end int) (_ Span, complete bool) {
	const margin = 3 * perSecond
	unknown := slices.ContainsFunc(around(s.frames, (start+end)/2, (end-start)/2+margin), func(f frame) bool { return !f.known })
	cut := (start < margin && s.first > 0) || (end+margin > len(s.frames) && !s.last)
	return Span{seconds(s.first+start) + Overhang/2, seconds(s.first+end-1) + Overhang/2}, !unknown && !cut
}
