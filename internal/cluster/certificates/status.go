package certificates

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net/netip"
	"time"

	"github.com/teleplay/teleplay/internal/settings/setting"
)

// state is how far each step is.
type state struct {
	address  netip.Addr // to which the name was last pointed
	pointed  time.Time  // when that was
	pointing attempt

	certificate *tls.Certificate // nil = there is none; it may have expired
	ordering    attempt
	busy        bool   // an order is under way
	unsaved     []byte // the file of the certificate, until it is on the disk
	saveError   error

	listening bool
	portError error
}

// attempt is the outcome of a step's last try.
type attempt struct {
	err     error
	pause   time.Duration // after a failure
	retryAt time.Time     // the step waits at least until then
}

func lifetime(c *tls.Certificate) time.Duration { return c.Leaf.NotAfter.Sub(c.Leaf.NotBefore) }

// nextOrder follows the advice of Let's Encrypt to renew when a third of the lifetime is left.
func (st state) nextOrder() time.Time {
	if c := st.certificate; c != nil {
		if due := c.Leaf.NotAfter.Add(-lifetime(c) / 3); due.After(st.ordering.retryAt) {
			return due
		}
	}
	return st.ordering.retryAt
}

func (st state) isValid() bool {
	return st.certificate != nil && time.Now().Before(st.certificate.Leaf.NotAfter)
}

func (st state) expiry() string { return st.certificate.Leaf.NotAfter.Local().Format("2 January 2006") }

// Origin returns where browsers open this node by HTTPS, or "" unless the node serves a valid certificate there.
func (s *Service) Origin() string {
	if st := s.current(); st.listening && st.isValid() {
		return s.o.Origin
	}
	return ""
}

// Problem says what an administrator must put right, or returns "". While the certificate has more than a quarter of its
// lifetime left, a service that cannot be reached is no problem.
func (s *Service) Problem() string {
	st := s.current()
	c, cause := st.certificate, cmp.Or(st.pointing.err, st.ordering.err)
	switch {
	case st.portError != nil:
		return "HTTPS does not work. " + st.portError.Error()
	case c != nil && !st.isValid() && cause != nil, st.hasWrongClock():
		return fmt.Sprintf("The HTTPS certificate expired on %s. Plain HTTP still works. %v", st.expiry(), cmp.Or[error](cause, errClock))
	case cause == nil && st.saveError != nil:
		return st.saveError.Error()
	case cause == nil:
		return ""
	case c == nil:
		return fmt.Sprintf("This node has no HTTPS certificate yet. %v", cause)
	case time.Until(c.Leaf.NotAfter) < lifetime(c)/4 || errors.Is(cause, ErrRefused):
		return fmt.Sprintf("The HTTPS certificate expires on %s, and cannot be renewed. %v", st.expiry(), cause)
	}
	return ""
}

var errClock = failure{"The certificate is new, so check this machine's clock.", nil}

// Steps describes the name, the certificate and the port for the Server page.
func (s *Service) Steps() []setting.Step {
	st := s.current()
	return []setting.Step{st.nameStep(s.o.DuckDNS.Name), st.certificateStep(), st.portStep()}
}

func (a attempt) step(before string) setting.Step {
	text := fmt.Sprintf("%s%v TelePlay tries again %s.", before, a.err, inAbout(time.Until(a.retryAt)))
	return setting.Step{State: setting.StepFailed, Text: text}
}

func inAbout(d time.Duration) string {
	switch {
	case d < 90*time.Second:
		return "in a moment"
	case d < 90*time.Minute:
		return fmt.Sprintf("in %.0f minutes", d.Minutes())
	}
	return fmt.Sprintf("in %.0f hours", d.Hours())
}

func (st state) nameStep(name string) setting.Step {
	switch {
	case st.pointing.err != nil:
		return st.pointing.step("")
	case !st.address.IsValid():
		return setting.Step{State: setting.StepRunning, Text: fmt.Sprintf("Pointing %s to this machine…", name)}
	}
	return setting.Step{State: setting.StepDone, Text: fmt.Sprintf("%s points to this machine, %v.", name, st.address)}
}

func (st state) certificateStep() setting.Step {
	var have string
	if st.isValid() {
		have = fmt.Sprintf("The certificate is valid until %s. ", st.expiry())
	} else if st.certificate != nil {
		have = fmt.Sprintf("The certificate expired on %s. ", st.expiry())
	}
	switch {
	case st.busy:
		return setting.Step{State: setting.StepRunning, Text: have + "TelePlay is ordering a new certificate from Let's Encrypt. That takes about two minutes…"}
	case st.ordering.err != nil:
		return st.ordering.step(have)
	case st.saveError != nil:
		return setting.Step{State: setting.StepFailed, Text: have + st.saveError.Error()}
	case st.isValid():
		return setting.Step{State: setting.StepDone, Text: have + "TelePlay renews it by itself."}
	case st.hasWrongClock():
		return setting.Step{State: setting.StepFailed, Text: have + errClock.text}
	}
	return setting.Step{State: setting.StepWaiting, Text: have + "TelePlay orders a certificate when the name points to this machine."}
}

// hasWrongClock reports whether a certificate that has just arrived seems to have expired.
func (st state) hasWrongClock() bool {
	return st.certificate != nil && !st.isValid() && st.ordering.err == nil && time.Now().Before(st.ordering.retryAt)
}

func (st state) portStep() setting.Step {
	switch {
	case st.portError != nil:
		return setting.Step{State: setting.StepFailed, Text: st.portError.Error()}
	case !st.listening:
		return setting.Step{State: setting.StepRunning, Text: "Opening the port for HTTPS…"}
	}
	return setting.Step{State: setting.StepDone, Text: "This machine listens on the port for HTTPS."}
}
