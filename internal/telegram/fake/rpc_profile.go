package fake

import (
	"cmp"
	"unicode/utf8"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// checkOwnInfo returns an error if a call is about the profile of another bot, or about the
// profile's texts in one language. The fake Telegram has one set of texts for all languages.
func (w *world) checkOwnInfo(c *call, b tg.InputUserClass, lang string) error {
	if lang != "" {
		return errNotImplemented
	}
	if b == nil {
		return nil
	}
	if id, err := w.userID(c.account, b); err != nil || id != c.account {
		return refuse(400, "BOT_INVALID")
	}
	return nil
}

// setBotInfo changes the texts of the bot's profile that the request contains, and keeps the
// others.
func (w *world) setBotInfo(c *call, r *tg.BotsSetBotInfoRequest) (bin.Encoder, error) {
	err := w.change(func() error {
		if err := w.checkOwnInfo(c, r.Bot, r.LangCode); err != nil {
			return err
		}
		b := w.db.bots.rows[c.account]
		for _, part := range []struct {
			get     func() (string, bool)
			into    *string
			longest int
			refusal string
		}{
			{r.GetName, &b.Name, 64, "NAME_INVALID"},
			{r.GetAbout, &b.About, 120, "ABOUT_TOO_LONG"},
			{r.GetDescription, &b.Description, 512, "ABOUT_TOO_LONG"},
		} {
			text, given := part.get()
			if utf8.RuneCountInString(text) > part.longest {
				return refuse(400, part.refusal)
			}
			if given {
				*part.into = text
			}
		}
		w.db.bots.put(b.ID, b)
		return nil
	})
	return &tg.BoolTrue{}, err
}

func (w *world) getBotInfo(c *call, r *tg.BotsGetBotInfoRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := w.checkOwnInfo(c, r.Bot, r.LangCode); err != nil {
		return nil, err
	}
	b := w.db.bots.rows[c.account]
	return &tg.BotsBotInfo{Name: cmp.Or(b.Name, b.Username), About: b.About, Description: b.Description}, nil
}

// getConfig answers help.getConfig with the addresses of the DCs and with limits like those of the
// real Telegram.
func (w *world) getConfig(c *call, _ *tg.HelpGetConfigRequest) (bin.Encoder, error) {
	now := int(w.now().Unix())
	t := &tg.Config{
		Date: now, Expires: now + 3600, ThisDC: c.dc, DCOptions: w.addresses(), DCTxtDomainName: "apv3.stel.com",
		ChatSizeMax: 200, MegagroupSizeMax: 200000, ForwardedCountMax: 100,
		OnlineUpdatePeriodMs: 210000, OfflineBlurTimeoutMs: 5000, OfflineIdleTimeoutMs: 30000, OnlineCloudTimeoutMs: 300000,
		NotifyCloudDelayMs: 30000, NotifyDefaultDelayMs: 1500, PushChatPeriodMs: 60000, PushChatLimit: 2,
		EditTimeLimit: 172800, RevokeTimeLimit: 2147483647, RevokePmTimeLimit: 2147483647, RevokePmInbox: true,
		RatingEDecay: 2419200, StickersRecentLimit: 200, ChannelsReadMediaPeriod: 604800,
		CallReceiveTimeoutMs: 20000, CallRingTimeoutMs: 90000, CallConnectTimeoutMs: 30000, CallPacketTimeoutMs: 10000,
		MeURLPrefix: "https://t.me/", CaptionLengthMax: maxCaption, MessageLengthMax: maxText, WebfileDCID: w.dcs[0],
		TmpSessions: w.currentSettings().TmpSessions,
	}
	return t, nil
}

func (w *world) getNearestDC(c *call, _ *tg.HelpGetNearestDCRequest) (bin.Encoder, error) {
	return &tg.NearestDC{Country: "NL", ThisDC: c.dc, NearestDC: w.dcs[0]}, nil
}

// setTyping answers messages.setTyping, by which a bot shows that it is typing. It succeeds
// wherever the bot may send a message, and has no visible effect.
func (w *world) setTyping(c *call, r *tg.MessagesSetTypingRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags); err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	to, err := w.target(c.account, r.Peer)
	if err != nil {
		return nil, err
	}
	if err := w.mayWrite(c.account, to); err != nil {
		return nil, err
	}
	return &tg.BoolTrue{}, nil
}
