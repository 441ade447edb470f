package errpolicy

import (
	"context"
	"errors"
	"fmt"
	"net"
	"syscall"
	"testing"

	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tgerr"
)

func TestPublicTextHasOnlyFixedWords(t *testing.T) {
	for want, err := range map[string]error{
		"420 FLOOD_WAIT|wait 25s":                  tgerr.New(420, "FLOOD_WAIT_25"),
		"303 FILE_MIGRATE|to data centre 4":        tgerr.New(303, "FILE_MIGRATE_4"),
		"400 USER_INVALID|":                        tgerr.New(400, "USER_777000001_INVALID"),
		"400 BAD_X|":                               tgerr.New(400, "BAD_ID777000001"),
		"400 MD5_CHECKSUM_INVALID|":                tgerr.New(400, "MD5_CHECKSUM_INVALID"),
		"-503 Timeout|":                            tgerr.New(-503, "Timeout"),
		"500 (a text that is left out)|":           tgerr.New(500, "no chat with Ada at 192.0.2.7"),
		"transport error -429|":                    &codec.ProtocolErr{Code: 429},
		"connection refused|":                      &net.OpError{Op: "dial", Addr: &net.TCPAddr{IP: net.IPv4(192, 0, 2, 7)}, Err: syscall.ECONNREFUSED},
		"the host name cannot be resolved|":        &net.DNSError{Name: "proxy.test"},
		"no response from Telegram in time|":       context.DeadlineExceeded,
		"auth keys cannot be written to the disk|": fmt.Errorf("%w: /home/ada", ErrStore),
		"the connection has failed or ended|":      errors.New("Ada"),
	} {
		if text, detail := PublicText(fmt.Errorf("bot 5000001: %w", err)); text+"|"+detail != want {
			t.Errorf("%v has the text %q and the detail %q, want %s", err, text, detail, want)
		}
	}
}
