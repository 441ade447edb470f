package title

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// channelWords are typical of the names of channels. placeWords often follow them there, and channelEndings follow an abbreviation.
	channelWords = strings.Fields(`movie movies moviez film films filme filmes filmy cine cinema cinemas kino flix flick flicks reel toon
		series serial serials shows tv anime animes ani pelis peliculas películas dramas hd official channel links linkz rockers uploads team
		tamil hindi telugu malayalam mallu videos кино фильмы сериалы`)
	placeWords = strings.Fields(`bay hub club zone world house box land city planet time center point adda villa company factory store vault base
		mania hunt king plus max pro net den station empire galaxy nest dock spot corner cloud arena`)
	channelEndings = strings.Fields(`all new old latest classic classics file files media exclusive archive archives backup collection collections
		update updates upload request requests release releases download online ott drama action comedy horror thriller animation documentary
		bollywood hollywood netflix`)
	// privateWords begin names such as "HomeVideos", which are no sites.
	privateWords = strings.Fields(`home family my our`)
	// openingWords need a word behind them, so they end no name of a channel.
	openingWords = strings.Fields(`the an my el los las der das les low high big little long last lost dark great good bad`)

	camelCasePart = regexp.MustCompile(`\p{Lu}*\p{Ll}*`)
	mentionFirst  = regexp.MustCompile(`^@[\pL\pM\pN]+\w*`)
	// aboutFile matches what shows that "@CineBay_Dust_2014" is more than the name of a channel.
	aboutFile = regexp.MustCompile(`(?i)_((19|20)\d\d|\d{3,4}p|s\d+_?(ep?\d+)?|\d\d?x\d\d|ep?_?\d+|episode)(_|$)|_[a-z]+(_\d{1,2})+_$`)
	// smallMention matches a channel in small letters before a title that has capitals.
	smallMention = regexp.MustCompile(`^(@[a-z0-9]+(?:_[a-z]+){1,2})_\p{Lu}\p{Ll}`)
	// abbreviatedMention matches "@ABC_Silver".
	abbreviatedMention = regexp.MustCompile(`^@[A-Z0-9]{2,5}_[A-Z][a-z]+$`)
	siteFirst          = regexp.MustCompile(`^(?i:www([. ][\pL\d-]+){2,3} - |t[._]me[_/ .-]+[a-z\d]+|` +
		`www[._][\pL\d-]+[._](com?[._](br|uk|in|id)[ ._-]|\pL+))`)
)

// WithoutAdvert removes the address of a website or a Telegram channel from the beginning of a name, as in "@SeriesBay_Dark" and
// "www.site.example - Jawan". The result is empty if the name has nothing else.
func WithoutAdvert(name string) string {
	rest, end := strings.TrimLeft(name, " _-~★"), 0
	if strings.HasPrefix(rest, "@") {
		end = mentionEnd(rest)
	} else if oneOf(rest[:min(len(rest), 3)], []string{"www", "t.m", "t_m"}) {
		end = len(siteFirst.FindString(rest))
	} else if at := strings.IndexAny(rest, "_. "); at > 0 && isSiteBefore(rest[:at], rest[at+1:]) {
		end = at
	}
	if end == 0 {
		return name
	}
	return strings.TrimLeft(rest[end:], separators+":")
}

// isSiteBefore reports whether a word without an address names a site, as in "AnimeBay_Tram_-_04_720p".
func isSiteBefore(word, rest string) bool {
	if !isCamelCase(word) {
		return false
	}
	parts := camelCasePart.FindAllString(word, -1)
	if !slices.ContainsFunc(parts, IsChannelWord) || oneOf(parts[0], privateWords) {
		return false
	}
	if !strings.Contains(rest, "0p") && !aboutFile.MatchString(strings.Join(strings.FieldsFunc(rest, func(r rune) bool { return !isWord(r) }), "_")) {
		return false
	}
	// In small letters, a further site causes no recursion.
	return BeginsWithTitle(strings.ToLower(strings.ReplaceAll(rest, "_", " "))) && !ContinuesTitle(rest)
}

// mentionEnd returns where the channel ends with which a name begins. Underscores can be in it, or stand for spaces behind it.
func mentionEnd(name string) int {
	mention, _, _ := strings.Cut(mentionFirst.FindString(name), "__")
	if mention == "" {
		return 0
	}
	parts, rest := strings.Split(mention[1:], "_"), name[len(mention):]
	if len(parts) == 1 || (ChannelIn(mention) == mention && BeginsWithTitle(rest) && !endsInTitle(mention, rest)) {
		return len(mention)
	}
	if m := smallMention.FindStringSubmatch(name); m != nil && BeginsWithTitle(name[len(m[1]):]) {
		return len(m[1])
	}
	end := len("@") + len(parts[0])
	for i, word := range parts[1:] {
		next := end + len("_") + len(word)
		isPlace := IsChannelWord(parts[i]) && oneOf(word, placeWords) && BeginsWithTitle(name[next:]) && !ContinuesTitle(name[next:])
		if !IsChannelWord(word) && !isPlace {
			break
		}
		end = next
	}
	return end
}

// endsInTitle reports whether the last word of a mention is the first of the title, as in "@ABC_Silver.Pond" and "@CineBay_Low.Tide".
func endsInTitle(mention, rest string) bool {
	first, _, _ := strings.Cut(mention[1:], "_")
	last := mention[strings.LastIndexByte(mention, '_')+1:]
	if isCamelCase(first) && strings.ContainsAny(rest[:1], ".-'") {
		return true
	}
	if last == "" || DescribesFile(last) || IsChannelWord(last) || oneOf(last, placeWords) || oneOf(last, channelEndings) {
		return false
	}
	isComplete := isCamelCase(first) && last != strings.ToUpper(last) && last != strings.ToLower(last)
	return strings.IndexFunc(rest, isWord) == 1 && (isComplete || oneOf(last, openingWords) || abbreviatedMention.MatchString(mention) || ContinuesTitle(rest))
}

// ChannelIn returns a mention up to its first word about the file: "@Cine_Bay" of "@Cine_Bay_720p".
func ChannelIn(mention string) string {
	if at := aboutFile.FindStringIndex(mention); at != nil {
		return mention[:at[0]]
	}
	return mention
}

// IsChannelWord reports whether a word is typical of the names of channels.
func IsChannelWord(word string) bool { return oneOf(word, channelWords) }

// BeginsWithTitle reports whether a text has a title before its year, its episode or its quality.
func BeginsWithTitle(text string) bool {
	// Without its signs, a further mention causes no recursion.
	n := splitName(CutNumbers(strings.ReplaceAll(strings.TrimLeft(text, separators), "@", "")).Before)
	end := n.titleEnd(0)
	if year := n.findYear(end); year > 0 {
		return year > 1 || !IsSoundTag(n.word(0))
	}
	for i := range end {
		if w := n.word(i); useOf(w) == technicalWord || n.isYear(i) || beginsWithZero(w) {
			break
		} else if useOf(w) == titleWord && number(w) == 0 {
			return true
		}
	}
	return false
}

// ContinuesTitle reports whether a text such as "and the Lost City" cannot be the beginning of a title.
func ContinuesTitle(text string) bool {
	all := strings.FieldsFunc(text, func(r rune) bool { return !isWord(r) })
	return len(all) > 0 && (oneOf(all[0], []string{"and", "of"}) || (len(all[0]) == 1 && all[0][0] <= '9'))
}
