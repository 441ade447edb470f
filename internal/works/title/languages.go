package title

// language has the words with which one language counts seasons and episodes. They are in lower case and separated by spaces.
// Their forms without accents are added by newVocabulary.
type language struct {
	name string
	// A word that ends with "?" also occurs in the titles of films, often in the sense of "part". It needs another sign of a
	// series. A word with "*" needs that only in the name of a file, and not in the caption of a post. It names no folder.
	seasons, episodes string
	endings           string // of ordinals in digits, as in "2nd" and "2-й"
	fillers           string // between a word and its number, as in "Episode No 2"
	of                string // between a number and the total, as in "2 of 8"
	numbers           string // the words for 1, 2 and so on; "/" separates the forms of one number; with "?" it must end a name
}

// languages is the only list of such words: folders, file names and captions are all read by it. It has the national languages of
// Europe, and the most spoken others. It is model-translated, and no native speaker has checked it.
var languages = []language{
	{"Albanian", "sezoni sezona", "episodi pjesa?", "", "i", "nga", "parë dytë tretë katërt pestë"},
	{"Armenian", "եթերաշրջան սեզոն", "սերիա էպիզոդ դրվագ մաս?", "ին րդ", "", "", "առաջին երկրորդ երրորդ չորրորդ հինգերորդ"},
	{"Azerbaijani", "mövsüm sezon fəsil?", "bölüm seriya hissə?", "ci cı cu cü", "", "", "birinci ikinci üçüncü dördüncü beşinci"},
	{"Basque", "denboraldia denboraldi", "atala? kapitulua", "", "", "", "lehen bigarren hirugarren laugarren bosgarren"},
	{"Belarusian", "сезон", "серыя эпізод", "ы і я", "", "з", "першы/першая другі трэці/трэцяя чацвёрты/чацвёртая пяты/пятая"},
	{"Bosnian, Croatian, Montenegrin", "sezona", "epizoda dio?", "", "", "od", "prva druga treća četvrta peta šesta sedma osma deveta deseta"},
	{"Bulgarian", "сезон", "епизод серия", "ви ри ти ми", "", "от", "първи втори трети четвърти пети шести седми осми девети десети"},
	{"Catalan", "temporada", "episodi capítol", "a r n", "", "de", "primera segona tercera quarta cinquena"},
	{"Czech", "sezóna řada série?", "díl epizoda část?", "", "č", "z ze", "první druhá/druhý třetí čtvrtá/čtvrtý pátá/pátý šestá sedmá osmá devátá desátá"},
	{"Danish", "sæson", "afsnit episode del?", "", "nr", "af", "første anden/andet tredje fjerde femte sjette syvende ottende niende tiende"},
	{"Dutch", "seizoen reeks?", "aflevering afl?", "e ste de", "nr", "van", "eerste tweede derde vierde vijfde zesde zevende achtste negende tiende"},
	{"English", "season series?", "episode ep eps* epi*", "st nd rd th", "no number", "of",
		"one/first two/second three/third four/fourth five/fifth six/sixth seven/seventh eight/eighth nine/ninth ten/tenth eleven/eleventh " +
			"twelve/twelfth thirteen/thirteenth fourteen/fourteenth fifteen/fifteenth sixteen seventeen eighteen nineteen"},
	{"Estonian", "hooaeg", "episood osa? jagu?", "", "", "", "esimene teine kolmas neljas viies"},
	{"Finnish", "kausi tuotantokausi", "jakso osa?", "", "", "", "ensimmäinen toinen kolmas neljäs viides kuudes seitsemäs kahdeksas yhdeksäs kymmenes"},
	{"French", "saison", "épisode ép", "e er re ère ème nde", "n nº", "sur",
		"première/premier/un? deuxième/seconde/deux troisième/trois quatrième/quatre cinquième/cinq sixième septième huitième neuvième dixième"},
	{"Galician", "tempada", "episodio capítulo", "ª º", "", "de", ""},
	{"Georgian", "სეზონი", "სერია ეპიზოდი", "ლი", "", "", "პირველი მეორე მესამე მეოთხე მეხუთე"},
	{"German", "staffel", "folge episode", "te", "nr", "von", "erste/eins zweite/zwei dritte/drei vierte/vier fünfte/fünf sechste siebte achte neunte zehnte"},
	{"Greek", "σεζόν κύκλος περίοδος?", "επεισόδιο επ", "ος ο η", "", "από",
		"πρώτος/πρώτη/πρώτο δεύτερος/δεύτερη/δεύτερο τρίτος/τρίτη/τρίτο τέταρτος/τέταρτη/τέταρτο πέμπτος/πέμπτη/πέμπτο"},
	{"Hungarian", "évad szezon", "rész epizód", "", "", "", "első második harmadik negyedik ötödik hatodik hetedik nyolcadik kilencedik tizedik"},
	{"Icelandic", "þáttaröð sería? syrpa?", "þáttur", "", "", "af", "fyrsta/fyrsti önnur/annar þriðja/þriðji fjórða/fjórði fimmta/fimmti"},
	{"Irish", "séasúr sraith", "eipeasóid eagrán clár?", "ú", "", "", ""},
	{"Italian", "stagione", "episodio puntata", "a ª º", "n", "di", "prima/primo seconda/secondo terza/terzo quarta quinta sesta settima ottava nona decima"},
	{"Kazakh", "маусым?", "бөлім серия", "ші шы", "", "", "бірінші екінші үшінші төртінші бесінші"},
	{"Latvian", "sezona", "sērija epizode daļa?", "", "", "no", "pirmā otrā trešā ceturtā piektā"},
	{"Lithuanian", "sezonas", "serija epizodas dalis?", "as oji", "", "iš", "pirmas/pirma antras/antra trečias/trečia ketvirtas/ketvirta penktas/penkta"},
	{"Luxembourgish", "staffel saison", "episod folleg", "", "", "vun", "éischt zweet drëtt véiert fënneft"},
	{"Macedonian", "сезона", "епизода дел?", "ва ра та", "", "од", "прва втора трета четврта петта"},
	{"Maltese", "staġun", "episodju puntata", "", "", "minn", ""},
	{"Norwegian", "sesong", "episode del?", "", "nr", "av", "første andre tredje fjerde femte sjette sjuende åttende niende tiende"},
	{"Polish", "sezon seria?", "odcinek odc epizod", "", "nr", "z", "pierwszy drugi trzeci czwarty piąty szósty siódmy ósmy dziewiąty dziesiąty"},
	{"Portuguese", "temporada temp* época?", "episódio capítulo", "a ª º", "nº", "de",
		"primeira/primeiro segunda/segundo terceira/terceiro quarta/quarto quinta/quinto sexta sétima oitava nona décima/décimo"},
	{"Romanian", "sezonul sezon", "episodul episod", "lea", "nr", "din", "primul/unu doi trei patru cinci"},
	{"Romansh", "stagiun", "episoda", "", "", "", ""},
	{"Russian", "сезон сезона sezon", "серия серии сер эпизод выпуск* seriya serija seria*", "й я ая ой ый ий ья", "", "из iz",
		"первый/первая второй/вторая третий/третья четвёртый/четвёртая пятый/пятая шестой/шестая седьмой/седьмая " +
			"восьмой/восьмая девятый/девятая десятый/десятая"},
	{"Serbian", "сезона sezona", "епизода epizoda део? deo?", "", "", "од", "прва друга трећа четврта пета"},
	{"Slovak", "sezóna séria?", "epizóda časť? diel?", "", "č", "z zo", "prvá druhá tretia štvrtá piata"},
	{"Slovene", "sezona", "epizoda del?", "", "", "od", "prva druga tretja četrta peta"},
	{"Spanish", "temporada temp*", "episodio capítulo cap", "a ª º ra da ta era", "nº", "de",
		"primera/primer/uno segunda/dos? tercera/tercer/tres cuarta/cuatro quinta/cinco sexta/seis séptima/siete octava/ocho novena/nueve décima/diez"},
	{"Swedish", "säsong säsongen", "avsnitt avsnittet del?", "a e", "nr", "av", "första andra tredje fjärde femte sjätte sjunde åttonde nionde tionde"},
	{"Turkish", "sezon", "bölüm blm", "inci nci üncü uncu ncı", "", "", "birinci ikinci üçüncü dördüncü beşinci altıncı yedinci sekizinci dokuzuncu onuncu"},
	{"Ukrainian", "сезон", "серія серії епізод випуск*", "й а ий ша га тя", "", "з із",
		"перший/перша другий/друга третій/третя четвертий/четверта п'ятий/п'ята"},
	{"Welsh", "cyfres tymor", "pennod", "", "", "", ""},

	{"Amharic", "ምዕራፍ ሲዝን", "ክፍል", "ኛ", "", "", "አንድ ሁለት ሶስት አራት አምስት"},
	{"Arabic", "الموسم موسم الجزء?", "الحلقة الحلقه حلقة حلقه", "", "رقم", "من",
		"الأول/الاول/الأولى/الاولى/الحادي/الحادية الثاني/الثانى/الثانية الثالث/الثالثة الرابع/الرابعة الخامس/الخامسة " +
			"السادس/السادسة السابع/السابعة الثامن/الثامنة التاسع/التاسعة العاشر/العاشرة"},
	{"Bengali", "সিজন মৌসুম মরসুম", "পর্ব এপিসোড", "ম য় র্থ ষ্ঠ তম", "", "", "প্রথম দ্বিতীয় তৃতীয় চতুর্থ পঞ্চম"},
	{"Burmese", "ရာသီ အတွဲ?", "အပိုင်း", "", "", "", ""},
	{"Chinese: Mandarin, Cantonese, Wu", "季 期 輯? 辑?", "集 话 話 回", "", "", "", ""},
	{"Gujarati", "સીઝન સિઝન", "એપિસોડ ભાગ?", "", "", "", ""},
	{"Hausa", "zango kaka?", "kashi?", "", "na ta", "", "ɗaya/farko biyu uku huɗu biyar"},
	{"Hebrew", "עונה", "פרק", "", "", "מתוך", "ראשונה/ראשון שנייה/שניה/שני שלישית/שלישי רביעית/רביעי חמישית/חמישי"},
	{"Hindi, Bhojpuri", "सीजन सीज़न सत्र?", "एपिसोड कड़ी प्रकरण? भाग?", "", "", "", "पहला दूसरा तीसरा चौथा पांचवां"},
	{"Indonesian, Malay", "musim", "episode episod", "", "ke", "dari", "pertama kedua ketiga keempat kelima keenam ketujuh kedelapan kesembilan kesepuluh"},
	{"Japanese", "シーズン シリーズ? 期", "エピソード 話 回", "", "", "", ""},
	{"Javanese", "mangsa? usum?", "episode épisodhe", "", "", "", ""},
	{"Kannada", "ಸೀಸನ್", "ಸಂಚಿಕೆ ಎಪಿಸೋಡ್", "ನೇ", "", "", ""},
	{"Korean", "시즌 기?", "에피소드 화 회", "", "", "", ""},
	{"Malayalam", "സീസൺ", "എപ്പിസോഡ് ഭാഗം?", "", "", "", ""},
	{"Marathi", "सीझन हंगाम पर्व?", "एपिसोड भाग?", "", "", "", "पहिला/पहिले दुसरा/दुसरे तिसरा/तिसरे चौथा/चौथे पाचवा/पाचवे"},
	{"Persian", "فصل", "قسمت اپیزود", "", "", "از",
		"اول/یکم دوم سوم چهارم پنجم ششم هفتم هشتم نهم دهم یازدهم دوازدهم سیزدهم چهاردهم پانزدهم شانزدهم هفدهم هجدهم نوزدهم"},
	{"Punjabi", "ਸੀਜ਼ਨ ਸੀਜਨ", "ਐਪੀਸੋਡ ਕਿਸ਼ਤ ਭਾਗ?", "", "", "", ""},
	{"Swahili", "msimu", "kipindi sehemu?", "", "wa ya cha", "", "kwanza pili tatu nne tano"},
	{"Tagalog", "panahon? yugto?", "kabanata episodyo", "", "", "", "unang ikalawang ikatlong ikaapat ikalimang"},
	{"Tamil", "சீசன் பருவம்", "எபிசோட் எபிசோடு அத்தியாயம்? பகுதி?", "வது ஆம்", "", "", "முதல் இரண்டாவது மூன்றாவது நான்காவது ஐந்தாவது"},
	{"Telugu", "సీజన్", "ఎపిసోడ్ భాగం?", "వ", "", "", "మొదటి రెండవ మూడవ నాల్గవ ఐదవ"},
	{"Thai", "ซีซั่น ซีซัน ซีซั่นที่ ซีซันที่ ฤดูกาล ฤดูกาลที่ ภาค?", "ตอนที่ ตอน?", "", "ที่", "", ""},
	{"Urdu", "سیزن", "قسط", "", "نمبر", "", "پہلا/پہلی دوسرا/دوسری تیسرا/تیسری چوتھا/چوتھی پانچواں/پانچویں"},
	{"Uzbek", "fasl mavsum", "qism", "", "", "", "birinchi ikkinchi uchinchi"},
	{"Vietnamese", "mùa phần?", "tập", "", "thứ số", "", "một/nhất hai? ba? bốn"},
}

// tens has the words for 10, 20 and so on that form one number with a neighbour, as in "Twenty First".
const tens = "عشر/عشرة " +
	"twenty/двадцать/yirmi/vigésima/العشرون/العشرين/والعشرون/والعشرين/بیست/بیستم " +
	"thirty/тридцать/otuz/trigésima/الثلاثون/الثلاثين/والثلاثون/والثلاثين/سی " +
	"forty/сорок/الأربعون/والأربعون/والاربعون/چهل/چهلم"

const romanNumbers = "i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx"
