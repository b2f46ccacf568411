// SPDX-License-Identifier: Apache-2.0

package mailweek

import "strings"

// weekMail is one of the mails with which patrons begin a week.
type weekMail struct {
	from    string // "Name <address>"
	subject string
	text    string
	cc      string // addresses
	to      string // "" = the library's main address
}

// person splits a sender into name and address.
func (m weekMail) person() (name, address string) {
	name, address, _ = strings.Cut(strings.TrimSuffix(m.from, ">"), " <")
	return name, address
}

// weekMails are fifty mails of ordinary people.
func weekMails() []weekMail {
	return []weekMail{
		{from: "Ruth Adeyemi <ruth@patron.test>", subject: "24 December", text: "Hello,\n\nis the reading room open on the 24th? My train leaves at four and I'd like to use the morning.\n\nRuth Adeyemi"},
		{from: "Pablo Ortiz <pablo.ortiz@patron.test>", subject: "christmas eve??", text: "hi are you open on christmas eve"},
		{from: "Owen Pritchard <owen@patron.test>", subject: "Renewal please", text: "Could you renew all my books? They're due on Wednesday and I'm at my mum's.\nCard 20417\n\nOwen"},
		{from: "Annelise Vogt <a.vogt@uni.test>", subject: "Introduction for my seminar", cc: "jonas.reuter@patron.test, li.na@patron.test, omar@patron.test", text: "Dear colleagues,\n\nwe'd like an introduction to the newspaper archive for a small group, ideally in January. My three students are in copy; please keep them posted.\n\nKind regards\nAnnelise Vogt\nDepartment of History"},
		{from: "Hank Morris <hank@patrn.test>", subject: "lost scarf", text: "I think I left a green scarf on the second floor yesterday. Has anyone handed it in?\nHank"},
		{from: "Priya Nair <priya@patron.test>", subject: "Article from 1987", text: "Good morning, can you get me this? J. Mar. Biol. 12 (1987), pages 33-41. I don't need the figures in colour.\n\nThank you so much!\nPriya"},
		{from: "Sofia Lindqvist <sofia@patron.test>", subject: "Has my book arrived", text: "You told me that the interlibrary loan would come on Thursday. Could you write to me when it's there?\n/Sofia"},
		{from: "Rankings Pro <hello@rankings.test>", subject: "Your website is losing visitors!", text: "Hi there,\n\nI was looking at your website and noticed some errors. We can put you on page 1 of Google. Shall I send a quote?\n\nBest,\nKevin"},
		{from: "Peter Kowalski <peter.kowalski@uni.test>", subject: "Reference list", text: "Which style does the history department want for footnotes? I find two different PDFs on your pages.\n\nP. Kowalski"},
		{from: "Ida Berg <ida.berg@uni.test>", subject: "Fwd: Question about the map room", text: "Can one of you take this? It landed on my desk.\n\nIda\n\n---------- Forwarded message ---------\nFrom: Walter Sims <walter@oldmaps.test>\nDate: Sun, 20 Dec 2026 at 18:02\nSubject: Question about the map room\nTo: <ida.berg@uni.test>\n\nMay I photograph the 1788 county map?"},
		{from: "Carol Finch <carol@patron.test>", subject: "missing dvd", text: "One DVD of the box set (no 3) isn't in the case I borrowed. What now?"},
		{from: "Carol Finch <carol@patron.test>", subject: "late fee", text: "And while I'm at it: why do I owe 2.40?"},
		{from: "Yusuf Demir <yusuf@patron.test>", to: "desk@desk.test, digital@desk.test", subject: "E-reader won't open my loan", text: "My e-reader says \"licence expired\" but I borrowed the book this morning. It's a Tolino.\n\nYusuf"},
		{from: "Beth Sorensen <beth@patron.test>", subject: "VPN", text: "The VPN asks for a second password. Which one is that?\n\nThanks, Beth"},
		{from: "Dana Whitlock <dana@patron.test>", subject: "Study room", text: "Can I book a study room for six people on Friday afternoon?"},
		{from: "Emil Krause <emil@patron.test>", subject: "Bibliotheksausweis", text: "Guten Tag,\n\nmein Ausweis ist abgelaufen. Was muss ich mitbringen?\n\nMit freundlichen Grüßen\nEmil Krause"},

		{from: "Agnes Moreau <agnes@patron.test>", subject: "Microfilm", text: "Do you still have the microfilm readers? The website doesn't say."},
		{from: "Ben Carter <bcarter@patron.test>", subject: "", text: "do u have the new murder mystery by that radio guy"},
		{from: "Chiara Russo <chiara@patron.test>", subject: "Tesi di dottorato", text: "Buongiorno, dove posso consegnare la copia stampata della mia tesi?\nGrazie, Chiara"},
		{from: "Derek Olsen <derek@patron.test>", subject: "Parking", text: "Is there any disabled parking close to the entrance? I'm bringing my father on Saturday."},
		{from: "Elif Kaya <elif@patron.test>", subject: "Job?", text: "Hello! Are you looking for student assistants next term? I'd love to work in a library :)"},
		{from: "Frank Doyle <frank@patron.test>", subject: "Complaint", text: "The heating on the third floor has been off since MONDAY. People sit there in their coats. Do something.\n\nF. Doyle"},
		{from: "Grace Kim <grace@patron.test>", subject: "Printing from phone", text: "How can I print from my phone? The app can't find the printer.\n\nSent from my iPhone"},
		{from: "Hugo Blanc <hugo@patron.test>", subject: "Wifi", text: "Wifi drops every ten minutes near the windows."},
		{from: "Irene Papas <irene@patron.test>", subject: "Donation of books", text: "Dear Sir or Madam,\n\nmy late husband left about 300 books on Greek history. Would the library be interested? I could send you a list.\n\nYours sincerely\nIrene Papas"},
		{from: "Jack Lowe <jack@patron.test>", subject: "Re: Re: opening hours", text: "so is it 9 or 10 on sundays"},
		{from: "Karin Holm <karin@patron.test>", subject: "Group visit", text: "I teach year 5 and would like to come with 24 children in February. Who do I talk to?"},
		{from: "Liam Walsh <liam@patron.test>", subject: "Locker 114", text: "The key broke off in locker 114 with my laptop in it. I need it tomorrow at 8!!"},
		{from: "Marta Nowak <marta@patron.test>", subject: "Photocopy of a chapter", text: "Is it allowed to copy a whole chapter for a course of 20?"},
		{from: "Nils Aho <nils@patron.test>", subject: "Old exam papers", text: "Where do I find old exam papers for Statistics 2?"},
		{from: "Olga Petrova <olga@patron.test>", subject: "Каталог", text: "Добрый день! Есть ли у вас русские газеты до 1917 года?\nОльга"},
		{from: "Paul Meier <paul@patron.test>", subject: "Book damaged", text: "My dog chewed the corner of \"Emma\". What does it cost? I'm so sorry."},
		{from: "Quinn Taylor <quinn@patron.test>", subject: "Name change", text: "I've changed my name. Can my library card say Quinn from now on, without the old one showing up anywhere?"},
		{from: "Rosa Silva <rosa.silva@patron.test>", subject: "Citation software", text: "Which citation program do you support? My supervisor says Zotero, my friend says Citavi."},
		{from: "Sam Becker <sam@patron.test>", subject: "Noise", text: "There's a phone ringing at the front desk in the evenings and nobody picks up."},
		{from: "Tara Singh <tara@patron.test>", subject: "Census 1911", text: "Do you have access to the 1911 census? I'm looking for my great-grandmother, Mary Ellen Tubb."},
		{from: "Uwe Lang <uwe@patron.test>", subject: "Mahnung", text: "Ich habe eine Mahnung bekommen, aber das Buch am Freitag zurückgegeben (Automat!). Bitte prüfen."},
		{from: "Vera Costa <vera.costa@patron.test>", subject: "Large print", text: "Has the library large-print novels? My mother can't read the normal ones any longer."},
		{from: "Will Hart <will@patron.test>", subject: "3D printer", text: "Is the 3D printer free on Tuesday? I need about two hours."},
		{from: "Xenia Wolf <xenia@patron.test>", subject: "Patent search", text: "Could somebody show me how to search for patents? Any day next week is fine."},
		{from: "Yara Haddad <yara@patron.test>", subject: "Quiet carrels", text: "How does one get one of the carrels on the top floor?"},
		{from: "Zoe Grant <zoe@patron.test>", subject: "Access after graduation", text: "I graduate in January. How long does my login for the databases work?"},
		{from: "Adam Fox <adam@patron.test>", subject: "Scan", text: "The scanner mails me empty PDFs."},
		{from: "Bianca Roth <bianca@patron.test>", subject: "Reading group", text: "Is the reading group open to people from outside the university?"},
		{from: "Colin Webb <colin@patron.test>", subject: "Standing order", text: "Please cancel my reservation of \"The Long Winter\", I bought it."},
		{from: "Daisy Ng <daisy@patron.test>", subject: "Baby change", text: "Where can I change a baby? The sign on the first floor points to a wall."},
		{from: "Eric Stone <eric@patron.test>", subject: "Thesis template", text: "Do you have a LaTeX template for the thesis? The link on your page is dead."},
		{from: "Flora Diaz <flora@patron.test>", subject: "Music scores", text: "May I take the Dvořák parts home for our quartet?"},
		{from: "Gus Palmer <gus@patron.test>", subject: "Newspaper from my birthday", text: "Can I get a copy of the local paper of 3 May 1961? It's for my brother's 65th, well, belated."},
		{from: "Hana Sato <hana@patron.test>", subject: "Interlibrary loan from Japan", text: "Is it possible to order a book from Kyoto, and what does it cost?"},
	}
}
