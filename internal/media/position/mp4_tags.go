package position

import (
	"encoding/binary"
	"slices"
	"strings"
)

// plainTags are the boxes of a udta, beside those that begin with ©, that hold titles, chapters and hints for players.
var plainTags = strings.Fields("name titl auth dscp cprt perf gnre albm yrrc date chpl kind tagc tags hnti hinf WLOC Xtra")

func (m *movie) cleanUserData(udta box) {
	for b := range m.boxes(udta.span) {
		switch {
		case b.kind == "meta":
			m.cleanMeta(b)
		case b.kind == "XMP_":
			m.edit(cleanXMP, b.span)
		case slices.Contains(plainTags, b.kind), b.kind[0] == 0xa9 && !placeName.MatchString(":"+b.kind[1:]):
			m.edit(cleanText, b.span)
		default:
			m.free(b)
		}
	}
}

// cleanMeta cleans a box meta, and reports whether it describes the pictures of a HEIC file.
func (m *movie) cleanMeta(meta box) (pictures bool) {
	content := meta.span
	if string(m.peek(meta.at+4, 4)) != "hdlr" { // only QuickTime's has no version
		content = meta.after(4)
	}
	if m.find(content, "iloc").kind != "" {
		m.cleanItems(content)
		return true
	}
	var places []bool // by the number of a key
	keys := m.find(content, "keys").after(8)
	for key := m.box(keys); key.kind != ""; key = m.box(span{key.end, keys.end}) {
		places = append(places, placeName.Match(m.load(key.span)))
	}
	for b := range m.boxes(content) {
		switch b.kind {
		case "hdlr", "keys", "mhdr", "ctry", "lang", "ID32":
		case "ilst":
			m.cleanTags(b, places)
		default:
			m.free(b)
		}
	}
	return false
}

func (m *movie) cleanTags(ilst box, places []bool) {
	for b := range m.boxes(ilst.span) {
		place := b.kind == "loci" || placeName.MatchString(":"+b.kind[1:])
		if key := int64(binary.BigEndian.Uint32([]byte(b.kind))); key >= 1 && key <= int64(len(places)) {
			place = places[key-1]
		} else if b.kind == "----" {
			place = placeName.Match(m.load(m.find(b.span, "name").after(4)))
		}
		switch {
		case place, b.kind == "free":
			m.free(b)
		case b.kind == "covr":
			for picture := range m.boxes(b.span) {
				if content := picture.after(8); string(m.peek(content.at, 2)) != "BM" {
					m.rest(content)
				}
			}
		default:
			m.edit(cleanText, b.span)
		}
	}
}
