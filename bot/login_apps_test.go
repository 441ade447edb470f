package bot_test

import (
	"fmt"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func (h *testBot) newAppCode() teleplay.LoginCode {
	h.t.Helper()
	c, err := h.db.AddCode(h.t.Context(), teleplay.LoginCode{
		Kind: teleplay.AppCode, DeviceHash: fmt.Append(nil, h.pts), Address: "203.0.113.7", DeviceName: "Living room", Client: "see example.com",
		Scope: teleplay.ScopeWatch, Expires: time.Now().Add(100 * time.Hour),
	})
	h.noError(err)
	return c
}

func (h *testBot) wantAppCode(c teleplay.LoginCode, state teleplay.CodeState, profile int32) {
	h.t.Helper()
	c, err := h.db.Apps.Code(h.t.Context(), c.DeviceHash)
	h.noError(err)
	if c.State != state || c.Profile != profile {
		h.t.Errorf("the code is %s for the profile %d, want %s for %d", c.State, c.Profile, state, profile)
	}
}

func (h *testBot) addProfile(who int64, name string) teleplay.Profile {
	h.t.Helper()
	user, err := h.db.SaveUser(h.t.Context(), person(who))
	h.noError(err)
	p, err := h.db.Profiles.Add(h.t.Context(), teleplay.Profile{User: user.ID, Name: name, MaxAge: new(6)})
	h.noError(err)
	return p
}

// wantParts checks the parts of a message that are formatted as code, followed by the texts of its buttons.
func (h *testBot) wantParts(m teleplay.Outgoing, want ...string) {
	h.t.Helper()
	var got []string
	for _, e := range m.Entities {
		got = append(got, string(utf16.Decode(utf16.Encode([]rune(m.Text))[e.Offset:e.Offset+e.Length])))
	}
	for _, row := range m.Buttons {
		for _, b := range row {
			got = append(got, b.Text)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		h.t.Errorf("the message %q has other names or buttons:\n%s", m.Text, diff)
	}
}

func TestAppLogin(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code := h.newAppCode()
		question := h.say(ann, code.Code)
		h.wantText(question, "Living room with the app see example.com wants to log in")
		h.wantText(question, "it may only browse, play and download files")
		h.wantParts(question, "Living room", "see example.com", "Yes, log in", "Not me")
		h.wantAppCode(code, teleplay.CodeAsked, 0)
		result := h.tap(ann, question, "Yes, log in")
		h.wantText(result, "Logged in: Living room. It may only")
		h.wantAppCode(code, teleplay.CodeApproved, 0)
		h.tap(ann, result, "Log out this device")
		h.wantAppCode(code, teleplay.CodeRefused, 0)

		mia := h.addProfile(ann, "Mia")
		code = h.newAppCode()
		question = h.say(ann, "/login "+code.Code)
		h.wantParts(question, "Living room", "see example.com", "Yes, as me", "Yes, as Mia", "Not me")
		for _, label := range []string{"Yes, as Mia", "Yes, as me"} {
			h.wantParts(h.tap(ann, question, label), "Living room", "Mia", "Log out this device")
			h.wantAppCode(code, teleplay.CodeApproved, mia.ID)
		}
		_, err := h.db.SpendCode(t.Context(), code.ID, teleplay.Session{Salt: []byte("s"), Hash: []byte("h"), Expires: time.Now().Add(100 * time.Hour)})
		h.noError(err)
		list := h.say(ann, "/sessions")
		h.wantParts(list, "Living room", "see example.com", "Mia", "Log out device 1: Living room")
		h.wantText(h.tap(ann, list, "Log out device 1: Living room"), "You are not logged in on any device.")
	}, func(o *options) { o.NoCodes = true })
}

func TestAppLoginButtons(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		deleted, foreign, code := h.addProfile(ann, "Mia"), h.addProfile(bob, "Tom"), h.newAppCode()
		question := h.say(ann, code.Code)
		h.noError(h.db.Profiles.Delete(t.Context(), deleted.User, deleted.ID))
		for _, c := range []struct {
			from    int64
			profile int32
			want    string
		}{
			{bob, 0, "This login code has expired. Get a new code on your device."},
			{ann, foreign.ID, "This profile was deleted. Choose another one."},
			{ann, deleted.ID, "This profile was deleted. Choose another one."},
		} {
			if answer, edit := h.press(c.from, "loginapp:"+id(code.ID)+":"+id(c.profile)); answer != c.want || edit.Text != "" {
				t.Errorf("the press got the answer %q and the new text %q, want only the answer %q", answer, edit.Text, c.want)
			}
			h.wantAppCode(code, teleplay.CodeAsked, 0)
		}
		for _, label := range []string{"Not me", "Yes, as me"} {
			h.wantText(h.tap(ann, question, label), "Refused: Living room")
			h.wantAppCode(code, teleplay.CodeRefused, 0)
		}
	})
}

// Other projects' apps show no link, so a link with their code comes from somebody else.
func TestAppCodeInALinkIsRefused(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code := h.newAppCode()
		m := h.say(ann, "/start "+code.Code)
		h.wantText(m, "only if you type the six digits yourself")
		h.wantParts(m, "Living room")
		h.wantAppCode(code, teleplay.CodeRefused, 0)
	})
}
