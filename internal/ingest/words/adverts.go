package words

import "slices"

// AreAdvert reports whether a line of a caption is an advert, such as "Join our channel". The
// parameter hasURL says whether the line had a web address or a tag, which is no longer in it.
func AreAdvert(line string, hasURL bool) bool {
	words := Of(line)
	slices.Sort(words)
	sum, suspicious := 0, hasURL
	if hasURL {
		sum = 1
	}
	for _, word := range slices.Compact(words) {
		weight, ok := advertWords[word]
		sum, suspicious = sum+weight, suspicious || ok
	}
	return sum > 1 || (suspicious && !slices.ContainsFunc(words, IsContent))
}

// IsContent reports whether a word can say what a file shows. The words in advertWords and smallWords
// cannot.
func IsContent(word string) bool {
	_, advert := advertWords[word]
	return isMeaningful(word) && !advert && !smallWords[word]
}

var (
	// advertWords has words of adverts. A line with a word of weight 2 is an advert, and so is a line
	// with two words of weight 1, or with one of them and a link. A line with only words of advertWords
	// and smallWords is an advert, too.
	advertWords = Map(map[string]int{
		`new latest full quality subtitle subtitles sharing caring source via`: 0,
		`visit follow channel channels group groups share like support download downloaded watch upload link links
			click website site backup admin request requests thanks credit credits encoded ripped kanal gruppe folgt
			teilen herunterladen канал группа скачать смотреть canal grupo descargar baixar chaîne groupe canale
			kanalımıza کانال القناة قناتنا चैनल`: 1,
		`join powered subscribe subscribed subscribers uploaded uploader reuploaded telegram whatsapp instagram
			abonnieren abonniert abonniere подписывайтесь подпишись подписаться suscríbete suscribete únete unete inscreva
			abonnez iscriviti katılın gabung عضو انضم اشترك اشتركوا`: 2,
	})

	// smallWords has words that say nothing beside a word of advertWords.
	smallWords = Set(`our us the this that a an to for more high low best good original and or in on of here
		now by with your you all my me from free please release get daily updates it is it's movies series films unser
		unseren unserem für mehr hier jetzt den die und auf von mit на для здесь больше наш de la el para más aquí por
		شوید في`)
)
