package fake

import (
	"bytes"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
)

func TestHandlerErrors(t *testing.T) {
	methods := minimalMethods()
	methods[tg.HelpGetConfigRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) { panic("oops") }
	methods[tg.UpdatesGetStateRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) { return nil, errors.New("oops") }
	methods[tg.AuthLogOutRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		return nil, tgerr.New(420, "FLOOD_WAIT_30")
	}
	methods[tg.UsersGetUsersRequestTypeID] = func(_ *call, b *bin.Buffer) (bin.Encoder, error) {
		var r tg.UsersGetUsersRequest
		return &tg.BoolTrue{}, r.Decode(b)
	}
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	for _, test := range []struct {
		name string
		q    bin.Encoder
		want string
	}{
		{"missing", &tg.HelpGetInviteTextRequest{}, "NOT_IMPLEMENTED_4d392343"},
		{"unknown", encodedQuery{1, 2, 3, 4}, "NOT_IMPLEMENTED_4030201"},
		{"panic", config, "INTERNAL"},
		{"error", &tg.UpdatesGetStateRequest{}, "INTERNAL"},
		{"flood", &tg.AuthLogOutRequest{}, "FLOOD_WAIT_30"},
		{"cut short", encodedQuery(encoded(&tg.UsersGetUsersRequest{ID: []tg.InputUserClass{&tg.InputUserSelf{}}})[:12]), "INPUT_CONSTRUCTOR_INVALID"},
		{"another type", encoded(encodedQuery(encoded(&tg.UsersGetUsersRequest{})[:4]), config, config), "INPUT_CONSTRUCTOR_INVALID"},
	} {
		if got := c.failure(c.send(test.q)); got != test.want {
			t.Errorf("call %q: got the RPC error %s, want %s", test.name, got, test.want)
		}
	}
	v := w.stats.view()
	if got := v.Accounts[0].Methods["auth.logOut"].Errors["FLOOD_WAIT"]; got != 1 {
		t.Errorf("the statistics count %d calls of auth.logOut with the error FLOOD_WAIT, want 1", got)
	}
}

// TestInputPeerAsChannel: like the real Telegram, the fake Telegram accepts an InputPeer in a
// request where the API's schema wants an InputChannel.
func TestInputPeerAsChannel(t *testing.T) {
	var got tg.ChannelsGetMessagesRequest
	methods := minimalMethods()
	methods[tg.ChannelsGetMessagesRequestTypeID] = func(_ *call, b *bin.Buffer) (bin.Encoder, error) {
		got = tg.ChannelsGetMessagesRequest{}
		return &tg.BoolTrue{}, got.Decode(b)
	}
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	b := bin.Buffer{}
	b.PutID(tg.ChannelsGetMessagesRequestTypeID)
	_ = b.Encode(&tg.InputPeerChannel{ChannelID: 5, AccessHash: 6})
	b.PutVectorHeader(1)
	_ = b.Encode(&tg.InputMessageID{ID: 9})
	_, response := c.response(c.send(layered(tg.Layer, encodedQuery(b.Buf))))
	if id, _ := response.PeekID(); id != tg.BoolTrueTypeID {
		t.Fatalf("the response to a request with an InputPeerChannel instead of an InputChannel has the type %x, want boolTrue", id)
	}
	want := tg.ChannelsGetMessagesRequest{Channel: &tg.InputChannel{ChannelID: 5, AccessHash: 6}, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 9}}}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("the server decoded a wrong channels.getMessages request (-want +got):\n%s", d)
	}
}

// TestInputPeerInPlace: the server converts an InputPeer in a request only where the API's schema
// wants an InputChannel or InputUser. Other InputPeers in the same request stay unchanged.
func TestInputPeerInPlace(t *testing.T) {
	channel, user := &tg.InputPeerChannel{ChannelID: 5, AccessHash: 6}, &tg.InputPeerUser{UserID: 7, AccessHash: 8}
	methods := minimalMethods()
	var got bin.Decoder
	for _, id := range []uint32{tg.ChannelsGetParticipantRequestTypeID, tg.MessagesSendMessageRequestTypeID} {
		methods[id] = func(_ *call, b *bin.Buffer) (bin.Encoder, error) { return &tg.BoolTrue{}, got.Decode(b) }
	}
	c := startServer(t, Options{}, methods).client(0)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	for _, peer := range []tg.InputPeerClass{&tg.InputPeerSelf{}, user, channel} {
		member := &tg.ChannelsGetParticipantRequest{}
		got = member
		c.response(
			c.send(encoded(encodedQuery(encoded(&tg.ChannelsGetParticipantRequest{Channel: &tg.InputChannelEmpty{}, Participant: &tg.InputPeerEmpty{}})[:4]),
				channel, peer)))
		if diff := cmp.Diff(&tg.ChannelsGetParticipantRequest{Channel: &tg.InputChannel{ChannelID: 5, AccessHash: 6}, Participant: peer}, member); diff != "" {
			t.Errorf("the server decoded a wrong channels.getParticipant request (-want +got):\n%s", diff)
		}

		message := &tg.MessagesSendMessageRequest{}
		got = message
		said := encoded(&tg.MessagesSendMessageRequest{Peer: peer, Message: "ab", RandomID: 9, Entities: []tg.MessageEntityClass{
			&tg.InputMessageEntityMentionName{Length: 1, UserID: &tg.InputUser{UserID: 7, AccessHash: 8}}, &tg.MessageEntityBold{Length: 2}}})
		i := bytes.LastIndex(said, encoded(&tg.InputUser{UserID: 7, AccessHash: 8}))
		copy(said[i:], encoded(user)) // Pyrogram encodes the user of a mention as an inputPeerUser
		c.response(c.send(said))
		if m, ok := message.Entities[0].(*tg.InputMessageEntityMentionName); !ok || len(message.Entities) != 2 ||
			!cmp.Equal(m.UserID, tg.InputUserClass(&tg.InputUser{UserID: 7, AccessHash: 8})) || !cmp.Equal(message.Peer, peer) {
			t.Errorf("the handler of messages.sendMessage got the wrongly converted request %v", message)
		}
	}
}

func TestLayer227(t *testing.T) {
	var menu tg.BotsSetBotCommandsRequest
	methods := minimalMethods()
	methods[tg.UsersGetUsersRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		return &tg.UserClassVector{Elems: []tg.UserClass{&tg.User{ID: 1, FirstName: "Ann"}}}, nil
	}
	methods[tg.BotsSetBotCommandsRequestTypeID] = func(_ *call, b *bin.Buffer) (bin.Encoder, error) {
		return &tg.BoolTrue{}, menu.Decode(b)
	}
	methods[tg.BotsGetBotCommandsRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		return &tg.BotCommandVector{Elems: menu.Commands}, nil
	}
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	user := func(layer int) uint32 {
		_, b := c.response(c.send(layered(layer, &tg.UsersGetUsersRequest{})))
		if n, err := b.VectorHeader(); n != 1 || err != nil {
			t.Fatalf("the response has a list of length %d, want 1, and decoding returned error %v", n, err)
		}
		id, _ := b.PeekID()
		return id
	}
	for layer, want := range map[int]uint32{227: user227, 228: tg.UserTypeID, tg.Layer: tg.UserTypeID, 229: tg.UserTypeID} {
		if got := user(layer); got != want {
			t.Errorf("a client with the API layer %d got a user of the type %x, want %x", layer, got, want)
		}
	}

	b := bin.Buffer{}
	b.PutID(tg.BotsSetBotCommandsRequestTypeID)
	_ = b.Encode(&tg.BotCommandScopeDefault{})
	b.PutString("")
	b.PutVectorHeader(1)
	old := bin.Buffer{}
	old.PutID(botCommand227)
	old.PutString("start")
	old.PutString("Begin")
	b.Put(old.Buf)
	c.response(c.send(layered(227, encodedQuery(b.Buf))))
	if d := cmp.Diff([]tg.BotCommand{{Command: "start", Description: "Begin"}}, menu.Commands); d != "" {
		t.Errorf("wrong commands in the bot's menu (-want +got):\n%s", d)
	}
	_, back := c.response(c.send(&tg.BotsGetBotCommandsRequest{Scope: &tg.BotCommandScopeDefault{}}))
	if d := cmp.Diff(old.Buf, back.Buf[8:]); d != "" {
		t.Errorf("wrong response to bots.getBotCommands (-want +got):\n%s", d)
	}
}

func TestPush(t *testing.T) {
	methods := minimalMethods()
	methods[tg.UploadGetFileRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) { return &tg.BoolTrue{}, nil }
	methods[tg.HelpGetConfigRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) { return &tg.BoolTrue{}, nil }
	methods[tg.AuthImportBotAuthorizationRequestTypeID] = func(c *call, _ *bin.Buffer) (bin.Encoder, error) {
		c.key.login(7)
		return &tg.BoolTrue{}, nil
	}
	methods[tg.AuthLogOutRequestTypeID] = func(c *call, _ *bin.Buffer) (bin.Encoder, error) {
		c.key.logout()
		return &tg.BoolTrue{}, nil
	}
	w := startServer(t, Options{}, methods)
	file := &tg.UploadGetFileRequest{Location: &tg.InputDocumentFileLocation{}}
	quietly := encoded(encodedQuery{0xb7, 0x59, 0x94, 0xbf}, nearest) // encoded call of help.getNearestDc inside invokeWithoutUpdates
	for _, test := range []struct {
		name  string
		login int64
		calls []bin.Encoder
		want  bool
	}{
		{"a call", 7, []bin.Encoder{nearest}, true},
		{"config and files", 7, []bin.Encoder{config, file}, false},
		{"invokeWithoutUpdates", 7, []bin.Encoder{quietly}, false},
		{"a call, then files", 7, []bin.Encoder{nearest, file}, true},
		{"not logged in", 0, []bin.Encoder{nearest}, false},
		{"the login", 0, []bin.Encoder{&tg.AuthImportBotAuthorizationRequest{}}, true},
		{"logged out", 7, []bin.Encoder{nearest, &tg.AuthLogOutRequest{}}, false},
		{"another account", 8, []bin.Encoder{nearest}, false},
	} {
		c := w.client(test.login)
		for _, q := range test.calls {
			c.response(c.send(layered(tg.Layer, q)))
		}
		w.push(7, 0, &tg.UpdatesTooLong{})
		w.push(7, c.session, &tg.UpdatesTooLong{}) // this update is for all sessions of account 7 except the client's own, so the client must not get it
		c.send(&mt.PingRequest{})
		updates := 0
		for {
			_, b, err := c.recv()
			if err != nil {
				t.Fatal(err)
			}
			if id, _ := b.PeekID(); id == tg.UpdatesTooLongTypeID {
				updates++
			} else if id == mt.PongTypeID {
				break
			}
		}
		if want := map[bool]int{true: 1}[test.want]; updates != want {
			t.Errorf("after the calls of the case %q the client got %d updates, want %d", test.name, updates, want)
		}
	}
}
