package texts

import (
	"math"
	"strconv"
	"strings"

	"golang.org/x/text/number"
)

// Number returns n with Latin digits, grouped as the language does. English is not grouped.
func (l *Language) Number(n int64) string {
	if l == nil {
		return strconv.FormatInt(n, 10)
	}
	return l.numbers.Sprint(number.Decimal(n))
}

func (l *Language) decimal(f float64) string {
	english := englishDecimal(f)
	if l == nil {
		return english
	}
	_, fraction, _ := strings.Cut(english, ".")
	return l.numbers.Sprint(number.Decimal(f, number.Scale(len(fraction)), number.NoSeparator()))
}

func englishDecimal(f float64) string {
	if f == math.Trunc(f) {
		return strconv.FormatFloat(f, 'f', 1, 64)
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}

// Size returns a number of bytes for people, such as "700 MB". Like Telegram's apps, it counts 1024 bytes as 1 KB.
func Size(bytes int64) Message {
	if bytes < 1<<10 {
		return Plural(bytes, "{count} byte", "{count} bytes")
	}
	size, unit := float64(bytes)/(1<<10), 0
	for unit < 3 && size >= 1023.5 {
		size, unit = size/(1<<10), unit+1
	}
	values := Values{"number": int64(math.RoundToEven(size))}
	if size < 9.95 {
		values["number"] = math.RoundToEven(size*10) / 10
	}
	switch unit {
	case 0:
		return New("{number} KB", values)
	case 1:
		return New("{number} MB", values)
	case 2:
		return New("{number} GB", values)
	}
	return New("{number} TB", values)
}
