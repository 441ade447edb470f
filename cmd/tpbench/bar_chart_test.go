package main

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestChartHasProportionalBarsAndValuesAsText(t *testing.T) {
	home := func(name, baseline string, l line, seconds ...float64) *lineHome {
		return &lineHome{lineCase: lineCase{name: name, baseline: baseline}, bottleneck: newBottleneck(0, l), figures: map[string]sample{toPicture: seconds}}
	}
	slow, fast := line{8, 250 * time.Millisecond}, line{20, 60 * time.Millisecond}
	chart := lineChart([]*lineHome{home("seek", "web", slow, 1, 3, 9), home("seek", "web", fast, 0.8), home("web", "", slow, 12), home("web", "", fast, 0.4)})
	chart.names = [2]string{"A & B", "<C>"}
	var svg struct {
		Title       string   `xml:"title"`
		Description string   `xml:"desc"`
		Texts       []string `xml:"text"`
		Rects       []struct {
			Width float64 `xml:"width,attr"`
		} `xml:"rect"`
	}
	if err := xml.Unmarshal([]byte(chart.svg()), &svg); err != nil {
		t.Fatal(err)
	}
	var widths []float64
	for _, rect := range svg.Rects[1:] { // the first is the background
		widths = append(widths, rect.Width/longestBar)
	}
	if want := []float64{0.25, 1, 1, 0.5}; !slices.Equal(widths, want) {
		t.Errorf("the bars have the lengths %v, want %v", widths, want)
	}
	for _, want := range []string{"A & B", "<C>", "3.0 s", "12 s", "0.8 s", "0.4 s", "A line of 8 Mbit/s", "60 ms round trip", chart.footer} {
		if !slices.Contains(svg.Texts, want) || !strings.Contains(svg.Description, want) {
			t.Errorf("%q is missing in the texts %q or in the description %q", want, svg.Texts, svg.Description)
		}
	}
	if svg.Title == "" {
		t.Error("the chart has no title")
	}
}
