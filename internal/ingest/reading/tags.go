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
	// siteFirst and shortTag match what only a post shows to be a tag, such as "site.club" and "(TGx)".
	siteFirst = regexp.MustCompile(`^[\[( ]*((?i:www[._ ][a-z0-9-]+[._ ][a-z]{2,8})|` +
		`(www?\d+\.)?[A-Za-z0-9-]+\.(` + domains + `)|[A-Za-z0-9]+[_.](?i:com|org|xyz))[\]) _.-]+`)
	siteLater  = regexp.MustCompile(`(?i)[ _.(\[-]+(www[._]|t[._]me[_/])[^ \])]+[\])]?`)
	shortTag   = regexp.MustCompile(`^(\([A-Z][A-Za-z]?[A-Z]{1,3}[a-z]?\)|\{\w+\}|[A-Z0-9]\w*[a-z][A-Z]\w*\.[a-z]{2,6}[ _]-)[ _.-]*`)
	laterTag   = regexp.MustCompile(`(?i)([ _.-](join|(uploaded[ _])?by)[ _.]*)?[\[({]?@[a-z]\w*[\])}]?`)
	wordInName = regexp.MustCompile(`[\pL\pM\pN]+`)
)

func (c *Channel) findTags(i int) tags {
	name := plain(c.Name)
	found := tags{key(name): isChannelName(name) && len(words.Of(splitCamelCase(name))) > 1}
	var tagged [][]string
	for _, u := range c.Posts[max(i-tagReach, 0):min(i+tagReach+1, len(c.Posts))] {
		for _, tag := range mention.FindAllString(strings.ReplaceAll(u.Text, "t.me/", "@"), 10) {
			if !isFileName(tag) {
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
func isChannelName(name string) bool {
	return slices.ContainsFunc(words.Of(splitCamelCase(name)), title.IsChannelWord)
}

// isFileName reports whether a mention is more than the name of a channel, as "@CineBay_Dust_2014" is.
func isFileName(mention string) bool { return title.ChannelIn(mention) != mention }

// cutFrom removes the names of channels and sites from a file name.
func (t tags) cutFrom(name string) string {
	for range 2 { // a file that was posted again has two
		name = t.cutFirst(name)
	}
	if strings.Contains(name, "@") {
		name = laterTag.ReplaceAllStringFunc(name, func(tag string) string {
			return tag[len(title.ChannelIn(tag)):]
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

// cutFirst removes the tag at the beginning of a name. Package title decides about an address that the neighbours do not show.
func (t tags) cutFirst(name string) string {
	end, site := t.endOfFirst(name), max(len(siteFirst.FindString(name)), len(shortTag.FindString(name)))
	if rest := title.WithoutAdvert(name); end == 0 && rest != name && len(name)-len(rest) >= site {
		return rest
	}
	end = max(end, site)
	if rest := strings.TrimLeft(name[end:], " _.-~:"); end > 0 && (name[0] == '@' || title.BeginsWithTitle(rest)) {
		return rest
	}
	return name
}

// endOfFirst returns where a known tag ends with which a name begins, or 0.
func (t tags) endOfFirst(name string) int {
	at, marked := wordInName.FindAllStringIndex(name, 5), strings.HasPrefix(name, "@")
	if len(at) == 0 || (at[0][0] > 0 && !marked) {
		return 0
	}
	for _, word := range at {
		if always, known := t[key(name[:word[1]])]; (known && marked) || (always && !title.ContinuesTitle(name[word[1]:])) {
			return word[1]
		}
	}
	return 0
}
