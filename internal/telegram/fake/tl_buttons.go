package fake

import (
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/gotd/td/tg"
)

func tlButtons(rows [][]button) *tg.ReplyInlineMarkup {
	t := &tg.ReplyInlineMarkup{}
	for _, row := range rows {
		var r tg.KeyboardInlineButtonRow
		for _, b := range row {
			style := tg.KeyboardButtonStyle{BgPrimary: b.Style == stylePrimary, BgDanger: b.Style == styleDanger, BgSuccess: b.Style == styleSuccess}
			var action tg.InlineButtonTypeClass = &tg.InlineButtonTypeCallback{Data: b.callbackData()}
			if b.URL != "" {
				action = &tg.InlineButtonTypeURL{URL: b.URL}
			} else if b.WebApp != "" {
				action = &tg.InlineButtonTypeWebView{URL: b.WebApp}
			}
			r.Buttons = append(r.Buttons, tg.KeyboardInlineButton{Style: style, Text: b.Text, Type: action})
		}
		t.Rows = append(t.Rows, r)
	}
	return t
}

// The colours that a bot may give to a button.
const (
	stylePrimary = "primary"
	styleDanger  = "danger"
	styleSuccess = "success"
)

// withStyle returns the button with the colour that the bot has chosen. It returns an error if the
// button has an icon, which the fake Telegram does not support.
func withStyle(b button, s tg.KeyboardButtonStyle) (button, error) {
	switch {
	case s.Icon != 0:
		return b, errNotImplemented
	case s.BgPrimary:
		b.Style = stylePrimary
	case s.BgDanger:
		b.Style = styleDanger
	case s.BgSuccess:
		b.Style = styleSuccess
	}
	return b, nil
}

// maxButtons is how many buttons one message may have.
const maxButtons = 100

// fromMarkup checks the keyboard of a bot's message and returns its buttons. The fake Telegram
// supports only inline keyboards. private reports whether the message goes to a private chat,
// because only there a button can open a web app.
func (w *world) fromMarkup(m tg.ReplyMarkupClass, private bool) ([][]button, error) {
	if m == nil {
		return nil, nil
	}
	inline, ok := m.(*tg.ReplyInlineMarkup)
	if !ok || inline.ForceReply {
		return nil, errNotImplemented
	}
	var rows [][]button
	count := 0
	for _, r := range inline.Rows {
		var row []button
		for _, b := range r.Buttons {
			n, err := fromButton(b)
			if n.URL+n.WebApp != "" && w.settings().RefuseLinks {
				err = refuse(400, "BUTTON_URL_INVALID")
			}
			if err != nil {
				return nil, err
			}
			if n.WebApp != "" && !private {
				return nil, refuse(400, "BUTTON_TYPE_INVALID")
			}
			if count++; count > maxButtons {
				return nil, refuse(400, "REPLY_MARKUP_TOO_LONG")
			}
			if n.Text == "" {
				return nil, refuse(400, "BUTTON_INVALID")
			}
			row = append(row, n)
		}
		if len(row) > 0 {
			rows = append(rows, row)
		}
	}
	return rows, nil
}

func fromButton(b tg.KeyboardInlineButton) (button, error) {
	switch action := b.Type.(type) {
	case *tg.InlineButtonTypeCallback:
		n := button{Text: b.Text, Data: string(action.Data)}
		switch {
		case action.RequiresPassword:
			return n, errNotImplemented
		case len(action.Data) == 0 || len(action.Data) > 64:
			return n, refuse(400, "BUTTON_DATA_INVALID")
		case !utf8.Valid(action.Data):
			n.Data, n.DataBase64 = "", action.Data
		}
		return withStyle(n, b.Style)
	case *tg.InlineButtonTypeURL:
		if err := checkURL(action.URL, false); err != nil {
			return button{}, err
		}
		return withStyle(button{Text: b.Text, URL: action.URL}, b.Style)
	case *tg.InlineButtonTypeWebView:
		if err := checkURL(action.URL, true); err != nil {
			return button{}, err
		}
		return withStyle(button{Text: b.Text, WebApp: action.URL}, b.Style)
	}
	return button{}, errNotImplemented
}

// checkURL checks the URL of a button by Telegram's rules. In an http or https URL the host must be
// an IP address or contain a dot, so "localhost" is refused. URLs with the scheme tg are allowed,
// too. If web is true, the button opens a web app and needs https.
func checkURL(text string, web bool) error {
	bad := refuse(400, "BUTTON_URL_INVALID")
	u, err := url.Parse(text)
	if err != nil || strings.ContainsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }) {
		return bad
	}
	switch {
	case u.Scheme == "tg" && !web && u.Host != "":
		return nil
	case u.Scheme != "https" && (web || u.Scheme != "http"), u.User != nil, !validHost(u.Hostname()):
		return bad
	}
	if port := u.Port(); port != "" {
		if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
			return bad
		}
	}
	return nil
}

func validHost(host string) bool {
	if _, err := netip.ParseAddr(host); err == nil {
		return true
	}
	labels := strings.Split(host, ".")
	for _, l := range labels {
		if l == "" || len(l) > 63 {
			return false
		}
	}
	return len(labels) > 1
}
