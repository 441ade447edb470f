package wording

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/texts"
)

// UnnamedDevice is the stored name of a device that has sent none.
const UnnamedDevice = "Unnamed device"

var browsers = []string{"Edge", "Opera", "Samsung Internet", "Firefox", "Chrome", "Safari"}

// DeviceName returns the message for UnnamedDevice, or for a name that teleplay.DeviceName has made. Sessions store these
// in English. It returns false for a name that a person or an app has chosen.
func DeviceName(name string) (texts.Message, bool) {
	const anyBrowser, anySystem = "Browser", "an unknown system"
	switch browser, system, ok := strings.Cut(name, " on "); {
	case name == UnnamedDevice:
		return texts.New(UnnamedDevice), true
	case !ok || (browser != anyBrowser && !slices.Contains(browsers, browser)):
		return texts.Message{}, false
	case browser == anyBrowser && system == anySystem:
		return texts.New("Browser on an unknown system"), true
	case browser == anyBrowser:
		return texts.New("Browser on {system}", texts.Values{"system": system}), true
	case system == anySystem:
		return texts.New("{browser} on an unknown system", texts.Values{"browser": browser}), true
	default:
		// Translators: The name of a device, such as "Safari on iPhone".
		return texts.New("{browser} on {system}", texts.Values{"browser": browser, "system": system}), true
	}
}
