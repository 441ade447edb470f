package bot_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestCommands(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for _, c := range []struct{ say, want string }{
			{"/start", "Hello Ann"},
			{"/help", "/myfiles"},
			{"/help@teleplay_bot", "/myfiles"},
			{"/myfiles", "empty"},
			{"/newfolder", "name"},
			{"/newfolder Films", "Films"},
			{"/newfolder films", "already"},
			{"/folders", "1 folder"},
			{"/nonsense", "/help"},
			{"good evening", "Nothing found"},
			{"/search", "/search night"},
			{"/search films", "Found"},
			{"/search nothing", "No results for nothing"},
			{"/search " + strings.Repeat("long ", 60), "too long"},
			{"/file", "/file 4821903"},
			{"/file 9999999", "no file with this id"},
			{"/deletefolder", "/deletefolder Films"},
			{"/deletefolder Cinema", "no folder Cinema"},
			{"/deletefolder FILMS", "Delete the folder Films and everything in it (0 files)?"},
			{"/trash", "The trash is empty."},
			{"/sessions", "not logged in on any device"},
			{"/logout_all", "Log out everywhere"},
			{"/cancel", "nothing to cancel"},
			{"/login", "/login 482913"},
			{"/login 12", "six digits"},
			{"/login 123456", "No device"},
		} {
			if m := h.say(ann, c.say); !strings.Contains(m.Text, c.want) {
				t.Errorf("%s got the answer %q, want %q in it", c.say, m.Text, c.want)
			}
		}
		if len(h.telegram.commands) != 19 {
			t.Errorf("the bot's menu has %d commands, want 19", len(h.telegram.commands))
		}
	})
}

// /deletefolder finds the folder with exactly the given name, even if the names of many other folders
// contain this name.
func TestDeleteFolderByExactName(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		user, err := h.db.SaveUser(t.Context(), person(ann))
		h.noError(err)
		for i := range 25 {
			_, err = h.db.AddFolder(t.Context(), user.ID, fmt.Sprintf("%02d Films", i), 0)
			h.noError(err)
		}
		_, err = h.db.AddFolder(t.Context(), user.ID, "Films", 0)
		h.noError(err)
		if m := h.say(ann, "/deletefolder films"); !strings.HasPrefix(m.Text, "Delete the folder Films and") {
			t.Errorf("/deletefolder films got the answer %q, want the question about the folder Films", m.Text)
		}
		if m := h.say(ann, "/deletefolder film"); len(m.Buttons) != 20 || !strings.Contains(m.Text, "first 20") {
			t.Errorf("/deletefolder film got the answer %q with %d folders, want the first 20 of 26", m.Text, len(m.Buttons))
		}
	})
}

// People write commands in different ways, with and without spaces and punctuation.
func TestCommandForms(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for _, text := range []string{"482913", "/login482913", "/login_482913", "/login: 482913",
			"/Login@teleplay2_bot\t482913", "\u200f/login ٤٨٢٩١٣", "/login code 482913", "/code 482913", "/start 482913"} {
			if m := h.say(ann, text); !strings.HasPrefix(m.Text, "No device") {
				t.Errorf("%q got the answer %q, want the answer to a login code that no device shows", text, m.Text)
			}
		}
		h.receive(teleplay.Update{From: person(ann), Message: 100, Media: film()})
		f := id(h.files(ann)[0].ID)
		for _, text := range []string{"/file #" + f, "/file " + f + ".", "/file id " + f, "/file" + f} {
			if m := h.say(ann, text); !strings.HasPrefix(m.Text, "film.mp4") {
				t.Errorf("%q got the answer %q, want the file", text, m.Text)
			}
		}
	})
}

func TestHelpSaysHowToInstallTheApp(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		_, steps := h.press(ann, h.say(ann, "/help").Buttons[0][1].Data)
		h.wantText(steps, "is at https://tv.example/app\n\n", "Downloader", "Fire TV:", "Google TV:", "adb connect", "Fire OS 5 or Vega OS")
	})
	withBot(t, func(t *testing.T, h *testBot) {
		_, steps := h.press(ann, h.say(ann, "/help").Buttons[0][1].Data)
		h.wantText(steps, "http://localhost:8000/app", "instead of localhost")
	}, func(o *options) { o.WebBase = "http://localhost:8000" })
}

func TestHelpIsShortAndLeadsToAllCommands(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		help := h.say(ann, "/help")
		if strings.Count(help.Text, "\n/") != 4 || strings.Contains(help.Text, "adb") {
			t.Errorf("/help got the answer %q, want four commands and no steps for installing", help.Text)
		}
		_, all := h.press(ann, help.Buttons[0][0].Data)
		for _, c := range h.telegram.commands {
			h.wantText(all, "\n/"+c.Name+" – ")
		}
		_, back := h.press(ann, all.Buttons[0][0].Data)
		h.wantText(back, help.Text)
	})
}
