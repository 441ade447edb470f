package invitation

import (
	"math/rand/v2"
	"net/netip"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func randomLine(seed byte) (l Line) {
	random, address := rand.NewChaCha8([32]byte{seed}), make([]byte, 4+12*(seed%2))
	for _, b := range [][]byte{l.Key[:], l.Token[:], address} {
		random.Read(b)
	}
	at, _ := netip.AddrFromSlice(address)
	l.Leader = netip.AddrPortFrom(at, uint16(random.Uint64()))
	return l
}

func TestLineSurvivesMailAndChat(t *testing.T) {
	for seed := range byte(20) {
		want := randomLine(seed)
		text := want.String()
		if !regexp.MustCompile(`^[a-z0-9]+$`).MatchString(text) {
			t.Fatalf("%q is not one word", text)
		}
		for _, pasted := range []string{
			text, " “" + text + "”.\r\n", "teleplay cluster join " + text, strings.ToUpper(text),
			"> " + text[:72] + "\n> " + text[72:], "\ufeff" + text + "\u200b",
		} {
			if got, err := Parse(pasted); got != want {
				t.Errorf("%q gives %v, %v", pasted, got, err)
			}
		}
	}
}

func TestEachAlterationIsNoticed(t *testing.T) {
	for seed := range byte(4) {
		text := randomLine(seed).String()
		for i := len(prefix); i < len(text); i++ {
			for _, letter := range append(strings.Split("abcdefghijklmnopqrstuvwxyz0123456789", ""), "") {
				for _, altered := range []string{text[:i] + letter + text[i+1:], text[:i], text + letter} {
					if _, err := Parse(altered); altered != text && err != errAltered {
						t.Fatalf("%q in place of %q gives %v", altered, text, err)
					}
				}
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(randomLine(0).String())
	f.Add(randomLine(1).String())
	f.Fuzz(func(t *testing.T, text string) {
		if l, err := Parse(text); err == nil && check.Must(Parse(l.String()))(t) != l {
			t.Errorf("%q changes when it is written again", text)
		}
	})
}
