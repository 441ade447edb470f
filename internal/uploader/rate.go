package uploader

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// minRate is the lowest limit in bytes per second. Below it, the parts of a film would expire in Telegram.
const minRate = 10 << 10

var ratePattern = regexp.MustCompile(`^(?i)(\d{1,9}(?:\.\d+|,\d\d?)?)\s*([kmg])(i?)(b|bytes?|bits?|)\s*(/s|/sec|ps|)$`)

// parseRate returns the bytes per second of a rate such as "2MB/s" or "20 Mbit", and 0 for no limit. Like all
// sizes in TelePlay, 1 KB is 1024 bytes; like providers, 1 kbit is 1000 bits. "Mb" and "mbps" mean bits.
func parseRate(typed string) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" || typed == "0" {
		return 0, nil
	}
	m := ratePattern.FindStringSubmatch(typed)
	if m == nil || len(m[2]) > 1 { // (?i) also matches the sign for Kelvin
		return 0, fmt.Errorf("%q is not a rate: write it with a unit, like 2MB/s or 20Mbit", typed)
	}
	number, prefix, binary, unit, per := m[1], m[2], m[3] != "", m[4], strings.ToLower(m[5])
	rate, _ := strconv.ParseFloat(strings.Replace(number, ",", ".", 1), 64) // the pattern has checked it
	step := 1024.0
	if strings.HasPrefix(strings.ToLower(unit), "bit") || (unit == "b" && (per == "ps" || prefix == strings.ToUpper(prefix))) {
		rate /= 8
		if !binary {
			step = 1000
		}
	}
	for range 1 + strings.Index("kmg", strings.ToLower(prefix)) {
		rate *= step
	}
	if rate < minRate {
		return 0, fmt.Errorf("the rate %q is too low: it must be at least 10KB/s", typed)
	}
	return int64(rate), nil
}
