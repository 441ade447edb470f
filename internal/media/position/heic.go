package position

import "github.com/teleplay/teleplay/internal/media/container"

// cleanItems cleans a HEIC or AVIF photo, whose box meta has this content. Its pictures and its metadata are items:
// the box iinf says what each is, and iloc where its pieces are.
func (m *movie) cleanItems(meta span) {
	kinds := m.itemKinds(m.find(meta, "iinf"))
	inline := m.find(meta, "idat")
	fields := container.Fields{Rest: m.load(m.find(meta, "iloc").span)}
	version, sizes := fields.Number(4)>>24&0xff, fields.Number(2)
	offsetSize, lengthSize, baseSize, indexSize, idSize := sizes>>12, sizes>>8&15, sizes>>4&15, sizes&15, 2
	if version == 0 {
		indexSize = 0
	} else if version == 2 {
		idSize = 4
	}
	for count := fields.Number(idSize); count > 0 && !fields.Short && m.err == nil; count-- {
		const inFile, inMeta = 0, 1
		kind, place := kinds[fields.Number(idSize)], inFile
		if version > 0 {
			place = fields.Number(2) & 15
		}
		fields.Number(2) // of the file that has it
		base := int64(fields.Number(baseSize))
		if place == inMeta {
			base += inline.at - m.whole.at
		}
		var pieces []span
		for n := fields.Number(2); n > 0 && !m.spend(1); n-- {
			fields.Number(indexSize)
			pieces = append(pieces, m.inside(base+int64(fields.Number(offsetSize)), int64(fields.Number(lengthSize))))
		}
		if kind == "Exif" || kind == "mime" || kind == "jpeg" {
			if place > inMeta || lengthSize == 0 {
				m.fail(ErrDamaged)
			}
			m.cleanItem(kind, pieces)
		}
	}
	if fields.Short || len(kinds) == 0 {
		m.fail(ErrDamaged)
	}
}

func (m *movie) cleanItem(kind string, pieces []span) {
	switch kind {
	case "Exif":
		m.edit(func(b []byte) {
			fields := container.Fields{Rest: b}
			fields.Bytes(fields.Number(4)) // what comes before its header
			if fields.Short {
				clear(b)
			}
			cleanEXIF(fields.Rest)
		}, pieces...)
	case "mime":
		m.edit(cleanXMP, pieces...)
	default:
		for _, picture := range pieces {
			if !m.spend(picture.size()) {
				m.rest(picture)
			}
		}
	}
}

// itemKinds returns the kinds of the items by their ids.
func (m *movie) itemKinds(iinf box) map[int]string {
	kinds, header := map[int]string{}, int64(6)
	if m.peek(iinf.at, 1)[0] > 0 {
		header = 8
	}
	for infe := range m.boxes(iinf.after(header)) {
		fields := container.Fields{Rest: m.peek(infe.at, 14)}
		version, idSize := fields.Number(4)>>24&0xff, 2
		if version == 3 {
			idSize = 4
		}
		id := fields.Number(idSize)
		fields.Number(2) // its protection
		kinds[id] = string(fields.Bytes(4))
		if version < 2 {
			kinds[id] = "mime"
		}
	}
	return kinds
}
