// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// This file holds the vocabulary of name masking. Apply depends on it, so changing it after a
// release needs a new feature level. Word sets are in the form that foldName returns.

// wordNames are names that are also ordinary words. A name that is missing here is masked
// everywhere in its bearer's conversations, which loses a word but leaks nothing.
var wordNames = wordSet(`
	alba all alt amber and angel any archer are art ash autumn baker ball banks bar bass bath bauer
	beach bear bell berg berry best bilge bill bird bishop black blanc blanca blanco block blue bon
	bond book books booth box branch branco braun bridge bright brook brooks brown buch buck bueno bush
	butler call calle camp campo campos can card carol case cash castle chance chase child chip
	christian church claire clara clay cliff close cook core costa court crane cross cruz crystal daily
	daisy dale dawn day dean dear deniz dias doi dolores don door drew duke earl early east else
	english ernst esperanza eve fair faith fall farmer fast field fields file fine fish fisher flood
	flor flores flowers for ford forest foster fox frank free frei french friend frost gates gay gene
	german glass gold golden good graca grace grand grant gray green grey gross gul gut guy had hall
	hand hard harmony has hazel head heath her hill him holder holiday holly home honey hope house how
	hunt hunter iris ivy jack jade job joy judge jung just kaya key keys kind king kit klein knight
	koch kurz lake lamb lane lang lange large last law lead leite light lily line link list little loan
	lock long lord love low lucky luz main major man mann many mar marc mark marks marsh mason masters
	max mercy mesa miles mills min moon more much music near neu new nice nick nieves noble noir noon
	north not nova novel olive page pages park parks pat patience paz pearl penny person petit pierre
	pilar pin ping place pool pope porter post power press price prince prior quick rain ray read
	reading ready real reed reich rice rich ring rio river rivers rob robin rock roi room rosa rose
	ruby rush sage said sala sat say schwarz see self sen sharp short silver sky small snow sol sommer
	son song soon south spring stack star start stein still stone storm story street strong sue summer
	sun sunny swift tan ten test than the thu title top torre tower true tue umut urban via violet wait
	walker wall ward was waters way weeks weiss well wells west white wild will win winter wise wolf
	wood woods word work worth you young віра любов надія امل جميل حسن سعيد علي كريم نور`)

// nameFillers appear in name fields but identify no one: titles, placeholders and institutions.
var nameFillers = wordSet(`
	mr mrs ms mx miss dr prof professor sir jr sr sra ii iii phd herr frau mme mlle she they them his
	hers anonymous anon guest visitor patron user student staff faculty alumni unknown none nobody name
	me library libraries librarian university college school public department office service services
	help desk support team info reference interlibrary loans circulation mail email web website form
	chat of and 先生 女士 小姐 同学 同學 老师 老師 匿名`)

var (
	nameParticles = wordSet(`al bin da das de del della den der di do dos du el la las le los van von zu`)
	monthNames    = wordSet(`jan january mar march april may jun june july august mai juni juli avril abril mayo julio`)
	pronounNames  = wordSet(`he it we you her him so`)
)

func wordSet(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

// These match the text before a word that may be a name.
var (
	introductionBefore = lazyregexp.New(`(?i)\b(?:(?:mrs?|ms|mx|dr|prof|sra?|mme)\.?|dear|herrn?|frau|liebe[r]?|` +
		`(?:sur)?name(?: is| ist|:|['’]s)|named|me llamo|nombre es|m['’]appelle|hei(?:ß|ss)e) +$`)
	greetingBefore = lazyregexp.New(`(?i)(?:^|[^\p{L}])(?:hi|hello|hey|morning|afternoon|evening|thanks|thank you|thx|welcome|` +
		`sorry|ok|okay|bye|goodbye|cheers|regards|sincerely|best|i am|i['’]?m|this is|hallo|danke|hola|gracias|soy|` +
		`bonjour|merci|olá|obrigad[oa]|merhaba|привіт|дякую|مرحبا|شكرا|يا|اسمي)[ ,،]+$`)
	sentenceStart = lazyregexp.New(`(?:^|[\n.!?:¿¡]| [-–—~])[\s>*"“(~–—-]*$`)
	dateBefore    = lazyregexp.New(`(?i)(?:\b(?:in|since|until|till|during|early|late|mid|last|next|every|(?:end|start|beginning) of|im|en)|` +
		`\b\d\d?(?:st|nd|rd|th)?(?: of| de)?)[ -]$`)
)

// These match the text after a word that may be a name.
var (
	phraseEnd = lazyregexp.New(`^(?: *(?:$|[\n,،.!?:;)<(])| [-–—] |['’]s\b| here\b| \p{Lu}(?:\.|$))`)
	dateAfter = lazyregexp.New(`^(?:\.? (?:the |de )?(?:\d\d?(?:st|nd|rd|th)?|` + yearPattern + `)(?:$|[^\w-]|-\d\d?\b)| (?:issue|edition)\b)`)
	verbAfter = lazyregexp.New(`^ (?:is|was|has|had|does|did|will|would|can|cannot|could|should|wants|needs|asks|says|said|` +
		`wrote|rang|came|left|sent|took|lost|paid|prefers|and|from|\w{2,}[^e\W]ed)(?:n?['’]t)?\b`)
	objectAfter    = lazyregexp.New(`(?i)^ (?:i|you|we|he|she|it|they|me|my|the|this|that|there|a|an|to|do|be|try|someone|\d+)\b`)
	honorificAfter = lazyregexp.New(`^ ?(?:先生|女士|小姐|太太|同学|同學|老师|老師|教授|博士|さん|さま|様|님|씨|선생)`)
)

// Inflections of names: the Germanic genitive, East Slavic cases, and Arabic prefixes.
var (
	caseEndings       = strings.Fields(`s а я у ю о е є и і ї ы ою ею єю ой ом ем єм ові еві єві`)
	nominativeEndings = []string{"", "а", "я", "о", "й", "ь"}
)

const arabicProclitics = "ولب"

// alternativeSpelling writes a name as it is often typed on other keyboards.
var alternativeSpelling = strings.NewReplacer(
	"ä", "ae", "ö", "oe", "ü", "ue", "Ä", "Ae", "Ö", "Oe", "Ü", "Ue", "ø", "oe", "å", "aa", "æ", "ae", "'", "", "’", "",
)

// baseLetters maps accented letters to their base letter, which is the first of each group. The
// standard library has no Unicode normalisation.
var baseLetters = func() map[rune]rune {
	const groups = `
	aàáâãäåāăąǎạảấầẩẫậắằẳẵặ cçćĉċč dďđð eèéêëēĕėęěẹẻẽếềểễệ gĝğġģ hĥȟ iìíîïĩīĭįǐỉịı jĵ kķ lĺļľł nñńņň
	oòóôõöōŏőơǒọỏốồổỗộớờởỡợø rŕŗř sśŝşšș tţťț uùúûüũūŭůűųưǔǖǘǚǜụủứừửữự wŵ yýÿŷỳỵỷỹ zźżž αά εέ ηή ιΐίϊ
	οό σς υΰϋύ ωώ её اأإآ`

	base := map[rune]rune{}
	for group := range strings.FieldsSeq(groups) {
		for _, r := range group {
			base[r] = firstRune(group)
		}
	}
	return base
}()

// foldName returns a word in lower case and without accents.
func foldName(word string) string {
	return string(appendFolded(make([]byte, 0, 256), []byte(word))) // the buffer is on the stack
}

// appendFolded appends the result of foldName. An erasure calls it for every record.
func appendFolded(out, text []byte) []byte {
	for i := 0; i < len(text); {
		if c := text[i]; c < utf8.RuneSelf {
			if 'A' <= c && c <= 'Z' {
				c += 'a' - 'A'
			}
			out = append(out, c)
			i++
			continue
		}

		r, size := utf8.DecodeRune(text[i:])
		if r == utf8.RuneError { // frequent in encoded records
			out = append(out, string(utf8.RuneError)...)
		} else {
			out = appendUnaccented(out, unicode.ToLower(r))
		}
		i += size
	}
	return out
}

func appendUnaccented(out []byte, lower rune) []byte {
	if lower == 'ß' {
		return append(out, "ss"...)
	}
	if base, ok := baseLetters[lower]; ok {
		return utf8.AppendRune(out, base)
	}
	if unicode.Is(unicode.Inherited, lower) { // combining accents, but not the vowel signs of Indic scripts
		return out
	}
	return utf8.AppendRune(out, lower)
}

// foldPhrase is foldName for several words. It also ignores the style of apostrophes.
func foldPhrase(text string) string { return strings.ReplaceAll(foldName(text), "’", "'") }

// foldText is foldPhrase with the offsets that trace matches back to the original.
func foldText(text string) decodedText {
	var folded strings.Builder
	offsets := make([]int, 0, len(text)+1)
	for i, r := range text {
		folded.WriteString(foldPhrase(string(r)))
		for len(offsets) < folded.Len() {
			offsets = append(offsets, i)
		}
	}
	return decodedText{folded.String(), append(offsets, len(text))}
}
