// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// Parts of signatures such as "Sent from my iPhone". An apology for typos may follow.
	device  = `(iphon\p{L}*|ipad|ipod|android|black ?berry|smart ?phone|phone|mobile|handy|mobil\p{L}*|handheld|tablet|cell|device|galaxy|samsung|htc|huawei|xiaomi|nokia|pixel|sony|lg|oneplus|redmi|windows|outlook|yahoo|gmail|mailbox|mail|airmail|sparrow|spark|aol|gmx|web\.de|protonmail|proton|hotmail|thunderbird|nexus|motorola|moto|alcatel|zte|kindle|mac|macbook|surface|work|app|почт\p{L}*|мобильн\p{L}*|телефон\p{L}*|t[ée]l[ée]phone|tel[eé]fono?)`
	sentBy  = `(sent|send|enviad[oa]|envoyé|envoy[eé]e?|inviat[oa]|gesendet|verzonden|verstuurd|verstuurt|skickat|sendt|lähetetty|wysłan[eoay]|wysłano|odesláno|odoslané|poslano|отправлено|надіслано|gönderildi|küldve|trimis|στάλθηκε|get|written|typed|dictated|послано|enviats?|dikirim|(đã )?gửi|elküldve)`
	through = `(from|with|via|by|using|desde|de|depuis|avec|do|dal?|con|tramite|von|vom|mit|vanaf|vanuit|van|met|från|med|fra|z|za|ze|mého|с|из|от|через|dari|din|des del?|à partir de|à partir d’|з|зі|από|từ|az|från min|for)`

	// Allows a word such as "my" before the device name.
	fromDevice = lazyregexp.New(`(?i)^[\s<(\[*_]*` + sentBy + ` ` + through + `( (a|an|my|our|mi|mon|ma|meinem|meiner|mein|mijn|min|mitt|mio|mia|meu|minha|mojego|mého|моего|the|il|le|la))? ?([^.,;!?\n]|\.\p{L}){0,45}$`)
	knownName  = lazyregexp.New(`(?i)(^|[^\p{L}])` + device + `|ti-\d\d|\d+g\b`)
	excuse     = lazyregexp.New(`(?i)[.,;!–-]+ *(please |pls |sorry|excuse|pardon|forgive|apolog|kindly |brevity|typo|entschuldig|désolé|perdon|scus)[^\n]*$`)
	link       = lazyregexp.New(`(?i)\]?\(?<?\[?https?://[^\s]*`)

	// Mobile signatures with a different word order.
	phoneLines = lazyregexp.New(`(?i)^[\s<(*_]*((von|vom) meine[mr] .{2,60} (gesendet|geschickt)|diese (nachricht|e-?mail) wurde von .{2,80} gesendet|(from|via) (my )?(mobile|phone|iphone|ipad|android|smartphone)( \w{1,10})?|` +
		`sent from my [\w-]+, samsung .{1,40}|yahoo mail: search, organi[sz]e, conquer|lähetetty \S*(iphone|ipad|android|puhelim|outlook|sähköposti|windows)\S*.{0,30}|.{1,40}(dan|den|tan|ten) gönderildi|.{1,40}r[óő]l (el)?küldve|ส่งจาก .{1,40}|從我的 .{1,30} 傳送|从我的.{1,30}(发送|傳送|发出)|发自(我的)?.{1,30}|發自(我的)?.{1,30}|.{1,30}から送信|나의 .{1,30}에서 보냄|내 .{1,30}에서 보냄|נשלח מ.{1,40}|أرسلت من .{1,40}|` +
		`(get|download|holen sie sich|laden sie|obtenir|télécharger|téléchargez|obtener|obtén|obtenga|descargar?|scarica|ottieni|obter|obtenha|baixar|hämta|skaffa|hent|få|pobierz|hanki|lataa|získat|stáhnout|скачать|загрузить|отримати|indir|edin)( \S{1,12})? outlook .{1,40}|outlook (für|pour|para|per|voor|för|til|dla|pro|для|for|için) .{0,12}(ios|android).{0,40}|` +
		`(get|download) [\w ]{2,25} for (android|ios|iphone|ipad)|(von|vom|mit|über|via) [^.!?]{0,20}` + device + `[^.!?]{0,20} (gesendet|verschickt|geschickt))[\s>)*_.!]*$`)
	// "Ann from mobile" could be body text, so it counts only when set apart.
	byName = lazyregexp.New(`(?i)^\p{L}+ (from|via) (my )?(mobile|iphone|ipad|android|smartphone)$`)
	// "Sent by mail" is body text, not a signature.
	byMail = lazyregexp.New(`(?i)^\S+ (by|via|with|per|mit|par|por) (the )?(e-?)?mail\b`)

	onlyPunctuation = lazyregexp.New(`^[\s\-_*#~=+—–.ᐧ>]+$`)
	contact         = lazyregexp.New(`(?i)https?://|www\.|@|\+?\d[\d ()./-]{6,}\d`)

	// What distinguishes contact details from a request that the author has set off with a rule.
	phoneOrAddress = lazyregexp.New(`\S@\S|\d([ ()./-]{0,2}\d){6}`)
	citation       = lazyregexp.New(`(?i)\b(doi|isbn|issn|pmid|arxiv)\b|\((1[5-9]|20)\d\d[a-z]?\)|\b(pp|vol)\. ?\d|\bet al\b|\b97[89][\d-]{10}`)
	numericDate    = lazyregexp.New(`\b(\d{4}-\d\d-\d\d|\d\d?[./]\d\d?[./]\d{4}|\d{4}-(19|20)\d\d)\b`)
	fullSentence   = lazyregexp.New(`(^|\s)\p{Ll}+\s.*[.!]$|\s\p{Ll}+[.!]$|。$`)
	listWords      = anyOf("mailing", "listinfo", "listserv", "unsubscribe", "this list", "this topic", "this group")
)

var dropBrackets = strings.NewReplacer("[", "", "]", "")

// phoneSignature reports whether the whole of t is a mobile signature such as "Sent from my
// iPhone".
func phoneSignature(t string) bool {
	if utf8.RuneCountInString(t) > 200 {
		return false
	}

	t = strings.TrimSpace(dropBrackets.Replace(link().ReplaceAllString(t, "")))
	if byMail().MatchString(t) {
		return false
	}
	if phoneLines().MatchString(t) {
		return true
	}

	core := excuse().ReplaceAllString(t, "")
	core = strings.TrimRight(core, " .!>)]*_")
	return fromDevice().MatchString(core) && (knownName().MatchString(core) || (len(strings.Fields(core)) <= 4 && core != t))
}

// maxNotices limits the footers removed from a message. Each server on the route may add one.
const maxNotices = 8

// contentEnd returns the end of lines[from:to] without trailing signatures, rules and boilerplate
// footers.
func contentEnd(lines []line, from, to int) int {
	end := trimTrailer(lines, from, to)
	for range maxNotices {
		above := noticeStart(lines, from, end)
		if above == end {
			break
		}
		end = trimTrailer(lines, from, above)
	}

	for i := from; i < end; i++ {
		if lines[i].depth == 0 && isSignature(lines[i:end]) {
			return trimTrailer(lines, from, i)
		}
	}
	return end
}

// withoutSignature returns the lines of a staff answer without mobile signatures, and without a signature
// after "--". Unlike contentEnd, it keeps what looks like a footer or follows a drawn rule, because that may
// be part of the answer.
func withoutSignature(lines []line) []line {
	end := contentEnd(lines, 0, len(lines))
	kept := slices.Clone(lines[:end])
	for _, l := range lines[end:] {
		text := strings.TrimSpace(l.plain)
		if text == "--" || text == "—" {
			break
		}

		extraBlank := text == "" && (len(kept) == 0 || strings.TrimSpace(kept[len(kept)-1].plain) == "")
		if !extraBlank && !phoneSignature(text) && !byName().MatchString(text) {
			kept = append(kept, l)
		}
	}
	return kept[:trimTrailer(kept, 0, len(kept))]
}

// trimTrailer returns the end of lines[from:to] without trailing empty lines, rules and mobile
// signatures.
func trimTrailer(lines []line, from, to int) int {
	for ; to > from; to-- {
		t := strings.TrimSpace(lines[to-1].plain)
		switch {
		case t == "":
		case lines[to-1].depth > 0:
			return to
		case onlyPunctuation().MatchString(t) && !meaningfulPunctuation(t), phoneSignature(t),
			to-1 > from && byName().MatchString(t) && endsParagraph(lines[to-2].plain):
		default:
			return to
		}
	}
	return to
}

// endsParagraph reports whether a line is empty or a mobile signature.
func endsParagraph(above string) bool { return strings.TrimSpace(above) == "" || phoneSignature(above) }

// meaningfulPunctuation reports whether t is content, such as "+1" or a code fence, rather than a
// rule.
func meaningfulPunctuation(t string) bool {
	return strings.HasPrefix(t, "```") || strings.HasPrefix(t, "...") || t == "+" || t == "+1" || t == "-"
}

// isSignature reports whether lines form a signature block. "-- " is the standard delimiter (RFC
// 3676 §4.3), but people also draw rules between paragraphs, so the block must be short and have no
// question, postscript or request.
func isSignature(lines []line) bool {
	mark := strings.TrimRight(lines[0].text, " \t\u00a0")
	exact := lines[0].text == "-- " || mark == "--"
	drawn := len(mark) >= 10 && strings.Trim(mark, "-_") == ""
	if !exact && mark != "—" && !drawn {
		return false
	}

	nonEmpty := 0
	for _, l := range lines[1:] {
		t := strings.TrimSpace(l.text)
		if t == "" {
			continue
		}
		if len(t) > maxDisclaimerBytes {
			return false
		}

		lower := strings.ToLower(t)
		question := strings.HasSuffix(t, "?") || strings.Contains(t, "? ")
		postscript := strings.HasPrefix(lower, "ps") || strings.HasPrefix(lower, "p.s") || strings.HasPrefix(lower, "nb")
		if l.depth > 0 || question || postscript {
			return false
		}

		nonEmpty++
		if nonEmpty > 25 {
			return false
		}
		if utf8.RuneCountInString(t) > 100 && !contact().MatchString(t) && lines[0].text != "-- " {
			return false
		}
	}

	switch {
	case lines[0].text == "-- ":
		return true
	case exact:
		return nonEmpty <= 12 && !slices.ContainsFunc(lines, isRequest)
	case drawn:
		return nonEmpty <= 15 && isContactBlock(lines[1:])
	}

	return nonEmpty <= 6 && contact().MatchString(unwrap(lines)) && !slices.ContainsFunc(lines, isRequest)
}

// isRequest reports whether a line has a citation, or is a sentence in the first person.
func isRequest(l line) bool {
	t := strings.TrimSpace(l.plain)
	return citation().MatchString(t) || (fullSentence().MatchString(t) && firstPerson().MatchString(t) && !phoneSignature(t))
}

// isContactBlock reports whether lines have a phone number or an email address, and no sentence or
// citation. A URL proves nothing, because patrons link to what they ask for.
func isContactBlock(lines []line) bool {
	found := false
	for _, l := range lines {
		t := strings.TrimSpace(link().ReplaceAllString(l.plain, ""))
		if citation().MatchString(l.plain) || numericDate().MatchString(t) || fullSentence().MatchString(t) || firstPerson().MatchString(t) {
			return false
		}
		found = found || phoneOrAddress().MatchString(t)
	}
	return found
}

// listFooterStart returns the index of a mailing list footer (a rule followed by a few lines with
// contact details), or len(lines).
func listFooterStart(lines []line) int {
	nonEmpty, contacts := 0, 0
	for i := len(lines) - 1; i >= 0 && nonEmpty <= 6; i-- {
		t := strings.TrimSpace(lines[i].text)
		if t == "" {
			continue
		}

		if len(t) >= 30 && strings.Trim(t, "_") == "" && lines[i].depth == 0 {
			belowQuote := slices.ContainsFunc(lines[:i], func(l line) bool { return l.depth > 0 })
			isFooter := listWords(strings.ToLower(unwrap(lines[i:]))) || belowQuote || isContactBlock(lines[i+1:])
			if contacts > 0 && isFooter && !slices.ContainsFunc(lines[i:], isRequest) {
				return i
			}
			return len(lines)
		}

		if strings.HasSuffix(t, "?") || lines[i].depth > 0 {
			return len(lines)
		}
		if l, _ := labelOf(t); l == labelFrom || l == labelSubject {
			return len(lines)
		}

		nonEmpty++
		if contact().MatchString(t) {
			contacts++
		}
	}

	return len(lines)
}
