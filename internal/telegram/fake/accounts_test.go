package fake

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestInvalidLogins(t *testing.T) {
	b := newTestWorld(t, Options{})
	token := b.bots()[0].Token
	must(b.changeBot(otherBot, []byte(`{"revoked":true}`)))(t)
	for _, c := range []struct {
		dc, id      int
		hash, token string
		code        int
		want        string
	}{
		{2, 0, "fake", token, 400, "API_ID_INVALID"}, {2, 1, "", token, 400, "API_ID_INVALID"}, {2, 1, "fake", "nonsense", 400, "ACCESS_TOKEN_INVALID"},
		{2, 1, "fake", token + "x", 400, "ACCESS_TOKEN_INVALID"}, {2, 1, "fake", b.bots()[1].Token, 400, "ACCESS_TOKEN_EXPIRED"},
		{4, 1, "fake", token, 303, "USER_MIGRATE_2"},
	} {
		_, err := do[bin.Encoder](b, 0, c.dc, &tg.AuthImportBotAuthorizationRequest{APIID: c.id, APIHash: c.hash, BotAuthToken: c.token})
		refused(t, err, c.code, c.want)
	}
	_, err := do[bin.Encoder](b, otherBot, 2, &tg.UpdatesGetStateRequest{})
	refused(t, err, 401, "AUTH_KEY_UNREGISTERED")
}

func TestInvalidAuthorizationExports(t *testing.T) {
	b := newTestWorld(t, Options{})
	for _, dc := range []int{2, 3} { // a bot cannot export its login to its own DC, or to a DC that does not exist
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.AuthExportAuthorizationRequest{DCID: dc})
		refused(t, err, 400, "DC_ID_INVALID")
	}
	e := must(do[*tg.AuthExportedAuthorization](b, mainBot, 2, &tg.AuthExportAuthorizationRequest{DCID: 4}))(t)
	_, err := do[bin.Encoder](b, 0, 2, &tg.AuthImportAuthorizationRequest{ID: e.ID, Bytes: e.Bytes})
	refused(t, err, 400, "AUTH_BYTES_INVALID") // a login that was exported for DC 4 cannot be imported at DC 2
}

func TestDuplicateIDs(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Media: film(1, 10)}, {Media: film(2, 10)}}))(t)
	for _, token := range []string{"1700000001:abc", "777000001:abc", "7000001:abc"} {
		if _, err := b.addBot(bot{Token: token}); !errors.Is(err, teleplay.ErrConflict) {
			t.Errorf("adding a bot whose token %q has an id that is taken returned error %v, want ErrConflict", token, err)
		}
	}
	for _, token := range []string{"9:", "9", ":abc", "-9:abc", "9:a b", " 9:abc"} {
		if _, err := b.addBot(bot{Token: token}); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("adding a bot with the malformed token %q returned error %v, want ErrInvalid", token, err)
		}
	}
	if _, err := b.addUser(user{ID: channelID, FirstName: "A"}); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("addUser returned error %v for a user with the id of the channel, want ErrConflict", err)
	}
	must(b.addBot(bot{Token: "777000002:abc"}))(t)
	if u := must(b.addUser(user{FirstName: "A"}))(t); u.ID == 777000002 {
		t.Error("a new user got the id of an existing bot, want an unused id")
	}
	if box := b.db.boxes.rows[channelID]; box.Last != 2 || box.PTS != 3 {
		t.Errorf("the channel's message box is %+v, want 2 messages and pts 3", box)
	}
}

func TestBotCommands(t *testing.T) {
	b := newTestWorld(t, Options{})
	set := func(name, description string) error {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.BotsSetBotCommandsRequest{
			Scope: &tg.BotCommandScopeDefault{}, Commands: []tg.BotCommand{{Command: name, Description: description}},
		})
		return err
	}
	refused(t, set("Start", "x"), 400, "BOT_COMMAND_INVALID")
	refused(t, set("start", ""), 400, "BOT_COMMAND_DESCRIPTION_INVALID")
	if err := set("start", "Begin"); err != nil {
		t.Fatal(err)
	}
	got := must(do[*tg.BotCommandVector](b, mainBot, 2, &tg.BotsGetBotCommandsRequest{Scope: &tg.BotCommandScopeDefault{}}))(t)
	if len(got.Elems) != 1 || got.Elems[0].Command != "start" {
		t.Errorf("the menu of the bot has the commands %v, want only /start", got)
	}
	if diff := cmp.Diff([]command{{"start", "Begin"}}, b.bots()[0].Commands); diff != "" {
		t.Errorf("wrong commands of the bot (-want +got):\n%s", diff)
	}
}

func TestPatchBotAndChannel(t *testing.T) {
	b := newTestWorld(t, Options{})
	for _, patch := range []string{`{"channel_role":"king"}`, `{"rights":["fly"]}`, `{"token":"x"}`, `[]`, `{"revoked":"yes"}`, `{"nothing":null}`} {
		if got, err := b.changeBot(mainBot, []byte(patch)); err == nil {
			t.Errorf("the server accepted the invalid patch %s of a bot and returned the bot %+v", patch, got)
		}
	}
	before := b.bots()[0]
	must(b.changeBot(mainBot, []byte(`{"rights":["edit"]}`)))(t)
	if diff := cmp.Diff([]string{"post", "edit", "delete"}, before.Rights); diff != "" {
		t.Errorf("a patch of a bot also changed the copy of the bot that was returned before:\n%s", diff)
	}
	if got := must(b.changeBot(mainBot, []byte(`{"rights":null}`)))(t); len(got.Rights) != 3 {
		t.Errorf("a patch with null did not give the bot all rights again: %+v", got)
	}
	if c := must(b.changeChannel(channelID, []byte(`{"protected":true,"title":"Films"}`)))(t); !c.Protected || c.Title != "Films" {
		t.Errorf("after a patch of its title and protection, the channel is %+v, want it protected and with the title Films", c)
	}
}

func TestUnknownUsers(t *testing.T) {
	b := newTestWorld(t, Options{})
	found := func(in tg.InputUserClass) int {
		return len(must(do[*tg.UserClassVector](b, mainBot, 2, &tg.UsersGetUsersRequest{ID: []tg.InputUserClass{in}}))(t).Elems)
	}
	full := func(in tg.InputUserClass) error {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.UsersGetFullUserRequest{ID: in})
		return err
	}
	bare, hash := &tg.InputUser{UserID: testUser}, &tg.InputUser{UserID: testUser, AccessHash: b.accessHash(mainBot, "user", testUser)}
	if found(bare) != 0 || found(&tg.InputUser{UserID: otherBot}) != 0 || found(hash) != 1 || found(&tg.InputUser{UserID: mainBot}) != 1 {
		t.Error("users.getUsers returned wrong users, want the bot itself, and users who have not written to it only with the right access hash")
	}
	refused(t, full(bare), 400, "USER_ID_INVALID")
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/start"}))(t)
	if found(bare) != 1 || full(bare) != nil {
		t.Error("a bot without an access hash does not find a user who has written to it, want that it does")
	}
}

func TestBotCommandsByLanguage(t *testing.T) {
	b, scope := newTestWorld(t, Options{}), &tg.BotCommandScopeDefault{}
	set := func(lang, description string) (bin.Encoder, error) {
		return do[bin.Encoder](b, mainBot, 2, &tg.BotsSetBotCommandsRequest{
			Scope: scope, LangCode: lang, Commands: []tg.BotCommand{{Command: "start", Description: description}},
		})
	}
	for _, lang := range []string{"r", "RU", "rus", "pt-br"} {
		_, err := set(lang, "x")
		refused(t, err, 400, "LANG_CODE_INVALID")
	}
	for lang, description := range map[string]string{"": "Begin", "ru": "Начать", "es": "Empezar"} {
		must(set(lang, description))(t)
	}
	must(do[bin.Encoder](b, mainBot, 2, &tg.BotsResetBotCommandsRequest{Scope: scope, LangCode: "es"}))(t)
	for lang, want := range map[string]string{"": "Begin", "ru": "Начать", "es": "", "de": ""} {
		got := ""
		for _, c := range must(do[*tg.BotCommandVector](b, mainBot, 2, &tg.BotsGetBotCommandsRequest{Scope: scope, LangCode: lang}))(t).Elems {
			got += c.Description
		}
		if got != want {
			t.Errorf("the menu for the language %q says %q, want %q", lang, got, want)
		}
	}
}
