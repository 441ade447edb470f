package reading_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
)

// detailsOfLast describes the details of the last of some posts, which have the form of the lines in testdata.
func detailsOfLast(lines ...string) string {
	var s scene
	for _, line := range lines {
		s.add(line)
	}
	_, d := ingest.AttachedUpload(s.posts[len(s.posts)-1], s.posts, "CineBay")
	all := slices.Concat([]string{d.Plot}, d.Genres)
	for _, p := range d.People {
		all = append(all, p.Job+" "+p.Name)
	}
	if d.AudienceRating > 0 {
		all = append(all, fmt.Sprint(d.AudienceRating))
	}
	if age := details.PostedAge(d); age != nil {
		all = append(all, fmt.Sprint("from ", *age))
	}
	return strings.TrimPrefix(strings.Join(all, "|"), "|")
}

var captionDetails = []struct{ text, want string }{
	{`⭐ IMDb: 8.5/10 (1,200 votes)\n🎭 Genre: #Drama #Sci_Fi\nDirector: Al Ek\nCast: Bo Li, Cy Ng (Tom) and others`,
		"Drama|Sci Fi|director Al Ek|actor Bo Li|actor Cy Ng|8.5"},
	{`📖 Story Line:\n\nA ferry is late.\nIts crew waits.\n\nJoin @CineBay`, "A ferry is late. Its crew waits."},
	{`Plot: She has 10+ cats.\nQuality: 720p\nAudio: 5.1`, "She has 10+ cats."},
	{`Жанр: драма\nРежиссёр: Ан Ли\nВ главных ролях: Бо Ек\nКинопоиск: 7,9\n🔞 Возраст: 12+\nОписание: Паром.`,
		"Паром.|драма|director Ан Ли|actor Бо Ек|7.9|from 12"},
	{`Género: Drama\nDirección: Al Ek\nReparto: Bo Li\nNota: 4/5\nClasificación: +16\nSinopsis: Un barco.`,
		"Un barco.|Drama|director Al Ek|actor Bo Li|8|from 16"},
	{`Sutradara : Al Ek\nPemain : Bo Li\nSkor : 7.1\nBatas Usia : 13+`, "director Al Ek|actor Bo Li|7.1|from 13"},
	{`◎类　　型　剧情 / 爱情\n导演：李安安\n主演：王一、张二\n豆瓣评分：8.1\n分级：PG-13\n简介：一艘船。`, "一艘船。|剧情|爱情|director 李安安|actor 王一|actor 张二|8.1|from 13"},
	{`النوع: دراما، حرب\nإخراج: علي\nبطولة: عمر\nالتصنيف العمري: +18\nالقصة: سفينة`,
		"سفينة|دراما|حرب|director علي|actor عمر|from 18"},
	{`शैली: नाटक\nनिर्देशक: राज\nकलाकार: अनु\nरेटिंग: 6.5\nआयु सीमा: 16+\nकहानी: एक नाव`,
		"एक नाव|नाटक|director राज|actor अनु|6.5|from 16"},
	{`Genre: Drama | Crime | 16+`, "Drama|Crime|from 16"},
	{`Rated: PG-13`, "from 13"},
	{`Rated: 7.5/10`, "7.5"},
	{`Rating: R`, "from 17"},
	{`Rating: 8`, "8"},
	{`Cast:\nBo Li\nCy Ng\n\nEnjoy`, "actor Bo Li|actor Cy Ng"},
	{`Story: Al Ek`, ""},
	{`Description:\n🔞 18+`, "from 18"},
	{`Plot: N/A\nEnjoy the film`, ""},
	{`Certificate: A`, "from 18"},
	{`Rated: Not Rated 🔞`, "from 18"},
	{`🔞 18+`, "from 18"},
	{`🔞`, "from 18"},
	{`2h 10m | TV-MA`, "from 17"},
	{`Age: 6+\n[18+]`, "from 18"},
	{`10+ languages, 5.1+2.0, call +12 345`, ""},
	{`Join our 18+ channel: @Other`, ""},
	{`Coming soon:\nMeadow (2022) 18+`, ""},
}

func TestDetailsOfCaptions(t *testing.T) {
	for _, c := range captionDetails {
		text, want := c.text, c.want
		for _, posts := range [][]string{
			{`1.mp4 + Low Tide (2020)\n` + text},
			{`(photo) + Low Tide (2020)\n` + text, "4471.mp4"},
			{`(text) + Low Tide (2020)\n` + text, `(photo) + Dust (2014)\nPlot: Sand.\nAge: 21+`, "Dust.2014.mkv", "Low.Tide.2020.720p.mkv"},
		} {
			if got := detailsOfLast(posts...); got != want {
				t.Errorf("%q\n got %q\nwant %q", posts, got, want)
			}
		}
	}
}

func TestDetailsOfNeighbours(t *testing.T) {
	check.Equal(t, detailsOfLast(`(photo) + Low Tide (2020)`, `(text) + Возраст: 18+`, "4471.mp4"), "from 18")
	check.Equal(t, detailsOfLast(`(photo) + Low Tide (2020)\nВозраст: 18+`, "4471.mp4", "Dust.2014.mkv"), "")
	check.Equal(t, detailsOfLast(`(photo) + Best casino bonus! Join now 18+`, "Dust.2014.mkv"), "")
	check.Equal(t, detailsOfLast(`(photo) + Маша и Кот 0+`, "Маша и Кот S01E01.mkv"), "from 0")
}

func TestSpellingsOfAges(t *testing.T) {
	for want, texts := range map[string]string{
		"from 18": `Plot: It is late. 18+;18+ | Join @CineBay;Prequel:\nZero\n\nAge: 18+;R18+;R-18;Age-18+;Drama/18+;**18+**;18➕;#18plus;18禁;` +
			`Rating: Rx - Hentai;Rating: 18;Censor: A;Maturity Rating: A;Clasificación: C;Classificação indicativa: 18 anos;🔞 Adult: Yes`,
		"from 17": `2021 | R | 1h 50m;Rating: R+ - Mild Nudity;Content Rating: R (Restricted);Rating: 17+ Dewasa;Certificates: R;Parental Guide: R`,
		"from 12": `🔞 Certificate: UA`,
		"from 0":  `🔞 Age: All ages`,
		"":        `🔞 Rated: N/A;🔞 Adult: False;Join our 18+ channel;🔞 Adult channel 👉 click here;Episodes: 12+;Audio: 6+ (Multi)`,
	} {
		for text := range strings.SplitSeq(texts, ";") {
			if got := detailsOfLast(`1.mp4 + Low Tide (2020)\n` + text); got != want && !strings.HasSuffix(got, "|"+want) {
				t.Errorf("%s: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestAgesBesideTheCaption(t *testing.T) {
	check.Equal(t, detailsOfLast(`(photo) + Dust (2014)\n18+`, `(text) + Dust (2014)\nGenre: Drama`, "4471.mp4"), "Drama|from 18")
	check.Equal(t, detailsOfLast(`(text) + 🔞 Warning 18+ content`, "Dust.2014.mkv"), "from 18")
	check.Equal(t, detailsOfLast("[18+] Dust (2014) 720p.mkv"), "from 18")
	check.Equal(t, detailsOfLast("Dust+-+18+720p.mkv"), "")
	for later, want := range map[string][]string{`(text) <reply> + 18+`: {"18+"}, `(photo) + Dust (2014)\n18+`: {"18+"}, `(photo) + Fog (2005)\n18+`: nil} {
		var s scene
		s.add("Dust.2014.mkv")
		s.add(later)
		_, d := ingest.AttachedUpload(s.posts[0], s.posts, "CineBay")
		check.Equal(t, d.AgeRatings, want)
	}
}

func FuzzDetails(f *testing.F) {
	for _, c := range captionDetails {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := detailsOfLast(`1.mp4 + 🔞\n` + text); !utf8.ValidString(got) || !regexp.MustCompile(`from (18|19|20|21)$`).MatchString(got) {
			t.Errorf("got %q, want valid text and an age for adults", got)
		}
	})
}
