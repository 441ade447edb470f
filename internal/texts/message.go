// Package texts holds what a viewer reads, and translates it. A text stands in the code in English, as a literal, and is its own key:
//
//	texts.New("Hello {name}!", texts.Values{"name": name})
//
// A placeholder holds a name, a title, a number or a size. It never holds a noun or a phrase of ours, because other languages inflect them.
// A comment that begins with "Translators:" on the line above becomes a note.
//
// "make texts" collects the texts of the server, the web app and the Android app in the gettext files of package languages.
package texts

import (
	"fmt"
	"iter"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// Values fill the placeholders of a text. A value is a string, a number, a Message or Verbatim. Anything else is printed by package fmt.
// Of the numbers, only "count" gets separators for thousands, and not in English. A float has at least one decimal place.
type Values map[string]any

// Verbatim is a value that gets no marks for its direction, such as markup.
type Verbatim string

// Integer is a number that a plural can count.
type Integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64
}

// Message is a text with its values, in no language yet. The zero Message is empty. Messages can be compared with ==.
type Message struct {
	key    string
	plural string // the English form for other counts than 1; "" = no plural
	values any    // a valueList, or nil
}

// valueList is a list that is sorted by name. Unlike a map, it keeps the structs that contain a Message comparable.
type valueList struct {
	name  string
	value any // string, Verbatim, int64, float64 or Message
	rest  any // a valueList, or nil
}

// contextEnd separates the context from the text in a key, as in gettext.
const contextEnd = "\x04"

// Placeholder matches a placeholder with its braces.
var Placeholder = regexp.MustCompile(`\{[A-Za-z]\w*\}`)

// New returns the message for an English text.
func New(text string, values ...Values) Message { return FromKey(text, values...) }

// FromKey is New for a text that is not a literal here, but is collected in another place, such as the detail of an error.
func FromKey(key string, values ...Values) Message {
	all := Values{}
	for _, v := range values {
		maps.Copy(all, v)
	}
	m := Message{key: key}
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(all))) {
		m.values = valueList{name, plainValue(all[name]), m.values}
	}
	return m
}

// NewIn is New for a text with several meanings. The context tells translators which one is meant.
func NewIn(context, text string, values ...Values) Message {
	return New(context+contextEnd+text, values...)
}

// Plural returns the message for a text that depends on a number. Both forms have {count}, because Russian uses the first for 21, too.
func Plural[N Integer](count N, one, other string, values ...Values) Message {
	m := New(one, append(slices.Clip(values), Values{"count": int64(count)})...)
	m.plural = other
	return m
}

func plainValue(value any) any {
	switch value.(type) {
	case string, Verbatim, Message:
		return value
	case fmt.Stringer, error:
		return fmt.Sprint(value)
	}
	switch v := reflect.ValueOf(value); {
	case v.CanInt():
		return v.Int()
	case v.CanUint():
		return int64(v.Uint())
	case v.CanFloat():
		return v.Float()
	}
	return fmt.Sprint(value)
}

// Key returns the key of the translations: the English text with its placeholders, behind its context if it has one.
func (m Message) Key() string { return m.key }

// IsZero reports whether m is empty.
func (m Message) IsZero() bool { return m.key == "" }

// Equal is == for go-cmp.
func (m Message) Equal(other Message) bool { return m == other }

// String returns the message in English.
func (m Message) String() string {
	if m.plural != "" && m.count() != 1 {
		return m.fill(m.plural, nil)
	}
	return m.fill(m.key[strings.Index(m.key, contextEnd)+1:], nil)
}

func (m Message) all() iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		list, ok := m.values.(valueList)
		for ok && yield(list.name, list.value) {
			list, ok = list.rest.(valueList)
		}
	}
}

func (m Message) value(name string) any {
	for n, value := range m.all() {
		if n == name {
			return value
		}
	}
	return nil
}

func (m Message) count() int64 {
	n, _ := m.value("count").(int64)
	return n
}

// fill replaces the placeholders of text in one pass, so braces in a value stay as they are.
func (m Message) fill(text string, l *Language) string {
	if m.values == nil {
		return text
	}
	return Placeholder.ReplaceAllStringFunc(text, func(placeholder string) string {
		name := strings.Trim(placeholder, "{}")
		switch value := m.value(name).(type) {
		case string:
			return l.Isolate(value)
		case Verbatim:
			return string(value)
		case Message:
			return l.Text(value)
		case float64:
			return l.decimal(value)
		case int64:
			if name == "count" {
				return l.Number(value)
			}
			return fmt.Sprint(value)
		}
		return placeholder
	})
}
