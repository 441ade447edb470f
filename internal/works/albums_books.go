package works

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/slicesx"
)

// LabelBook is the Label of each song of an album that is an audiobook.
const LabelBook = "book"

// These lengths in seconds make a book of an album without another sign. Few pieces of music are as long as
// longChapter, and an album in one file is shorter than longBook.
const longChapter, longBook = 15 * 60, 90 * 60

var (
	// audiobookStems are parts of the words for audiobooks and radio plays.
	audiobookStems = keysOf(`audiobook audiodrama audiotheat radioplay radiodrama spokenword hörbuch hoerbuch hoerbuech hörspiel hoerspiel
		livreaudio livresaudio audiolivr audiolibr audiollibre luisterboek audioboek hoorspel ljudbok ljudböcker lydbok lydbøker lydbog
		hljóðbók hljóðbækur äänikirj audioraamat audiogrāmat audioknyg audioknih audioknjig zvočnaknjig mluvenéslovo audioksiążk słuchowisk
		hangoskönyv carteaudio cărțiaudio seslikitap ηχητικόβιβλίο ηχητικάβιβλία аудиокниг аудіокниг аўдыякніг аудиокњиг аудиоспектакл радиоспектакл
		аудиосказк bukuaudio sáchnói 有声书 有聲書 有声读物 有声小说 オーディオブック 오디오북 หนังสือเสียง ऑडियोबुक অডিওবুক كتابصوتي كتبصوتية کتابصوتی ספרקולי ספרישמע`)
	// bookWords name a genre or a folder of books, but also a band or an album.
	bookWords = keysOf(`book books abooks audible spoken speech fiction nonfiction novel podcast podcasts buch bücher sprache lesung livres
		libros libri livros boeken böcker bøger kirjat knihy książki könyvek kitaplar книга книги речь 朗読 评书`)
	// chapterWords come before the number in the name of a chapter.
	chapterWords = keysOf(`chapter kapitel kapittel chapitre capítulo capitolo capitolul hoofdstuk luku rozdział kapitola poglavlje fejezet
		κεφάλαιο глава розділ chương`)
	// literaryWords are in the genres of books, and in those that say nothing. Every other genre counts as music.
	literaryWords = keysOf(`other unknown misc genre none vocal fantasy sci scifi science thriller mystery crime horror romance history historical
		biography biographies memoir literature classics adventure drama comedy humor humour poetry story stories children kids adult business self
		philosophy psychology education lecture roman krimi sachbuch märchen andere unbekannt novela policier фантастика фэнтези детектив роман
		проза сказка сказки история приключения другое`)
	// partOfBook matches the end of "Tide 2" and "Tide - Part 2 of 3".
	partOfBook = regexp.MustCompile(`(?i)[\s_.,(-]+(?:(?:part|pt|teil|partie|parte|cd|dis[ck]|часть)[\s_.]*)?\d{1,3}(?:\s*of\s*\d+)?\)?$`)
)

func keysOf(text string) (keys []string) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }) {
		keys = append(keys, Key(word))
	}
	return keys
}

func hasWordOf(text string, words []string) bool {
	return slices.ContainsFunc(keysOf(text), func(key string) bool { return slices.Contains(words, key) })
}

func namesAudiobooks(text string) bool {
	key := Key(text)
	return slices.ContainsFunc(audiobookStems, func(stem string) bool { return strings.Contains(key, stem) })
}

// isMarkedAsBook reports whether the format or the genre of the file is that of a book.
func (s song) isMarkedAsBook() bool {
	return strings.EqualFold(path.Ext(s.Name), ".m4b") || (s.Tags.Genre != "" && (namesAudiobooks(s.Tags.Genre) || hasWordOf(s.Tags.Genre, bookWords)))
}

func (s song) hasMusicalGenre() bool {
	return s.Tags.Genre != "" && !hasWordOf(s.Tags.Genre, literaryWords)
}

func (s song) isNamedAsChapter() bool { return hasWordOf(cmp.Or(s.Tags.Title, s.Name), chapterWords) }

// most reports whether more than half of the songs meet a condition.
func (a album) most(meets func(song) bool) bool {
	n := slicesx.Count(a.songs, meets)
	return 2*n > len(a.songs)
}

// isBook reports whether the album, whose unit is this folder, is an audiobook.
func (a album) isBook(folder []string) bool {
	inBooks, inMusic := false, false
	for _, name := range folder {
		switch {
		case collectionOf(name) == music:
			inBooks, inMusic = false, true
		case namesAudiobooks(name) && !slices.ContainsFunc(keysOf(name), func(word string) bool { return collectionOf(word) == music }),
			!inMusic && slices.Contains(bookWords, Key(name)):
			inBooks = true
		}
	}
	switch {
	case inBooks, a.most(song.isMarkedAsBook):
		return true
	case len(folder) == 0 && a.title() == "" && len(a.songs) > 1: // these files may have nothing in common
		return false
	case slices.ContainsFunc(a.songs, func(s song) bool { return s.hasMusicalGenre() && !s.isMarkedAsBook() }):
		return false
	case len(a.songs) == 1:
		return a.songs[0].Duration >= longBook && !inMusic
	}
	return slices.ContainsFunc(a.songs, song.isMarkedAsBook) || a.most(song.isNamedAsChapter) ||
		a.most(func(s song) bool { return s.Duration >= longChapter })
}

// ownBookTitle returns the title of a book that names no album and has no folder of its own, or else "".
// Without a title, all such books in a folder would be the chapters of one.
func (s song) ownBookTitle() string {
	if (len(s.Path) == 0 && !s.isMarkedAsBook()) || (len(s.Path) > 0 && !isBookshelf(s.Path[len(s.Path)-1])) {
		return ""
	}
	if _, track := numbersOfSong(s.Name); track > 0 || s.isNamedAsChapter() {
		return ""
	}
	return partOfBook.ReplaceAllString(strings.TrimSuffix(s.Name, path.Ext(s.Name)), "")
}

// isBookshelf reports whether a folder is called "Audiobooks" or the like, and not "Tide (Audiobook)".
func isBookshelf(name string) bool {
	const longestEnding = 4 // in bytes
	key := Key(name)
	return slices.Contains(bookWords, key) ||
		slices.ContainsFunc(audiobookStems, func(stem string) bool { return strings.HasPrefix(key, stem) && len(key) <= len(stem)+longestEnding })
}
