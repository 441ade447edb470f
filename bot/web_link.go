package bot

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// withLink adds a button that opens a page of the web app to a message. If Telegram does not accept
// such a button, withLink adds the page's address to the text. Telegram accepts only IP addresses
// and host names with a dot, so it refuses localhost (BUTTON_URL_INVALID).
func (b *Bot) withLink(l *texts.Language, m teleplay.Outgoing, text, page string) teleplay.Outgoing {
	link := b.o.WebBase + page
	if b.buttonLinks {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: text, URL: link}})
		return m
	}
	m.Text += linkLine(l, text, link)
	return m
}

func linkLine(l *texts.Language, text, link string) string {
	separator := ": "
	if l.RightToLeft() { // on its own line, a link needs no marks for its direction, which people would copy with it
		separator = ":\n"
	}
	return "\n\n" + text + separator + link
}

func isLink(b teleplay.Button) bool { return b.URL != "" }

func hasLinkButtons(m teleplay.Outgoing) bool {
	return slices.ContainsFunc(slices.Concat(m.Buttons...), isLink)
}

// withLinksInText moves the addresses of buttons into the text, and keeps the other buttons. Telegram does not publish
// which addresses a button may have. A Mini App works only as a button, so it is left out.
func withLinksInText(l *texts.Language, m teleplay.Outgoing) teleplay.Outgoing {
	const forMarks = 100 // room for what withDirection and houseTalk add
	rows, links, limit := m.Buttons, "", lengthLimit(m)-forMarks
	m.Buttons = nil
	for _, row := range rows {
		for _, b := range row {
			if line := linkLine(l, b.Text, b.URL); isLink(b) && !b.App && utf16Len(links+line) < limit*3/4 {
				links += line
			}
		}
		if row = slices.DeleteFunc(slices.Clone(row), isLink); len(row) > 0 {
			m.Buttons = append(m.Buttons, row)
		}
	}
	m = truncateTo(m, limit-utf16Len(links))
	m.Text += links
	return m
}

// buttonCanOpen reports whether Telegram accepts a button that opens a page of the web app. The
// parameter base is the address of the web app.
func buttonCanOpen(base string) bool {
	u, err := url.Parse(base)
	if err != nil {
		return false
	}
	if _, err := netip.ParseAddr(u.Hostname()); err == nil {
		return true
	}
	return strings.Contains(strings.Trim(u.Hostname(), "."), ".")
}

// webLinkLifetime is how long the login link works that the bot sends after /web.
const webLinkLifetime = 60 * time.Second

// webLink returns a message with a link that logs the user in to the web app. The link works once,
// within webLinkLifetime. The catalog stores only a hash of the link's key.
func (b *Bot) webLink(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	raw := make([]byte, 32)
	b.o.Rand(raw)
	key := base64.RawURLEncoding.EncodeToString(raw)
	hash := sha256.Sum256([]byte(key))
	if err := b.o.Catalog.AddKey(ctx, hash[:], user.ID, b.o.Now().Add(webLinkLifetime)); err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say(user.T("This link logs you in. It works once, within a minute. Don't share it."))
	m = b.withLink(user.Language, m, user.T("Open the library"), "/auth#k="+key)
	if base := b.miniAppBase(ctx, user); base != "" {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: user.T("Open in Telegram"), URL: base + "/auth", App: true}})
	}
	return m, nil
}

// miniAppBase returns an address with HTTPS, which a Mini App needs, or "". The leader's automatic HTTPS works only in its own house.
func (b *Bot) miniAppBase(ctx context.Context, user viewer) string {
	if b.buttonLinks && strings.HasPrefix(b.o.WebBase, "https://") {
		return b.o.WebBase
	}
	if origin := b.o.HTTPSOrigin(); origin != "" && b.o.HouseOf(ctx, user.TelegramID).WebBase == "" {
		return origin
	}
	return ""
}
