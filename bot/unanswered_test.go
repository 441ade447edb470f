package bot

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

func TestUnanswered(t *testing.T) {
	for _, l := range append(languages.All(), nil, textstest.Language()) {
		t.Run(l.Tag(), func(t *testing.T) { testUnanswered(t, l) })
	}
}

func testUnanswered(t *testing.T, l *texts.Language) {
	later := notSavedYet.mark(l, l.T("Not saved yet: …"))
	file := func(chat int64) teleplay.ChatMessage {
		return teleplay.ChatMessage{Update: teleplay.Update{From: teleplay.Person{ID: chat}, Media: &teleplay.Media{}}}
	}
	reply := func(m teleplay.Outgoing) teleplay.ChatMessage {
		return teleplay.ChatMessage{Update: teleplay.Update{From: teleplay.Person{ID: 1}, Text: withDirection(l, m).Text, ReplyTo: m.ReplyTo}, FromBot: true}
	}
	var unopened catalog.DB
	b := New(Options{Catalog: &unopened, Keeper: athome.New(athome.Options{Catalog: unopened.Keeps})})
	card := func(to int32) teleplay.ChatMessage {
		return reply(b.savedCard(viewer{Language: l}, teleplay.File{Name: "a.zip"}, to))
	}
	cards := func(to int32) teleplay.ChatMessage { return reply(savedCards(l, make([]teleplay.File, 2), to)) }
	type chats = []teleplay.ChatMessage
	for name, c := range map[string]struct {
		quoting  bool
		messages chats // their ids are 1, 2, 3 and so on
		want     []int32
	}{
		"a later file is answered":     {true, chats{file(1), file(1), card(2)}, []int32{1}},
		"the node died between files":  {true, chats{file(1), file(1), card(1)}, []int32{2}},
		"one reply for several files":  {true, chats{file(1), file(2), file(1), cards(1), file(1)}, []int32{2, 5}},
		"a summary without totals":     {true, chats{file(1), file(1), reply(progressMessage(l, teleplay.Summary{First: 1}, 1)), file(1)}, []int32{1, 2, 4}},
		"a refusal":                    {true, chats{file(1), reply(failureReply(l, teleplay.Update{Message: 1, Media: &teleplay.Media{}}))}, nil},
		"a notice that quotes nothing": {true, chats{file(1), reply(say("Hello"))}, []int32{1}},
		"a notice about a delay":       {true, chats{file(1), reply(teleplay.Outgoing{Text: later, ReplyTo: 1})}, []int32{1}},
		"a postponed file":             {true, chats{file(1), file(1), file(1), cards(1), reply(teleplay.Outgoing{Text: later, ReplyTo: 2})}, []int32{2}},
		"a later reply about others":   {true, chats{file(1), file(1), file(1), reply(teleplay.Outgoing{Text: later, ReplyTo: 2}), cards(1)}, []int32{2}},
		"a postponed file is saved":    {true, chats{file(1), reply(teleplay.Outgoing{Text: later, ReplyTo: 1}), card(1)}, nil},
		"an older program came first":  {false, chats{file(1), reply(say("Done")), file(1), card(3), file(2)}, []int32{5}},
	} {
		u := Unanswered{Quoting: c.quoting}
		for i := range c.messages {
			c.messages[i].Message = int32(i + 1)
			u.Add(c.messages[i])
		}
		var got []int32
		for _, m := range c.messages {
			if u.Has(m.Update) {
				got = append(got, m.Message)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the files without a reply are %v, want %v", name, got, c.want)
		}
	}
}
