// SPDX-License-Identifier: Apache-2.0

package audience

import "refdesk/cluster/desk/lazyregexp"

// fileWords maps each word that can announce a file to the test of whether it does so in a phrase.
var fileWords = map[string]func(phrase) bool{
	"attached": isAttached, "enclosed": isAttached,
	"attach": authorAttaches, "enclose": authorAttaches,
	"attaching": authorIsAttaching, "enclosing": authorIsAttaching,
	"attachment": refersToAttachment, "attachments": refersToAttachment,
	"enclosure": refersToAttachment, "enclosures": refersToAttachment,
	"here": presentsFile, "here's": presentsFile,
	"sending": authorSendsFile, "included": authorSendsFile, "including": authorSendsFile,
	"pfa": func(p phrase) bool { return p.before == "" }, // "please find attached"
}

// Parts of the patterns below.
const (
	anyWord  = `(?:\S+ )`
	author   = `(?:i|we)(?:'m|'re|'ve|'ll| am| are| have| will)?`
	adverbs  = `(?: (?:also|just|now|hereby|therefore|already|kindly|herewith))*`
	thisMail = `(?:this|my|our) (?:e-?mail|mail|message|reply|response|answer|note|letter)|this$`
	fileNoun = `(?:pdf|file|form|document|scan|screenshot|spreadsheet|copy|photo|picture|image|handout|slides|receipt|invoice)s?`

	// otherNoun names what is attached or enclosed in another sense.
	otherNoun = `(?:fee|fine|charge|cost|price|penalty|deposit|hold|block|string|stigma|link|url|label|barcode|sticker|tag|` +
		`cable|charger|keyboard|printer|scanner|device|drive|garage|car park|caf[eé]|building|room|space|area|booth|pod|carrel|courtyard)s?`
)

// endsWith and startsWith compile a pattern for the words before and after a keyword.
func endsWith(pattern string) lazyregexp.Regexp {
	return lazyregexp.New(`(?:^| )(?:` + pattern + `)$`)
}

func startsWith(pattern string) lazyregexp.Regexp {
	return lazyregexp.New(`^(?:` + pattern + `)(?: |$)`)
}

var (
	// The patron sent the file, or tried to.
	patronBeforeRE = endsWith(`you(?:'ve|'d)?(?: (?:have|had|just|also|already|kindly|may|might|must|seem|to|\S+ly))*|` +
		`(?:thanks|thank you) ` + anyWord + `{0,2}for(?: sending)?(?: the| your)?|` +
		author + `(?: \S+){0,3} (?:open|opened|received|got|read|reviewed|checked|see|seen|saw|(?:look|looked) at) (?:the|an|any|your)`)
	patronAfterRE = startsWith(anyWord + `{0,3}(?:you(?:'ve| have| had)? (?:sent|provided|shared|forwarded|uploaded|included|tried)|` +
		`(?:in|from|with) your ` + anyWord + `?(?:e-?mail|message|reply)|(?:did not|didn't) (?:come|arrive|open|reach))`)
	yourRE     = endsWith(`your`)
	pointsAtRE = endsWith(`(?:see|find|is|are) your`)

	// Nothing is attached, or not to this reply.
	absentRE = endsWith(`(?:not|\S+n't|never|cannot|no longer)(?: (?:been|be|yet|get|come|\S+ly|(?:see|find|have) (?:any\S*|an?)(?: \S+)?))*|` +
		`(?:no|nothing|without)(?: \S+){0,2}(?: (?:is|are|been))?|(?:was|were|had been|be|being|gets?|got|become|became|feel|stays?|remains?)(?: \S+ly| very| too)?`)
	conditionRE = lazyregexp.New(`\b(?:if|once|when|whether|unless|until|sure|ensure|check that)(?: \S+)+ (?:is|are|been)$|` +
		`^(?:please |(?:can|could|would) you (?:please )?)?(?:reply|send|resend|email|return|try|write)\b.* with `)
	hypotheticalRE = endsWith(`(?:should|will) be`)
	laterRE        = lazyregexp.New(`\b(?:later|tomorrow|when|once|next|soon|if|after)\b|\b(?:last|previous|earlier) (?:e-?mail|message|reply)`)

	// The file went with an earlier email, unless that email is only mentioned.
	earlierMailRE = startsWith(anyWord + `{0,5}(?:to|in|with) (?:my|our|the|an?) (?:last|previous|earlier) (?:e-?mail|mail|message|reply)`)
	mentionsRE    = lazyregexp.New(`\b(?:i|we|you|that|which|as|again|missing|correction|update|addendum)\b|ed (?:to|in|with) `)
	pastAuthorRE  = endsWith(`(?:` + author + `|(?:i|we)(?:'d| had))` + adverbs)
	inOrWithRE    = startsWith(`in|with`)

	// The word has another sense.
	otherBeforeRE  = endsWith(`(?:an?|any) ` + anyWord + `?` + otherNoun + `|fully|partly|emotionally|very|quite`)
	otherSubjectRE = endsWith(otherNoun + `(?: (?:is|are|has been|have been|that is|that are))?(?: \S+ly| also| still)?`)
	namesFileRE    = lazyregexp.New(`\b(?:` + fileNoun + `|list|letter|statement|map|plan|of|about|showing)\b`)
	otherAfterRE   = startsWith(`(?:(?:is|are) )?(?:(?:an?|the) ` + anyWord + `?|study |reading |quiet |late )?` + otherNoun +
		`(?:$| (?:to|is|are|has|have|can|on|in|for|of|that|at|with|below))|by|onto|inside|within|` +
		`in (?:\S+ )?(?:quot\S+|brackets|parentheses|glass)|` +
		anyWord + `{1,4}to (?:your|their) ` + anyWord + `?(?:account|record|loan|card|request)`)
	attachedToRE = startsWith(`to`)
	toThisMailRE = startsWith(`(?:to|with|within|in) (?:` + thisMail + `)|to (?:help|show|get|give|save|assist|sign|complete|fill|print|explain|make)`)

	// Other forms of announcement.
	authorRE      = endsWith(author + adverbs + `|let me` + adverbs + `|` + author + `(?: \S+)? (?:happy|pleased|glad|forgot|going) to|^forgot to`)
	futureRE      = lazyregexp.New(`'ll\b|\b(?:will|going)\b`)
	gerundRE      = lazyregexp.New(`^(?:\S+ ){0,4}(?:is|are|requires|needs|works|can|may|will)\b`)
	seeRE         = endsWith(`(?:see|find|check|open|read|review|view|refer to|look at|per|in|sign|complete|fill (?:in|out)|print)(?: (?:the|my|this|these|both))?(?: pdf)?`)
	sentAsRE      = lazyregexp.New(`(?:\b` + author + adverbs + ` (?:send|sending|sent|added|adding|include|included|including)|^here|\b(?:is|are) (?:included|added))\b.*\b(?:as|an)(?: pdf)?$`)
	theRE         = endsWith(`the|this|my`)
	describesRE   = startsWith(`contains?|has|have|includes?|explains?|lists?|shows?|gives?|is (?:an?|the|your)`)
	otherAttachRE = startsWith(`theory|styles?|disorders?|parenting|and|research|size|limits?|button|icon|field|menu|tab|section`)
	elsewhereRE   = lazyregexp.New(`\b(?:below|post|by mail|to (?:our|the|your))\b`)
	presentedRE   = lazyregexp.New(`^(?:(?:is|are) )?(?:you )?(?:an?|the|your|my) (?:(?:\S+ ){0,2})` + fileNoun + `(?:$| (?:you|of|that|for|as|with|i|we|here|now)\b)`)
)

// isPatronsFile reports whether the phrase is about a file that the patron sent or tried to send.
func (p phrase) isPatronsFile() bool {
	if patronBeforeRE().MatchString(p.before) {
		return true
	}
	if yourRE().MatchString(p.before) && !pointsAtRE().MatchString(p.before) {
		return true
	}

	// The author may be returning it: "I have attached the form you sent."
	returned := p.before == "" || authorRE().MatchString(p.before)
	return !returned && patronAfterRE().MatchString(p.after)
}

// wasSentEarlier handles "I attached the form to my last email" and "It is attached in my last email".
func (p phrase) wasSentEarlier() bool {
	passage := earlierMailRE().FindString(p.after)
	if passage == "" || mentionsRE().MatchString(passage) {
		return false
	}
	return pastAuthorRE().MatchString(p.before) || inOrWithRE().MatchString(passage)
}

// hasOtherSense reports whether what is attached is no file, or is attached to something else than the reply.
func (p phrase) hasOtherSense() bool {
	if otherBeforeRE().MatchString(p.before) {
		return true
	}
	if otherSubjectRE().MatchString(p.before) && !namesFileRE().MatchString(p.before) {
		return true
	}
	if toThisMailRE().MatchString(p.after) {
		return false
	}
	return attachedToRE().MatchString(p.after) || otherAfterRE().MatchString(p.after)
}

// isAttached handles "The form is attached", "I've attached it", "Attached is…" and "the attached form".
func isAttached(p phrase) bool {
	if hypotheticalRE().MatchString(p.before) { // only "It should be attached to this email" announces one
		return toThisMailRE().MatchString(p.after) && !laterRE().MatchString(p.after)
	}

	absent := absentRE().MatchString(p.before) || conditionRE().MatchString(p.before) || p.wasSentEarlier()
	return !absent && !p.isPatronsFile() && !p.hasOtherSense()
}

// authorAttaches handles "I attach the form" and "I'll attach it".
func authorAttaches(p phrase) bool {
	later := futureRE().MatchString(p.before) && laterRE().MatchString(p.after)
	return authorRE().MatchString(p.before) && !later && !p.hasOtherSense()
}

// authorIsAttaching handles "I'm attaching the form" and "Attaching the form".
func authorIsAttaching(p phrase) bool {
	elliptic := (p.before == "" || p.before == "also") && !gerundRE().MatchString(p.after)
	return (elliptic || authorRE().MatchString(p.before)) && !p.hasOtherSense()
}

// refersToAttachment handles "See the attachment", "I'm sending it as an attachment" and "Attachment: form".
func refersToAttachment(p phrase) bool {
	if p.isPatronsFile() || otherAttachRE().MatchString(p.after) && !theRE().MatchString(p.before) {
		return false
	}

	heading := p.before == "" && p.after == "" && p.introduces
	described := theRE().MatchString(p.before) && describesRE().MatchString(p.after)
	return heading || described || seeRE().MatchString(p.before) || sentAsRE().MatchString(p.before)
}

// presentsFile handles "Here is the PDF", unless a link or the text itself may be meant.
func presentsFile(p phrase) bool {
	elsewhere := p.hasLink || p.introduces || elsewhereRE().MatchString(p.after) || laterRE().MatchString(p.after)
	return !elsewhere && presentedRE().MatchString(p.after)
}

// authorSendsFile handles "I'm sending you the scan" and "I've included a copy".
func authorSendsFile(p phrase) bool { return authorRE().MatchString(p.before) && presentsFile(p) }
