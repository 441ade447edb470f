package telegram

import (
	"fmt"
	"log/slog"
	"strconv"
	"strings"
)

// hidden is printed and logged in place of secrets.
const hidden = "***"

// token is the secret token of a bot, for example "7000001:abc…". When a token is printed or
// logged, *** appears in its place.
type token string

func (token) String() string       { return hidden }
func (token) GoString() string     { return hidden }
func (token) LogValue() slog.Value { return slog.StringValue(hidden) }

// bot returns the id of the bot's account, which is the part of the token before the colon.
func (t token) bot() (int64, error) {
	id, _, ok := strings.Cut(string(t), ":")
	n, err := strconv.ParseInt(id, 10, 64)
	if !ok || err != nil || n <= 0 {
		return 0, fmt.Errorf("invalid bot token: it must look like 123456:ABC-DEF")
	}
	return n, nil
}
