package operation_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestDemoChannel does what a person does on the demo's chat page: add the bot to the channel, and accept its offer.
func TestDemoChannel(t *testing.T) {
	t.Parallel()
	var r demo.Ready
	proctest.StartProcess(t, nil, "demo", "--json", "--bots=1", "--no-limits", "--library="+t.TempDir(),
		fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t))).ReadLine(&r)
	ctx, person := t.Context(), loginToDemo(t, r)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	messages := func(path string) []demo.ChatMessage {
		var list struct{ Messages []demo.ChatMessage }
		must(person.Control.Do(ctx, http.MethodGet, path, nil, &list))
		return list.Messages
	}
	channel, err := demo.Channel(ctx, person.Control)
	must(err)
	must(person.Control.Do(ctx, http.MethodPut, fmt.Sprint(channel, "/members/", r.Bot), map[string]any{"role": "admin", "rights": []string{}}, nil))

	chat := fmt.Sprintf("/users/%d/chats/%d", r.User, r.Bot)
	var offer demo.ChatMessage
	wait.Until(t, "the bot offers to attach the channel", func() bool {
		list := messages(chat)
		offer = list[len(list)-1]
		return strings.Contains(offer.Text, demo.ChannelTitle)
	})
	must(person.Control.Do(ctx, http.MethodPost, chat+"/press", map[string]any{"message_id": offer.ID, "row": 0, "column": 0}, nil))

	type work struct {
		Title          string
		Year, Episodes int
		Poster         string `json:"poster_url"`
	}
	want := []string{"Far Shores 0 2 false", "Last Stop 2021 0 false", "Sea of Sand 2016 0 true", "Second Moon 2020 0 false"}
	var got []string
	defer func() { t.Logf("title, year, episodes and poster of the works: %q, want %q", got, want) }()
	wait.Until(t, "the library has the films and the series of the channel", func() bool {
		var list struct{ Works []work }
		must(person.API(ctx, http.MethodGet, "/api/works", nil, &list))
		got = nil
		for _, w := range list.Works {
			got = append(got, fmt.Sprintf("%s %d %d %t", w.Title, w.Year, w.Episodes, w.Poster != ""))
		}
		slices.Sort(got)
		return slices.Equal(got, want)
	})

	must(demo.FillChannel(ctx, person.Control)) // as at the next start with the same data
	if n := len(messages(channel + "/messages")); n != len(demo.Posts) {
		t.Errorf("the channel has %d posts, want %d", n, len(demo.Posts))
	}
}
