package playback

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
)

// narrationCodes are what broadcasters send in place of a narrated track's language.
var narrationCodes = []string{"nar", "qad", "aud", "ads"}

// These match titles in the apps' languages, and in others that films often have.
var (
	commentaryTitle = regexp.MustCompile(`(?i)comm?enta(r|ire)|comentári|komm?enta[rz]|\bcommento\b|комм?ент|تعليق|कमेंट्री|评论|評論|导评|導評|解说|解說|コメンタリー`)
	narrationTitle  = regexp.MustCompile(`(?i)\b(descriptive|described|descri[pz][tc]?i[oó]n|dvs\b)|audio.?des[ck]ri|deskripsi|h(ö|oe)rf(ilm|assung)|` +
		`visual(ly)?.impair|тифло|аудиодескрип|аудиоописан|وصف (ال)?صوتي|ऑडियो (विवरण|वर्णन)|口述影像|音频描述|音声ガイド|(?-i:(^|[(\[]|\pL )AD($|[)\]]))`)
	deafTitle = regexp.MustCompile(`(?i)\b(sdh|cc|hoh|sordos|surdos|sourds)\b|hearing.impair|hard.of.hearing|the deaf|closed.caption|h(ö|oe)rgesch|` +
		`malentendant|non udenti|глухих|слабослыш|للصم|ضعاف السمع|बधिर|tuna ?rungu|听障|聽障|聴覚障害`)
	hiTitle     = regexp.MustCompile(`(?i)[(\[]hi[)\]]`) // hearing impaired, or Hindi
	deniedTitle = regexp.MustCompile(`(?i)(\b(no[nt]?|without|ohne|sin|sans|tanpa)|без)[- ](sdh|cc|[ck]omm?ent|коммент)`)
)

// PurposeOf returns what a track is for: by its flags, or else by its language code or its title.
func PurposeOf(t facts.Track) facts.Purpose {
	switch title := deniedTitle.ReplaceAllString(titleOf(t), " "); {
	case t.Purpose != "":
		return t.Purpose
	case slices.Contains(narrationCodes, strings.ToLower(t.Language)), narrationTitle.MatchString(title):
		return facts.Narration
	case commentaryTitle.MatchString(title):
		return facts.Commentary
	case deafTitle.MatchString(title), hiTitle.MatchString(title) && !IsAmong(cmp.Or(LanguageCode(t.Language), "hi"), "hi"):
		return facts.Deaf
	}
	return ""
}

// madeFor returns the tracks with a purpose; "" = the ordinary ones.
func (c candidates) madeFor(purpose facts.Purpose) candidates {
	return c.where(func(t facts.Track) bool { return t.Purpose == purpose })
}

func isNoCommentary(t facts.Track) bool { return t.Purpose != facts.Commentary }
