package reading

import (
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works/title"
)

// tags has the keys of the names under which a channel advertises itself. They show where the title begins in
// "Cine_Bay_Low_Tide". The value is false for a name that counts only behind an @, because it may be that of a series.
type tags map[string]bool

// tagReach is how many posts on each side are searched for tags.
const tagReach = 5

const domains = `com|net|org|info|xyz|example|site|club|online|vip|biz|io|cc|ws|mx|ru|ir|tv`

var (
	mention = regexp.MustCompile(`@\w+`)
	// aboutFile matches what shows that "@CineBay_Dust_2014" is more than the name of a channel.
	aboutFile = regexp.MustCompile(`(?i)_((19|20)\d\d|\d{3,4}p|s\d+_?(ep?\d+)?|ep?_?\d+|episode)(_|$)|_[a-z]+(_\d{1,2})+_$`)
	siteFirst = regexp.MustCompile(`^[\[( ]*((?i:www[._ ][a-z0-9-]+[._ ](co[._]|com\.br)?[a-z]{2,8}|t[._]me[_/][a-z0-9]+)|` +
		`(www?\d+\.)?[A-Za-z0-9-]+\.(` + domains + `)|[A-Za-z0-9]+[_.](?i:com|org|xyz))[\]) _.-]+`)
	siteLater = regexp.MustCompile(`(?i)[ _.(\[-]+(www[._]|t[._]me[_/])[^ \])]+[\])]?`)
	shortTag  = regexp.MustCompile(`^(\([A-Z][A-Za-z]?[A-Z]{1,3}[a-z]?\)|\{\w+\}|[A-Z0-9]\w*[a-z][A-Z]\w*\.[a-z]{2,6}[ _]-)[ _.-]*`)
	// smallTag matches a tag in small letters before a title that has capitals.
	smallTag   = regexp.MustCompile(`^(@[a-z0-9]+(?:_[a-z]+){1,2})_\p{Lu}\p{Ll}`)
	laterTag   = regexp.MustCompile(`(?i)([ _.-](join|(uploaded[ _])?by)[ _.]*)?[\[({]?@[a-z]\w*[\])}]?`)
	wordInName = regexp.MustCompile(`[\pL\pM\pN]+`)
)

func (c *Channel) findTags(i int) tags {
	name := plain(c.Name)
	found := tags{key(name): isChannelName(name) && len(words.Of(splitCamelCase(name))) > 1}
	var tagged [][]string
	for _, u := range c.Posts[max(i-tagReach, 0):min(i+tagReach+1, len(c.Posts))] {
		for _, tag := range mention.FindAllString(strings.ReplaceAll(u.Text, "t.me/", "@"), 10) {
			if !aboutFile.MatchString(tag) {
				found[key(tag)] = true
			}
		}
		if u.Media != nil && strings.HasPrefix(u.Media.FileName, "@") {
			tagged = append(tagged, strings.Split(u.Media.FileName[1:], "_"))
		}
	}
	for _, a := range tagged {
		if slices.ContainsFunc(tagged, func(b []string) bool { return shareTag(a, b) }) {
			found[key(a[0]+a[1])] = true
		}
	}
	return found
}

// shareTag reports whether two names have a tag of two words before different titles, as "@Red_Fox_Dust" and "@Red_Fox_Meadow" have.
func shareTag(a, b []string) bool {
	if len(a) < 4 || len(b) < 4 || a[0] != b[0] || a[1] != b[1] || a[2] == b[2] {
		return false
	}
	isOneWord := len(a[0]) > 1 && a[0][1:] == strings.ToLower(a[0][1:]) && !isChannelName(a[0])
	return isOneWord && !joiningWords[strings.ToLower(a[1])] && !strings.ContainsAny(a[2]+b[2], "0123456789")
}

// isChannelName reports whether a name such as "CineBay" has a word that is typical of channels.
func isChannelName(name string) bool { return count(splitCamelCase(name), channelWords) > 0 }

// cutFrom removes the names of channels and sites from a file name.
func (t tags) cutFrom(name string) string {
	for range 2 { // a file that was posted again has two
		end := max(len(siteFirst.FindString(name)), len(shortTag.FindString(name)), t.endOfFirst(name))
		if rest := strings.TrimLeft(name[end:], " _.-~:"); end > 0 && (name[0] == '@' || beginsWithTitle(rest)) {
			name = rest
		}
	}
	if strings.Contains(name, "@") {
		name = laterTag.ReplaceAllStringFunc(name, func(tag string) string {
			if at := aboutFile.FindStringIndex(tag); at != nil {
				return tag[at[0]:]
			}
			return ""
		})
	}
	name = siteLater.ReplaceAllString(name, "")
	for _, word := range wordInName.FindAllStringIndex(name, -1) {
		if word[0] > 0 && t[key(name[word[0]:])] {
			return strings.TrimRight(name[:word[0]], " _.-[(")
		}
	}
	return name
}

// endOfFirst returns where the tag at the beginning of a name ends, or 0.
func (t tags) endOfFirst(name string) int {
	at, marked := wordInName.FindAllStringIndex(name, 5), strings.HasPrefix(name, "@")
	if len(at) == 0 || at[0][0] > 0 && !marked {
		return 0
	}
	for _, word := range at {
		if always, known := t[key(name[:word[1]])]; known && marked || always && !continuesTitle(name[word[1]:]) {
			return word[1]
		}
	}
	first, end := name[at[0][0]:at[0][1]], at[0][1]
	if !marked {
		if first == splitCamelCase(first) || !isChannelName(first) {
			return 0
		}
		return end
	}
	tag, _, _ := strings.Cut(mention.FindString(name), "__")
	isWhole := strings.HasPrefix(name, tag) && tag != "" && !aboutFile.MatchString(tag) && beginsWithTitle(name[len(tag):])
	if isWhole && !endsInTitle(tag, name[len(tag):]) && (first == splitCamelCase(first) || !strings.ContainsAny(name[len(tag):][:1], ".-'")) {
		return len(tag)
	}
	if m := smallTag.FindStringSubmatch(name); m != nil && beginsWithTitle(name[len(m[1]):]) {
		return len(m[1])
	}
	isOpen := channelWords[strings.ToLower(first)] // "@Cine" alone is hardly the name of a channel
	for _, w := range at[1:] {
		word := strings.ToLower(name[w[0]:w[1]])
		isPlace := isOpen && placeWords[word] && beginsWithTitle(name[w[1]:]) && !continuesTitle(name[w[1]:])
		if name[end:w[0]] != "_" || !channelWords[word] && !isPlace {
			break
		}
		end, isOpen = w[1], channelWords[word]
	}
	return end
}

// abbreviatedTag matches "@ABC_Silver".
var abbreviatedTag = regexp.MustCompile(`^@[A-Z0-9]{2,5}_([A-Z][a-z]+)$`)

// endsInTitle reports whether the last word of what seems to be a tag is the first of the title, as in "@ABC_Silver.Pond".
func endsInTitle(tag, rest string) bool {
	m := abbreviatedTag.FindStringSubmatch(tag)
	return m != nil && beginsWithLetter(rest[1:]) && !title.DescribesFile(m[1]) &&
		(m[1] == "The" || !isOnly(m[1], channelWords, placeWords, versionWords, bannerWords, genres, tagEndings))
}

// beginsWithTitle reports whether a text has a title before its year, its episode or its quality.
func beginsWithTitle(text string) bool {
	return readPhrase(strings.TrimLeft(text, " _.-")).title != ""
}

// continuesTitle reports whether a text such as "and the Lost City" cannot be the beginning of a title.
func continuesTitle(text string) bool {
	all := words.Of(text)
	return len(all) > 0 && (all[0] == "and" || all[0] == "of" || len(all[0]) == 1 && all[0][0] <= '9')
}
