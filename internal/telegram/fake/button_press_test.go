package fake

import (
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func TestPress(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/web"}))(t)
	r := &tg.MessagesSendMessageRequest{Peer: &tg.InputPeerUser{UserID: testUser}, Message: "press", RandomID: 1}
	r.SetReplyMarkup(tlButtons([][]button{{{Text: "A", Data: "data-a"}, {Text: "U", URL: "https://example.org"}}}))
	must(do[*tg.Updates](b, mainBot, 2, r))(t)
	answer := func(id int64) error {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.MessagesSetBotCallbackAnswerRequest{QueryID: id, Message: "done", Alert: true})
		return err
	}
	text, data := "U", "data-a"
	if v := must(b.press(t.Context(), testUser, mainBot, press{Message: 2, Text: &text}))(t); v.URL != "https://example.org" || v.Answered != nil {
		t.Errorf("pressing a button with a URL returned %+v, want only the URL", v)
	}
	asked := make(chan int64)
	b.world.push = func(_, _ int64, u tg.UpdatesClass) {
		if q, ok := u.(*tg.Updates).Updates[0].(*tg.UpdateBotCallbackQuery); ok {
			go func() { asked <- q.QueryID }()
		}
	}
	failed := make(chan error, 1)
	go func() { failed <- answer(<-asked) }()
	v := must(b.press(t.Context(), testUser, mainBot, press{Message: 2, Data: &data, Wait: jsonDuration(time.Minute)}))(t)
	if err := <-failed; err != nil || !*v.Answered || v.Answer.Text != "done" || !v.Answer.Alert {
		t.Fatalf("answering the callback query returned error %v; pressing the button returned %+v, want the bot's answer", err, v)
	}
	refused(t, answer(v.Query), 400, "QUERY_ID_INVALID")
	if c := must(b.chat(t.Context(), testUser, mainBot, 2, 0))(t); len(c.Answers) != 1 || c.Answers[0].Data != data {
		t.Errorf("the chat has the answers %+v, want the answer to the pressed button", c.Answers)
	}
	v = must(b.press(t.Context(), testUser, mainBot, press{Message: 2, Row: new(int), Column: new(int)}))(t)
	if id := <-asked; *v.Answered || id != v.Query {
		t.Errorf("pressing a button that the bot does not answer returned %+v, want no answer and the id of the callback query", v)
	}
	b.now = b.now.Add(30 * time.Second)
	refused(t, answer(v.Query), 400, "QUERY_ID_INVALID")
}

func TestURLOfAnswer(t *testing.T) {
	b := newTestWorld(t, Options{})
	answer := func(url string) error {
		var q *callbackQuery
		if err := b.change(func() error { q = b.sendCallbackQuery(testUser, mainBot, 1, nil); return nil }); err != nil {
			t.Fatal(err)
		}
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.MessagesSetBotCallbackAnswerRequest{QueryID: q.id, URL: url})
		return err
	}
	for _, url := range []string{"http://evil.example", "https://t.me/other_bot?start=x", "https://t.me/teleplay_bot", "https://t.me/teleplay_bot?start=a%20b",
		"t.me/teleplay_bot?start=x"} {
		refused(t, answer(url), 400, "URL_INVALID")
	}
	for _, url := range []string{"https://t.me/teleplay_bot?start=x-1", "tg://resolve?domain=teleplay_bot&start=x"} {
		if err := answer(url); err != nil {
			t.Errorf("answering a callback query with the valid URL %s returned error %v", url, err)
		}
	}
}
