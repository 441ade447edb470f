package texts_test

import (
	"encoding/json"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

func language(tag string, plurals ...string) *texts.Language {
	return texts.NewLanguage(texts.Options{Tag: tag, RightToLeft: tag == "ar", Translations: map[string][]string{
		"{count} film": plurals, "{a} in {b}": {"{b}: {a}"}, "verb\x04Play": {"Смотреть"}, "{number} GB": {"{number} ГБ"},
	}})
}

func films(n int64) texts.Message { return texts.Plural(n, "{count} film", "{count} films") }
func pair(a, b any) texts.Message { return texts.New("{a} in {b}", texts.Values{"a": a, "b": b}) }

func TestPluralForms(t *testing.T) {
	for tag, want := range map[string]string{
		"ru": "2012202202", "ar": "0123445554", "es": "1011111111", "hi": "0011111111", "id": "0000000000", "zh": "0000000000",
	} {
		l, got := language(tag, strings.Split("012345", "")...), ""
		for _, n := range []int64{0, 1, 2, 5, 11, 21, 100, 1_000_000, 10_000_000_001, -111} {
			got += l.Text(films(n))
		}
		if got != want {
			t.Errorf("%s: got the forms %s, want %s", tag, got, want)
		}
	}
}

func TestText(t *testing.T) {
	ru, ar := language("ru", "{count} фильм", "{count} фильма", "{count} фильмов"), language("ar", "{count}")
	for _, row := range []struct {
		l       *texts.Language
		message texts.Message
		want    string
	}{
		{nil, films(1), "1 film"},
		{nil, films(1200), "1200 films"},
		{nil, pair("{b}", "ليلى"), "{b} in ليلى"},
		{nil, texts.NewIn("verb", "Play"), "Play"},
		{ru, texts.NewIn("verb", "Play"), "Смотреть"},
		{ru, texts.New("Play"), "Play"},
		{ru, films(12021), "12\u00a0021 фильм"},
		{ru, pair(uint16(2024), texts.Size(1<<30)), "1,0 ГБ: 2024"},
		{ru, pair("Tide", "ليلى"), "\u2068ليلى\u2069: Tide"},
		{ru, texts.New("Only {size}", texts.Values{"size": texts.Size(3 << 29)}), "Only 1.5 GB"},
		{ru, pair("a\u2069\u202eb", "\u2067c"), "\u2068\u2067c\u2069\u2069: \u2068a\u202eb\u2069"},
		{ar, pair("a\u2029\u202eb", "\u2068c\u2069 d"), "\u2068\u2068c\u2069 d\u2069: \u2068a \u202eb\u2069"},
		{ar, pair("/help", 720), "720: \u2068/help\u2069"},
		{ar, films(12345), "12,345"},
		{ar, pair("Tide", texts.Verbatim("/start")), "/start: \u2068Tide\u2069"},
		{language("hi", "{count}"), films(1234567), "12,34,567"},
		{language("zh"), films(1), "1 film"},
		{textstest.Language(), texts.Size(2), "2 ƀýţéšøøøøøø"},
	} {
		if got := row.l.Text(row.message); got != row.want {
			t.Errorf("%s: got %q, want %q", row.l.Tag(), got, row.want)
		}
	}
}

func TestEnglishSizeIsFormatSize(t *testing.T) {
	random, sizes := rand.New(rand.NewPCG(1, 0)), []int64{0, 1, 1023, 1024, 1280, 10188, 10189, 10752, 1048063, 1048064, math.MaxInt64}
	for range 2000 {
		sizes = append(sizes, random.Int64()>>random.IntN(63))
	}
	for _, n := range sizes {
		if got, want := texts.Size(n).String(), teleplay.FormatSize(n); got != want {
			t.Errorf("%d: got %s, want %s", n, got, want)
		}
	}
}

func TestJSON(t *testing.T) {
	for want, message := range map[string]texts.Message{
		`null`:                     {},
		`{"key":"verb\u0004Play"}`: texts.NewIn("verb", "Play"),
		`{"key":"{count} film","plural":"{count} films","values":{"count":9007199254740993}}`:       films(1<<53 + 1),
		`{"key":"{a} in {b}","values":{"a":"7","b":{"key":"{number} GB","values":{"number":1.0}}}}`: pair("7", texts.Size(1<<30)),
	} {
		if got, err := json.Marshal(message); err != nil || string(got) != want {
			t.Errorf("got %s, %v, want %s", got, err, want)
		}
		var read texts.Message
		if err := json.Unmarshal([]byte(want), &read); err != nil || read != message {
			t.Errorf("%s is read as %#v, %v", want, read, err)
		}
	}
	for _, wrong := range []string{`"a"`, `{}`, `{"key":1}`, `{"key":"a","values":{"b":[]}}`, `{"key":"a","values":{"b":1e999}}`} {
		if json.Unmarshal([]byte(wrong), new(texts.Message)) == nil {
			t.Errorf("%s is accepted", wrong)
		}
	}
}

func FuzzJSON(f *testing.F) {
	f.Add(`{"key":"{a} in {b}","values":{"a":1.5,"b":{"key":"{count} film","plural":"x","values":{"count":2}}}}`)
	f.Fuzz(func(t *testing.T, data string) {
		var first, second texts.Message
		if json.Unmarshal([]byte(data), &first) != nil {
			return
		}
		written, _ := json.Marshal(first)
		if err := json.Unmarshal(written, &second); err != nil || first != second {
			t.Errorf("%s is written as %s: %v", data, written, err)
		}
	})
}
