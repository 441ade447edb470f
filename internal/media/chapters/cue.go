package chapters

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/media/charset"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// MaxSheetSize is the size of the largest cue sheet, in bytes.
const MaxSheetSize = 256 << 10

const framesPerSecond = 75 // on a CD

var (
	command = regexp.MustCompile(`^[\s\x{feff}]*(\w+)\s+(.*\S)`)
	// trackStart matches index 1 with its minutes, seconds and frames. Index 0 is the pause before a track.
	trackStart = regexp.MustCompile(`^0*1\s+(\d{1,5}):(\d\d?)(?:[:.](\d\d?))?`)
	fileType   = regexp.MustCompile(`\s+\w+$`)
)

// Sheet is a cue sheet.
type Sheet struct {
	name  string
	files []sheetFile
}

type sheetFile struct {
	name   string
	tracks []facts.Chapter
}

// ParseSheet reads the cue sheet with this file name, in any usual encoding. It ignores the lines that it does not understand.
// It fails with charset.ErrZeroBytes.
func ParseSheet(name string, data []byte) (Sheet, error) {
	text, err := charset.DecodeFile(data, charset.Hints{MaxBytes: 4 * MaxSheetSize})
	if err != nil {
		return Sheet{}, err
	}
	s := Sheet{name: name}
	var file sheetFile
	var track *facts.Chapter // nil = outside an audio track
	endTrack := func() {
		if track != nil && track.Start >= 0 {
			if len(file.tracks) < facts.MaxChapters {
				file.tracks = append(file.tracks, *track)
			}
			track = nil
		}
	}
	endFile := func() {
		endTrack()
		if len(file.tracks) > 0 { // a track of which only the pause has begun continues in the next file
			s.files = append(s.files, sheetFile{file.name, cleaned(file.tracks)})
		}
	}
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		m := command.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		word, value := strings.ToUpper(m[1]), m[2]
		switch {
		case word == "FILE":
			endFile()
			file = sheetFile{name: path.Base(strings.ReplaceAll(unquoted(fileType.ReplaceAllString(value, "")), `\`, "/"))}
		case word == "TRACK":
			endTrack()
			track = nil
			if !strings.Contains(strings.ToUpper(value), "MODE") { // such a track has data
				track = &facts.Chapter{Start: -1}
			}
		case word == "TITLE" && track != nil:
			track.Title = unquoted(value)
		case word == "INDEX" && track != nil:
			if at := trackStart.FindStringSubmatch(value); at != nil {
				track.Start = 60*number(at[1]) + number(at[2]) + number(at[3])/framesPerSecond
			}
		}
	}
	endFile()
	return s, nil
}

func number(digits string) float64 {
	n, _ := strconv.Atoi(digits)
	return float64(n)
}

func unquoted(value string) string {
	if inner, quoted := strings.CutPrefix(value, `"`); quoted {
		return strings.TrimSuffix(inner, `"`)
	}
	return value
}

// stem returns a file name without its extension, in the form in which names are compared.
func stem(name string) string {
	return strings.ToLower(norm.NFC.String(strings.TrimSuffix(name, path.Ext(name))))
}

// IsNamedAfter reports whether a sheet is called "Road.cue" or "Road.flac.cue", for the audio file "Road.flac".
func IsNamedAfter(sheet, audio string) bool {
	return stem(sheet) == stem(audio) || stem(sheet) == stem(audio+".cue")
}

// TracksOf returns the tracks of an audio file beside the sheet, if it has several. Its duration is in seconds; 0 = unknown.
// People convert and rename files without editing their sheets. So the extension in a sheet does not count, and neither does
// the name if the sheet is named after the file, or if the file is the only audio in its folder.
func (s Sheet) TracksOf(audio string, duration float64, isOnly bool) []facts.Chapter {
	i := slices.IndexFunc(s.files, func(f sheetFile) bool { return stem(f.name) == stem(audio) })
	if len(s.files) == 1 && (isOnly || IsNamedAfter(s.name, audio)) {
		i = 0
	}
	if i < 0 {
		return nil
	}
	all := s.files[i].tracks
	inside := slices.DeleteFunc(slices.Clone(all), func(c facts.Chapter) bool { return duration > 0 && c.Start >= duration })
	if len(inside) < 2 || 2*len(inside) < len(all) { // the album was split, and this is only one of its songs
		return nil
	}
	return inside
}
