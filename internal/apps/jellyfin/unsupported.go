package jellyfin

import (
	"slices"
	"strings"
)

// neutralParameters neither filter nor sort a list, or do so only with another value.
var neutralParameters = strings.Fields(`api_key apikey userid deviceid format recursive groupitems
	fields enableimages enableimagetypes imagetypelimit enableuserdata enabletotalrecordcount
	collapseboxsetitems=false disablefirstepisode=false enableresumable=false enablerewatching=false excludeactivesessions=false`)

// maxLoggedAtOnce is so small that one request cannot use up the lines of the log.
const maxLoggedAtOnce = 10

// noteUnsupported is for a parameter or a word that a handler has read, but cannot apply.
func (p *parameters) noteUnsupported(parameter string) {
	p.unsupported = append(p.unsupported, parameter)
}

// logUnsupported logs what the handler of a list has not read or understood. The value of an unread parameter may be
// a secret, so only its name is logged.
func (q *request) logUnsupported(result any) {
	switch result.(type) {
	case page, []item:
	default:
		if !q.isList {
			return
		}
	}
	all := q.unsupported
	for name, values := range q.values {
		isNeutral := slices.Contains(neutralParameters, name) || slices.Contains(neutralParameters, name+"="+strings.ToLower(values[0]))
		if !isNeutral && !slices.Contains(q.read, name) {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	for _, parameter := range all[:min(len(all), maxLoggedAtOnce)] {
		q.LogUnsupported(parameter)
	}
}
