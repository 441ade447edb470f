package admin

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

func TestParseChannel(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		bare := 1 + random.Int64N(999_999_999_999>>random.IntN(30))
		for _, form := range []string{
			"-1%012d", " −1%012d\n", "https://t.me/c/%d/57?single", "t.me/c/%d", "https://web.telegram.org/k/#-%d", "https://web.telegram.org/a/#-1%012d",
		} {
			typed := fmt.Sprintf(form, bare)
			if got, ok := parseChannel(typed); !ok || got != -1e12-bare {
				t.Fatalf("%q gives %d, %v", typed, got, ok)
			}
		}
	}
	for _, typed := range []string{"", "@films", "https://t.me/+abc", "t.me/c/0", "1001234567890", "-4123456789", "-10012345678901"} {
		if got, ok := parseChannel(typed); ok {
			t.Errorf("%q gives %d, want no channel", typed, got)
		}
	}
}

func FuzzParseChannel(f *testing.F) {
	f.Add("-1001234567890")
	f.Add("https://t.me/c/1234567890/5")
	f.Fuzz(func(t *testing.T, typed string) {
		if id, ok := parseChannel(typed); ok {
			if again, ok := parseChannel(fmt.Sprint(id)); !ok || again != id {
				t.Errorf("%q gives %d, which is not the id of a channel", typed, id)
			}
		}
	})
}
