package ass

import (
	"cmp"
	"fmt"
	"strings"
)

const (
	styleFormat = "Name,Fontname,Fontsize,PrimaryColour,SecondaryColour,OutlineColour,BackColour,Bold,Italic,Underline,StrikeOut," +
		"ScaleX,ScaleY,Spacing,Angle,BorderStyle,Outline,Shadow,Alignment,MarginL,MarginR,MarginV,Encoding"
	ssaStyleFormat = "Name,Fontname,Fontsize,PrimaryColour,SecondaryColour,TertiaryColour,BackColour,Bold,Italic," +
		"BorderStyle,Outline,Shadow,Alignment,MarginL,MarginR,MarginV,AlphaLevel,Encoding"

	white                     = 0xFFFFFF
	outlined, boxed, atBottom = 1, 3, 2
)

// styleLine returns a style with the fields of styleFormat.
func styleLine(f fields, isSSA bool) string {
	alignment, outline := int(f.number("alignment", atBottom)), f.colour("outlinecolour", 0)
	if isSSA { // it adds 4 for the top and 8 for the middle, while ASS counts like a numeric keypad
		alignment = alignment&3 + []int{0, 6, 3, 0}[alignment>>2&3]
		outline = f.colour("backcolour", 0)
	}
	if alignment < 1 || alignment > 9 {
		alignment = atBottom
	}
	border := outlined
	if f.number("borderstyle", outlined) == boxed {
		border = boxed
	}
	line := fmt.Sprintf("Style: %s,%s,%g,&H%08X,&H%08X,&H%08X,&H%08X", styleName(f["name"]), cmp.Or(f["fontname"], "Arial"), f.number("fontsize", 18),
		f.colour("primarycolour", white), f.colour("secondarycolour", white), outline, f.colour("backcolour", 0))
	numbers := func(usual float64, names ...string) {
		for _, name := range names {
			line += fmt.Sprintf(",%g", f.number(name, usual))
		}
	}
	numbers(0, "bold", "italic", "underline", "strikeout")
	numbers(100, "scalex", "scaley")
	numbers(0, "spacing", "angle")
	line += fmt.Sprintf(",%d,%g,%g,%d", border, f.number("outline", 1), f.number("shadow", 0), alignment)
	numbers(10, "marginl", "marginr", "marginv")
	return line + ",1\n"
}

// styleName returns a name without the stars that old programs put before it.
func styleName(name string) string {
	name = strings.TrimLeft(name, "* \t")
	if name == "" || strings.EqualFold(name, "default") {
		return "Default"
	}
	return name
}
