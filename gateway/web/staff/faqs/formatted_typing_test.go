// SPDX-License-Identifier: Apache-2.0

package faqs_test

// typedAnswers are model-written answers, typed as a librarian would.
var typedAnswers = []editorCase{
	{
		name: "hours",
		keys: "{^b}Term time{^b}\nMonday - Friday: 8am - 10pm\nSaturday: 10am - 6pm\nSunday: closed\n\n{bold}Vacation{bold}\nMon–Fri 9–5*\n* except bank holidays",
		want: "<p><b>Term time</b>/Monday - Friday: 8am - 10pm/Saturday: 10am - 6pm/Sunday: closed</p><p><b>Vacation</b>/Mon–Fri 9–5*/* except bank holidays</p>",
	},
	{
		name: "address",
		keys: "Write to us at:\n\nHartley Library\n12 University Road\nSuite #204\nSpringfield, IL 62701\nTel. +1 (217) 555-0134\n+44 23 8059 2180 from the UK",
		want: "<p>Write to us at:</p><p>Hartley Library/12 University Road/Suite #204/Springfield, IL 62701/Tel. +1 (217) 555-0134/+44 23 8059 2180 from the UK</p>",
	},
	{
		name: "steps",
		keys: "To print:\n1. Send your document.\n2. Tap your card.\n{image:Card}\n3. Choose Print all.\n4. Log out.",
		want: "<p>To print:</p><ol><li>Send your document.</li><li>Tap your card./<img Card></li><li>Choose Print all.</li><li>Log out.</li></ol>",
	},
	{
		name: "prices",
		keys: "Black and white: $0.10* per page\nColour: $0.50* per page\nA3 costs 2 x A4 (2*$0.10)\n\n*Prices include tax.\n**Staff print free.",
		want: "<p>Black and white: $0.10* per page/Colour: $0.50* per page/A3 costs 2 x A4 (2*$0.10)</p><p>*Prices include tax./**Staff print free.</p>",
	},
	{
		name: "shelf",
		keys: "Ask for MS_Add_1234_b or the box __A12__.\n#12 is on Level 2.\n# of copies: 3\nQA76.73 .C153 is C# and C++.\nThe form has a line: Name ________ Card ________",
		want: "<p>Ask for MS_Add_1234_b or the box __A12__./#12 is on Level 2./# of copies: 3/QA76.73 .C153 is C# and C++./The form has a line: Name ________ Card ________</p>",
	},
	{
		name: "email",
		keys: "Email first_last@library.example.edu or see www.library.example.edu/ill_form.\nYour login is <student number>@uni.edu, e.g. <s1234567@uni.edu>.\nThe drive is \\\\files\\library\\_scans",
		want: "<p>Email <a mailto:first_last@library.example.edu>first_last@library.example.edu</a> or see <a http://www.library.example.edu/ill_form>www.library.example.edu/ill_form</a>./Your login is <student number>@uni.edu, e.g. <<a mailto:s1234567@uni.edu>s1234567@uni.edu</a>>./The drive is \\\\files\\library\\_scans</p>",
	},
	{
		name: "year",
		keys: "The library opened in\n1990. That year we had 5,000 books.\n\n2005. The new wing opened.\n\n2020. We went online.",
		want: "<p>The library opened in/1990. That year we had 5,000 books.</p><p>2005. The new wing opened.</p><p>2020. We went online.</p>",
	},
	{
		name: "indent",
		keys: "Cite it like this:\n\n     Smith, J. (2020). {^i}The book{^i}. Penguin.\n          Second line hanging.\n\nThen check with your tutor.",
		want: "<p>Cite it like this:</p><p>·····Smith, J. (2020). <i>The book</i>. Penguin./··········Second line hanging.</p><p>Then check with your tutor.</p>",
	},
	{
		name: "emoji",
		keys: "📚 Books: 3 weeks\n💻 Laptops: 4 hours :)\n{^b}⚠️ Late fees apply!{^b}Pay online <3\n-> ask at the desk\n> 10 items needs approval\nThanks",
		want: "<p>📚 Books: 3 weeks/💻 Laptops: 4 hours :)/<b>⚠️ Late fees apply!</b>Pay online <3/-> ask at the desk/> 10 items needs approval/Thanks</p>",
	},
	{
		name: "french",
		keys: "{^b}Attention :{^b} l'accès est réservé aux étudiant·e·s.\n« Prêt entre bibliothèques » : 5 € ~ 8 €\n- carte d'étudiant\n- pièce d'identité\n\n1er étage\n------\nMerci !",
		want: "<p><b>Attention :</b> l'accès est réservé aux étudiant·e·s./« Prêt entre bibliothèques » : 5 € ~ 8 €</p><ul><li>carte d'étudiant</li><li>pièce d'identité</li></ul><p>1er étage/------/Merci !</p>",
	},
	{
		name: "arabic",
		keys: "{^b}ساعات العمل:{^b} من ٨ صباحاً\n{numbers}افتح الموقع\nاختر eduroam\n\nشكراً",
		want: "<p><b>ساعات العمل:</b> من ٨ صباحاً</p><ol><li>افتح الموقع</li><li>اختر eduroam</li></ol><p>شكراً</p>",
	},
	{
		name: "sub",
		keys: "1) Find the book\n2) Click Request\n   a) choose a branch\n   b) confirm\n3) Wait for the email\n\n• Bring ID\n• Bring card",
		want: "<ol><li>Find the book</li><li>Click Request/···a) choose a branch/···b) confirm</li><li>Wait for the email</li></ol><ul><li>Bring ID</li><li>Bring card</li></ul>",
	},
	{
		name: "tab",
		keys: "{numbers}Find it\nRequest it\n{Tab}Choose a branch\nConfirm\n{Shift+Tab}Wait\n\nDone",
		want: "<ol><li>Find it</li><li>Request it<ol><li>Choose a branch</li><li>Confirm</li></ol></li><li>Wait</li></ol><p>Done</p>",
	},
	{
		name: "mixed",
		keys: "{heading}Visitors\nBring these:\n1. Proof of address\n- a bill\na lease\n\nA photo\n\n{heading}Staff\nNothing.",
		want: "<h2>Visitors</h2><p>Bring these:</p><ol><li>Proof of address<ul><li>a bill</li><li>a lease</li></ul></li><li>A photo</li></ol><h2>Staff</h2><p>Nothing.</p>",
	},
	{
		name: "gap",
		keys: "1. Open the lid.\n\n{image:Card}\n{numbers}Press Scan.{image:Card}\nClose it.\n\nIf it jams, ask.\n4. Log out.",
		want: "<ol><li>Open the lid./<img Card></li><li>Press Scan./<img Card></li><li>Close it.</li></ol><p>If it jams, ask.</p><ol 4><li>Log out.</li></ol>",
	},
	{
		name: "undo",
		keys: "1. {^z}Mai: geschlossen\nOops{^b} wrong{^b}{ArrowLeft}{End}\n{bullets}a{^z}{^z}{^z}{^y}Fine",
		want: "<p>1. Mai: geschlossen/Oops <b>wrong</b>/Fine</p>",
	},
	{
		name: "rework",
		keys: "Fees\nBooks are free\nFilms cost money{Shift+ArrowLeft*5}{^b}{End}{Shift+Home}{Shift+ArrowUp}{bullets}{^Home}{heading}",
		want: "<h2>Fees</h2><ul><li>Books are free</li><li>Films cost <b>money</b></li></ul>",
	},
	{
		name: "merge",
		keys: "One\n{heading}Two{Home}{Backspace} {End}\n1. a\nb\nc{ArrowUp}{Home}{Backspace}{Backspace}",
		want: "<p>One Two</p><ol><li>ab</li><li>c</li></ol>",
	},
	{
		name: "link",
		keys: "See {link:the [new] form|https://a.example/x_(y)?a=1&b=2} today!{link:Fees|/faq/fees}\nSearch {^b}librar* AND wom*n{^b}, or un{^i}believ{^i}able. Type <b>, &amp; or `x`.",
		want: "<p>See <a https://a.example/x_(y)?a=1&b=2>the [new] form</a> today!<a /faq/fees>Fees</a>/Search <b>librar* AND wom*n</b>, or un<i>believ</i>able. Type <b>, &amp; or `x`.</p>",
	},
	{
		name:  "table",
		start: "| Day | Hours |\n| --- | --- |\n| Mon | 9–5 |",
		keys:  "{click:9–5}{End}\nnot 12|1{add-row}Tue{Tab}{^b}shut",
		want:  "<table><tr><th>Day</th><th>Hours</th></tr><tr><td>Mon</td><td>9–5/not 12|1</td></tr><tr><td>Tue</td><td><b>shut</b></td></tr></table>",
	},
}
