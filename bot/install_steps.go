package bot

import (
	"net/netip"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/internal/texts"
)

// installSteps returns the paragraphs of /help that say how the Android app gets onto a television.
func installSteps(l *texts.Language, webBase string) string {
	// Translators: The address is a link. Keep it at the end, after a space and without a full stop.
	text := l.T("The app for Fire TV, Google TV and Android phones is at {address}", texts.Values{"address": texts.Verbatim(webBase + "/app")})
	if u, err := url.Parse(webBase); err == nil {
		if ip, _ := netip.ParseAddr(u.Hostname()); ip.IsLoopback() || u.Hostname() == "localhost" {
			text += "\n" + l.T("On another device, use the server's address in your network instead of {address}.", texts.Values{"address": u.Hostname()})
		}
	}
	return strings.Join([]string{
		text,
		"",
		"1. " + l.T("Install the app Downloader from the television's store."),
		"2. " + l.T("Allow Downloader to install unknown apps."),
		"• " + l.T("Fire TV: Settings, My Fire TV, Developer options. To get these options, open About and press OK seven times on the device's name."),
		"• " + l.T("Google TV: Settings, Apps, Security & restrictions, Unknown sources. "+
			"If that is missing, open System, About, and press OK seven times on the build."),
		"3. " + l.T("Type the address above into Downloader, and choose Install."),
		"",
		l.T("From a computer: switch on ADB debugging in the developer options, " +
			"and run \"adb connect\" with the television's IP address, then \"adb install teleplay.apk\"."),
		l.T("Devices with Fire OS 5 or Vega OS cannot install the app."),
	}, "\n")
}
