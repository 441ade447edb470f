package store

import (
	"slices"
	"strings"
)

// maxSubtitleTags is how many tags can follow the name of a video in the name of its subtitle file.
const maxSubtitleTags = 4

// subtitleWords has the words of which tags consist, in the form of NameKey: flags, codes of languages and
// regions, and names of languages. Rare codes are missing, because many of them are also words of titles.
var subtitleWords = slices.Sorted(strings.FieldsSeq(NameKey(`
	forced foreign sdh hi cc default full signs songs commentary sub subs und auto orig
	af ar bg bn bs ca cs cy da de el en es et eu fa fi fr ga gl he hr hu hy id is it iw ja ka kk kn ko ku lt lv mk ml mr ms nb nl nn no pa pl pt
	ro ru si sk sl sq sr sv sw ta te th tl tr uk ur uz vi zh
	afr alb ara baq ben bos bul cat ces chi chs cht cze dan deu dut ell eng esp est eus fas fil fin fra fre ger glg gre heb hin hrv hun ice ind isl
	ita jap jpn kan kor lav lit mac mal may mkd msa nld nob nor per pob pol por ron rum rus slk slo slv spa sqi srp swe tam tel tha tur ukr urd vie zho
	at au br ch cn cz dk gb gr hk jp kr mx pb se tw ua us 419 hans hant latn cyrl
	albanian arabic basque bengali bosnian brazilian bulgarian cantonese catalan chinese croatian czech danish dutch english estonian farsi filipino
	finnish french german greek hebrew hindi hungarian icelandic indonesian italian japanese korean latvian lithuanian macedonian malay malayalam
	mandarin norwegian persian polish portuguese romanian russian serbian slovak slovenian spanish swedish tamil telugu thai turkish ukrainian urdu
	vietnamese simplified traditional brazil latino
	deutsch englisch français francais español espanol castellano italiano português portugues nederlands svenska dansk norsk suomi polski čeština
	magyar română türkçe hrvatski srpski ελληνικά русский українська български العربية فارسی עברית हिन्दी ไทย 中文 简体 繁體 日本語 한국어`)))

// withoutSubtitleTags returns the key of a subtitle file without the tags at its end: "film." for
// "film.pt-br.forced.".
func withoutSubtitleTags(key string) string {
	for range maxSubtitleTags {
		start := strings.LastIndexByte(key[:len(key)-1], '.') + 1
		if start == 0 || !isSubtitleTag(key[start:]) {
			break
		}
		key = key[:start]
	}
	return key
}

// isSubtitleTag reports whether a part of a name has only subtitleWords and numbers below 100, as
// "2_english (sdh)" has.
func isSubtitleTag(part string) bool {
	for word := range strings.FieldsFuncSeq(part, func(r rune) bool { return strings.ContainsRune(".-_ ()[]", r) }) {
		isNumber := len(word) <= 2 && strings.Trim(word, "0123456789") == ""
		if _, known := slices.BinarySearch(subtitleWords, word); !known && !isNumber {
			return false
		}
	}
	return true
}
