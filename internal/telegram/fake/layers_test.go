package fake

import (
	"bytes"
	"encoding/hex"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestKeyboardOfLayer228(t *testing.T) {
	const want = "5402a348" + "15c4b51c01000000" + "838b6077" + "15c4b51c01000000" + "60c92be6" + "00000000" + "01610000" + "01780000"
	check.Equal(t, hex.EncodeToString(toLayer(228, encoded(tlButtons([][]button{{{Text: "a", Data: "x"}}})), 0)), want)
}

func TestKeyboardsSurviveBothTranslations(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		rows := make([][]button, r.IntN(4))
		for i := range rows {
			for range r.IntN(4) {
				value := strings.Repeat("v", 1+r.IntN(300))
				b := []button{{Data: value}, {URL: value}, {WebApp: value}}[r.IntN(3)]
				b.Text, b.Style = strings.Repeat("t", r.IntN(9)), []string{"", stylePrimary, styleDanger}[r.IntN(3)]
				rows[i] = append(rows[i], b)
			}
		}
		layer, message := 227+r.IntN(2), encoded(&tg.BoolTrue{}, tlButtons(rows), &tg.BoolFalse{})
		if got := fromLayer(layer, 0, toLayer(layer, bytes.Clone(message), 0)); !bytes.Equal(got, message) {
			t.Fatalf("in layer %d the keyboard %v has changed", layer, rows)
		}
	}
}

func FuzzFromLayer(f *testing.F) {
	f.Add(toLayer(228, encoded(tlButtons([][]button{{{Text: "a", Data: "x", Style: stylePrimary}, {Text: "b", URL: "c"}}})), 0))
	f.Fuzz(func(t *testing.T, body []byte) {
		if got := fromLayer(227, 0, body); len(got) > 2*len(body) {
			t.Errorf("%d bytes have become %d", len(body), len(got))
		}
	})
}
