package title

import (
	"regexp"
	"strings"
)

// cameraWords stand before the number in the names that cameras and phones give.
var cameraWords = strings.Fields("img vid pxl mvimg mov mvi dsc dscf dscn gopr gh gx gl gp dji mah maq pict cimg rimg imgp m2u wp")

var (
	// "sam" and "win" are also words of titles, so they are not in cameraWords.
	ownRecording = regexp.MustCompile(`(?i)^((` + strings.Join(cameraWords, "|") + `)[ _-]?e?\d{4}` +
		`|(sam|win)_\d{4}|[cp]\d{4}|mov\d{3}|\d{8}_\d{6}|.*screencast` +
		`|(whatsapp[ _](video|image)|screen[ _-]?(record|shot)\w*|bildschirmaufnahme|rpreplay_final)[ _-]*\d)`)
	savedByApp = regexp.MustCompile(`(?i)^((sam|win|[cp]|clip|file|video|photo|snapchat|inshot|received|norm|lv_0)[ _-]?e?\d{4}|(untitled|output)$|video_\d+@` +
		`|(signal|record)[ _-]*\d|\d{4}[._-]?\d\d[._-]?\d\d[ _t-]+\d\d[._-]?\d\d|\d{5,}($|[_-]| ?\()|(trim\.)?[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-)`)
)

// IsCameraWord reports whether cameras or phones begin their names with this word, as with "IMG".
func IsCameraWord(word string) bool { return oneOf(word, cameraWords) }

// IsRecording reports whether a name without its extension shows that a person has recorded the file, as "IMG_1234" does.
func IsRecording(stem string) bool { return ownRecording.MatchString(stem) }

// IsAutomatic is like IsRecording, but also true for the names that apps give to any file, such as "video_2024-07-12".
func IsAutomatic(stem string) bool { return IsRecording(stem) || savedByApp.MatchString(stem) }
