package telegram_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// checkLive runs the live check with a new pool of all bots. It returns the results, and the texts and hints of
// those that are not ok. The test fails if a result has an id, a name, a token or an address.
func (w *testTelegram) checkLive(ctx context.Context, o telegram.Options, each func(telegram.LiveResult)) (results []telegram.LiveResult, problems []string) {
	w.t.Helper()
	p := telegram.NewPool(o, w.tokens(0, len(w.info.Bots)))
	defer runInBackground(w.t, "pool", p.Run)()
	p.CheckLive(ctx, 0, func(telegram.LiveFile) {}, func(r telegram.LiveResult) {
		if results = append(results, r); r.Failed || r.Warning {
			problems = append(problems, strings.TrimSuffix(r.Text+"; "+r.Hint, "; "))
		}
		if each != nil {
			each(r)
		}
	})
	private := []string{fmt.Sprint(w.info.Channels[0].ID), "_bot", "127.0.0.1", "telegram.keys"}
	for _, b := range w.info.Bots {
		private = append(private, fmt.Sprint(b.ID), b.Token)
	}
	for _, text := range private {
		if strings.Contains(fmt.Sprint(results), text) {
			w.t.Errorf("the results contain %q: %+v", text, results)
		}
	}
	return results, problems
}

// channelTexts returns the texts of all posts of the storage channel.
func (w *testTelegram) channelTexts() (texts []string) {
	var page struct{ Messages []struct{ Text string } }
	w.control("GET", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), nil, &page)
	for _, m := range page.Messages {
		texts = append(texts, m.Text)
	}
	return texts
}

func (w *testTelegram) floodCounts() (floods, callsDuringWaits int) {
	var stats struct {
		Totals struct {
			Floods int
			During int `json:"calls_while_flooded"`
		}
	}
	w.control("GET", "/stats", nil, &stats)
	return stats.Totals.Floods, stats.Totals.During
}

func TestLiveCheck(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"rtt": "100ms", "rate": 1 << 20}}, nil)
		w.control("PATCH", "/limits", jsonObject{"send": jsonObject{"chat": 1}}, nil)
		w.control("PATCH", "/settings", jsonObject{"tmp_sessions": 2}, nil)
		results, problems := w.checkLive(t.Context(), w.options(w.keys(3)), func(r telegram.LiveResult) {
			if texts := w.channelTexts(); r.Step == "post" || r.Step == "edit" {
				if len(texts) != 1 || strings.Split(texts[0], "\n")[0] != teleplay.LiveCheckHeading {
					t.Errorf("after the step %s the channel has the posts %q, want one with the heading", r.Step, texts)
				}
			}
			if want := `to "TelePlay_test_file_a_name_of_80_characters_with_spaces_and_do.bin"`; r.Step == "name" && !strings.HasSuffix(r.Text, want) {
				t.Errorf("the result %q does not end with %s", r.Text, want)
			}
			if want := map[string]string{"sessions": "tmp_sessions is 2;", "login": "is still logged in at data centre 4",
				"lanes": "connections: 4"}[r.Step]; !strings.Contains(r.Text, want) {
				t.Errorf("the result %q lacks %q", r.Text, want)
			}
		})
		var steps []string
		for _, r := range results {
			steps = append(steps, r.Step)
		}
		if got := strings.Join(steps, " "); got !=
			"telegram bots bots bots upload post repeat read read read pinned count page changes role sessions login edit name lanes replace delete chat" ||
			problems != nil {
			t.Errorf("the check has the steps %q and the problems %q", got, problems)
		}
		reads := map[int64]int{w.info.Bots[0].ID: -1} // the main bot also asks the other data centre
		for _, c := range w.calls("upload.getFile") {
			reads[c.Account]++
		}
		for _, b := range w.info.Bots {
			if reads[b.ID] != 1 {
				t.Errorf("the bots have sent %v requests for bytes, want 1 each", reads)
			}
		}
		if floods, _ := w.floodCounts(); floods != 0 || w.totals().Exchanges+w.totals().Logins != 0 ||
			len(w.calls("upload.saveBigFilePart")) != 22 || len(w.channelTexts()) != 0 {
			t.Errorf("the check has caused %d flood waits and %+v, and left the posts %q", floods, w.totals(), w.channelTexts())
		}
		var log struct{ Sessions []struct{ Updates bool } }
		if w.control("GET", "/sessions", nil, &log); len(log.Sessions) == 0 || slices.Contains(log.Sessions, struct{ Updates bool }{true}) {
			t.Errorf("the sessions are %+v, want none that receives updates", log.Sessions)
		}
	})
}

// TestLiveCheckKeepsItsPace: on a fast network, the edit does not follow the post too soon.
func TestLiveCheckKeepsItsPace(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.control("PATCH", "/limits", jsonObject{"send": jsonObject{"chat": 1}}, nil)
		if _, problems := w.checkLive(t.Context(), w.options(w.keys(1)), nil); problems != nil {
			t.Errorf("the check has the problems %q", problems)
		}
	})
}

func TestLiveCheckNamesTheCause(t *testing.T) {
	bot := func(i int, change jsonObject) func(*testTelegram) {
		return func(w *testTelegram) { w.control("PATCH", fmt.Sprintf("/bots/%d", w.info.Bots[i].ID), change, nil) }
	}
	rights := func(names ...string) func(*testTelegram) { return bot(0, jsonObject{"rights": names}) }
	fault := func(method string, count int, executed bool, do jsonObject) func(*testTelegram) {
		return func(w *testTelegram) {
			w.control("POST", "/faults", jsonObject{"method": method, "account": w.info.Bots[0].ID, "count": count, "executed": executed, "do": do}, nil)
		}
	}
	refuse := func(method string, count, code int, message string) func(*testTelegram) {
		return fault(method, count, false, jsonObject{"error": jsonObject{"code": code, "message": message}})
	}
	refuseNth := func(method string, nth int) func(*testTelegram) {
		return func(w *testTelegram) {
			w.addFault(jsonObject{"method": method, "account": w.info.Bots[0].ID, "nth": nth, "do": errorFault(400, "NEW_ERROR")})
		}
	}
	loggedOutElsewhere := func(refusals int) func(*testTelegram) {
		return func(w *testTelegram) {
			w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED", "dc": 4, "account": w.info.Bots[0].ID}, nil)
			w.addFault(jsonObject{"method": "auth.importAuthorization", "count": refusals, "do": errorFault(400, "AUTH_BYTES_INVALID")})
		}
	}
	for name, c := range map[string]struct {
		change      func(*testTelegram)
		problems    []string // their beginnings
		posts, left int      // how many posts the check makes, and how many of them stay
	}{
		"no right to post":   {rights("edit", "delete"), []string{"the main bot may not post messages in the storage channel; give"}, 0, 0},
		"no right to edit":   {rights("post", "delete"), []string{"the main bot may not edit messages"}, 0, 0},
		"no right to delete": {rights("post", "edit"), []string{"the main bot may not delete messages"}, 0, 0},
		"no main bot": {bot(0, jsonObject{"channel_role": "none"}),
			[]string{"the main bot is not in the storage channel; make the bot an administrator"}, 0, 0},
		"no helper bot":   {bot(1, jsonObject{"channel_role": "none"}), []string{"helper bot 1 is not in the storage channel"}, 1, 0},
		"a revoked token": {bot(1, jsonObject{"revoked": true}), []string{"helper bot 1 cannot log in: Telegram does not know its token"}, 1, 0},
		"Auto-Delete": {func(w *testTelegram) {
			w.control("PATCH", fmt.Sprintf("/channels/%d", w.info.Channels[0].ID), jsonObject{"auto_delete": "24h"}, nil)
		}, []string{"Telegram deletes each new file in the storage channel after 24h"}, 1, 0},
		"a lost part": {fault("upload.saveFilePart", 0, false, jsonObject{"drop": true}),
			[]string{"the main bot cannot upload the test file: it gets no answer"}, 0, 0},
		"a refused post": {refuse("messages.sendMedia", 1, 403, "CHAT_WRITE_FORBIDDEN"),
			[]string{"the main bot cannot post the test file: it is refused by Telegram with the message CHAT_WRITE_FORBIDDEN"}, 0, 0},
		"a lost response": {fault("messages.sendMedia", 1, true, jsonObject{"drop": true}),
			[]string{"the main bot cannot post the test file: it gets no answer", "Telegram may have made the post"}, 1, 1},
		"too few bytes": {fault("upload.getFile", 1, true, jsonObject{"short": 512}),
			[]string{"the main bot cannot read the test file: it gets a response that does not have"}, 1, 0},
		"no pinned post": {refuseNth("channels.getMessages", 2), []string{"Telegram answers the request for the pinned post with NEW_ERROR"}, 1, 0},
		"no count": {func(w *testTelegram) {
			refuseNth("channels.getMessages", 3)(w)
			refuseNth("channels.getFullChannel", 1)(w)
		}, []string{"the main bot cannot ask for the channel's count of events: it is refused"}, 1, 0},
		"an error for a repeated post": {func(w *testTelegram) {
			w.control("PATCH", "/settings", jsonObject{"random_id_duplicate": "error"}, nil)
		}, []string{"Telegram answers a repeated post with RANDOM_ID_DUPLICATE"}, 1, 0},
		"a login after a refusal": {loggedOutElsewhere(1), nil, 1, 0},
		"a refused login": {loggedOutElsewhere(0),
			[]string{"the main bot cannot log in at another data centre: it is refused by Telegram with the message AUTH_BYTES_INVALID"}, 1, 0},
		"a refused large part": {refuseNth("upload.saveBigFilePart", 1), []string{"the main bot cannot upload a large file: it is refused"}, 1, 0},
		"a refused file":       {refuseNth("messages.editMessage", 2), []string{"the main bot cannot replace the file of the post: it is refused"}, 1, 0},
		"a refused edit": {refuse("messages.editMessage", 1, 400, "MESSAGE_EDIT_TIME_EXPIRED"),
			[]string{"the main bot cannot edit the post: it is refused by Telegram with the message MESSAGE_EDIT"}, 1, 0},
		"a second attempt": {refuse("channels.deleteMessages", 1, 500, "RPC_CALL_FAIL"), nil, 1, 0},
		"a refused delete": {refuse("channels.deleteMessages", 1, 403, "MESSAGE_DELETE_FORBIDDEN"),
			[]string{"the main bot cannot delete the post: it is refused", "the post may still be there; if"}, 1, 1},
		"a long wait": {refuse("messages.sendMedia", 1, 420, "FLOOD_WAIT_600"), []string{"the main bot cannot post the test file: it must wait 1"}, 0, 0},
		"too many logins": {func(w *testTelegram) {
			w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED", "account": w.info.Bots[0].ID}, nil)
			refuse("auth.importBotAuthorization", 1, 420, "FLOOD_WAIT_600")(w)
		}, []string{"the main bot must wait 10m1s"}, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
				o := w.options(w.keys(2))
				c.change(w)
				_, problems := w.checkLive(t.Context(), o, nil)
				if !slices.EqualFunc(problems, c.problems, strings.HasPrefix) {
					t.Errorf("the check has the problems %q, want %q", problems, c.problems)
				}
				var page struct {
					Last int `json:"last_id"`
				}
				w.control("GET", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), nil, &page)
				posts := page.Last
				if _, during := w.floodCounts(); posts != c.posts || len(w.channelTexts()) != c.left || during != 0 {
					t.Errorf("the check has made %d posts, left %q, and sent %d requests during a wait; want %d, %d and 0",
						posts, w.channelTexts(), during, c.posts, c.left)
				}
			})
		})
	}
}

func TestLiveCheckObeysEachWait(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		methods := []string{"channels.getChannels", "upload.saveFilePart", "messages.uploadMedia", "messages.sendMedia",
			"channels.getMessages", "upload.getFile", "messages.editMessage", "upload.saveBigFilePart", "channels.deleteMessages"}
		for _, method := range methods {
			w.control("POST", "/faults", jsonObject{"method": method, "do": jsonObject{"error": jsonObject{"code": 420, "message": "FLOOD_WAIT_20"}}}, nil)
		}
		_, problems := w.checkLive(t.Context(), w.options(w.keys(1)), nil)
		if !slices.EqualFunc(problems, methods, func(problem, method string) bool { return strings.Contains(problem, "s before "+method+",") }) {
			t.Errorf("the check has the problems %q, want one wait for each of %q", problems, methods)
		}
		if _, during := w.floodCounts(); during != 0 || len(w.channelTexts()) != 0 {
			t.Errorf("the check has sent %d requests during a wait, and left the posts %q", during, w.channelTexts())
		}
	})
}

// TestInterruptedLiveCheckLeavesNoPost ends the check at moments that are closer together than a round trip,
// so that each request is hit on its way.
func TestInterruptedLiveCheckLeavesNoPost(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"rtt": "1s"}}, nil)
		o := w.options(w.keys(1))
		for after := time.Duration(0); ; after += 900 * time.Millisecond {
			ctx, cancel := context.WithCancel(t.Context())
			timer := time.AfterFunc(after, cancel)
			_, problems := w.checkLive(ctx, o, nil)
			if texts := w.channelTexts(); len(texts) > 0 {
				t.Fatalf("interrupted after %v, the check has left the posts %q", after, texts)
			}
			if timer.Stop() {
				cancel()
				return
			}
			if diff := cmp.Diff([]string{"the check was interrupted"}, problems); diff != "" {
				t.Errorf("interrupted after %v, the check has other problems (-want +got):\n%s", after, diff)
			}
		}
	})
}

// TestLiveCheckKeepsNewKeys: the bots log in once, and the node can use their auth keys later.
func TestLiveCheckKeepsNewKeys(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		o := w.options(w.keys(0))
		for range 2 { // the fake Telegram stores the two files in different data centres
			if _, problems := w.checkLive(t.Context(), o, nil); problems != nil {
				t.Errorf("the check has the problems %q", problems)
			}
		}
		if n := w.totals(); n.Logins != 1 || n.Exchanges > 2 {
			t.Errorf("two checks have caused %+v, want one login and at most two auth keys", n)
		}
	})
}

// TestLiveCheckSharesWaitsWithMainBot: in a node, the main bot has other connections for its posts.
func TestLiveCheckSharesWaitsWithMainBot(t *testing.T) {
	for _, checkIsFirst := range []bool{false, true} {
		inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
			o := w.options(w.keys(1))
			b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
			runInBackground(t, "main bot", b.Run)
			w.addFault(jsonObject{"method": "messages.editMessage", "do": jsonObject{"error": jsonObject{"code": 420, "message": "FLOOD_WAIT_600"}}})
			steps := []func(){
				func() { _, _ = b.WriteText(t.Context(), 1, "a list of backups") },
				func() { w.checkLive(t.Context(), o, nil) },
			}
			if checkIsFirst {
				slices.Reverse(steps)
			}
			steps[0]()
			steps[1]()
			if floods, during := w.floodCounts(); floods != 1 || during != 0 {
				t.Errorf("check first: %t; there were %d waits and %d requests during a wait, want 1 and 0", checkIsFirst, floods, during)
			}
		})
	}
}
