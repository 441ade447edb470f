package simulated_test

import (
	"slices"

	"github.com/teleplay/teleplay/internal/texts/languages"
)

type lifeLanguage struct {
	tag  string
	step int
}

// chooseLanguage lets an adult or the child choose a language. Their titles must keep their order.
func chooseLanguage(h *household, a *adult) bool {
	viewer := a.person
	if a.person == childsParent && h.oneIn(2) {
		viewer = len(h.adults)
	}
	tag, _ := pick(h.random, append(languages.Tags(), "en", ""))
	token := h.viewerTokens()[viewer]
	h.say(a, "chooses the language %q for viewer %d", tag, viewer)
	before := h.orderOfTitles(token)
	h.call(token, "PUT", "/api/language", map[string]any{"language": tag}, nil)
	h.languages[viewer] = append(h.languages[viewer], lifeLanguage{tag, h.step})
	if after := h.orderOfTitles(token); !slices.Equal(before, after) {
		h.t.Errorf("the order of the files and works was %v, and is now %v", before, after)
	}
	return true
}

func (h *household) orderOfTitles(token string) []int32 {
	var out struct {
		IDs   []int32
		Works []struct{ ID int32 }
	}
	h.call(token, "GET", "/api/files?folder_id=0&recursive=1&fields=id&sort=name", nil, &out)
	h.call(token, "GET", "/api/works?sort=title", nil, &out)
	for _, w := range out.Works {
		out.IDs = append(out.IDs, w.ID)
	}
	return out.IDs
}

func eachViewerKeepsItsLanguage(h *household) {
	for viewer, choices := range h.languages {
		want := ""
		if len(choices) > 0 {
			want = choices[len(choices)-1].tag
		}
		if got := h.languageOf(viewer); got != want {
			h.t.Errorf("viewer %d has the language %q, want %q", viewer, got, want)
		}
	}
}

func (h *household) languageOf(viewer int) string {
	var me struct{ Language string }
	h.call(h.viewerTokens()[viewer], "GET", "/api/auth/me", nil, &me)
	return me.Language
}

// forgetLanguages takes back the choices that a restore has lost, but none from before the step of the last backup.
func (h *household) forgetLanguages(since int) {
	for viewer, choices := range h.languages {
		restored := h.languageOf(viewer)
		for i, choice := range slices.Backward(choices) {
			if choice.step < since || choice.tag == restored {
				break
			}
			h.languages[viewer] = choices[:i]
		}
	}
}
