package tags

import (
	"io"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

const (
	idTags, idTargets, idTargetLevel, idTargetChapter, idSimpleTag, idTagName, idTagString = 0x1254C367, 0x63C0, 0x68CA, 0x63C4, 0x67C8, 0x45A3, 0x4487
	idTitle, idAttachments, idFileName, idFileType, idFileData                             = 0x7BA9, 0x1941A469, 0x466E, 0x4660, 0x465C
	// albumLevel is the level of a tag that is about the whole album.
	albumLevel = 50
)

// namesOfAlbum has the meanings that names have at albumLevel.
var namesOfAlbum = map[string]string{"TITLE": "album", "ARTIST": "album_artist", "PART_NUMBER": "disc"}

// readMatroska reads the tags and the attached cover of an MKA file.
func readMatroska(r *io.SectionReader) (s song) {
	scanner := container.NewScanner(r, r.Size(), maxScannerReads)
	body := scanner.Body()
	text := func(in container.Element, id uint64) string {
		e := scanner.Child(in, id)
		return scanner.Text(e.Data, e.End)
	}
	for tag := range scanner.Children(body.Find(idTags)) {
		targets := scanner.Child(tag, idTargets)
		if scanner.Uint(scanner.Child(targets, idTargetChapter)) != 0 {
			continue
		}
		ofAlbum := scanner.Uint(scanner.Child(targets, idTargetLevel)) == albumLevel // ffmpeg states no level, and means the song
		for e := range scanner.Children(tag) {
			if e.ID != idSimpleTag {
				continue
			}
			name := text(e, idTagName)
			if ofAlbum && namesOfAlbum[name] != "" {
				name = namesOfAlbum[name]
			}
			s.add(name, text(e, idTagString))
		}
	}
	s.add("title", text(body.Find(container.IDInfo), idTitle))
	if s.values[artist] == nil && s.values[albumArtist] != nil {
		s.values[artist] = s.values[albumArtist]
	}
	for file := range scanner.Children(body.Find(idAttachments)) {
		if strings.HasPrefix(text(file, idFileType), "image/") {
			name, data := strings.ToLower(text(file, idFileName)), scanner.Child(file, idFileData)
			s.addPicture(pictureKind(strings.HasPrefix(name, "cover.") || strings.HasPrefix(name, "front.")), scanner.Bytes(data.Data, data.End))
		}
	}
	return s
}
