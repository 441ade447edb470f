package details

import (
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

const maxNotes = 20

var (
	// Translators: "It" is a file.
	reasonGone = texts.New("Telegram no longer has it. Add it again.")
	// Translators: "It" is a picture.
	adviceReplace = texts.New("Replace it.")
)

func reasonDamaged(cause string) texts.Message {
	// Translators: "It" is a file.
	return texts.New("It is damaged ({cause}).", texts.Values{"cause": cause})
}

func reasonElement(found, wanted string) texts.Message {
	// Translators: "It" is an XML file.
	return texts.New("It has the element <{found}>, but needs <{wanted}>.", texts.Values{"found": found, "wanted": wanted})
}

func noteUnknownRating(name, rating string) texts.Message {
	return texts.New("“{name}” has the unknown age rating “{rating}”. Correct it, or set the minimum age.", texts.Values{"name": name, "rating": rating})
}

// note tells the owner why a file is not used. The reason is in English, as the memo stores it.
func (p *pass) note(f File, reason string) { p.addNote(works.NotUsed(f.Name, texts.FromKey(reason))) }

func (p *pass) addNote(note texts.Message) {
	if text := note.String(); len(p.notes) < maxNotes && !slices.Contains(p.notes, text) {
		p.notes = append(p.notes, text)
	}
}

// ReadNote returns the message for one of Result.Notes. They are stored in English, as earlier versions have stored
// and expect them. So each note or reason with values must be listed here or in readReason.
func ReadNote(note string) texts.Message {
	var m texts.Message
	if v := valuesIn(note, noteUnknownRating(anyValue, anyValue)); v != nil {
		m = noteUnknownRating(v[0], v[1])
	} else if v := valuesIn(note, works.NotUsed(anyValue, texts.FromKey(anyValue))); v != nil {
		m = works.NotUsed(v[0], readReason(v[1]))
	}
	if m.String() != note {
		return texts.FromKey(note)
	}
	return m
}

func readReason(reason string) texts.Message {
	if cause, ok := strings.CutSuffix(reason, " "+adviceReplace.String()); ok {
		return wording.Sentences(texts.FromKey(cause), adviceReplace)
	} else if v := valuesIn(reason, reasonDamaged(anyValue)); v != nil {
		return reasonDamaged(v[0])
	} else if v := valuesIn(reason, reasonElement(anyValue, anyValue)); v != nil {
		return reasonElement(v[0], v[1])
	} else if v := valuesIn(reason, nfo.BrokenXML(anyValue)); v != nil {
		return nfo.BrokenXML(v[0])
	}
	return texts.FromKey(reason)
}

const anyValue = "\x00"

// valuesIn returns what an English text has in the places where the pattern has anyValue, or nil if the rest differs.
func valuesIn(english string, pattern texts.Message) []string {
	expression := strings.ReplaceAll(regexp.QuoteMeta(pattern.String()), anyValue, "(.*)")
	if found := regexp.MustCompile("(?s)^" + expression + "$").FindStringSubmatch(english); found != nil {
		return found[1:]
	}
	return nil
}
