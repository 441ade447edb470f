package title

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

// The languages share one vocabulary, so a new word of one must not hide a word of another.
func TestEachWordOfEachLanguageIsRead(t *testing.T) {
	counts := func(list, number string) (texts []string) {
		for word := range strings.FieldsSeq(list) {
			word = strings.TrimRight(word, "?*")
			if isSign(word) {
				texts = append(texts, number+word, "第"+number+word)
			} else {
				texts = append(texts, word+" "+number, number+". "+word)
			}
		}
		return texts
	}
	for _, l := range languages {
		if all := fmt.Sprint(l, tens); foldWord(norm.NFC.String(all)) != foldWord(norm.NFD.String(all)) {
			t.Errorf("%s: add its letters to lettersWithMark", l.name)
		}
		for _, encode := range []func(string) string{norm.NFC.String, norm.NFD.String, strings.ToUpper} {
			for i, season := range counts(encode(l.seasons), "2") {
				namesFolder := !strings.HasSuffix(strings.Fields(l.seasons)[i/2], "*")
				if got, _ := SeasonOfFolder(season); (got == Title{Season: 2}) != namesFolder || !MayHaveSeasonOrEpisode(season) {
					t.Errorf("%s: folder %q is %+v", l.name, season, got)
				}
				for k, episode := range counts(encode(l.episodes), "8") {
					name := "Oak " + season + " " + episode
					if got := Read(name).Episode; i%2 == k%2 && got != (Title{Series: "Oak", Season: 2, Episode: 8}) {
						t.Errorf("%s: %q is %+v", l.name, name, got)
					}
				}
			}
			for i, forms := range strings.Fields(encode(l.numbers)) {
				for form := range strings.SplitSeq(forms, "/") {
					if got, _ := SeasonOfFolder("Season " + strings.TrimSuffix(form, "?")); got.Season != i+1 {
						t.Errorf("%s: %q is %d, want %d", l.name, form, got.Season, i+1)
					}
				}
			}
		}
	}
}

func FuzzReadInSeries(f *testing.F) {
	for _, name := range []string{"s2023e2023031501", "바다시즌2 제8화", "Oak 1 сезон 1-3 серии из 8", "第 2 季 第一百零二集", "قسمت بیست و", "Del 2"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		r := ReadInSeries(name)
		folder, _ := SeasonOfFolder(name)
		if r.Episode.Episode < 0 || max(r.Episode.Episode, r.LastEpisode) > MaxEpisode || max(r.Episode.Season, folder.Season) > maxShortNumber {
			t.Errorf("%q: the numbers of %+v and %+v do not fit the catalog", name, r, folder)
		}
	})
}
