package stremio

import (
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// mediaType is one of Stremio's types, with our catalog of it.
type mediaType struct {
	name, catalog string
	kind          teleplay.WorkKind
}

var mediaTypes = []mediaType{{"movie", "films", teleplay.WorkFilm}, {"series", "series", teleplay.WorkSeries}}

func parseType(name string) (mediaType, error) {
	for _, t := range mediaTypes {
		if t.name == name {
			return t, nil
		}
	}
	return mediaType{}, teleplay.Fail(teleplay.ErrNotFound, "", "The add-on has only the types movie and series.")
}

// itemID is the id of a film, a series or an episode, such as "tt123", "tp:7" or "tt123:2:5".
type itemID struct {
	imdb    string // "" = work names it
	work    int32
	episode *episodeRef
}

// idOf returns the id of a work in our catalogs. With an IMDb id, Stremio shows its own list of episodes instead of ours.
func idOf(w works.Outline) itemID {
	if w.IDs.IMDb != "" && hasUsualNumbers(w.Steps) {
		return itemID{imdb: w.IDs.IMDb}
	}
	return itemID{work: w.ID}
}

func (id itemID) String() string {
	text := id.imdb
	if text == "" {
		text = fmt.Sprint("tp:", id.work)
	}
	if e := id.episode; e != nil {
		text += fmt.Sprintf(":%d:%d", e.season, e.number)
		if e.file != 0 {
			text += fmt.Sprint(":", e.file)
		}
	}
	return text
}

var (
	idPattern = regexp.MustCompile(`^(?:(tt\d{1,10})|tp:(\d+))(?::(\d+):(\d+)(?::(\d+))?)?\.json$`)

	errBadID    = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The path must end with an id such as tt123, tt123:2:5 or tp:7, and with \".json\".")
	errBadExtra = teleplay.Fail(teleplay.ErrInvalid, "bad_request",
		"The path must end with \".json\". Before that, search and genre must be short texts with percent-encoding, and skip a whole number.")
)

// parseID reads the last element of a path, as the client has written it.
func parseID(element string) (id itemID, err error) {
	text, err := url.PathUnescape(element)
	match := idPattern.FindStringSubmatch(text)
	if err != nil || match == nil {
		return id, errBadID
	}
	var numbers [4]int64
	for i, digits := range match[2:] {
		if numbers[i], err = strconv.ParseInt("0"+digits, 10, 32); err != nil {
			return id, errBadID
		}
	}
	id = itemID{imdb: match[1], work: int32(numbers[0])}
	if match[3] != "" {
		id.episode = &episodeRef{season: int(numbers[1]), number: int(numbers[2]), file: int32(numbers[3])}
	}
	return id, nil
}

const maxExtraText = 500 // in bytes

// parseExtra reads the last element of a catalog's path, such as "genre=Drama&skip=100.json". It ignores unknown names.
func parseExtra(element string) (q works.Query, err error) {
	pairs, isJSON := strings.CutSuffix(element, ".json")
	if !isJSON {
		return q, errBadExtra
	}
	for pair := range strings.SplitSeq(pairs, "&") {
		name, escaped, _ := strings.Cut(pair, "=")
		value, err := url.QueryUnescape(escaped)
		if err != nil || len(value) > maxExtraText || !utf8.ValidString(value) || strings.Contains(value, "\x00") {
			return works.Query{}, errBadExtra
		}
		switch name {
		case "search":
			q.Search = strings.TrimSpace(value)
		case "genre":
			q.Genre = value
		case "skip":
			skip, err := strconv.ParseUint(value, 10, 31)
			if err != nil {
				return works.Query{}, errBadExtra
			}
			q.Offset = int(skip)
		}
	}
	return q, nil
}

// numberInPath returns the id of the file or the work that a path names.
func (q request) numberInPath() (int32, error) {
	id, err := strconv.ParseUint(q.Param("id"), 10, 31)
	if err != nil {
		return 0, teleplay.ErrNotFound
	}
	return int32(id), nil
}
