package details

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// MaxAge is the highest minimum age of a work.
const MaxAge = 21

// ratingAges has the ratings that do not name their age, or mean another one. A rating that only advises parents
// gets the age from which its board recommends the work. The key "" has those that need no country.
var ratingAges = map[string]map[string]int{
	"": {
		"G": 0, "PG": 8, "GP": 8, "R": 17, "R+": 17, "NC-17": 18, "NC17": 18, "NC 17": 18, "X": 18, "RX": 18, "XXX": 18,
		"TV-Y": 0, "TV-G": 0, "TV-Y7": 7, "TV-PG": 8, "TV-14": 14, "TV-M": 17, "TV-MA": 17, "TVY": 0, "TVG": 0, "TVPG": 8, "TVMA": 17,
		"M": 15, "MA": 15, "UA": 12, "RC": 18, "AO": 18, "MATURE": 17, "RESTRICTED": 17, "ADULT": 18, "ADULTS": 18, "BANNED": 18, "REFUSED": 18,
		"U": 0, "UC": 0, "AL": 0, "ALL": 0, "TP": 0, "TOUS PUBLICS": 0, "APTA": 0, "BTL": 0, "LIVRE": 0,
		"TOUS PUBLIC": 0, "TODOS LOS PÚBLICOS": 0, "ALLE LEEFTIJDEN": 0, "PER TUTTI": 0, "UNIVERSAL": 0, "GENERAL AUDIENCES": 0,
		"KEINE JUGENDFREIGABE": 18, "SPIO": 18, "INDIZIERT": 18,
	},
	"AR": {"ATP": 0, "C": 18},
	"AU": {"P": 0, "C": 0, "AV": 15, "R": 18},
	"BE": {"KT": 0, "EA": 0, "KNT": 16, "ENA": 16},
	"BR": {"L": 0},
	"CA": {"C": 0, "R": 18, "A": 18},
	"CL": {"TE": 0},
	"DK": {"A": 0},
	"ES": {"A": 0, "AI": 0},
	"FI": {"S": 0},
	"GR": {"K": 0},
	"HK": {"I": 0, "II": 12, "IIA": 12, "IIB": 16, "III": 18},
	"HU": {"KN": 0},
	"ID": {"SU": 0, "D": 17},
	"IE": {"MA": 18},
	"IN": {"A": 18, "S": 18},
	"IS": {"L": 0},
	"IT": {"T": 0},
	"MX": {"AA": 0, "A": 0, "B": 12, "C": 18, "D": 18},
	"NO": {"A": 0},
	"NZ": {"M": 16, "R": 18},
	"PT": {"T": 0, "PÚBLICOS": 0},
	"RO": {"AG": 0},
}

// countryCodes has the names that Kodi and tinyMediaManager write before a rating.
var countryCodes = map[string]string{
	"AUSTRALIA": "AU", "BRAZIL": "BR", "CANADA": "CA", "DENMARK": "DK", "SPAIN": "ES", "FINLAND": "FI", "HUNGARY": "HU",
	"INDIA": "IN", "ITALY": "IT", "MEXICO": "MX", "NORWAY": "NO", "NEW ZEALAND": "NZ", "PORTUGAL": "PT", "GERMANY": "DE",
	"UK": "GB", "UNITED KINGDOM": "GB", "USA": "US", "UNITED STATES": "US", "FRANCE": "FR", "NETHERLANDS": "NL",
	"AUSTRIA": "AT", "BELGIUM": "BE", "DEUTSCHLAND": "DE", "GREAT BRITAIN": "GB", "HONG KONG": "HK", "IRELAND": "IE", "JAPAN": "JP",
	"POLAND": "PL", "RUSSIA": "RU", "SOUTH KOREA": "KR", "SWEDEN": "SE", "SWITZERLAND": "CH",
	"ARGENTINA": "AR", "CHILE": "CL", "GREECE": "GR", "ICELAND": "IS", "INDONESIA": "ID", "ROMANIA": "RO",
	"US": "US", "GB": "GB", "MPAA": "US", "BBFC": "GB",
}

// noRatings say that a work has no rating.
var noRatings = []string{
	"", "NR", "UR", "NA", "NOT RATED", "NOTRATED", "NOT-RATED", "UNRATED", "NOT YET RATED", "NO RATING", "NONE", "NULL",
	"UNKNOWN", "TBD", "TBC", "CTC", "RATED", "-", "NOT AVAILABLE", "E", "EXEMPT", "APPROVED", "PASSED", "UNGEPRÜFT",
}

var (
	// spellings removes the slashes that separate no ratings, and writes each hyphen in the same way.
	spellings = strings.NewReplacer(
		"U/A", "UA", "N/A", "NA", "M/1", "M1", "M/3", "M3", "M/4", "M4", "M/6", "M6",
		"_", "-", "‐", "-", "–", "-", "TV ", "TV-")
	forAllInGerman  = regexp.MustCompile(`OHNE ALTERSBESCHRÄNKUNG|\bO\. ?AL?\b\.?`)
	contentWarnings = regexp.MustCompile(`(TV-(?:Y7|PG|14|MA))(?:[ ,-]+(?:FV|[DLSV])\b)+`) // "TV-PG D,L,V"
	jellyfinCountry = regexp.MustCompile(`^[A-Z]{2}-\pL`)                                  // "FR-U", but not "NC-17"
	ratingReason    = regexp.MustCompile(`\sFOR\s.*`)                                      // "R for violence"
	ratingSeparator = regexp.MustCompile(`[/,;|]|\.\s`)
	ratingWithAge   = regexp.MustCompile(`^\pL{0,5}[ -]?(\d\d?)[A+]?$`) // "R13" is milder than "R"
	ratingWord      = regexp.MustCompile(`TV-(?:MA|PG|[YGM])|\pL+|\d+`)
	ratingCode      = regexp.MustCompile(`^\pL{1,3}$`)
)

// MinAge returns the age from which a rating such as "PG-13", "Rated R", "DE:FSK 12" or "16+" allows a work, or nil
// if the rating is unknown. Of several ratings, the strictest counts. country is the ISO code for a rating that names none, or "".
func MinAge(rating, country string) *int {
	age, _ := readRating(rating, country)
	return age
}

// readRating is MinAge, and also reports whether the text may have a stricter rating that is unknown.
func readRating(text, country string) (age *int, doubtful bool) {
	text = spellings.Replace(strings.ToUpper(norm.NFKC.String(text)))
	text = contentWarnings.ReplaceAllString(forAllInGerman.ReplaceAllString(text, "0"), "$1")
	usual, unknown := strings.ToUpper(country), false
	for _, part := range ratingSeparator.Split(text, -1) {
		named, rating := cutCountry(strings.TrimSpace(part))
		rating = strings.TrimPrefix(ratingReason.ReplaceAllString(rating, ""), "RATED ")
		beforeRemark, _, _ := strings.Cut(rating, " (") // "Unrated (extended)"
		if found, ok := ageOf(rating, cmp.Or(named, usual)); ok {
			age = stricter(age, &found)
		} else if !slices.Contains(noRatings, beforeRemark) {
			// A list of all countries has some that no table knows, and a sentence has commas.
			unknown, doubtful = true, doubtful || (named == "" && ratingCode.MatchString(rating))
		}
	}
	return age, doubtful || (unknown && age == nil)
}

// stricter returns the higher age. nil = unknown.
func stricter(a, b *int) *int {
	if a == nil || (b != nil && *b > *a) {
		return b
	}
	return a
}

// cutCountry splits "GB:15", "Germany:12", "IT-T" and "UK U" into the country and the rating. The country is "" if none is named.
func cutCountry(rating string) (country, rest string) {
	country, rest, ok := strings.Cut(rating, ":")
	if !ok {
		country, rest, ok = strings.Cut(rating, "-")
		ok = ok && (ratingAges[country] != nil || countryCodes[country] != "" || (country != "TV" && jellyfinCountry.MatchString(rating)))
	}
	if i := strings.LastIndexByte(rating, ' '); !ok && i > 0 && countryCodes[rating[:i]] != "" {
		country, rest, ok = rating[:i], rating[i:], true
	}
	country = strings.TrimSpace(country)
	if _, isRating := ageOf(country, ""); !ok || country == "" || (isRating && country != "AL") { // as in "R: violence"; AL is also Albania
		return "", rating
	}
	return cmp.Or(countryCodes[country], country), strings.TrimSpace(rest)
}

// ageOf returns the age of one rating. In a longer text, the strictest word or number counts.
func ageOf(rating, country string) (age int, ok bool) {
	if age, ok = ageOfCode(rating, country); ok {
		return age, true
	}
	for i, word := range ratingWord.FindAllString(rating, -1) {
		if found, known := ageOfCode(word, country); known {
			// A mild word may be no rating, as in "not for all".
			age, ok = max(age, found), ok || i == 0 || found >= 12 || ratingWithAge.MatchString(word)
		}
	}
	return min(age, MaxAge), ok // "R 99" names a higher age
}

func ageOfCode(code, country string) (age int, ok bool) {
	for _, table := range []string{country, ""} {
		if age, ok = ratingAges[table][code]; ok {
			return age, true
		}
	}
	if m := ratingWithAge.FindStringSubmatch(code); m != nil {
		age, _ = strconv.Atoi(m[1])
		return age, age <= MaxAge
	}
	return 0, false
}
