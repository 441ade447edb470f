package fake

import (
	"fmt"
	"strings"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// methods returns, for the id of each RPC method that the fake Telegram supports, the method's
// handler. All other methods get 400 NOT_IMPLEMENTED. Methods for files, help and logins work at
// every DC, except that a bot must log in by its token at its own DC. All other methods work only
// at the bot's own DC.
func (w *world) methods() map[uint32]handler {
	return map[uint32]handler{
		tg.AuthImportBotAuthorizationRequestTypeID: withoutLogin(w.importBot),
		tg.AuthExportLoginTokenRequestTypeID:       withoutLogin(w.exportLoginToken),
		tg.AuthImportAuthorizationRequestTypeID:    withoutLogin(w.importAuthorization),
		tg.HelpGetConfigRequestTypeID:              withoutLogin(w.getConfig),
		tg.HelpGetNearestDCRequestTypeID:           withoutLogin(w.getNearestDC),

		tg.AuthExportAuthorizationRequestTypeID:      withLogin(w, w.exportAuthorization),
		tg.AuthLogOutRequestTypeID:                   withLogin(w, w.logOut),
		tg.UsersGetUsersRequestTypeID:                atHomeDC(w, w.getUsers),
		tg.UsersGetFullUserRequestTypeID:             atHomeDC(w, w.getFullUser),
		tg.UpdatesGetStateRequestTypeID:              atHomeDC(w, w.getState),
		tg.UpdatesGetDifferenceRequestTypeID:         atHomeDC(w, w.getDifference),
		tg.UpdatesGetChannelDifferenceRequestTypeID:  atHomeDC(w, w.getChannelDifference),
		tg.ChannelsGetChannelsRequestTypeID:          atHomeDC(w, w.getChannels),
		tg.ChannelsGetFullChannelRequestTypeID:       atHomeDC(w, w.getFullChannel),
		tg.ChannelsGetParticipantRequestTypeID:       atHomeDC(w, w.getParticipant),
		tg.ChannelsGetParticipantsRequestTypeID:      atHomeDC(w, w.getParticipants),
		tg.ContactsResolveUsernameRequestTypeID:      atHomeDC(w, w.resolveUsername),
		tg.ChannelsGetMessagesRequestTypeID:          atHomeDC(w, w.getChannelMessages),
		tg.ChannelsDeleteMessagesRequestTypeID:       atHomeDC(w, w.deleteChannelMessages),
		tg.MessagesGetMessagesRequestTypeID:          atHomeDC(w, w.getMessages),
		tg.MessagesDeleteMessagesRequestTypeID:       atHomeDC(w, w.deleteMessages),
		tg.MessagesForwardMessagesRequestTypeID:      atHomeDC(w, w.forwardMessages),
		tg.MessagesSendMessageRequestTypeID:          atHomeDC(w, w.sendMessage),
		tg.MessagesSendMediaRequestTypeID:            atHomeDC(w, w.sendMedia),
		tg.MessagesUploadMediaRequestTypeID:          atHomeDC(w, w.uploadMedia),
		tg.MessagesSendMultiMediaRequestTypeID:       atHomeDC(w, w.sendMultiMedia),
		tg.MessagesSetTypingRequestTypeID:            atHomeDC(w, w.setTyping),
		tg.MessagesEditMessageRequestTypeID:          atHomeDC(w, w.editMessage),
		tg.MessagesUpdatePinnedMessageRequestTypeID:  atHomeDC(w, w.updatePinnedMessage),
		tg.MessagesSetBotCallbackAnswerRequestTypeID: atHomeDC(w, w.setBotCallbackAnswer),
		tg.BotsSetBotCommandsRequestTypeID:           atHomeDC(w, w.setBotCommands),
		tg.BotsGetBotCommandsRequestTypeID:           atHomeDC(w, w.getBotCommands),
		tg.BotsResetBotCommandsRequestTypeID:         atHomeDC(w, w.resetBotCommands),
		tg.BotsSetBotInfoRequestTypeID:               atHomeDC(w, w.setBotInfo),
		tg.BotsGetBotInfoRequestTypeID:               atHomeDC(w, w.getBotInfo),
		tg.UploadGetFileRequestTypeID:                withLogin(w, w.getFile),
		tg.UploadSaveFilePartRequestTypeID:           atGeneralAddress(w, w.saveFilePart),
		tg.UploadSaveBigFilePartRequestTypeID:        atGeneralAddress(w, w.saveBigFilePart),
	}
}

// tlRequest is a pointer to a TL request of type T, which can decode itself.
type tlRequest[T any] interface {
	*T
	bin.Decoder
}

// withoutLogin returns a handler that decodes a request and passes it to f. The handler does not
// check whether a bot is logged in.
func withoutLogin[T any, R tlRequest[T]](f func(*call, R) (bin.Encoder, error)) handler {
	return func(c *call, b *bin.Buffer) (bin.Encoder, error) {
		r := R(new(T))
		if err := r.Decode(b); err != nil {
			return nil, err
		}
		if b.Len() != 0 {
			return nil, refuse(400, "INPUT_REQUEST_TOO_LONG")
		}
		return f(c, r)
	}
}

// withLogin returns a handler for a method that needs a login and works at every DC.
func withLogin[T any, R tlRequest[T]](w *world, f func(*call, R) (bin.Encoder, error)) handler {
	return w.checkLogin(withoutLogin[T, R](f), func(*call, bot) error { return nil })
}

func (w *world) checkLogin(next handler, check func(*call, bot) error) handler {
	return func(c *call, b *bin.Buffer) (bin.Encoder, error) {
		w.mu.Lock()
		bot, ok := w.db.bots.rows[c.account]
		w.mu.Unlock()
		if !ok || bot.Revoked {
			return nil, refuse(401, "AUTH_KEY_UNREGISTERED")
		}
		if err := check(c, bot); err != nil {
			return nil, err
		}
		return next(c, b)
	}
}

// methodName returns the name of the RPC method with the given id, or the id in hex if the name is
// unknown.
func (s *Server) methodName(id uint32) string {
	name, ok := s.typeNames[id]
	if !ok {
		return fmt.Sprintf("%x", id)
	}
	name, _, _ = strings.Cut(name, "#")
	return name
}
