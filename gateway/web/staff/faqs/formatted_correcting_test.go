// SPDX-License-Identifier: Apache-2.0

package faqs_test

const (
	threeSteps = "1. One\n2. Two\n3. Three"
	subSteps   = "1. One\n   - Red\n   - Blue\n2. Two\n3. Three"
	hoursTable = "| Day | Hours |\n| --- | --- |\n| Mon | Late |\n| Tue | Shut |"
	hoursHead  = "<table><tr><th>Day</th><th>Hours</th></tr>"
	monday     = "<tr><td>Mon</td><td>Late</td></tr>"
	tuesday    = "<tr><td>Tue</td><td>Shut</td></tr>"
	feesPage   = "# Fees\n\nBooks are free\nFilms are not"
	formLink   = "See [the old form](/faq/form) today"
	contacts   = "Call [555-0100](tel:+15550100), or see [lib.example/lockers](https://www.lib.example/lockers)."
	phoneLink  = "[+1 217 555 0100](tel:+12175550100)"
	localPhone = "[555-0143](tel:+12025550143)"
	trunkPhone = "[030 901820](tel:+4930901820)"
	shortURL   = "[lib.test/old](http://www.lib.test/old/)"
	mailLink   = "[ann@lib.test](mailto:ann@lib.test?subject=Hi)"
	safeLink   = "https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Flib.example%2Fhours&data=lena%40library.example&reserved=0"
	embedCode  = `<iframe src="https://a.example/v" title="Our tour"></iframe>`
)

// corrections change an answer in ways in which browsers' own editing goes wrong, or differs.
var corrections = []editorCase{
	// Cutting and pasting
	{"move a step up", threeSteps, "{triple:Three}{^x}{click:Two}{^v}", "<ol><li>One</li><li>Three</li><li>Two</li></ol>"},
	{"move a step to the end", threeSteps, "{triple:One}{^x}{click:Three}{End}{^v}", "<ol><li>Two</li><li>Three</li><li>One</li></ol>"},
	{"move a step into a new one", threeSteps, "{Shift+End}{^x}{click:Two}{End}\n{^v}", "<ol><li>Two</li><li>One</li><li>Three</li></ol>"},
	{"move two steps", threeSteps, "{click:Two}{Shift+ArrowDown}{Shift+End}{^x}{click:One}{^v}", "<ol><li>Two</li><li>Three</li><li>One</li></ol>"},
	{
		"move a step with its sublist", subSteps, "{Shift+ArrowDown*3}{^x}{click:Three}{^v}",
		"<ol><li>Two</li><li>One<ul><li>Red</li><li>Blue</li></ul></li><li>Three</li></ol>",
	},
	{
		"move a substep", subSteps, "{triple:Red}{^x}{click:Two}{^v}",
		"<ol><li>One<ul><li>Blue</li><li>Red</li></ul></li><li>Two</li><li>Three</li></ol>",
	},
	{"paste a step back", subSteps, "{triple:One}{^x}{^v}!", "<ol><li>One!<ul><li>Red</li><li>Blue</li></ul></li><li>Two</li><li>Three</li></ol>"},
	{"move a row up", hoursTable, "{drag:Tue|Shut}{^x}{click:Mon}{^v}", hoursHead + tuesday + monday + "</table>"},
	{"move a row down", hoursTable, "{drag:Mon|Late}{^x}{click:Shut}{End}{^v}", hoursHead + tuesday + monday + "</table>"},
	{"move a line", "One\nTwo\nThree", "{triple:Three}{^x}{click:Two}{^v}", "<p>One/Three/Two</p>"},
	{"move a line down", "One\nTwo\nThree", "{triple:One}{^x}{click:Three}{^v}", "<p>Two/One/Three</p>"},
	{"move a heading", "Text\n\n" + feesPage, "{triple:Fees}{^x}{^Home}{^v}", "<h2>Fees</h2><p>Text/Books are free/Films are not</p>"},
	{"cut a line's text and type", "One\nTwo\nThree", "{select:Two}{^x}New", "<p>One/New/Three</p>"},
	{"cut a line's text and remove the line", "One\nTwo\nThree", "{select:Two}{^x}{Backspace}", "<p>One/Three</p>"},
	{"cut a step's text and type", threeSteps, "{select:Two}{^x}New", "<ol><li>One</li><li>New</li><li>Three</li></ol>"},
	{"cut a step's text and remove the step", "- One\n- Two\n\nAsk", "{select:Two}{^x}{Backspace}", "<ul><li>One</li></ul><p>Ask</p>"},
	{"cut a heading's text and type", feesPage, "{select:Fees}{^x}Costs", "<h2>Costs</h2><p>Books are free/Films are not</p>"},
	{"cut a line with its break", "One\nTwo\nThree", "{click:Two}{Shift+ArrowDown}{^x}", "<p>One/Three</p>"},
	{"move words", "One **bold** two", "{select:bold}{^x}{End} {^v}", "<p>One two <b>bold</b></p>"},
	{
		"move a link and a picture", "Last", "{link:Fees|/faq/fees}{image:Map}{^Home}{Shift+ArrowRight*6}{^x}{^End}\n{^v}",
		"<p>Last/<a /faq/fees>Fees</a>/<img Map></p>",
	},

	// Replacing and deleting lines
	{"type over a step", threeSteps, "{triple:Two}New", "<ol><li>One</li><li>New</li><li>Three</li></ol>"},
	{"type over a heading", feesPage, "{triple:Fees}Costs", "<h2>Costs</h2><p>Books are free/Films are not</p>"},
	{"type over a cell", hoursTable, "{triple:Mon}Sun", hoursHead + "<tr><td>Sun</td><td>Late</td></tr>" + tuesday + "</table>"},
	{"delete a heading", feesPage, "{triple:Fees}{Backspace}", "<p>Books are free/Films are not</p>"},
	{"delete a step", threeSteps, "{triple:Two}{Delete}", "<ol><li>One</li><li>Three</li></ol>"},
	{"delete a step above its sublist", subSteps, "{triple:One}{Delete}", "<ol><li>Red</li><li>Blue</li><li>Two</li><li>Three</li></ol>"},
	{"type over everything", feesPage, "{^a}New", "<p>New</p>"},
	{"delete everything", threeSteps, "{^a}{Delete}New", "<p>New</p>"},
	{"join a heading and split it again", feesPage, "{click:Books}{Backspace}\n", "<h2>Fees</h2><p>Books are free/Films are not</p>"},
	{"delete words and characters", "One two 📚 three", "{End}{^Backspace}{Backspace*2}x{Home}{Delete}", "<p>ne two x</p>"},
	{"type over a row", hoursTable, "{drag:Mon|Late}Sun", hoursHead + "<tr><td>Sun</td><td></td></tr>" + tuesday + "</table>"},
	{"empty a row", hoursTable, "{drag:Mon|Late}{Delete}Sun", hoursHead + "<tr><td>Sun</td><td></td></tr>" + tuesday + "</table>"},
	{"keep cells apart", hoursTable, "{click:Late}{Backspace}{End}{Delete}", hoursHead + monday + tuesday + "</table>"},
	{"remove a row", hoursTable, "{click:Mon}{remove-row}", hoursHead + tuesday + "</table>"},
	{"add a row with Tab", hoursTable, "{click:Shut}{Tab}Wed{Tab}Open", hoursHead + monday + tuesday + "<tr><td>Wed</td><td>Open</td></tr></table>"},
	{"type over a line with its break", feesPage, "{click:Books}{Shift+ArrowDown}New", "<h2>Fees</h2><p>New/Films are not</p>"},
	{"join a step that has a sublist", "Go\n\n" + subSteps, "{End}{Delete}", "<p>GoOne</p><ol><li>Red</li><li>Blue</li><li>Two</li><li>Three</li></ol>"},
	{"leave a code block", "Run\n\n```\nls\n```", "{click:ls}{End}\n{^b}pwd\n\nDone", "<p>Run</p><pre><code>lspwd</code></pre><p>Done</p>"},
	{"add a picture in a code block", "Run\n\n```\nls\n```", "{click:ls}{End}{image:Map}", "<p>Run</p><pre><code>ls</code></pre><p><img Map></p>"},
	{"type below a final table", hoursTable, "{^End}Ask", hoursHead + monday + tuesday + "</table><p>Ask</p>"},
	{"undo a deletion but not the typing", "", "One two{Backspace*3}{^z}", "<p>One two</p>"},

	// Links
	{"undo a corrected address", shortURL, "{select:old}new{^z}", "<p><a http://www.lib.test/old/>lib.test/old</a></p>"},
	{"paste over part of an address", shortURL, "{select:old}{paste:new}", "<p><a http://www.lib.test/new>lib.test/new</a></p>"},
	{"split a phone number", localPhone, "{click:0143}\n", "<p>555-/0143</p>"},
	{"correct a link's last letter", formLink, "{click: today}{Backspace}k, if you can", "<p>See <a /faq/form>the old fork</a>, if you can today</p>"},
	{"correct a link at the end of a line", "[Fees](/faq/fees)", "{End}{Backspace}d the cat", "<p><a /faq/fees>Feed</a> the cat</p>"},
	{"correct within a link", formLink, "{click: form}{Backspace*3}very new", "<p>See <a /faq/form>the very new form</a> today</p>"},
	{"erase a link", formLink, "{click: today}{Backspace*12}us", "<p>See us today</p>"},
	{"delete a selected link", formLink, "{select:the old form}{Delete}us", "<p>See us today</p>"},
	{"erase a linked address", "[a.example](https://a.example)", "{End}{Backspace*9}b.example", "<p>b.example</p>"},
	{
		"correct an address before a full stop", "[a.example/x](https://a.example/x)", "{End}{Backspace}y. Next",
		"<p><a https://a.example/y>a.example/y</a>. Next</p>",
	},
	{
		"correct addresses that are spelled otherwise", contacts, "{select:0100}0199{select:lib}library",
		"<p>Call <a tel:+15550199>555-0199</a>, or see <a https://library.example/lockers>library.example/lockers</a>.</p>",
	},
	{
		"edit beside addresses", contacts, "{select:Call}Ring",
		"<p>Ring <a tel:+15550100>555-0100</a>, or see <a https://www.lib.example/lockers>lib.example/lockers</a>.</p>",
	},
	{"retype a phone number's last groups", phoneLink, "{End}{Backspace*8}556 0199", "<p>+1 217 556 0199</p>"},
	{"retype a phone number's last digit", phoneLink, "{End}{Backspace}0", "<p><a tel:+12175550100>+1 217 555 0100</a></p>"},
	{"remove an address's query", "[a.example/?q=1](https://a.example/?q=1)", "{End}{Backspace*5}", "<p><a https://a.example>a.example</a></p>"},
	{"correct a number among words", "[Call 555-0100](tel:+15550100)", "{select:0100}0199", "<p><a tel:+15550199>Call 555-0199</a></p>"},
	{"correct the words beside a number", "[Call 555-0100](tel:+15550100)", "{select:Call}Ring", "<p><a tel:+15550100>Ring 555-0100</a></p>"},
	{"correct a phone link's other words", "[the porter](tel:+15550100)", "{select:porter}desk", "<p><a tel:+15550100>the desk</a></p>"},
	{"retype a link", formLink, "{select:the old form}our page", "<p>See <a /faq/form>our page</a> today</p>"},
	{"retype a link's first word", formLink, "{select:the}an", "<p>See <a /faq/form>an old form</a> today</p>"},
	{"erase and retype a link's last word", formLink, "{click: today}{Backspace*4}page", "<p>See <a /faq/form>the old page</a> today</p>"},
	{"type after a link", formLink, "{click: today},", "<p>See <a /faq/form>the old form</a>, today</p>"},
	{"change a link's target", formLink, "{click:old}{link:|a.example}", "<p>See <a https://a.example>the old form</a> today</p>"},
	{"correct a bare address", "See https://a.example/old now", "{select:old}new", "<p>See <a https://a.example/new>https://a.example/new</a> now</p>"},
	{"correct a linked address", "[a.example/old](https://a.example/old)", "{select:old}new{End}s", "<p><a https://a.example/news>a.example/news</a></p>"},
	{"correct a linked email address", "[a@b.example](mailto:a@b.example)", "{Delete}c", "<p><a mailto:c@b.example>c@b.example</a></p>"},

	// Parts of a link's target that its words do not show
	{"hidden area code stays", localPhone, "{select:43}93", "<p><a tel:+12025550193>555-0193</a></p>"},
	{"hidden area code stays after Backspace", localPhone, "{End}{Backspace*2}93", "<p><a tel:+12025550193>555-0193</a></p>"},
	{"hidden area code yields to a typed one", localPhone, "{select:555}303-555", "<p><a tel:3035550143>303-555-0143</a></p>"},
	{"hidden country code stays", "[(202) 555-0143](tel:+12025550143)", "{select:202}303", "<p><a tel:+13035550143>(303) 555-0143</a></p>"},
	{"hidden country code replaces a trunk prefix", trunkPhone, "{select:820}8200", "<p><a tel:+49309018200>030 9018200</a></p>"},
	{"hidden country code yields to a typed one", trunkPhone, "{select:030}+431", "<p><a tel:+431901820>+431 901820</a></p>"},
	{"hidden country code yields to an exit code", trunkPhone, "{select:030}00431", "<p><a tel:00431901820>00431 901820</a></p>"},
	{"hidden scheme and www stay", shortURL, "{select:old}new", "<p><a http://www.lib.test/new>lib.test/new</a></p>"},
	{"hidden www stays among words", "[See lib.test/old](https://www.lib.test/old/)", "{select:old}new", "<p><a https://www.lib.test/new>See lib.test/new</a></p>"},
	{"hidden scheme yields to a typed one", shortURL, "{select:lib}https://lib", "<p><a https://www.lib.test/old>https://lib.test/old</a></p>"},
	{"hidden www goes with its host", shortURL, "{select:lib}opac.lib", "<p><a https://opac.lib.test/old>opac.lib.test/old</a></p>"},
	{"hidden scheme stays without a deleted www", "[www.lib.test/a](http://www.lib.test/a/)", "{Delete*4}", "<p><a http://lib.test/a>lib.test/a</a></p>"},
	{"hidden page query goes", "[lib.test/old](https://lib.test/old?id=1#top)", "{select:old}new", "<p><a https://lib.test/new>lib.test/new</a></p>"},
	{"hidden subject stays", mailLink, "{select:ann}bob", "<p><a mailto:bob@lib.test?subject=Hi>bob@lib.test</a></p>"},
	{"hidden subject goes with the email address", mailLink, "{select:ann@}www.", "<p><a https://www.lib.test>www.lib.test</a></p>"},
	{
		"hidden recipients go", "[ann@lib.test](mailto:ann@lib.test?CC=ann@home.test&subject=Hi)", "{select:ann}bob",
		"<p><a mailto:bob@lib.test?subject=Hi>bob@lib.test</a></p>",
	},

	// Lists and pictures
	{"undo a list", "", "- {^z}a\n* {^z}b", "<p>- a/* b</p>"},
	{"start a list with an asterisk", "", "Bring:\n* ID\n* card", "<p>Bring:</p><ul><li>ID</li><li>card</li></ul>"},
	{"type a gap in the numbers", "", "1. a\n2. b\n6. c\n7. d", "<ol><li>a</li><li>b</li></ol><ol 6><li>c</li><li>d</li></ol>"},
	{"edit a list with a gap", "1. a\n2. b\n6. c\n7. d", "{^End}!", "<ol><li>a</li><li>b</li></ol><ol 6><li>c</li><li>d!</li></ol>"},
	{"add a step above a continued list", "1. One\n\nWait\n\n2. Two", "{End}\nNew", "<ol><li>One</li><li>New</li></ol><p>Wait</p><ol 3><li>Two</li></ol>"},
	{"indent and outdent", threeSteps, "{click:Two}{indent}{click:Three}{outdent}", "<ol><li>One<ol><li>Two</li></ol></li></ol><p>Three</p>"},
	{"change a list's kind", threeSteps, "{click:Two}{bullets}", "<ul><li>One</li><li>Two</li><li>Three</li></ul>"},
	{"add a picture between steps", threeSteps, "{End}\n\n{image:Map}", "<ol><li>One/<img Map></li><li>Two</li><li>Three</li></ol>"},
	{"describe a picture", "", "{image:Map}Next{describe:Floor [2]}", "<p><img Floor [2]>/Next</p>"},

	// Pasting from other programs
	{"paste plain text", "ab", "{ArrowRight}{paste:**x**\n# y\n- z}", "<p>a**x**/# y/- zb</p>"},
	{"paste words", "ab", "{ArrowRight}{html:<p><b>x</b> y</p>}!", "<p>a<b>x</b> y!b</p>"},
	{"paste blocks", "ab", "{ArrowRight}{html:<h1>H</h1><ul><li>x</ul>}!", "<p>a</p><h2>H</h2><ul><li>x!</li></ul><p>b</p>"},
	{"paste steps", "1. One\n2. Two", "{End}\n{html:<ol><li>x<li>y</ol>}", "<ol><li>One</li><li>x</li><li>y</li><li>Two</li></ol>"},
	{
		"paste a list into a cell", hoursTable, "{select:Late}{html:<ol><li>x<li>y</ol>}",
		hoursHead + "<tr><td>Mon</td><td>1. x/2. y</td></tr>" + tuesday + "</table>",
	},
	{"paste embed code", "See", "{End} {paste:" + embedCode + "}!", "<p>See <a https://a.example/v>Our tour</a>!</p>"},
	{
		"paste wrapped embed code", "", "{paste:<div>\n\n    " + embedCode + "\n</div><script src=/p.js></script>\n}",
		"<p><a https://a.example/v>Our tour</a></p>",
	},
	{"paste embed code without a URL", "", "{paste:<iframe src=v></iframe>}", "<p><iframe src=v></iframe></p>"},
	{"paste only a video", "", "{html:" + embedCode + "}", "<p><a https://a.example/v>Our tour</a></p>"},
	{"paste a Safe Link", "", `{html:<p>See <a href="` + safeLink + `">our hours</a></p>}`, "<p>See <a https://lib.example/hours>our hours</a></p>"},
	{"paste a Safe Link as text", "", "{paste:" + safeLink + "}", "<p><a https://lib.example/hours>https://lib.example/hours</a></p>"},
	{"paste other tags", "", "{paste:<u>x</u>}", "<p><u>x</u></p>"},
	{"paste a heading between steps", threeSteps, "{End}{html:<h1>H</h1><p>x</p>}", "<ol><li>One</li></ol><h2>H</h2><p>x</p><ol 2><li>Two</li><li>Three</li></ol>"},
	{
		"paste rows", hoursTable, "{click:Late}{html:<table><tr><td>a<td>b<tr><td>c<td>d</table>}",
		hoursHead + monday + "<tr><td>a</td><td>b</td></tr><tr><td>c</td><td>d</td></tr>" + tuesday + "</table>",
	},
	{"undo a paste", "a", "{End}{html:<h1>H</h1><p>x</p>}{^z}b", "<p>ab</p>"},
}
