package charset

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// shortTexts has titles, and titles with artists, by their encodings. A vertical bar separates them.
var shortTexts = map[string]string{
	"windows-1252": "Motörhead|Sigur Rós|Björk|Mötley Crüe|Blue Öyster Cult|Queensrÿche|Beyoncé|Don’t Stop – Live|Wait………|Ágætis byrjun|Þýðing|Með suð í " +
		"eyrum|Hoppípolla|" +
		"Maður|Nýtt|Jomfruøyer|4×4|Viðrar vel til loftárása|Hääyö|Yö|Öö|Været|Blåbær|Røyksopp|Mø|Så länge|Größe|Die Ärzte|Grüße aus Köln|Été à Paris|À la folie|Crème brûlée|Où es-tu|Ça ira|Noël|" +
		"Mylène Farmer|Cœur|Père|Fête|¿Qué?|¡Olé!|Mañana|El Niño|Corazón|Coração|Canções|Não|É você|Irmã|Così|Perché no|Più|Però|È vero|Città|Nº 5|20°|½ Full|© 2001|Tiësto|Æther",
	"windows-1250": "Żółta łódź|Miłość|Dziękuję, że jesteś|Pociąg do Łodzi|Mały książę|Příliš žluťoučký kůň|Dvořák Večerní písně|Píseň o štěstí|Ľudia a " +
		"ťažký deň|Noć u Šibeniku Čaša|Đurđevdan je, a ja nisam s onom koju volim Čolić|" +
		"Tükörfúrógép őrült idő|Dragoste şi viaţă",
	"iso-8859-2":   "Gdzie byłeś? Pociąg już odjechał",
	"windows-1254": "Barış Manço|Şımarık|Yalnızlık|Aşk|İstanbul'da sonbahar|Gülpembe Dağlar Dağlar Barış",
	"windows-1257": "Aš tave myliu, širdelė|Saulė ir mėnulis žiūri į jūrą|Pūt, vējiņi, dzen laiviņu",
	"windows-1251": "Зимняя дорога|КИНО|Ёлка|Я и ты (Live Mix) – Лето|Їжак і ліс|Ария|ДДТ|Мама|Би-2|группа крови|Любовь|Океан Ельзи|Хубава си, моя горо",
	"koi8-r":       "Зимняя дорога",
	"windows-1253": "Καλημέρα ήλιε|Σ' αγαπώ|Θάλασσα|Μίκης Θεοδωράκης|ΤΑ ΠΑΙΔΙΑ ΤΟΥ ΠΕΙΡΑΙΑ",
	"windows-1255": "ירושלים של זהב|אהבה|שלום עליכם|עוף גוזל אריק איינשטיין|הללויה (Live)",
	"windows-1256": "حبيبي يا نور العين|فيروز|أم كلثوم|انت عمري|عمرو دياب|گل سنگم",
	"windows-874":  "ลอยกระทง|คิดถึง|รักเธอ|เพลงรัก|ทะเลใจ คาราบาว",
	"gb18030":      "北方乐队|月亮代表我的心|朋友 (Live)|童话|周杰伦|邓丽君|青花瓷|海阔天空",
	"big5":         "月亮代表我的心|周杰倫|鄧麗君|海闊天空|朋友|童話",
	"shift_jis":    "さくら|冬のソナタ|上を向いて歩こう|宇多田ヒカル|東京|浜崎あゆみ",
	"euc-kr":       "겨울 바다의 노래|사랑|아리랑|강남스타일|소녀시대|김광석",
}

func TestGuessOfShortTexts(t *testing.T) {
	for name, texts := range shortTexts {
		for text := range strings.SplitSeq(texts, "|") {
			raw, err := named(name).NewEncoder().Bytes([]byte(text))
			if got, _ := Guess(raw, "").NewDecoder().Bytes(raw); err != nil || string(got) != text {
				t.Errorf("%q in %s is read as %q (%v)", text, name, got, err)
			}
		}
	}
}

// Czech, Albanian and Vietnamese have most of these letters more often than the language of the text.
func TestGuessOfLongTexts(t *testing.T) {
	for _, line := range []string{
		"Il documento è terminato, però la città non è ancora pronta per la festa.\n", "De reis door België en Italië was beïnvloed door het weer.\n",
		"La canción que más me gusta está en el último disco de este año.\n", "I don’t know… We met at the café, and it cost £5.\n",
	} {
		raw, _ := named(western).NewEncoder().String(strings.Repeat(line, 40))
		if got := Guess([]byte(raw), ""); got != named(western) {
			t.Errorf("%q is read as %v", line, got)
		}
	}
}

func TestLanguageDecidesOnlyDoubtfulTexts(t *testing.T) {
	for _, c := range []struct{ raw, language, want string }{
		{"No\xe6", "", "Noæ"}, {"No\xe6", "hr", "Noć"}, {"\xc4\xe0", "bg", "Да"},
		{"\xc3\xe4\xe5 \xf2\xfb \xe1\xfb\xeb \xe2\xf7\xe5\xf0\xe0?", "no", "Где ты был вчера?"},
	} {
		if got := Decode([]byte(c.raw), Hints{Language: c.language, MaxBytes: 99}); got != c.want {
			t.Errorf("%q in the language %q is read as %q, want %q", c.raw, c.language, got, c.want)
		}
	}
}

func TestWideTextsNeedTheMarkOfUTF16(t *testing.T) {
	for _, text := range []string{"a.mp3", "月亮代表我的心.mp3\n", strings.Repeat("1\r\n00:00:01,000 --> 00:00:02,000\r\nГде ты был вчера?\r\n", 99)} {
		for e, wantErr := range map[encoding.Encoding]error{
			unicode.UTF8BOM: nil,
			unicode.UTF16(unicode.LittleEndian, unicode.UseBOM):    nil,
			unicode.UTF16(unicode.BigEndian, unicode.UseBOM):       nil,
			unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM): ErrZeroBytes,
			unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM):    ErrZeroBytes,
			utf32.UTF32(utf32.LittleEndian, utf32.UseBOM):          ErrZeroBytes,
			utf32.UTF32(utf32.BigEndian, utf32.UseBOM):             ErrZeroBytes,
			utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM):       ErrZeroBytes,
		} {
			data, _ := e.NewEncoder().Bytes([]byte(text))
			if got, err := DecodeFile(data, Hints{Declared: "koi8-r", MaxBytes: 1 << 20}); err != wantErr || (err == nil && got != text) {
				t.Errorf("%.20q in %v is read as %.20q, %v; want the error %v", text, e, got, err, wantErr)
			}
		}
	}
}

func TestDamagedFilesStayReadable(t *testing.T) {
	block, lines := strings.Repeat("\x00", 4096), strings.Repeat("A line of a text.\n", 30)
	for _, text := range []string{"a" + block, "a" + block + "b", lines + "a\x00b\x00" + lines + "c\x00"} {
		if got, err := DecodeFile([]byte(text), Hints{MaxBytes: 1 << 20}); got != text || err != nil {
			t.Errorf("%.20q is read as %.20q, %v", text, got, err)
		}
	}
	if got := Decode([]byte("\ufeffMot\xf6rhead"), Hints{MaxBytes: 99}); got != "Motörhead" {
		t.Errorf("an old code page behind the mark of UTF-8 is read as %q", got)
	}
}

func checkDecode(t *testing.T, data []byte) {
	if got := Decode(data, Hints{MaxBytes: 50}); !utf8.ValidString(got) || len(got) > max(3*len(data), 53) {
		t.Errorf("%q is read as %q", data, got)
	}
}

func TestDecodeRandomBytes(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for size := range 100 {
		data := make([]byte, size)
		_, _ = random.Read(data)
		checkDecode(t, data)
	}
}

func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"", "Mot\xf6rhead", "\xff\xfe:\x00", "\x00\x00\x00:", "\xb1\xb1\xb7\xbd"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(checkDecode)
}
