package bot_test

import (
	"testing"

	"github.com/teleplay/teleplay/bot"
)

func TestLoginCodeInText(t *testing.T) {
	for _, text := range []string{"482913", "482 913", " 482\u00a0913 ", "482\u2009913", "\t482913", "4 8 2 9 1 3",
		"48 29 13", "482-913", "482,913", "482\n913", "４８２９１３", "٤٨٢٩١٣", "۴۸۲ ۹۱۳", "४८२९१३", "𝟒𝟖𝟐𝟗𝟏𝟑",
		"4️⃣8️⃣2️⃣9️⃣1️⃣3️⃣", "\u200f482913\u200e", "\u202b482913\u202c", "482913.", "\"482913\"", "<482913>", "[482913]",
		"„482913“", ": 482913", "_482913", "#482913", "login 482913", "code 482913", "Your code is 482 913.",
		"https://t.me/teleplay2_bot?start=482913"} {
		if code, ok := bot.LoginCode(text); !ok || code != "482913" {
			t.Errorf("in the text %q the bot finds the login code %q, want 482913", text, code)
		}
	}
	for _, text := range []string{"", "48291", "4829134", "4821903", "2024-07", "12.07.24", "18:30:00", "482a913", "film 2 482913", "Dark S01E01"} {
		if code, ok := bot.LoginCode(text); ok {
			t.Errorf("in the text %q the bot finds the login code %s, want none", text, code)
		}
	}
}
