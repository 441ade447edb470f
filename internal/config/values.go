package config

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"log/slog"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Most types in this file read the value of a setting with UnmarshalText. The texts of its errors
// continue a sentence that begins with the name of the setting. They never contain the value,
// because somebody may have put a secret into the wrong setting.

// reason is an error that says why the value of a setting is invalid, like "is not a number above
// 0".
type reason string

func (r reason) Error() string { return string(r) }

// accept sets *v to value if that is valid. Otherwise it returns the reason why it is not.
func accept[T any](v *T, value T, valid bool, why reason) error {
	if !valid {
		return why
	}
	*v = value
	return nil
}

func reasonOf(err error) string {
	if r, ok := errors.AsType[reason](err); ok {
		return string(r)
	}
	return "has a value that cannot be read"
}

// secret is a setting whose value appears as *** in logs and messages.
type secret string

func (secret) String() string       { return "***" }
func (secret) LogValue() slog.Value { return slog.StringValue("***") }

type apiID int

func (v *apiID) UnmarshalText(b []byte) error {
	n, err := strconv.ParseInt(string(b), 10, 32)
	return accept(v, apiID(n), err == nil && n > 0, "is not a number above 0")
}

type channelID int64

func (v *channelID) UnmarshalText(b []byte) error {
	n, err := strconv.ParseInt(string(b), 10, 64)
	valid := err == nil && strings.HasPrefix(string(b), "-100") && n <= -1000000000001
	return accept(v, channelID(n), valid, "is not the id of a channel, which starts with -100, like -1001234567890")
}

var tokenPattern = regexp.MustCompile(`^[0-9]{1,19}:[A-Za-z0-9_-]{10,}$`)

type BotToken string

func (BotToken) String() string       { return "***" }
func (BotToken) LogValue() slog.Value { return slog.StringValue("***") }

// Bot returns the id of the bot that the token belongs to. The token begins with this id.
func (v BotToken) Bot() int64 {
	id, _, _ := strings.Cut(string(v), ":")
	n, _ := strconv.ParseInt(id, 10, 64) // ignore the error, because UnmarshalText has checked that the token begins with a number
	return n
}

func (v *BotToken) UnmarshalText(b []byte) error {
	valid := tokenPattern.Match(b) && BotToken(b).Bot() != 0
	return accept(v, BotToken(b), valid, "is not a bot's token from @BotFather, like 123456789:AAE…")
}

type BotTokens []BotToken

func (v *BotTokens) UnmarshalText(b []byte) error {
	for part := range strings.SplitSeq(string(b), ",") {
		var t BotToken
		if t.UnmarshalText([]byte(strings.TrimSpace(part))) != nil {
			return reason("has an entry that is not a bot's token: separate tokens by commas")
		}
		if slices.ContainsFunc(*v, func(o BotToken) bool { return o.Bot() == t.Bot() }) {
			return reason("has the same bot twice: remove one of its tokens")
		}
		*v = append(*v, t)
	}
	return nil
}

type jwtSecret string

func (jwtSecret) String() string       { return "***" }
func (jwtSecret) LogValue() slog.Value { return slog.StringValue("***") }

// minSecretLength is how many bytes JWT_SECRET and CLUSTER_SECRET have at least.
const minSecretLength = 32

// exampleSecrets has the beginnings of secrets that public examples contain and some people copy. A
// node refuses them as JWT_SECRET.
var exampleSecrets = []string{"change-me-in-production", "your-super-secret-key"}

func (v *jwtSecret) UnmarshalText(b []byte) error {
	for _, k := range exampleSecrets {
		if strings.HasPrefix(string(b), k) {
			return reason("is a public example that everybody knows: make a secret with openssl rand -hex 32")
		}
	}
	return accept(v, jwtSecret(b), len(b) >= minSecretLength, "is shorter than 32 bytes: make a secret with openssl rand -hex 32")
}

// catalogURL is the URL of the library's database. Logs show it as ***, because it may contain a
// password.
type catalogURL string

func (catalogURL) String() string       { return "***" }
func (catalogURL) LogValue() slog.Value { return slog.StringValue("***") }

func (v *catalogURL) UnmarshalText(b []byte) error {
	url, err := catalog.CheckURL(string(b))
	if err != nil {
		return reason(err.Error())
	}
	if path, ok := strings.CutPrefix(url, "sqlite:///"); ok {
		if err := new(filePath).UnmarshalText([]byte(path)); err != nil {
			return err
		}
	}
	*v = catalogURL(url)
	return nil
}

type userIDs []int64

// UnmarshalText returns an error if any entry of the list is wrong. If it ignored wrong entries, a
// typing error could lock somebody out, or make another person the administrator.
func (v *userIDs) UnmarshalText(b []byte) error {
	for part := range strings.SplitSeq(string(b), ",") {
		n, err := strconv.ParseInt(strings.TrimSpace(part), 10, 64)
		if err != nil || n <= 0 {
			return reason("has an entry that is not the id of a Telegram user: write numbers, separated by commas")
		}
		*v = append(*v, n)
	}
	return nil
}

type minutes struct {
	n         int
	shortened bool
}

func (v *minutes) UnmarshalText(b []byte) error {
	n, err := strconv.Atoi(string(b))
	return accept(v, minutes{min(n, 1440), n > 1440}, err == nil && n >= 1, "is not a number of minutes")
}

// Days is a number of whole days. If the operator sets 0 days, the variable has the value zeroDays,
// because the value 0 means that the setting is not set.
type Days time.Duration

const zeroDays = Days(1)

func (v *Days) UnmarshalText(b []byte) error {
	n, err := strconv.Atoi(string(b))
	days := max(zeroDays, Days(n)*Days(24*time.Hour))
	return accept(v, days, err == nil && n >= 0 && n <= 3650, "must be a number of days from 0 to 3650")
}

// lanes is the highest number of connections from one bot to one data centre of Telegram.
type lanes int

func (v *lanes) UnmarshalText(b []byte) error {
	n, err := strconv.Atoi(string(b))
	return accept(v, lanes(n), err == nil && n >= 1 && n <= 32, "must be a number of connections from 1 to 32")
}

type byteSize int64

func (v *byteSize) UnmarshalText(b []byte) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	return accept(v, byteSize(n), n >= 64<<20, "is below 64MiB: such a memory cache is too small for one viewer")
}

// segmentSize is the size of the segments of uploads.
type segmentSize int64

func (v *segmentSize) UnmarshalText(b []byte) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	return accept(v, segmentSize(n), n > 0 && n%teleplay.UploadPartSize == 0 && n <= teleplay.SegmentSize, "must be a multiple of 512KiB, and at most 512MiB")
}

// diskSize is the setting for the size of the disk cache. The zero value means that the setting is
// not set.
type diskSize struct {
	n   int64 // size limit of the disk cache in bytes
	off bool  // true if the setting is 0, so that there is no disk cache
}

func (v *diskSize) UnmarshalText(b []byte) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	return accept(v, diskSize{n, n == 0}, n == 0 || n >= 64<<20, "is below 64MiB, which is too small: 0 turns the disk cache off")
}

var sizeUnits = map[string]int64{"": 1, "B": 1, "KIB": 1 << 10, "MIB": 1 << 20, "GIB": 1 << 30}

// parseSize returns the number of bytes that a text like 512MiB means. The units are B, KiB, MiB
// and GiB; without a unit the number means bytes.
// RAMInBytes of docker/go-units would read "0.5" as 0, which clears the cache, and "8Mb" as 8 MiB.
func parseSize(s string) (int64, error) {
	s = strings.TrimSpace(s)
	digits := len(s) - len(strings.TrimLeft(s, "0123456789"))
	n, err := strconv.ParseInt(s[:digits], 10, 64)
	unit, ok := sizeUnits[strings.ToUpper(strings.TrimSpace(s[digits:]))]
	if err != nil || !ok || n > (1<<50)/unit {
		return 0, reason("is not a size like 512MiB or 2GiB")
	}
	return n * unit, nil
}

// legacyApps says which insecure features of older apps a node allows.
type legacyApps uint8

const (
	AllowBareCode legacyApps = 1 << iota // older apps may log in with only the six digits of a login code, while newer apps also need a secret
	AllowURLToken                        // apps may send an access token in the URL of a file
)

func (v *legacyApps) UnmarshalText(b []byte) error {
	*v = 0
	if string(b) == "off" {
		return nil
	}
	for word := range strings.SplitSeq(string(b), ",") {
		switch strings.TrimSpace(word) {
		case "code":
			*v |= AllowBareCode
		case "url-token":
			*v |= AllowURLToken
		default:
			return reason("must be off, or a list of the features code and url-token of older apps")
		}
	}
	return nil
}

// publicKeys are the RSA public keys of the server in TELEGRAM_DC_ADDR. The text of this setting is
// the path of a PEM file, or the content of this file if the leader has sent it.
type publicKeys []*rsa.PublicKey

func (v *publicKeys) UnmarshalText(b []byte) error {
	if !bytes.HasPrefix(b, []byte("-----BEGIN")) {
		var err error
		if b, err = os.ReadFile(string(b)); err != nil {
			return reason("names a file that cannot be read")
		}
	}
	for block, rest := pem.Decode(b); block != nil; block, rest = pem.Decode(rest) {
		k, err := x509.ParsePKCS1PublicKey(block.Bytes)
		if err != nil {
			other, _ := x509.ParsePKIXPublicKey(block.Bytes)
			k, _ = other.(*rsa.PublicKey)
		}
		if k == nil {
			return reason("names a file that contains something else than RSA public keys")
		}
		*v = append(*v, k)
	}
	if len(*v) == 0 {
		return reason("names a file that contains no public key in PEM")
	}
	return nil
}

type logLevel slog.Level

func (v *logLevel) UnmarshalText(b []byte) error {
	if (*slog.Level)(v).UnmarshalText(b) != nil {
		return reason("is not a log level: write debug, info, warn or error")
	}
	return nil
}

type logFormat string

func (v *logFormat) UnmarshalText(b []byte) error {
	f := logFormat(b)
	return accept(v, f, f == "text" || f == "json", "is not a log format: write text or json")
}

// NewSecret returns a random secret of 32 bytes, as 64 hexadecimal digits.
func NewSecret() string {
	var b [32]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}
