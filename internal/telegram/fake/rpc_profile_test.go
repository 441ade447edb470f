package fake

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/tg"
)

// TestProfile: a bot can change each text of its own profile separately, but not the profile of
// another bot.
func TestProfile(t *testing.T) {
	b := newTestWorld(t, Options{})
	set := func(change func(*tg.BotsSetBotInfoRequest)) error {
		r := &tg.BotsSetBotInfoRequest{}
		change(r)
		_, err := do[*tg.BoolTrue](b, mainBot, 2, r)
		return err
	}
	for _, change := range []func(*tg.BotsSetBotInfoRequest){
		func(r *tg.BotsSetBotInfoRequest) { r.SetName("Library"); r.SetBot(&tg.InputUserSelf{}) },
		func(r *tg.BotsSetBotInfoRequest) { r.SetAbout("films") },
		func(r *tg.BotsSetBotInfoRequest) { r.SetDescription("films and music") },
	} {
		if err := set(change); err != nil {
			t.Fatal(err)
		}
	}
	for account, want := range map[int64]tg.BotsBotInfo{
		mainBot: {Name: "Library", About: "films", Description: "films and music"}, otherBot: {Name: b.bots()[1].Username},
	} {
		if diff := cmp.Diff(&want, must(do[*tg.BotsBotInfo](b, account, 2, &tg.BotsGetBotInfoRequest{}))(t)); diff != "" {
			t.Errorf("wrong profile of the bot (-want +got):\n%s", diff)
		}
	}
	full := must(do[*tg.UsersUserFull](b, mainBot, 2, &tg.UsersGetFullUserRequest{ID: &tg.InputUserSelf{}}))(t)
	if u := full.Users[0].(*tg.User); u.FirstName != "Library" || full.FullUser.About != "films" || full.FullUser.BotInfo.Description != "films and music" {
		t.Errorf("users.getFullUser returned the user %v and the full user %v, want the changed profile", u, full.FullUser)
	}
	refused(t, set(func(r *tg.BotsSetBotInfoRequest) { r.SetAbout(strings.Repeat("a", 121)) }), 400, "ABOUT_TOO_LONG")
	refused(t, set(func(r *tg.BotsSetBotInfoRequest) { r.SetBot(&tg.InputUser{UserID: otherBot}) }), 400, "BOT_INVALID")
	refused(t, set(func(r *tg.BotsSetBotInfoRequest) { r.LangCode = "de" }), 400, "NOT_IMPLEMENTED")
}
