// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/png"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
)

func safeLink(target string) string {
	return "https://eur03.safelinks.protection.outlook.com/?url=" + url.QueryEscape(target) + "&data=05%7C02%7Cana%40uni.example&reserved=0"
}

// getsHTML checks the HTML part of the latest email to an address.
func getsHTML(address string, want ...string) step {
	return func(d *exchangeDesk) {
		d.assertPhrases("the HTML for "+address, d.lastEmailTo(address, 0).HTML, want...)
	}
}

// withIcon returns an answer that shows a picture of 512 pixels, with these attributes.
func withIcon(t *testing.T, attributes string) email {
	var file bytes.Buffer
	if err := png.Encode(&file, image.NewGray(image.Rect(0, 0, 512, 512))); err != nil {
		t.Fatal(err)
	}

	return email{content: multipartOf("related",
		"Content-Type: text/html\n\n<p>"+anasAnswer+`</p><p>Ana Lima<br><img src="cid:icon@uni" `+attributes+"></p>",
		"Content-Type: image/png; name=icon.png\nContent-ID: <icon@uni>\nContent-Transfer-Encoding: base64\n\n"+
			base64.StdEncoding.EncodeToString(file.Bytes()))}
}

func TestExchangeSignatureIcon(t *testing.T) {
	shownAt := func(name, attributes, width string) exchange {
		return exchange{name, nil, steps{alone, anaEmails(withIcon(t, attributes)), sentTo(jon), getsHTML(jon, `width="`+width+`"`)}}
	}

	runExchanges(t, []exchange{
		shownAt("from Outlook", `width="24" height="24" style="width:.25in;height:.25in"`, "24"),
		shownAt("too wide", `width="1400"`, "600"),
		shownAt("no width", `alt="Logo"`, "512"),
		{"sent from the draft", nil, steps{
			alone, replies(jon, "Kent, by the way."), anaEmails(email{skip: 1, content: withIcon(t, `width="24"`).content}),
			isHeld("draft"), answersOnPage("ana", ""), getsHTML(jon, `width="24"`),
		}},
	})
}

func TestExchangeSafeLinks(t *testing.T) {
	const (
		booking = "https://lib.uni.example/book?who=ana%20lima&day=2"
		wrapper = "safelinks"

		sharedFile   = "https://uni-my.sharepoint.com/:b:/g/guides/EbX?e=a%3ab"
		tracking     = "&xsdata=MDV8MDJ8YW5hQHVuaS5leGFtcGxlfA%3d%3d&sdata=c2lnbmF0dXJl"
		teamsWrapper = "https://teams.public.onecdn.static.microsoft/evergreen-assets/safelinks/2/atp-safelinks.html?url="
	)
	link := safeLink(booking)
	signed := email{
		text:  anasAnswer + "\n\nBook an appointment<" + link + ">",
		html:  anasAnswer + `<p><a href="` + asHTML(link) + `">Book an appointment</a></p>`,
		quote: func(text string) string { return anyLink.ReplaceAllStringFunc(text, safeLink) },
	}

	runExchanges(t, []exchange{
		{"in a signature", nil, steps{
			alone, answersEmailTo(ana, signed), sentTo(jon), gets(jon, "Book an appointment <"+booking+">", without(wrapper)), getsNothing(ana),
		}},
		{"in plain text", nil, steps{
			alone, answersEmailTo(ana, email{program: gmail, text: "See " + link + "."}), gets(jon, "See "+booking+".", without(wrapper)),
		}},
		{"to SharePoint", nil, steps{
			alone, answersEmailTo(ana, email{text: "See " + sharedFile + tracking + "#page=2."}),
			gets(jon, "See "+sharedFile+"#page=2.", without("sdata")),
		}},
		{"from Teams", nil, steps{
			alone, answersEmailTo(ana, email{text: "See " + teamsWrapper + url.QueryEscape(booking)}), gets(jon, "See "+booking, without(wrapper)),
		}},
		{"pasted into a reply", []route{onPage, atBot}, steps{
			alone, anaAnswers("See " + link + " and " + sharedFile + tracking + "."),
			gets(jon, booking, sharedFile+".", without(wrapper), without("sdata")),
		}},
		{"in a team's answer", []route{onPage}, steps{
			alone, forwards(url.Values{"text": {"Where is the guide?"}}), gets(itTeam, "guide"),
			answersEmailTo(itTeam, email{text: "See " + sharedFile + tracking + "."}), clicks("ana", "/use"),
			answersOnPage("ana", ""),
			gets(jon, sharedFile+".", without("sdata")),
		}},
		{"to another site with sdata", nil, steps{
			alone, answersEmailTo(ana, email{text: "See " + booking + tracking}), gets(jon, "See "+booking+tracking),
		}},
		heldBack("to the ticket", email{text: "See " + safeLink("https://desk.uni.example/tickets/1")}, "quoted text"),
		{"from the patron", nil, steps{
			asks(email{text: "Is " + link + " safe?"}), ticketHas(desk.EntryMailIn, "Is "+link),
			replies(jon, "Or "+link), ticketHas(desk.EntryMailIn, "Or "+link),
		}},
		{"from a stranger with the staff token", nil, steps{
			alone, answersEmailTo(ana, email{from: kim, text: "See " + link}), sentTo(), ticketHas(desk.EntryNote, link),
		}},
	})
}

func TestExchangeNoteUnderRule(t *testing.T) {
	const (
		ruled  = anasAnswer + "\n\n--------------------\n"
		remark = "he got that confidential email by mistake, so watch him."
	)
	leavesOut := func(name string, e email, absent string) exchange {
		return exchange{name, nil, steps{
			alone, answersEmailTo(ana, e), gets(jon, anasAnswer, without(absent), without("---")), getsNothing(ana),
			pageShows("not sent", absent), botShows("not sent"),
		}}
	}

	rows := []exchange{
		leavesOut("remark that resembles a disclaimer", email{text: ruled + "NOTE: " + remark}, "watch him"),
		leavesOut("under an HTML rule", email{text: ruled + "Note: " + disclaimer, html: anasAnswer + "<hr><p><b>Note:</b> " + disclaimer}, "confidential"),
		heldBack("not legal advice", email{text: ruled + "NOTE: This is not legal advice."}, "Note:"),
		heldBack("remark above a disclaimer", email{text: ruled + "NOTE: he was rude.\n\n" + disclaimer}, "Note:"),
		reachesJon("disclaimer under the quote", email{program: gmail, under: "----------\nNOTE: " + disclaimer}, without("confidential")),
	}
	for name, program := range map[string]mailProgram{"Outlook": outlook, "Gmail": gmail, "no quote": noQuote} {
		rows = append(rows,
			leavesOut("disclaimer in "+name, email{program: program, text: ruled + "Note: " + disclaimer}, "confidential"),
			heldBack("remark in "+name, email{program: program, text: ruled + "NOTE: he was rude."}, "Note:"))
	}
	runExchanges(t, rows)
}
