package title

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// wordUse says whether a word in a file name is about the film or about the file.
type wordUse uint8

const (
	titleWord     wordUse = iota // the word belongs to a title
	technicalWord                // the word describes the file, as 1080p does
	versionWord                  // the word describes the version of a film, as "Extended" does, but can also belong to a title
	languageWord                 // the word names a language, but can also belong to a title
)

// useOf returns how a word is used in most file names.
func useOf(word string) wordUse {
	var buffer [24]byte
	if len(word) > len(buffer) {
		return titleWord
	}
	lower := buffer[:0]
	for i := range len(word) {
		c := word[i]
		if 'A' <= c && c <= 'Z' {
			c += 'a' - 'A'
		}
		lower = append(lower, c)
	}
	if use, ok := wordUses[string(lower)]; ok {
		return use
	}
	if width, unit, ok := cutNumber(word, ""); ok && unit != "" {
		if oneOf(unit, units) {
			return technicalWord
		}
		_, rest, ok := cutNumber(unit, "x")
		isResolution := ok && width >= 100 && len(unit) >= 4 && (rest == "" || strings.EqualFold(rest, "p")) // as in 1920x1080
		if isResolution {
			return technicalWord
		}
	}
	for _, part := range technicalFragments {
		if strings.Contains(string(lower), part) {
			return technicalWord
		}
	}
	return titleWord
}

// DescribesFile reports whether a word in a file name usually describes the file and not what it
// shows, as "1080p", "Extended" and "German" do.
func DescribesFile(word string) bool { return useOf(word) != titleWord }

func oneOf(word string, list []string) bool {
	return slices.ContainsFunc(list, func(w string) bool { return len(w) == len(word) && strings.EqualFold(w, word) })
}

var (
	units = []string{"p", "i", "p24", "bit", "bits", "fps", "mb", "gb", "kbps", "mbps", "ch"}

	// technicalFragments has texts that only words about the file contain, for example x264 in "HDTVx264".
	technicalFragments = []string{
		"x264", "x265", "h264", "h265", "1080p", "720p", "2160p", "480p", "hdtv",
		"bluray", "dvdrip", "webrip", "bdrip", "xvid", "aac2", "aac5", "ddp5", "ddp2",
		"dd5", "dd2", "flac2", "flac1", "hevc", "hdr10", "vorbis", "vostfr", "multisub",
	}

	wordLists = map[wordUse]string{
		technicalWord: `bdrip brrip dvdrip dvdr dvd5 dvd9 dvdscr webrip webdl webhd webcap hdtv ahdtv pdtv sdtv
			dsrip tvrip hdrip hdtc hdts hdcam camrip camhd cam hddvd vhsrip brdrip ppvrip telecine telesync screener
			remux uhdremux ultrahd avc aac ac3 ac3d eac3 dts dtshd truehd atmos flac ogg dd5 dd2 ddp hi10p hi10
			hi444pp 10bits mpeg2 mpg2 divx divx5 xvidhd h263 dovi sdr bdremux amzn dsnp esub esubs msub msubs subbed
			multisubs fansub fastsub tmdb imdb tvdb imdbid tmdbid tvdbid subforced hardsub hebsubs readnfo www
			mkv mp4 avi nfofix dvdmux`,
		versionWord: `web dl nf hmax hulu multi proper repack rerip extended uncut unrated internal limited
			remaster remastered theatrical edition criterion collectors dubbed dublado dub subtitle subtitles subs sub
			hdr bd dvd hd 4k 3d uhd pal ntsc dual audio dc se ws docu stv hq colorized md ld rip vhs imax blu ray br`,
		languageWord: `nordic cht chs gb`, // and those of soundWords
	}
	wordUses = usesByWord(wordLists)
)

func usesByWord(words map[wordUse]string) map[string]wordUse {
	uses := map[string]wordUse{}
	for word, sound := range soundsByWord {
		if sound.endsTitle {
			uses[word] = languageWord
		}
	}
	for use, list := range words {
		for _, word := range strings.Fields(list) {
			uses[word] = use
		}
	}
	return uses
}

// findUses finds out for each word of the file name whether it is about the film or about the file.
func (n *fileName) findUses() {
	for i := range n.words {
		if i > 0 || n.group {
			n.words[i].use = useOf(n.word(i))
		}
		if n.words[i].use == technicalWord && n.isEverydayWord(i) {
			n.words[i].use = titleWord
		}
	}
	// All words in a bracket with a technical word are technical. A bracket with only words such as
	// "Dual Audio" is technical, too.
	for i := 0; i < len(n.words); {
		end := i + 1
		bracket := n.words[i].bracket
		for end < len(n.words) && n.words[end].bracket == bracket {
			end++
		}
		if bracket > 0 {
			has, only := false, true
			for _, w := range n.words[i:end] {
				has, only = has || w.use == technicalWord, only && w.use != titleWord
			}
			if has || only || (end == i+1 && isChecksum(n.word(i))) || n.isWebsite(i, end) {
				for k := i; k < end; k++ {
					n.words[k].use = technicalWord
				}
			}
		}
		i = end
	}
	// The name of a channel at the end is technical, as in "Jawan @MoviesBay" and "Jawan t.me_MoviesBay".
	for i := len(n.words) - 1; i > 0; i-- {
		if strings.HasSuffix(n.gap(i), "@") || strings.EqualFold(n.word(i)+n.gap(i+1)+n.word(i+1), "t.me") {
			n.words[i].use = technicalWord
			return
		}
		if n.words[i].use == titleWord && !n.isYear(i) && strings.Contains(n.gap(i), " ") {
			return
		}
	}
}

// isEverydayWord reports whether the technical word i belongs to a title, as "Cam" does in "Dash Cam (2021)".
func (n *fileName) isEverydayWord(i int) bool {
	if w := n.word(i); !oneOf(w, []string{"cam", "screener"}) || n.isShouted(i) || n.words[i].bracket > 0 || n.technicalBefore(i) {
		return false
	}
	for k := 1; k < len(n.words); k++ {
		_, hasBoth := n.seasonAndEpisode(k)
		_, isEpisode := n.episodeAfterWord(k)
		if _, isSeason := n.seasonAt(k, -1); hasBoth || isEpisode || isSeason || n.isYear(k) {
			return k > i
		}
	}
	return oneOf(n.word(i-1), cameraKinds)
}

// cameraKinds stand before a "Cam" that does not say how a film was copied.
var cameraKinds = strings.Fields("the dash body web spy nanny baby kiss hidden trail helmet action security door doorbell bird nest pet live")

// isShouted reports whether word i has only capitals, unlike the first word.
func (n *fileName) isShouted(i int) bool {
	return !strings.ContainsFunc(n.word(i), unicode.IsLower) && strings.ContainsFunc(n.word(0), unicode.IsLower)
}

// hasTitleAfter reports whether a title goes on behind word i, as in "The ITALIAN Job".
func (n *fileName) hasTitleAfter(i int) bool {
	for i++; i < len(n.words) && n.words[i].use != technicalWord && !n.isYear(i); i++ {
		if _, isEpisode := n.seasonAndEpisode(i); isEpisode {
			break
		}
		if n.words[i].use == titleWord && !n.isEdition(i) && !oneOf(n.word(i), []string{"pt", "áudio"}) {
			return true
		}
	}
	return false
}

// namesSound reports whether word i begins words such as "Dual Audio", "dublado" and "GERMAN".
func (n *fileName) namesSound(i int) bool {
	w, isLanguage := n.word(i), n.words[i].use == languageWord
	if oneOf(n.word(i+1), []string{"audio", "áudio", "subs", "dubbed"}) {
		return (isLanguage && len(w) > 2) || oneOf(w, []string{"dual", "multi"})
	}
	return (isLanguage && len(w) > 3 && n.isShouted(i) && !n.isYear(i+1)) || oneOf(w, []string{"dublado", "legendado", "subtitulado"})
}

// namesTranslation reports whether word i begins words such as "Hindi Dub" and "Subtitle Indonesia". "Latino" counts only at the end
// of a long name, because "Amor Latino" is a title.
func (n *fileName) namesTranslation(i int) bool {
	w := n.word(i)
	switch {
	case i == 0:
		return false
	case i+1 == len(n.words):
		return i > 2 && oneOf(w, []string{"latino", "castellano"}) && w != strings.ToLower(w)
	case n.words[i].use == versionWord:
		return oneOf(w, []string{"sub", "subtitle", "dub"}) && n.sound(i+1).code != ""
	}
	return n.words[i+1].use == versionWord && oneOf(n.word(i+1), []string{"dub", "dubbed"}) && n.sound(i).code != ""
}

// isWebsite reports whether the words i with from ≤ i < to are the address of a website in square
// brackets, as in "Jawan [site.example]".
func (n *fileName) isWebsite(from, to int) bool {
	for i := from + 1; i < to; i++ {
		if n.gap(i) != "." || number(n.word(i)) > 0 {
			return false
		}
	}
	return to > from+1 && strings.HasSuffix(n.gap(from), "[") && strings.Contains(n.s, " ")
}

// isDisc reports whether a word and the next one are the number of a disc, as CD1, CD1of2 and "Disc 2"
// are.
func isDisc(word, next string) bool {
	n, _, ok := cutNumber(word, "cd")
	return (ok && n > 0) || (number(next) > 0 && oneOf(word, []string{"cd", "disc", "disk"}))
}

func isChecksum(word string) bool {
	return utf8.RuneCountInString(word) == 8 && strings.Trim(word, "0123456789abcdefABCDEF") == ""
}

// titleEnd returns the index of the first word at or after from that no longer belongs to the title
// which begins there.
func (n *fileName) titleEnd(from int) int {
	end := from
	for ; end < len(n.words); end++ {
		w := n.words[end]
		if w.use == technicalWord && (end > 0 || n.group) {
			return n.withoutVersion(from, end)
		}
		if end > 0 && w.use == versionWord && w.bracket == 0 && n.isReleaseWord(end) { // as in "WEB-DL"
			return n.withoutVersion(from, end)
		}
		if end > 0 && w.bracket == 0 && n.namesSound(end) && !n.hasTitleAfter(end) {
			return n.withoutVersion(from, end)
		}
		if w.bracket == 0 && end > from && n.namesTranslation(end) && !n.hasTitleAfter(end+1) {
			return n.withoutVersion(from, end)
		}
		opens := w.bracket > 0 && (end == 0 || n.words[end-1].bracket != w.bracket) && strings.ContainsAny(n.gap(end), "[{")
		if end > from && ((opens && !n.continues(end)) || isDisc(n.word(end), n.word(end+1))) {
			return end
		}
	}
	for end > max(from, 1) && oneOf(n.word(end-1), []string{"4k", "uhd", "hdr", "hd", "proper", "repack"}) {
		end--
	}
	return end
}

// withoutVersion returns end without the words before it that describe the version of a film, as
// "EXTENDED German DL" does before 1080p.
func (n *fileName) withoutVersion(from, end int) int {
	if n.words[end].bracket > 0 {
		return end
	}
	for end > from && end > 1 && n.words[end-1].bracket == 0 && (n.words[end-1].use >= versionWord || n.isEdition(end-1)) {
		end--
	}
	return end
}

// isEdition reports whether word i and the one after it name an edition, as "Special Edition" and
// "Final Cut" do.
func (n *fileName) isEdition(i int) bool {
	if i == 0 || (i == 1 && strings.EqualFold(n.word(0), "the")) {
		return false // "The Final Cut" is the title of a film, not an edition
	}
	kinds := []string{
		"special", "final", "extended", "ultimate", "theatrical", "director's", "directors", "collector's", "collectors",
	}
	return (oneOf(n.word(i+1), []string{"edition", "cut"}) && oneOf(n.word(i), kinds)) ||
		(strings.EqualFold(n.word(i), "cut") && i > 0 && n.isEdition(i-1))
}

// continues reports whether a title goes on after the bracket in which word i is, as in "You Are
// [Not] Alone".
func (n *fileName) continues(i int) bool {
	bracket := n.words[i].bracket
	for i < len(n.words) && n.words[i].bracket == bracket {
		i++
	}
	return i < len(n.words) && n.words[i].bracket == 0 && n.words[i].use == titleWord && number(n.word(i)) == 0 && !strings.Contains(n.gap(i), "-")
}

// stereoTags returns where tags such as "3D HSBS" begin in the title from ≤ i < to, or else to. "3D" alone can belong to a title.
func (n *fileName) stereoTags(from, to int) int {
	for i := from + 1; i < to; i++ {
		at := i
		if strings.EqualFold(n.word(at), "3d") {
			at++
		}
		if oneOf(n.word(at), []string{"half", "full", "h", "f"}) {
			at++
		}
		isLayout := oneOf(n.word(at), []string{"sbs", "tab", "ou", "hou", "mvc", "anaglyph"}) && (at > i || strings.EqualFold(n.word(at+1), "3d"))
		if isLayout || oneOf(n.word(at), []string{"hsbs", "fsbs", "htab", "ftab", "halfsbs", "halfou", "3dsbs", "sbs3d"}) {
			return i
		}
	}
	return to
}
