package fake

import (
	"testing"

	"github.com/gotd/td/tg"
)

// TestParticipants: channels.getParticipant returns the first user as the owner of the channel, and
// each bot with its role. If the participant is an admin, the response also contains the user who
// made it one.
func TestParticipants(t *testing.T) {
	b := newTestWorld(t, Options{})
	stranger := must(b.addUser(user{FirstName: "A"}))(t)
	member := must(b.addBot(bot{ChannelRole: roleMember}))(t)
	outsider := must(b.addBot(bot{ChannelRole: roleNone}))(t)
	ask := func(account, who int64) (*tg.ChannelsChannelParticipant, error) {
		p := tg.InputPeerClass(&tg.InputPeerUser{UserID: who, AccessHash: b.accessHash(account, "user", who)})
		if who == account {
			p = &tg.InputPeerSelf{}
		}
		return do[*tg.ChannelsChannelParticipant](b, account, 2, &tg.ChannelsGetParticipantRequest{
			Channel: &tg.InputChannel{ChannelID: channelID}, Participant: p})
	}
	for _, test := range []struct {
		account, who int64
		want         tg.ChannelParticipantClass
	}{
		{mainBot, testUser, &tg.ChannelParticipantCreator{}},
		{mainBot, mainBot, &tg.ChannelParticipantAdmin{}},
		{mainBot, otherBot, &tg.ChannelParticipantAdmin{}},
		{mainBot, member.ID, &tg.ChannelParticipant{}},
		{member.ID, member.ID, &tg.ChannelParticipantSelf{}},
	} {
		p := must(ask(test.account, test.who))(t)
		if p.Participant.TypeID() != test.want.TypeID() || p.Users[0].GetID() != test.who {
			t.Errorf("channels.getParticipant described participant %d wrongly as %v to account %d, with the users %v",
				test.who, p.Participant, test.account, p.Users)
		}
		if a, ok := p.Participant.(*tg.ChannelParticipantAdmin); ok && (a.Self != (test.who == mainBot) || !a.AdminRights.PostMessages ||
			a.PromotedBy != testUser || p.Users[1].GetID() != testUser) {
			t.Errorf("the admin is %v with the users %v, want the right to post and the test user as the one who made it an admin", a, p.Users)
		}
	}
	for _, test := range []struct {
		account, who int64
		want         string
	}{{mainBot, stranger.ID, "USER_NOT_PARTICIPANT"}, {mainBot, outsider.ID, "USER_NOT_PARTICIPANT"}, {member.ID, testUser, "CHAT_ADMIN_REQUIRED"}} {
		_, err := ask(test.account, test.who)
		refused(t, err, 400, test.want)
	}
}
