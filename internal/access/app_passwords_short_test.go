package access_test

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/access"
)

func TestShortPasswordsAsPeopleTypeThem(t *testing.T) {
	random, seen := rand.NewChaCha8([32]byte{1}), map[rune]bool{}
	r := rand.New(random)
	for range 200 {
		password, err := access.NewShortPassword(random)
		if err != nil {
			t.Fatal(err)
		}
		want, typed := strings.ReplaceAll(password, "-", ""), ""
		for _, letter := range want {
			seen[letter] = true
			typed += string(letter-rune(r.IntN(2))*('a'-'A')) + []string{"", "", "-", " ", "\u2013"}[r.IntN(5)]
		}
		if got, ok := access.ParseShortPassword(typed); !ok || got != want {
			t.Fatalf("%q is read as %q (%v), want %q", typed, got, ok, want)
		}
		for _, wrong := range []string{want[1:], want + "a", want[1:] + "1", want[1:] + "é", want + "."} {
			if access.IsAppPassword(wrong) {
				t.Fatalf("%q counts as an app password", wrong)
			}
		}
	}
	if len(seen) != 26 {
		t.Errorf("the passwords have %d different letters, want 26", len(seen))
	}
}

func FuzzParseShortPassword(f *testing.F) {
	f.Add("Abcd-efgh ijklmnop")
	f.Add("@[`{\xff")
	form := regexp.MustCompile(`^[a-z]{16}$`)
	f.Fuzz(func(t *testing.T, typed string) {
		if letters, ok := access.ParseShortPassword(typed); ok && !form.MatchString(letters) {
			t.Errorf("%q is read as %q", typed, letters)
		}
	})
}
