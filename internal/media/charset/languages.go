package charset

// script says how a language writes words.
type script uint8

const (
	latin    script = iota // ASCII letters, and a few others
	alphabet               // no ASCII letters
	cjk                    // two bytes for each character
)

// language describes how the texts of some languages looked before Unicode.
type language struct {
	codes     string // ISO 639-1
	encodings string // the most usual one first
	script    script
	// cost is how improbable the language is before a text is read. All costs are in bits: one more means half as probable.
	cost float64
	// letters has groups of small letters outside ASCII. Those of the first group are about as frequent as an E in
	// English, and those of each further group half as frequent. "-" is an empty group. For cjk, it has only the most
	// frequent characters.
	letters string
	rare    string // the ASCII letters that its own words hardly have
}

const western, central = "windows-1252", "windows-1250 iso-8859-2"

var languages = []language{
	{"en id", western, latin, 0, "- - - - - - - é àáâãäåæçèêëíîïðñóôöøúüýþß", ""}, // names from anywhere
	{"de", western, latin, 0, "- - - äü öß - - é", ""},
	{"fr", western, latin, 0, "- - é èà ê çôîâùûœ ëï üæÿ", "kw"},
	{"es", western, latin, 0, "- - - áéíó ñú - - ü", "kw"},
	{"pt", western, latin, 0, "- - - ãçéá êíóú õâôà - ü", "kwy"},
	{"it", western, latin, 0, "- - - èà ùòìé", "jkwxy"},
	{"ca", western, latin, 2, "- - - éàóí èòçú ï ü", "kw"},
	{"nl", western, latin, 1, "- - - - ëé ï èöüó", ""},
	{"sv fi", western, latin, 0, "- ä åö - - - é", "qwz"},
	{"da no nb nn", western, latin, 0, "- - åø æ - - é", "qwxz"},
	{"is", western, latin, 0, "- ð áíþ óöæú éý", "cqwz"},
	{"pl", central, latin, 4, "- - łęą żóś ćń ź", "qvx"},
	{"cs", central, latin, 4, "- í áěéř žýčšů - ňúťď ó", "qwx"},
	{"sk", central, latin, 5, "- - áíýč žšúéť ľ ôňďäó - ĺŕ", "qwx"},
	{"hr sl bs sr", central, latin, 4, "- - šč žć đ", "qwxy"},
	{"hu", central, latin, 4, "- éá öóő íü úű", "qwx"},
	{"ro", central, latin, 5, "- ă şţî â", "kqwy"},
	{"sq", central, latin, 6, "ë - - ç", "w"},
	{"tr", "windows-1254", latin, 4, "- ı üş çğö İ - âîû", "qwx"},
	{"lt", "windows-1257", latin, 7, "- - ėšų žąįū čę", "qwx"},
	{"lv", "windows-1257", latin, 7, "- ā īēš ūņļ žķčģ", "qwxy"},
	{"et", "windows-1257", latin, 7, "- - äõü ö - - šž", "cqwxy"},
	{"vi", "windows-1258", latin, 9, "- \u0300\u0301\u0323 đưôêơ\u0309àá âăíóùú\u0303 éè", "fjwz"},
	{"ru be", "windows-1251 koi8-r iso-8859-5", alphabet, 3, "оеаи нтсрвлкмд пуяыьгзб чйхжшю цщэфё ъіў", ""},
	{"uk", "windows-1251 koi8-u", alphabet, 4, "оани івтерскл мдупязьбг чхйжшюц щїєф ґ", ""},
	{"bg mk sr", "windows-1251", alphabet, 5, "аоеи нтрсвлкд пмзуягбъј чцжшщхйф юњљћђџќѓ", ""},
	{"el", "windows-1253 iso-8859-7", alphabet, 5, "ατο ιενσρκπμυηλ ςίάέόγδήωύ χθφώβ ξζψ - ϊϋΐΰ", ""},
	{"he", "windows-1255", alphabet, 5, "יוהל מארתבשנ עדכקחםפ סןגטצז ךף ץ", ""},
	{"ar", "windows-1256", alphabet, 5, "الي منورتبه عةدفسكقحأ جشصىطخإذ ضزغثءئ ظآؤ\u064b\u064e\u064f\u0650\u0651\u0652ـ", ""},
	{"fa ur", "windows-1256", alphabet, 7, "ايردن همتوبس شکكلزخگفع\u200c قآجپحچےى صطضغظذئںھہ ثژءأٹڈڑ", ""},
	{"th", "windows-874", alphabet, 6,
		"า นรอกเ\u0e48\u0e49ง\u0e31มย วลด\u0e35ท\u0e34สตะบคแหไปจ " +
			"ขพใช\u0e37\u0e39\u0e38\u0e47โ\u0e4cำ ถผซศฟธญ\u0e36ณภษ ฉฝๆฐฮ\u0e4a\u0e4bฤฎฏฑฒฬฆฌฯ", ""},
	{"zh", "gb18030", cjk, 3,
		"的一是不了我你在人有他这个们中来上大为和国地到以说时要就出会可也对生能而子那得于着下自之年过发后作里" +
			"用道行所然家种事成方多经么去法学如都同现当没动面起看定天分还进好小些主样心她本前开但因只从想实日意无" +
			"力把情明知全三又关点正外将两高间问很最重手身回被什二话儿世爱歌曲乐风花雪月夜梦海星光雨云春秋水山红白" +
			"美女友相思念别离泪恋唱音乡谁再见今金张王李刘陈周林华", ""},
	{"zh", "big5", cjk, 4,
		"的一是不了我你在人有他這個們中來上大為和國地到以說時要就出會可也對生能而子那得於著下自之年過發後作裡" +
			"用道行所然家種事成方多經麼去法學如都同現當沒動面起看定天分還進好小些主樣心她本前開但因只從想實日意無" +
			"力把情明知全三又關點正外將兩高間問很最重手身回被什二話兒世愛歌曲樂風花雪月夜夢海星光雨雲春秋水山紅白" +
			"美女友相思念別離淚戀唱音鄉誰再見今金張王李劉陳周林華", ""},
	{"ja", "shift_jis euc-jp", cjk, 4, "ー日一人大本中出時行見月子生年上自私君僕何今愛恋夢心花空風雨雪星夜海歌春夏秋冬山川田", ""},
	{"ko", "euc-kr", cjk, 4,
		"이다는의에을하가고지한로기서사은도를리나어자대아시인그수일라있해정들요니게만으적보전상부구것주마제스" +
			"여우면장소내무거성과신없오러화비세미원했국경연동모려문생야조계말음않데할위저르안난날너네랑람바별눈물" +
			"밤봄꽃노래김박최영진희남행복속늘때며든까워트드디터", ""},
}
