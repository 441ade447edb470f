package main

import (
	"fmt"
	"html"
	"strings"
)

// barChart compares two things in several groups of two horizontal bars.
type barChart struct {
	title, footer string
	names         [2]string
	groups        []barGroup
}

// barGroup has one value for each of a chart's names. Each group has its own scale, which begins at 0.
type barGroup struct {
	title, detail, unit string
	values              [2]float64
}

// These are a chart's measures, in pixels.
const (
	chartWidth, chartMargin = 640, 16
	chartTop, groupHeight   = 44, 53
	barLeft, longestBar     = 276, 240
	barHeight, barDistance  = 16, 20
)

// label returns a value with its unit. Only values below 10 have a decimal.
func (g barGroup) label(i int) string {
	if g.values[i] < 10 {
		return fmt.Sprintf("%.1f %s", g.values[i], g.unit)
	}
	return fmt.Sprintf("%.0f %s", g.values[i], g.unit)
}

// description returns the whole chart as text, for screen readers.
func (c barChart) description() string {
	var b strings.Builder
	for _, g := range c.groups {
		fmt.Fprintf(&b, "%s, %s: %s %s, %s %s. ", g.title, g.detail, c.names[0], g.label(0), c.names[1], g.label(1))
	}
	return b.String() + c.footer + "."
}

// svg draws the chart on its own background, so that it is readable on light and dark pages.
func (c barChart) svg() string {
	const bold, grey = ` font-weight="600"`, ` fill="#59636e"`
	var b strings.Builder
	text := func(x, y int, attributes, s string) {
		fmt.Fprintf(&b, `<text x="%d" y="%d"%s>%s</text>`+"\n", x, y, attributes, html.EscapeString(s))
	}
	height := chartTop + len(c.groups)*groupHeight + 27
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d"`, chartWidth, height)
	b.WriteString(` role="img" aria-labelledby="title desc" font-family="Helvetica, Arial, sans-serif" font-size="13" fill="#1f2328">` + "\n")
	fmt.Fprintf(&b, "<title id=\"title\">%s</title>\n<desc id=\"desc\">%s</desc>\n", html.EscapeString(c.title), html.EscapeString(c.description()))
	fmt.Fprintf(&b, `<rect x="0.5" y="0.5" width="%d" height="%d" rx="8" fill="#ffffff" stroke="#d1d9e0"/>`+"\n", chartWidth-1, height-1)
	text(chartMargin, 27, bold+` font-size="15"`, c.title)
	for n, g := range c.groups {
		top := chartTop + n*groupHeight
		text(chartMargin, top+13, bold, g.title)
		text(chartMargin, top+barDistance+13, grey, g.detail)
		for i, colour := range []string{"#0969da", "#8c959f"} {
			y, width := top+i*barDistance, longestBar*g.values[i]/max(g.values[0], g.values[1])
			text(barLeft-8, y+13, ` text-anchor="end"`, c.names[i])
			fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%.1f" height="%d" fill="%s"/>`+"\n", barLeft, y, width, barHeight, colour)
			text(barLeft+int(width)+7, y+13, bold, g.label(i))
		}
	}
	text(chartMargin, height-14, grey, c.footer)
	return b.String() + "</svg>\n"
}
