package uploader

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

func TestParseRate(t *testing.T) {
	const wrong = -1
	for typed, want := range map[string]int64{
		"": 0, "0": 0, "2MB/s": 2 << 20, "2mb/s": 2 << 20, "2M": 2 << 20, " 2 MiB ": 2 << 20, "2MBps": 2 << 20, "500k": 500 << 10, "1,5 MB": 3 << 19,
		"0.5 MByte/sec": 1 << 19, "20 Mbit": 2_500_000, "20mbit/s": 2_500_000, "20Mbps": 2_500_000, "20 mbps": 2_500_000, "20Mb/s": 2_500_000,
		"1Gbit": 125_000_000, "8 Mibit": 1 << 20,
		"20": wrong, "-2M": wrong, "1,000k": wrong, "2 MB/h": wrong, "9k": wrong, "0M": wrong, "1e3M": wrong, "99999999999G": wrong, "20\u212a": wrong,
	} {
		if got, err := parseRate(typed); (err != nil) != (want == wrong) || (err == nil && got != want) {
			t.Errorf("%q gives %d and %v, want %d", typed, got, err, want)
		}
	}
}

func TestEightBitsAreAByte(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 1000 {
		n, prefix := 10+random.IntN(1e6), "KMG"[random.IntN(3)]
		bytes, err1 := parseRate(fmt.Sprintf("%d %ciB/s", n, prefix))
		bits, err2 := parseRate(fmt.Sprintf("%d%cibit", 8*n, prefix))
		if err1 != nil || err2 != nil || bytes != bits {
			t.Fatalf("%d %ciB/s is %d (%v), but in bits %d (%v)", n, prefix, bytes, err1, bits, err2)
		}
	}
}

func FuzzParseRate(f *testing.F) {
	f.Add("1,5 MB/s")
	f.Add("999999999.9 Gbit")
	f.Fuzz(func(t *testing.T, typed string) {
		if rate, err := parseRate(typed); err == nil && rate != 0 && rate < minRate {
			t.Errorf("%q gives the rate %d", typed, rate)
		}
	})
}
