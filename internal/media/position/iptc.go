package position

import (
	"bytes"
	"encoding/binary"

	"github.com/teleplay/teleplay/internal/media/container"
)

// cleanPhotoshop cleans a list of Photoshop's resources.
func cleanPhotoshop(b []byte) {
	const iptc, thumbnail, exif, moreEXIF, xmp = 0x404, 0x40c, 0x422, 0x423, 0x424
	for bytes.HasPrefix(b, []byte("8BIM")) {
		fields := container.Fields{Rest: b[4:]}
		id := fields.Number(2)
		fields.Bytes(fields.Number(1) | 1) // its name, which ends at an even offset
		content := fields.Bytes(fields.Number(4))
		if fields.Short {
			break
		}
		switch id {
		case iptc:
			cleanIPTC(content)
		case thumbnail:
			cleanThumbnail(content)
		case exif, moreEXIF:
			cleanEXIF(content)
		case xmp:
			cleanXMP(content)
		}
		b = fields.Rest[min(len(fields.Rest), len(content)%2):]
	}
	clear(b)
}

// cleanIPTC cleans a list of the fields that photographers fill in.
func cleanIPTC(b []byte) {
	const mark, header = 0x1c, 5
	const placeCode, placeName, city, street, state, countryCode, country = 26, 27, 90, 92, 95, 100, 101
	for len(b) >= header && b[0] == mark {
		end := header + int(binary.BigEndian.Uint16(b[3:]))
		if end > len(b) {
			break
		}
		switch b[2] {
		case placeCode, placeName, city, street, state, countryCode, country:
			if b[1] == 2 { // the record that describes the photo
				blank(b[header:end])
			}
		default:
			cleanText(b[header:end])
		}
		b = b[end:]
	}
	clear(b)
}
