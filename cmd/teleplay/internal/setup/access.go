package setup

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"math/big"
	"strings"
	"sync"
	"unicode"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// codeTries is how many wrong codes end the code. The key cannot be guessed, so it stays valid: a
// stranger cannot lock the operator out.
const codeTries = 5

// Access decides which browser may use the page: the first one that knows the key or the code.
type Access struct {
	Key  string // 128 random bits, for the fragment of a link
	Code string // six digits to type

	// Stopped tells each visitor why a machine that was in use has only this page; "" = it is not set up yet.
	Stopped string
	// IsRecoveryKey is set on a former leader, whose operator may be unable to read its log. The key then counts as the code,
	// also in a further browser, which replaces the first.
	IsRecoveryKey func(text string) bool

	mu         sync.Mutex
	wrongCodes int
	session    string // the secret in the cookie of the first browser; "" = no browser has opened the page yet
	origin     string // the origin of the page in that browser
}

// NewAccess returns an Access with a random key and code.
func NewAccess() *Access {
	key := make([]byte, 16)
	rand.Read(key)
	code, _ := rand.Int(rand.Reader, big.NewInt(1_000_000)) // rand.Reader never fails
	return &Access{Key: hex.EncodeToString(key), Code: fmt.Sprintf("%06d", code)}
}

var (
	errTaken = teleplay.Fail(teleplay.ErrDenied, "setup_taken",
		"Another browser has opened the set-up. Continue there, or restart TelePlay to get a new link and code.")
	errKey = teleplay.Fail(teleplay.ErrDenied, "wrong_key",
		"This link is incomplete, or from an earlier start of TelePlay. Use the newest link or code in its log.")
	errRecoveryKey = teleplay.Fail(teleplay.ErrDenied, "wrong_code",
		"This is not the recovery key that this machine knows. If the key was changed after the restore, type the earlier one.")
	errTries = teleplay.Fail(teleplay.ErrDenied, "no_more_tries",
		"Too many wrong codes were typed. Copy the whole link from the log of TelePlay and paste it here, or restart TelePlay to get a new code.")
)

// open returns the secret for the cookie of a browser that sends the key or, without a key, the code.
func (a *Access) open(key, code, origin string) (session string, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case a.IsRecoveryKey != nil && a.IsRecoveryKey(code):
	case a.session != "":
		return "", errTaken
	case key != "" && !equal(key, a.Key):
		return "", errKey
	case key != "", len(code) >= len(a.Key) && equal(code[len(code)-len(a.Key):], a.Key): // the link may have an address that works only inside a container
	case a.wrongCodes == codeTries:
		return "", errTries
	case a.IsRecoveryKey != nil && len(strings.TrimSpace(code)) > 2*len(a.Code):
		return "", errRecoveryKey
	case !equal(digits(code), a.Code):
		if a.wrongCodes++; a.wrongCodes == codeTries {
			return "", errTries
		}
		return "", teleplay.Fail(teleplay.ErrDenied, "wrong_code",
			fmt.Sprintf("This is not the code in the log of TelePlay. Tries left: %d.", codeTries-a.wrongCodes))
	}
	a.session, a.origin = rand.Text(), origin
	return a.session, nil
}

// check returns the origin of the page if session is the secret of the first browser.
func (a *Access) check(session string) (origin string, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case a.IsRecoveryKey != nil && (a.session == "" || !equal(session, a.session)):
		return "", teleplay.Fail(teleplay.ErrDenied, "code_needed",
			a.Stopped+" To continue, type the recovery key, or the code from the log of TelePlay.")
	case a.session == "" && a.Stopped != "":
		return "", teleplay.Fail(teleplay.ErrDenied, "code_needed", a.Stopped+" To continue, type the code from the log of TelePlay.")
	case a.session == "":
		return "", teleplay.Fail(teleplay.ErrDenied, "code_needed", "Type the code from the log of TelePlay.")
	case !equal(session, a.session):
		return "", errTaken
	}
	return a.origin, nil
}

func equal(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// digits returns only the digits of a text, as 0 to 9.
func digits(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsDigit(r) {
			return -1
		}
		return teleplay.PlainDigit(r)
	}, text)
}
