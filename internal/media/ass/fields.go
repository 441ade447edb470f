package ass

import (
	"math"
	"strconv"
	"strings"
)

// maxNumber is larger than any size, margin or layer.
const maxNumber = 100_000

// fields has the values of a line by their names in lower case.
type fields map[string]string

func namesOf(format string) []string {
	return strings.SplitN(strings.ToLower(strings.Join(strings.Fields(format), "")), ",", maxFields)
}

// fieldsOf splits a line. Only the text of a dialogue can have commas.
func fieldsOf(names []string, line string) fields {
	f := fields{}
	for i, value := range strings.SplitN(line, ",", len(names)) {
		if names[i] != "text" {
			value, _, _ = strings.Cut(value, ",")
		}
		f[names[i]] = strings.Trim(value, " \t")
	}
	return f
}

// number returns usual if the field is missing or damaged.
func (f fields) number(name string, usual float64) float64 {
	if n, err := strconv.ParseFloat(f[name], 64); err == nil && math.Abs(n) <= maxNumber {
		return n
	}
	return usual
}

// colour reads AABBGGRR, which ASS writes as a hexadecimal number and SSA as a decimal one.
func (f fields) colour(name string, usual uint32) uint32 {
	digits, isHex := strings.CutPrefix(strings.ToUpper(strings.Trim(f[name], "&")), "H")
	base := 10
	if isHex {
		base = 16
	}
	if n, err := strconv.ParseInt(digits, base, 64); err == nil {
		return uint32(n)
	}
	return usual
}
