package title_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/works/title"
)

func TestQuickTestMissesNoSeasonOrEpisode(t *testing.T) {
	for _, name := range []string{"The Last Lighthouse (2019)", "Lord.of.War.2005.1080p.BluRay.x264-GRP", "Брат 2 (2000)"} {
		if title.MayHaveSeasonOrEpisode(name) {
			t.Errorf("%q needs the slow test", name)
		}
	}
	words := strings.Split(
		"Oak|s|S|T|e|EP|x|1|02|٣|2019|of|(|)|[|]|Season|Series|СЕЗОН|серия|Folge|two|first|nd|第|二|季|話|화|e\u0301pisode|1080p|시즌|제|기|ตอนที่|Série|del|из|II|ª",
		"|")
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		name := ""
		for range 1 + random.IntN(5) {
			name += words[random.IntN(len(words))] + []string{"", "", " ", ".", " - "}[random.IntN(5)]
		}
		if title.MayHaveSeasonOrEpisode(name) {
			continue
		}
		if _, isSeason := title.SeasonOfFolder(name); isSeason || title.Read(name).Form > title.PlainNumber {
			t.Fatalf("%q has a season or an episode", name)
		}
	}
}
