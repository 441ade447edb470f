package bot_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var cineBay = attach.Candidate{TelegramID: -1_003_000_000_000, Title: "CineBay /logout_all"}

type testChannels struct {
	attached []attach.Channel
	refusal  error
}

func (c *testChannels) List(context.Context, teleplay.User) ([]attach.Channel, []attach.Candidate, error) {
	return c.attached, []attach.Candidate{cineBay}, nil
}

func (c *testChannels) Attach(_ context.Context, _ teleplay.User, r attach.Request) (attach.Channel, error) {
	if c.refusal != nil {
		return attach.Channel{}, c.refusal
	}
	c.attached = []attach.Channel{{TelegramID: r.TelegramID, Title: cineBay.Title, Folder: 7}}
	return c.attached[0], nil
}

func withChannels(channels bot.Channels) func(*options) {
	return func(o *options) { o.Allowed, o.Channels = []int64{ann, bob}, channels }
}

func TestOfferedChannelIsAttachedWithAButton(t *testing.T) {
	channels := &testChannels{refusal: attach.ErrNoAccess}
	withBot(t, func(t *testing.T, h *testBot) {
		h.waitIdle()
		for range 15 {
			h.noError(h.running.OfferChannel(t.Context(), person(ann), cineBay))
			h.noError(h.running.OfferChannel(t.Context(), person(carol), cineBay))
		}
		h.waitIdle()
		if own, strangers := len(h.telegram.texts(ann)), len(h.telegram.texts(carol)); own != 10 || strangers != 0 {
			t.Fatalf("Ann got %d offers and a stranger %d, want 10 and 0", own, strangers)
		}
		offer := h.telegram.last(t, ann).m
		if len(offer.Entities) != 1 || offer.Entities[0].Length != len(cineBay.Title) {
			t.Errorf("the title in the offer %+v can become a command", offer)
		}
		_, refused := h.press(ann, dataOf(offer, "attach"))
		if !strings.HasPrefix(refused.Text, "Not attached. The bot is not in this channel.") {
			t.Errorf("the refusal is %q", refused.Text)
		}
		channels.refusal = nil
		h.press(ann, dataOf(refused, "attach"))
		channels.refusal = teleplay.Fail(teleplay.ErrConflict, "already_attached", "Attached already.")
		answer, m := h.press(ann, dataOf(offer, "attach"))
		if answer != "Attached already." || !strings.HasPrefix(m.Text, "Attached: CineBay") || channels.attached[0].TelegramID != cineBay.TelegramID {
			t.Errorf("after two taps the answer is %q, the message %q, and the channels are %+v", answer, m.Text, channels.attached)
		}
	}, withChannels(channels))
}

func TestChannelsCommand(t *testing.T) {
	channels := &testChannels{attached: slices.Repeat([]attach.Channel{
		{State: attach.Scanning, Scanned: 500_000_000, ScanEnd: 2_000_000_000, Files: 3},
		{State: attach.NoAccess},
		{State: attach.Protected},
		{State: attach.Ready, BotsWithoutAccess: []int64{5}},
	}, 3)}
	withBot(t, func(t *testing.T, h *testBot) {
		m := h.say(ann, "/channels")
		for _, want := range []string{"12 channels", "25 %, 3 files so far", "Add me again", "Restrict Saving Content", "lacks 1 helper bot"} {
			if !strings.Contains(m.Text, want) || dataOf(m, "attach") == "" {
				t.Errorf("the list %+v lacks %q, or the button that attaches", m, want)
			}
		}
		if _, next := h.press(ann, dataOf(m, "page")); strings.Count(next.Text, "\n\n") != 3 {
			t.Errorf("the second page is %q, want three channels", next.Text)
		}
		for _, command := range []string{"/start", "/help", "/myfiles"} {
			if text := h.say(ann, command).Text; !strings.Contains(text, "in a Telegram channel already") {
				t.Errorf("the answer to %s does not mention channels: %q", command, text)
			}
		}
	}, withChannels(channels))
}
