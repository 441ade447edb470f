package subtitle

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"
)

const two = "WEBVTT\n\n00:00:01.000 --> 00:00:02.500\nOne\nline\n\n01:00:03.000 --> 01:00:04.000\n42\n"

const hi = "WEBVTT\n\n00:00:01.000 --> 00:00:03.000\nHi\nthere\n"

var conversions = map[string][2]string{
	"SubRip":             {"1\n00:00:01,000 --> 00:00:02,500\nOne\nline\n\n2\n01:00:03,000 --> 01:00:04,000\n42\n", two},
	"BOM and CRLF":       {"\ufeff1\r\n00:00:01,000 --> 00:00:02,500\r\nOne\r\nline\r\n\r\n2\r\n01:00:03,000 --> 01:00:04,000\r\n42", two},
	"CR, no empty lines": {"1\r00:00:01,000 --> 00:00:02,500\rOne\rline\r2\r01:00:03,000 --> 01:00:04,000\r42\r", two},
	"loose times":        {"1\n0:0:1-->0:00:02.5  X1:40 X2:600\n\nOne\n\nline\n\n\n2\n1:00:03:000 -> 1:00:04,000 \n42\n", two},
	"no numbers":         {"00:00:01,000 --> 00:00:02,500\nOne\nline\n7\n\n01:00:03,000 --> 01:00:04,000\n42\n", strings.Replace(two, "line", "line\n7", 1)},
	"unsorted and damaged": {"2\n01:00:03,000 --> 01:00:04,000\n42\n\n3\n00:00:xx --> 00:00:09,000\nlost\n\n1\n00:00:01,000 --> 00:00:02,500\nOne\nline\n",
		two},
	"WebVTT": {
		"WEBVTT - a title\n\nSTYLE\n::cue { color: red }\n\nfirst\n00:01.000 --> 00:02.500 align:left\n<v Ann>One\n<c.x>line</c>\n\nNOTE why\n\n01:00:03.000 --> 01:00:04.000\n42\n",
		two,
	},
	"ASS": {"[V4+ Styles]\nFormat: Name, Fontname\n[Events]\nFormat: Layer, Start, End, Style, Text\nComment: 0,0:00:00.00,0:00:09.00,A,no\n" +
		"Dialogue: 0,0:00:01.00,0:00:02.50,A,{\\pos(1,2)}One{a note}\\N\\Nline\nDialogue: 0,0:00:01.00,0:00:02.00,A,{\\p1}m 0 0 l 9 9\nDialogue: 0,1:00:03.00,1:00:04.00,A,42\nDialogue: 1,1:00:03.00,1:00:04.00,A,42\n",
		two},
	"markup": {"1\n00:00:01,000 --> 00:00:02,000\n{\\an8}{\\b1}A{\\b0} <I>b</I> <font color=red>c</font> & d &amp; <script>e --> f\n",
		"WEBVTT\n\n00:00:01.000 --> 00:00:02.000 line:0\n<b>A</b> <i>b</i> c &amp; d &amp; &lt;script&gt;e --&gt; f\n"},
	"MicroDVD": {"{1}{1}25.000\r\n{25}{75}{y:i}Hi|there\r\n{100}{}Open\n{125}{150}42\n",
		hi + "\n00:00:04.000 --> 00:00:05.000\nOpen\n\n00:00:05.000 --> 00:00:06.000\n42\n"},
	"MicroDVD without a frame rate": {"{24}{72}Hi", "WEBVTT\n\n00:00:01.001 --> 00:00:03.003\nHi\n"},
	"automatic captions": {"WEBVTT\nKind: captions\n\n00:00.469 --> 00:03.169 align:start position:0%\n \nthe<00:00:01.469><c> boat</c>\n\n" +
		"00:03.169 --> 00:03.179\nthe boat\n \n\n00:03.179 --> 00:05.000\nthe boat\nno\n\n00:05.000 --> 00:05.010\nno\n \n\n00:05.010 --> 00:06.000\nno\nno\n",
		"WEBVTT\n\n00:00:00.469 --> 00:00:03.169\nthe boat\n\n00:00:03.179 --> 00:00:05.000\nno\n\n00:00:05.010 --> 00:00:06.000\nno\n"},
	"spaces between cues": {"WEBVTT\n\n00:00.000 --> 00:01.000\n \nfirst\n00:01.000 --> 00:02.500\n \nOne\nline\n \nlast\n01:00:03.000 --> 01:00:04.000\n42\n",
		two},
	"MPL2":                         {"[10][30]/Hi|/there\n", hi},
	"SubViewer":                    {"[INFORMATION]\n[TITLE]a\n\n00:00:01.00,00:00:03.00\nHi[br]there\n", hi},
	"too many digits":              {"1\n0000:000:001,000 --> 00:00:013,567\nHi\nthere\n", strings.Replace(hi, "03.000", "13.567", 1)},
	"spaces in times":              {"1\n00: 00: 01,000 -> 00: 00: 03,000\nHi\\Nthere\n", hi},
	"an arrow of a word processor": {"1\n00:00:01,000 –> 00:00:03,000\nHi\nthere\n\x1a", hi},
	"an arrow of a web page":       {"1\n00:00:01,000\u00a0--&gt;\u00a000:00:03,000\nHi\nthere\n", hi},
	"times of a translator":        {"1\n\u200e00：00：01，000 -- > 00：00：03，000\nHi\nthere\n", hi},
	"number and times in one line": {"1 00:00:01,000 --> 00:00:03,000\nHi\nthere\n", hi},
	"YouTube":                      {"0:00:01.000,0:00:03.000\nHi\nthere\n", hi},
	"an arrow in the text":         {"1\n00:00:01,000 --> 00:00:03,000\nHi\n12:30 -> there\n", strings.Replace(hi, "there", "12:30 -&gt; there", 1)},
	"cut off in a letter":          {"1\n00:00:01,000 --> 00:00:03,000\nHi\nthère\xc3", strings.Replace(hi, "there", "thère\ufffd", 1)},
	"a negative time":              {"1\n-00:00:00,500 --> 00:00:04,000\nHi\n", "WEBVTT\n\n00:00:00.000 --> 00:00:04.000\nHi\n"},
	"long fractions":               {"1\n00:00:01,500000 --> 00:00:01,1000\nHi\n", "WEBVTT\n\n00:00:01.500 --> 00:00:02.000\nHi\n"},
	"empty":                        {"", "WEBVTT\n"},
	"no subtitles":                 {"\x00\x01\xff<html>", "WEBVTT\n"},
}

func TestToVTT(t *testing.T) {
	for name, c := range conversions {
		if got := string(fileToVTT(t, "a.srt", []byte(c[0]))); got != c[1] {
			t.Errorf("%s: got %q, want %q", name, got, c[1])
		}
	}
}

func TestMicroDVDTakesTheFrameRateOfItsFilm(t *testing.T) {
	for file, want := range map[string]string{"{1250}{1300}Text": "50.000 --> 00:00:52.000", "{1}{1}50\n{1250}{1300}Text": "25.000 --> 00:00:26.000"} {
		if got := string(Convert(file, Options{FrameRate: 25})); got != "WEBVTT\n\n00:00:"+want+"\nText\n" {
			t.Errorf("%q became %q", file, got)
		}
	}
}

func TestEncodings(t *testing.T) {
	const (
		german     = "Schöne Grüße aus der Stadt, wir sehen uns später und gehen dann über die Brücke."
		russian    = "Сегодня вечером мы пойдем в кино, а потом вернемся домой и будем пить чай."
		polish     = "Dziękuję, że przyszedłeś. Nie wiem, co się stało, ale wszystko będzie dobrze."
		chinese    = "我们今天晚上去看电影，然后回家喝茶。你说的这个问题我也不知道。"
		czech      = "Příliš žluťoučký kůň úpěl ďábelské ódy. Děkuji, že jsi přišel."
		thai       = "เมื่อคืนนี้คุณไปอยู่ที่ไหนมา ฉันไม่รู้ว่าเกิดอะไรขึ้น แต่ทุกอย่างจะเรียบร้อย"
		lithuanian = "Ačiū, kad atėjai. Aš nežinau, kas nutiko, bet rytoj važiuosime į miestą pas tėvų draugę, būk čia."
		latvian    = "Paldies, ka atnāci. Es nezinu, kāpēc viņš šodien ir tik ļoti dusmīgs, bet rīt būs labāk, ticēsim ģimenei."
		names      = "Señor Müller met Zoë and François at the café in São Paulo – “déjà vu”, said Søren, à la Bjørn Åberg, naïve Éloïse."
	)
	for _, c := range [][3]string{
		{"Dr.No.1962.srt", "windows-1251", "Где ты был"}, {"The.Italian.Job.2003.srt", "windows-1251", russian}, {"Dr.No.srt", "koi8-r", russian},
		{"The.Italian.Job.srt", "windows-1250", polish}, {"a.pl.srt", "iso-8859-2", "Gdzie byłeś? Pociąg już odjechał."},
		{"a_pl.forced.srt", "windows-1250", "Pociąg"},
		{"a.cs.srt", "iso-8859-2", czech}, {"a.srt", "iso-8859-2", czech}, {"a.srt", "windows-1250", czech},
		{"a.zh-TW.srt", "big5", "我們今天晚上去看電影，然後回家喝茶。你說的這個問題我也不知道。"},
		{"a.srt", "windows-874", thai}, {"a.srt", "windows-1257", lithuanian}, {"a.srt", "windows-1257", latvian}, {"a.srt", "windows-1252", names},
		{"a.srt", "euc-kr", "오늘 저녁에 우리는 영화를 보러 가고 집에 돌아와서 차를 마실 것입니다."},
		{"a.srt", "windows-1254", "Teşekkür ederim, çok iyiyim. Bugün akşam sinemaya gideceğiz ve sonra çay içeceğiz, tamam mı?"},
		{"a.srt", "windows-1252", "Það er gott að sjá þig, ég vil fá köku með þér í kvöld."},
		{"a.srt", "windows-1252", "Não sei o que você está fazendo, mas a situação é difícil, então vá lá até às três, irmão."},
		{"a.srt", "windows-1252", german}, {"a.srt", "windows-1252", "Café"}, {"a.de.srt", "windows-1252", "Grüße"}, {"a.srt", "utf-8", russian},
		{"a.srt", "utf-16le", russian}, {"a.srt", "utf-16le", german}, {"a.srt", "utf-16be", chinese},
		{"a.srt", "windows-1251", russian}, {"a.srt", "koi8-r", russian}, {"a.ru.srt", "koi8-r", russian}, {"a.2019.rus.srt", "windows-1251", "Да"},
		{"a.srt", "windows-1250", polish}, {"a.Polish.srt", "windows-1250", "Dzięki"}, {"a.srt", "gb18030", chinese}, {"a.th.srt", "windows-874", "สวัสดี"},
		{"a.srt", "shift_jis", "今日はとてもいい天気ですね。いっしょに映画を見に行きませんか。"},
		{"a.srt", "windows-1253", "Καλημέρα, τι κάνεις; Θα πάμε στον κινηματογράφο το απόγευμα και μετά στο σπίτι."},
	} {
		e, _ := htmlindex.Get(c[1])
		file := "1\r\n00:00:01,000 --> 00:00:02,000\r\n" + c[2] + "\r\n"
		if strings.HasPrefix(c[1], "utf-16") {
			file = "\ufeff" + file
		}
		data, err := e.NewEncoder().String(file)
		if got := string(fileToVTT(t, c[0], []byte(data))); err != nil || !strings.HasSuffix(got, "\n"+c[2]+"\n") {
			t.Errorf("%s in %s: got %q (%v)", c[0], c[1], got, err)
		}
	}
}

// In a long file, the times have most of the bytes. They must not decide its encoding.
func TestEncodingsOfLongFiles(t *testing.T) {
	for name, text := range map[string]string{"windows-874": "เมื่อคืนนี้คุณไปอยู่ที่ไหนมา", "windows-1257": "Ačiū, kad atėjai į miestą, aš nežinau."} {
		e, _ := htmlindex.Get(name)
		var file strings.Builder
		for i := range 600 {
			fmt.Fprintf(&file, "%d\r\n00:%02d:%02d,000 --> 00:%02[2]d:%02d,900\r\n%s\r\n\r\n", i+1, i/60, i%60, text)
		}
		data, err := e.NewEncoder().String(file.String())
		if got := string(fileToVTT(t, "Film.srt", []byte(data))); err != nil || strings.Count(got, text) != 600 {
			t.Errorf("%s: got %.200q (%v)", name, got, err)
		}
	}
}

func fileToVTT(t *testing.T, name string, data []byte) []byte {
	t.Helper()
	text, err := Decode(name, data)
	if err != nil {
		t.Fatal(err)
	}
	return Convert(text, Options{})
}

func TestDescribe(t *testing.T) {
	for name, want := range map[string]Description{
		"Dr.No.srt":                {},
		"Dr.No.en.srt":             {"en", "English", false},
		"dr.no.GER.forced.srt":     {"de", "German (forced)", true},
		"Dr.No.pt-BR.ass":          {"pt-BR", "Brazilian Portuguese", false},
		"Dr.No.2_English.srt":      {"en", "English (2)", false},
		"Dr.No.en.hi.srt":          {"en", "English (hi)", false},
		"Dr.No.hi.eng.srt":         {"en", "English (hi)", false},
		"Dr.No.HI.English.srt":     {"en", "English (HI)", false},
		"Dr.No.hi.forced.srt":      {"hi", "Hindi (forced)", true},
		"Dr.No.hi.srt":             {"hi", "Hindi", false},
		"Dr.No.eng-sdh.srt":        {"en", "English (sdh)", false},
		"Dr.No.Deutsch.srt":        {"de", "German", false},
		"Dr.No (Русский).srt":      {"ru", "Russian", false},
		"Dr.No_zh_Hant.srt":        {"zh-Hant", "Traditional Chinese", false},
		"Dr.No.mkv.fr.srt":         {"fr", "French", false},
		"Dr.No.HDTV.en.forced.srt": {"en", "English (forced)", true},
		"3_English.srt":            {"en", "English (3)", false},
		"The.Italian.Job.2003.srt": {},
		"Cars 2.en.srt":            {"en", "English", false},
		"Dr.No.en-forced.vtt":      {"en", "English (forced)", true},
		"Dr.No.commentary.fr.srt":  {"fr", "French (commentary)", false},
	} {
		if got := Describe("Dr.No.mkv", name); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func FuzzToVTT(f *testing.F) {
	for _, c := range conversions {
		f.Add("a.ru.srt", []byte(c[0]))
	}
	f.Fuzz(func(t *testing.T, name string, data []byte) {
		text, _ := Decode(name, data)
		got := string(Convert(text, Options{}))
		if !utf8.ValidString(got) || strings.Count(got, "-->") != strings.Count(got, "\n\n") {
			t.Errorf("the result is not UTF-8, or a text ends its cue: %q", got)
		}
	})
}
