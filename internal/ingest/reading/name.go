package reading

import (
	"regexp"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works/title"
)

// fileName is what the name of a file says.
type fileName struct {
	claim
	text       string // the name without tags, styles and emoji
	tagged     bool
	fromCamera bool
}

var (

	// scribble matches what people type if the name does not matter, and the ids that bots give.
	scribble = regexp.MustCompile(`^([a-z]{1,2}|[A-Za-z]{1,3}\d+|[a-z]{1,3} \d+|[b-df-hj-np-tv-xz]+|[A-Za-z0-9]{20,}|` +
		`(?i:(output|out|download|upload|temp|tmp|final|media|stream|index|master|videoplayback|telegram)[ \d()]*))$`)
)

func readName(name string, t tags) (n fileName) {
	hasSign := strings.ContainsAny(name, filmSigns)
	name = strings.Trim(strings.Join(strings.FieldsFunc(plain(title.InUsualSpelling(name)), isDecoration), " "), " _")
	if name == "" {
		return n
	}
	n.text = strings.Trim(t.cutFrom(name), " _")
	n.claim, n.tagged, n.fromCamera = readPhrase(n.text), n.text != name, title.IsRecording(name)
	if (n.fromCamera && n.title == "") || (n.rank == plainly && !words.SaySomething(n.text) && beginsWithLetter(n.title)) {
		n.claim = claim{}
	}
	if n.tagged && n.title == "" && n.number > 0 && strings.HasPrefix(n.text, "[") { // as in "[045] Courier"
		n.title, n.episode, n.episodeTitle = n.episodeTitle, n.number, ""
	}
	if n.tagged && n.title == "" && n.season > 0 { // Telegram has removed the brackets of "[S1-E04] Courier"
		n.title, n.episodeTitle = cutLast(n.episodeTitle, versionWords), ""
	}
	if n.rank == plainly && !n.published {
		n.advert = n.title != "" && (isOnly(n.title, advertNames, joiningWords) || count(n.title, advertWords) > 1)
		if n.advert || scribble.MatchString(n.title) {
			n.title = ""
		}
	}
	if n.title == "" && !n.series {
		n.languages = onlyLanguages(n.text)
	}
	n.trimEnd()
	n.published = n.published || n.tagged || (hasSign && n.year > 0)
	return n
}
