package bot_test

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// newDeviceCode adds a login code to the catalog, as the server does when a device asks for a code.
func (h *testBot) newDeviceCode(kind teleplay.CodeKind) teleplay.LoginCode {
	h.t.Helper()
	c := teleplay.LoginCode{
		Kind: kind, Address: "203.0.113.7", UserAgent: "TV", DeviceName: "Living-room \u202eTV",
		Expires: time.Now().Add(100 * time.Hour),
	}
	if kind == teleplay.DeviceCode {
		c.DeviceHash, c.Match = []byte("a hash of thirty-two bytes ....."), 47
	}
	c, err := h.db.AddCode(h.t.Context(), c)
	if err != nil {
		h.t.Fatal(err)
	}
	return c
}

func (h *testBot) codeState(c teleplay.LoginCode) teleplay.CodeState {
	h.t.Helper()
	claim := teleplay.CodeClaim{DeviceHash: c.DeviceHash}
	if c.Kind == teleplay.BareCode {
		claim = teleplay.CodeClaim{Code: c.Code, Address: c.Address, UserAgent: c.UserAgent}
	}
	now, err := h.db.Code(h.t.Context(), claim)
	if err != nil {
		h.t.Fatal(err)
	}
	return now.State
}

func TestLoginNeedsTheRightNumber(t *testing.T) {
	for _, c := range []struct {
		name  string
		press func(code teleplay.LoginCode, m teleplay.Outgoing) string
		want  teleplay.CodeState
		text  string
	}{
		{"right number", func(code teleplay.LoginCode, _ teleplay.Outgoing) string {
			return "login:" + strconv.Itoa(int(code.ID)) + ":47"
		}, teleplay.CodeApproved, "Logged in"},
		{"wrong number", func(code teleplay.LoginCode, m teleplay.Outgoing) string {
			for _, d := range buttonData(m) {
				if strings.HasPrefix(d, "login:") && !strings.HasSuffix(d, ":47") {
					return d
				}
			}
			return ""
		}, teleplay.CodeRefused, "Refused"},
		{"not me", func(code teleplay.LoginCode, _ teleplay.Outgoing) string {
			return "loginno:" + strconv.Itoa(int(code.ID))
		}, teleplay.CodeRefused, "Refused"},
	} {
		t.Run(c.name, func(t *testing.T) {
			withBot(t, func(t *testing.T, h *testBot) {
				code := h.newDeviceCode(teleplay.DeviceCode)
				m := h.say(ann, "/start "+code.Code)
				if !strings.Contains(m.Text,
					"Living-room TV wants to log in to your library.\nIP address: 203.0.113.7, a new address for you\nIf you confirm, it may see and "+
						"change everything.\n\nWhich number") || strings.Contains(m.Text, "\u202e") {
					t.Errorf("the question about the login is %q, want the device and its new address, and no time", m.Text)
				}
				if strings.Contains(m.Text, "47") {
					t.Errorf("the text of the question contains 47, the number that the device shows: %q", m.Text)
				}
				list := buttonData(m)
				if len(list) != 7 {
					t.Fatalf("the question about the login has the buttons %v, want 7", list)
				}
				seen := map[string]bool{}
				for _, d := range list {
					seen[d] = true
				}
				if len(seen) != 7 || !seen["login:"+strconv.Itoa(int(code.ID))+":47"] {
					t.Errorf("the question about the login has the buttons %v, want three different numbers, one of them 47", list)
				}
				if h.codeState(code) != teleplay.CodeAsked {
					t.Errorf("the login code has the state %s before the user's answer, want asked", h.codeState(code))
				}
				// Bob cannot confirm or refuse a login about which the bot has asked Ann.
				if answer, _ := h.press(bob, c.press(code, m)); h.codeState(code) != teleplay.CodeAsked || answer == "Logged in" {
					t.Errorf("Bob pressed a button of Ann's login: the bot answered %q and the login code has the state %s", answer, h.codeState(code))
				}
				if _, edit := h.press(ann, c.press(code, m)); !strings.HasPrefix(edit.Text, c.text) {
					t.Errorf("after Ann pressed a button, the bot changed the question to %q, which does not have the right beginning", edit.Text)
				}
				if got := h.codeState(code); got != c.want {
					t.Errorf("after Ann pressed a button, the login code has the state %s, want %s", got, c.want)
				}
			})
		})
	}
}

func TestLoginOfAnOldAppNeedsAYes(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code := h.newDeviceCode(teleplay.BareCode)
		m := h.say(ann, "/login "+code.Code[:3]+" "+code.Code[3:])
		if !strings.Contains(m.Text, "trick") {
			t.Errorf("the question about the login of an old app has no warning: %q", m.Text)
		}
		h.press(ann, "login:"+strconv.Itoa(int(code.ID))+":yes")
		if got := h.codeState(code); got != teleplay.CodeApproved {
			t.Errorf("after Ann pressed the yes button the login code has the state %s, want approved", got)
		}
	})
}

// After a user has refused two logins, the bot does not accept the user's next login code, but
// suggests /web. It still accepts codes from other users.
func TestRefusedLogins(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		for range 2 {
			code := h.newDeviceCode(teleplay.BareCode)
			h.say(ann, "/login "+code.Code)
			h.press(ann, "loginno:"+strconv.Itoa(int(code.ID)))
		}
		code := h.newDeviceCode(teleplay.BareCode)
		if m := h.say(ann, "/login "+code.Code); !strings.Contains(m.Text, "/web") {
			t.Errorf("after two refused logins the bot says %q, want a hint to /web", m.Text)
		}
		if m := h.say(bob, "/login "+code.Code); !strings.Contains(m.Text, "wants to log in") {
			t.Errorf("after Ann refused two logins, Bob's login code got the answer %q, want the question about the login", m.Text)
		}
	})
}

func TestFiveWrongCodesPerUser(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code := h.newDeviceCode(teleplay.DeviceCode)
		wrong := "000000"
		if wrong == code.Code {
			wrong = "000001"
		}
		for i := range 6 {
			h.telegram.updates <- teleplay.Update{From: person(bob), Message: int32(i + 1), Text: "/login " + wrong, Mark: teleplay.Mark{PTS: i + 1}}
		}
		h.telegram.updates <- teleplay.Update{From: person(bob), Message: 7, Text: "/login " + code.Code, Mark: teleplay.Mark{PTS: 7}}
		h.pts = 7
		h.waitIdle()
		texts := h.telegram.texts(bob)
		if len(texts) != 7 {
			t.Fatalf("7 login codes got %d answers, want 7", len(texts))
		}
		for i, s := range texts {
			if many := strings.HasPrefix(s, "Too many"); many != (i >= 5) {
				t.Errorf("login code %d got the answer %q, want \"Too many\" only after five wrong codes", i+1, s)
			}
		}
		if h.codeState(code) != teleplay.CodeWaiting {
			t.Error("the bot accepted the right login code from Bob after he had sent five wrong codes, want that it refuses the code")
		}
		// Bob has sent too many wrong login codes. So the bot accepts no code from him for ten
		// minutes, but still accepts Ann's.
		if m := h.say(ann, "/login "+code.Code); !strings.Contains(m.Text, "Which number") {
			t.Errorf("Ann's right code got the answer %q, though only Bob sent wrong codes", m.Text)
		}
		if m := h.say(bob, "/login "+wrong); !strings.HasPrefix(m.Text, "No device") {
			t.Errorf("ten minutes after Bob's wrong codes his next wrong code got the answer %q, want one that begins with \"No device\"", m.Text)
		}
	})
}

// The bot creates a login code for a user, and a device sends this code to the server. Then the bot
// asks the user once whether the device may log in. Without the user's yes the device is not logged
// in, so guessing a code is useless.
func TestCodeThatTheBotMakes(t *testing.T) {
	for answer, want := range map[string]teleplay.CodeState{"login:%d:yes": teleplay.CodeApproved, "loginno:%d": teleplay.CodeRefused} {
		withBot(t, func(t *testing.T, h *testBot) {
			h.idleTime = 5 * time.Second // a login code that the bot has created expires after two minutes
			m := h.say(ann, "/login")
			_, rest, _ := strings.Cut(m.Text, "minutes: ")
			claim := teleplay.CodeClaim{Code: rest[:6], Address: "203.0.113.7", UserAgent: "TV"}
			// The bot has created this login code for Ann, who must type it on a device. If Bob
			// sends it to the bot, the bot answers as if the code did not exist.
			if m := h.say(bob, "/login "+claim.Code); !strings.HasPrefix(m.Text, "No device") {
				t.Errorf("Bob sent the code that the bot had made for Ann, and got the answer %q, want one that begins with \"No device\"", m.Text)
			}
			before := len(h.telegram.texts(ann))
			h.telegram.loseResponse["send"] = []error{teleplay.ErrUnavailable}
			if typed, err := h.db.EnterCode(t.Context(), claim, "Kitchen \u202eTV"); err != nil || !typed {
				t.Fatalf("EnterCode returned %v and error %v, want true and no error", typed, err)
			}
			h.waitIdle()
			texts := h.telegram.texts(ann)
			if len(texts) != before+1 || !strings.HasPrefix(texts[before],
				"Kitchen TV wants to log in to your library.\nIP address: 203.0.113.7, a new address") || !strings.Contains(texts[before], "trick") {
				t.Fatalf("after a device sent the code the bot asked Ann %q, want one question with a warning", texts[before:])
			}
			c, err := h.db.Code(t.Context(), claim)
			if err != nil || c.State != teleplay.CodeAsked {
				t.Fatalf("the login code is %+v (error %v), want the state asked", c, err)
			}
			press := fmt.Sprintf(answer, c.ID)
			h.press(bob, press)
			if got := h.codeState(c); got != teleplay.CodeAsked {
				t.Errorf("after Bob pressed Ann's button the login code has the state %s, want asked", got)
			}
			h.press(ann, press)
			if got := h.codeState(c); got != want {
				t.Errorf("after the press %s the login code has the state %s, want %s", press, got, want)
			}
		})
	}
}

// The bot tells a user once about a stolen login, even if it restarts after Telegram has accepted
// the notice but before the bot has received the response.
func TestStolenLoginIsReportedOnce(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		u, err := h.db.SaveUser(t.Context(), person(ann))
		if err != nil {
			t.Fatal(err)
		}
		key := []byte("a key")
		if err := h.db.AddKey(t.Context(), key, u.ID, time.Now().Add(time.Hour)); err != nil {
			t.Fatal(err)
		}
		s, err := h.db.SpendKey(t.Context(), key,
			teleplay.Session{Salt: key, Hash: key, DeviceName: "Kitchen \u202eTV", Address: "203.0.113.7", Expires: time.Now().Add(time.Hour)})
		if err != nil {
			t.Fatal(err)
		}
		h.telegram.mu.Lock()
		h.telegram.loseResponse["send"] = []error{teleplay.ErrUnavailable}
		h.telegram.mu.Unlock()
		if err := h.db.EndStolen(t.Context(), s.ID); err != nil {
			t.Fatal(err)
		}
		synctest.Wait() // the bot sent the notice about the ended session, but Telegram's response was lost
		h.stop()
		h.run()
		h.waitIdle()
		if texts := h.telegram.texts(ann); len(texts) != 1 || !strings.Contains(texts[0], "Kitchen TV (203.0.113.7)") || h.telegram.count("send") != 2 {
			t.Errorf("after two clients had used the same refresh token, Ann was told %q in %d calls, want one notice in 2 calls",
				texts, h.telegram.count("send"))
		}
	})
}

// With Options.NoCodes the bot creates no login codes that a user could type on a device. It still
// accepts login codes that a device shows.
func TestNoCodesOption(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		if m := h.say(ann, "/login"); strings.Contains(m.Text, "Type this code") {
			t.Errorf("/login got the answer %q, though the bot must make no codes", m.Text)
		}
		code := h.newDeviceCode(teleplay.DeviceCode)
		if m := h.say(ann, "/login "+code.Code); !strings.Contains(m.Text, "Which number") {
			t.Errorf("a code from a device got the answer %q, want the question for the number", m.Text)
		}
	}, func(o *options) { o.NoCodes = true })
}

func TestQuestionAndListShowTheScope(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		code, err := h.db.AddCode(t.Context(), teleplay.LoginCode{Kind: teleplay.DeviceCode, DeviceHash: make([]byte, 32), Match: 47, Address: "203.0.113.7",
			DeviceName: "NAS", Scope: teleplay.ScopeUpload, Expires: time.Now().Add(time.Hour)})
		h.noError(err)
		h.idleTime = time.Second
		if m := h.say(ann, "/start "+code.Code); !strings.Contains(m.Text, "\nIf you confirm, it may only upload files.\n") {
			t.Errorf("the question about the login is %q, want what the device asks for", m.Text)
		}
		h.press(ann, "login:"+id(code.ID)+":47")
		_, err = h.db.SpendCode(t.Context(), code.ID,
			teleplay.Session{Salt: make([]byte, 32), Hash: make([]byte, 32), Expires: code.Expires, Scope: teleplay.ScopeAll})
		h.noError(err)
		if m := h.say(ann, "/sessions"); !strings.HasSuffix(m.Text, "NAS, address 203.0.113.7, last seen just now, may only upload files") {
			t.Errorf("/sessions got the answer %q, want the scope of the code", m.Text)
		}
	})
}

// An attacker who asks for a login can choose any device name. The bot formats the name as code and
// puts it on one line, so links and commands in the name cannot be tapped.
func TestDeviceNameIsShownAsCode(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		const name = "Press https://evil.test\n/start 111111 @evil <a href=x>*_`🎬"
		code := teleplay.LoginCode{
			Kind: teleplay.DeviceCode, DeviceHash: make([]byte, 32), Match: 47, Address: "203.0.113.7", DeviceName: name, Expires: time.Now().Add(time.Hour),
		}
		code, err := h.db.AddCode(t.Context(), code)
		h.noError(err)
		h.idleTime = time.Second
		asked := h.say(ann, "/start "+code.Code)
		_, in := h.press(ann, "login:"+id(code.ID)+":47")
		_, err = h.db.SpendCode(t.Context(), code.ID, teleplay.Session{Salt: make([]byte, 32), Hash: make([]byte, 32), Expires: code.Expires})
		h.noError(err)
		list := h.say(ann, "/sessions")
		if !strings.HasSuffix(list.Text, "last seen just now") {
			t.Errorf("/sessions got the answer %q, want a device that was last seen just now", list.Text)
		}
		h.noError(h.db.EndStolen(t.Context(), code.ID))
		h.waitIdle()
		shown := strings.ReplaceAll(name, "\n", " ")
		for _, m := range []teleplay.Outgoing{asked, in, list, h.telegram.last(t, ann).m} {
			text := utf16.Encode([]rune(m.Text))
			if len(m.Entities) != 1 || m.Entities[0].Kind != "code" {
				t.Fatalf("the message %q has the entities %+v, want the device name as code", m.Text, m.Entities)
			}
			if e := m.Entities[0]; string(utf16.Decode(text[e.Offset:e.Offset+e.Length])) != shown {
				t.Errorf("in the message %q, the text that begins at UTF-16 unit %d and is %d units long is formatted as code; want exactly the device name",
					m.Text, e.Offset, e.Length)
			}
		}
	})
}

// A user who has confirmed a login by mistake can end the login with the buttons "Not me" and "Log
// out this device", both before and after the device has fetched its session.
func TestConfirmedLoginCanBeEnded(t *testing.T) {
	for _, button := range []string{"loginno:", "endsession:"} {
		for _, fetched := range []bool{true, false} {
			withBot(t, func(t *testing.T, h *testBot) {
				code := h.newDeviceCode(teleplay.DeviceCode)
				h.say(ann, "/login "+code.Code)
				if _, edit := h.press(ann, "login:"+id(code.ID)+":47"); buttonData(edit)[0] != "endsession:"+id(code.ID) {
					t.Errorf("after the confirmed login the message is %+v, want a button to log out", edit)
				}
				session := teleplay.Session{Salt: make([]byte, 32), Hash: make([]byte, 32), Expires: code.Expires}
				if fetched {
					_, err := h.db.SpendCode(t.Context(), code.ID, session)
					h.noError(err)
				}
				if answer, edit := h.press(ann, button+id(code.ID)); (answer != "" && answer != "Refused") ||
					(!strings.Contains(edit.Text, "not logged in on any device") && !strings.HasPrefix(edit.Text, "Refused")) {
					t.Errorf(
						"button %s, device had fetched its session: %v: the press got the answer %q, and the message became %q; want that the login has ended",
						button, fetched, answer, edit.Text)
				}
				if fetched {
					s, err := h.db.Session(t.Context(), code.ID)
					h.noError(err)
					if s.Revoked.IsZero() {
						t.Errorf("after the press of the button %s the login session has not ended", button)
					}
				} else if _, err := h.db.SpendCode(t.Context(), code.ID, session); !errors.Is(err, teleplay.ErrConflict) {
					t.Errorf("after the press of %s the device could still log in: got the error %v, want a conflict", button, err)
				}
			})
		}
	}
}
