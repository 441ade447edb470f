package errpolicy

import (
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"strings"
	"syscall"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tgerr"
)

// People publish the texts of this file. They never contain the text of an error, which may have ids, paths and addresses.

var (
	// errorName matches Telegram's names of errors, and the few sentences that its servers send instead.
	errorName = regexp.MustCompile(`^([A-Z0-9_]{1,64}|Timeout|Timedout|No workers running)$`)
	// numberInName matches a word of such a name that may be an id. MD5 and 2FA are none.
	numberInName = regexp.MustCompile(`[A-Z]*[0-9][A-Z]*[0-9][A-Z0-9]*`)
)

// PublicName returns the name of an error that Telegram has sent, without its numbers; "" = it is another error.
func PublicName(err error) string {
	switch e, said := tgerr.As(err); {
	case !said:
		return ""
	case !errorName.MatchString(e.Type):
		return "(a text that is left out)"
	default:
		return numberInName.ReplaceAllString(e.Type, "X")
	}
}

// PublicText describes an error with fixed words. detail has the wait or the data centre that Telegram names.
func PublicText(err error) (text, detail string) {
	do := Decide(err)
	if e, said := tgerr.As(err); said && !errors.Is(err, ErrKeyUnknown) {
		switch do.Kind {
		case KindFlood:
			detail = fmt.Sprint("wait ", do.Wait)
		case KindMigrate:
			detail = fmt.Sprint("to data centre ", do.DC)
		}
		return fmt.Sprint(e.Code, " ", PublicName(err)), detail
	}
	for _, known := range []error{ErrKeyUnknown, ErrStore, ErrLength, ErrCDN, ErrMalformed, ErrTimeout} {
		if errors.Is(err, known) {
			return known.Error(), ""
		}
	}
	if e, ok := errors.AsType[*codec.ProtocolErr](err); ok {
		return fmt.Sprint("transport error -", e.Code), ""
	}
	if number, ok := errors.AsType[syscall.Errno](err); ok {
		return number.Error(), ""
	}
	return connectionText(err, do.Kind), ""
}

func connectionText(err error, kind Kind) string {
	network, _ := errors.AsType[net.Error](err)
	operation, _ := errors.AsType[*net.OpError](err)
	switch {
	case kind == KindWrongServer:
		return "the server has an unexpected public key"
	case errors.As(err, new(*bin.UnexpectedIDErr)), errors.As(err, new(*bin.InvalidLengthError)):
		return "the response cannot be decoded"
	case errors.As(err, new(*net.DNSError)):
		return "the host name cannot be resolved"
	case network != nil && network.Timeout():
		return ErrTimeout.Error()
	case operation != nil && strings.HasPrefix(operation.Op, "socks"):
		return "the proxy refuses the connection"
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return "the other side has closed the connection"
	}
	return "the connection has failed or ended"
}
