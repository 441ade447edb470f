package main

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
)

func TestChartHasProportionalBarsAndValuesAsText(t *testing.T) {
	r := proxyRun{
		node:  &comparedServer{name: "A & B", firstSeeks: sample{50, 100, 900}, repeatedSeeks: sample{4}, fetched: 3},
		proxy: &comparedServer{name: "<C>", firstSeeks: sample{400}, repeatedSeeks: sample{320}, fetched: 1.5},
	}
	var svg struct {
		Title       string   `xml:"title"`
		Description string   `xml:"desc"`
		Texts       []string `xml:"text"`
		Rects       []struct {
			Width float64 `xml:"width,attr"`
		} `xml:"rect"`
	}
	if err := xml.Unmarshal([]byte(r.chart().svg()), &svg); err != nil {
		t.Fatal(err)
	}
	var widths []float64
	for _, rect := range svg.Rects[1:] { // the first is the background
		widths = append(widths, rect.Width/longestBar)
	}
	if want := []float64{0.25, 1, 4.0 / 320, 1, 1, 0.5}; !slices.Equal(widths, want) {
		t.Errorf("the bars have the lengths %v, want %v", widths, want)
	}
	const footer = "Telegram was simulated: 50 ms round trip, 5 MB/s for each connection"
	for _, want := range []string{"A & B", "<C>", "100 ms", "400 ms", "4.0 ms", "320 ms", "3.0 × the film", "1.5 × the film", footer} {
		if !slices.Contains(svg.Texts, want) || !strings.Contains(svg.Description, want) {
			t.Errorf("%q is missing in the texts %q or in the description %q", want, svg.Texts, svg.Description)
		}
	}
	if svg.Title == "" {
		t.Error("the chart has no title")
	}
}
