package config

import (
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // the container image has no files with time zones
)

// settingPrefixes are prefixes of the names of TelePlay's settings. If there is an environment
// variable with such a prefix but no such setting, the name is probably wrong, and Read
// returns a warning.
var settingPrefixes = []string{
	"TELEGRAM_", "JWT_", "CACHE_", "CLUSTER_", "AUTH_", "ADMIN_", "SERVER_",
	"WEB_BASE_", "TLS_", "PRIVATE_", "TRASH_", "LINK_", "RING_", "CONVERT_", "DUCKDNS_",
}

const aboutVariables = "TelePlay replaces a text like $NAME only in the file .env, and only by the value of another line there"

// variableName matches a text that probably stands for an environment variable. A password seldom
// contains such a text.
var variableName = regexp.MustCompile(`\$\{[A-Z_]|\$[A-Z]+_[A-Z]|\$HOSTNAME`)

// warnings returns the warnings about the settings that a node logs when it starts. vars has the
// values of all environment variables, and allowed the names of all settings that exist.
func (s *Settings) warnings(vars map[string]string, allowed map[string]bool) (warnings []string) {
	for name, value := range vars {
		if allowed[name] && variableName.MatchString(value) {
			warnings = append(warnings, name+" contains the name of a variable as text. "+aboutVariables)
		}
		if upper := strings.ToUpper(name); !allowed[name] && allowed[upper] && vars[upper] == "" {
			warnings = append(warnings, name+" is ignored: write the name in capital letters, "+upper)
		}
		if slices.ContainsFunc(settingPrefixes, func(p string) bool { return strings.HasPrefix(name, p) }) && !allowed[name] {
			warnings = append(warnings, name+" is set, but this version of TelePlay has no such setting")
		}
	}
	if s.JWTMinutes.shortened {
		warnings = append(warnings, "JWT_EXPIRY_MINUTES is reduced to 1440, the maximum")
	}
	if s.TrashDays == zeroDays {
		warnings = append(warnings, "TRASH_DAYS is 0: deleted files and folders are removed for good within a minute")
	}
	if s.MetricsBind != "" && !Loopback(string(s.MetricsBind)) {
		warnings = append(warnings,
			"PRIVATE_BIND is open to other machines: everybody who can connect to this address sees the metrics and the status of this node")
	}
	if s.TLSCert != "" && !s.HTTPS() {
		warnings = append(warnings, "WEB_BASE_URL begins with http://, but the node uses HTTPS, so links from the bot do not work")
	}
	if s.People().IsOpen() && s.BotToken != "" {
		warnings = append(warnings, "AUTH_USERS is *: everybody who finds the bot may use this library")
	}
	if s.IPHeader != "" && len(s.Proxies) == 0 {
		warnings = append(warnings, "CLIENT_IP_HEADER has no effect without TRUSTED_PROXIES")
	}
	if runtime.GOOS == "windows" && vars["TZ"] != "" {
		warnings = append(warnings, "TZ has no effect, because TelePlay uses the time zone of Windows")
	} else if isUnknownZone(vars["TZ"]) {
		warnings = append(warnings, "TZ is not the name of a time zone like Europe/Berlin, so TelePlay uses UTC")
	}
	if host := deletingHost(vars, string(s.DataDir), readMounts); host != "" {
		warnings = append(warnings, "DATA_DIR is on no "+host+" volume, so the next deployment deletes all its data: add a volume with the mount path /data")
	}
	return warnings
}

// isUnknownZone reports whether a value of the variable TZ is neither a path nor the name of a time zone. Go then uses
// UTC without an error.
func isUnknownZone(tz string) bool {
	name := strings.TrimPrefix(tz, ":")
	_, err := time.LoadLocation(name)
	return err != nil && !strings.HasPrefix(name, "/")
}
