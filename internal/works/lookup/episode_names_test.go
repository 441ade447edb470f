package lookup

import (
	"strings"
	"testing"
)

func TestNamesThatOnlyCountTheEpisode(t *testing.T) {
	for names, want := range map[string]bool{
		"Episode 15|Folge 15|Épisode 15|Эпизод 15|Επεισόδιο 15|Tập 15|Episode #15|Episodio 015|Afl. 15":    true,
		"15. Bölüm|15. epizód|15 серия|15-я серия|15-р анги|15-qism|Episod ke-15":                          true,
		"第 15 集|第15集|第15話|第１５話|エピソード15|에피소드 15|15화|제15화":                                                   true,
		"الحلقة 15|الحلقة ١٥|قسمت ۱۵|פרק 15|\u200fפרק 15|एपिसोड 15|एपिसोड १५|পর্ব ১৫|ตอนที่ 15|အပိုင်း ၁၅": true,
		"|15|Anfang|Folge 5|Folge 150|Folge 1.5|Teil 15 von 20|Die 15 Freunde|Folge 15: Anfang":            false,
		"第 15 集 重逢|第15集重逢|15年后的重逢|第 5 集":                                                                   false,
	} {
		for name := range strings.SplitSeq(names, "|") {
			if got := onlyCounts(name, 15); got != want {
				t.Errorf("%q: got %v, want %v", name, got, want)
			}
		}
	}
}
