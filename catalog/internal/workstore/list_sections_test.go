package workstore

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

func TestIndexLetter(t *testing.T) {
	for want, names := range map[string][]string{
		"": {""}, "#": {"1917", "(500) Days", "٣ أيام", "$9.99", "..."}, "A": {"a", "Ärger", "Æon", "...And Then", "\u200eAb", "Ａb"},
		"I": {"İz"}, "L": {"Łódź"}, "O": {"Øen"}, "Z": {"Žena", "zz"}, "Α": {"Άλφα", "αβ"}, "Е": {"Ёлки", "если"}, "Я": {"Я"},
		"ש": {"שלום"}, "ب": {"باب"}, "क": {"कहानी"}, "ก": {"กา", "เกม"}, "か": {"きみ", "ゴジラ", "ｶﾒ"}, "わ": {"ワン"},
		"ㄱ": {"기생", "꿈"}, "ㅇ": {"올드"}, "ㅎ": {"하녀"}, "漢": {"英雄", "七人"}, "…": {"🦖 Park"},
	} {
		for _, name := range names {
			if got := indexLetter(name, store.TextSortKey(name)); got != want {
				t.Errorf("%q stands under %q, want %q", name, got, want)
			}
		}
	}
}

// The web app's test of the presses that reach a film relies on these numbers of parts.
func TestPartsOfSections(t *testing.T) {
	for count, want := range map[int]int{1: 0, 31: 0, 32: 2, 47: 2, 400: 25, 3000: 64} {
		all := []workGroup{{first: &indexedWork{titleLetter: "A"}}}
		for i := range count {
			all = append(all, workGroup{first: &indexedWork{title: fmt.Sprint("The Moon ", i+1), titleLetter: "M"}})
		}
		parts, next := sectionsOf(all, "title")[1].Parts, 1
		for _, p := range parts {
			if p.Offset != next || p.Label != fmt.Sprint("Moon ", next) || !slices.Contains([]int{0, 1}, p.Count-count/len(parts)) {
				t.Errorf("%d works have the part %+v at %d", count, p, next)
			}
			next += p.Count
		}
		if len(parts) != want || (want > 0 && next != len(all)) {
			t.Errorf("%d works have %d parts up to %d, want %d parts", count, len(parts), next, want)
		}
	}
}
