// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

const (
	theArchives   = "archives@uni.example"
	noTicket      = "made no ticket there"
	notInArchives = "This email was also sent to Archives, but " + noTicket + "."
)

func withArchives(d *exchangeDesk) {
	d.addDepartment(desk.Department{ID: "archives", Name: "Archives"}, theArchives)
	d.as("admin", &desk.SetStaff{Staff: desk.Staff{
		Account: "ana", Name: "Ana Lima", PublicName: "Ana", Email: ana, Role: desk.RoleOperator, Departments: []string{department, "archives"},
	}})
}

func movedToArchives(d *exchangeDesk) {
	d.act(func() { d.as("admin", &desk.AssignTicket{Ticket: 1, Department: "archives"}) })
}

// ticketsIn checks the department of every ticket, oldest first.
func ticketsIn(want ...string) step {
	return func(d *exchangeDesk) {
		var got []string
		for _, t := range recordsOf[desk.Ticket](d.agingDesk) {
			got = append(got, t.Department)
		}
		if !slices.Equal(got, want) {
			d.t.Errorf("got tickets in %v, want %v", got, want)
		}
	}
}

func TestExchangeRepeats(t *testing.T) {
	asksArchives := asks(email{to: []string{theArchives}})
	throughForm := func(patron string) step {
		return asks(email{from: "libweb@uni.example", header: "Reply-To: " + patron})
	}
	referred := inOrder(withArchives, alone, anaAnswers("Please ask Archives."))
	forwardsTo := func(address string) step {
		return answersEmailTo(jon, email{prefix: "Fwd:", to: []string{address}, text: "May I see them on Friday?"})
	}

	runExchanges(t, []exchange{
		{"sent twice", nil, steps{asks(email{}), asks(email{}), ticketsIn(department), pageShows(without(noTicket))}},
		{"same words to another department", nil, steps{
			withArchives, asks(email{}), asksArchives, ticketsIn(department, "archives"), pageShows(without(noTicket)),
			asksArchives, asks(email{}), ticketsIn(department, "archives"),
		}},
		{"same words after a move", nil, steps{
			withArchives, asks(email{}), movedToArchives, asksArchives, ticketsIn("archives"), pageShows(without(noTicket)),
			asks(email{}), ticketsIn("archives", department),
		}},
		{"one email to two departments", nil, steps{
			withArchives, asks(email{to: []string{theDesk, theArchives}}), ticketsIn(department),
			pageShows(notInArchives), botShows(notInArchives), assignedToAna, gets(ana, notInArchives),
			anaAnswers(anasAnswer), sentTo(jon), replies(jon, "Thanks, and 1931?"), gets(ana, without(noTicket)),
		}},
		{"patron forwards the answer to another department", nil, steps{
			referred, forwardsTo(theArchives), ticketsIn(department), gets(ana, "Friday", notInArchives), pageShows(notInArchives),
		}},
		{"patron forwards the answer to the same department", nil, steps{referred, forwardsTo(theDesk), pageShows(without(noTicket))}},
		{"reply after a move", nil, steps{referred, movedToArchives, replies(jon, "Thanks."), pageShows("Thanks.", without(noTicket))}},
		{"patron readdresses a reply", nil, steps{
			referred, answersEmailTo(jon, email{to: []string{theArchives}, text: "May I see them on Friday?"}), ticketsIn(department),
			gets(ana, "Friday", notInArchives), pageShows(notInArchives), botShows(notInArchives),
		}},
		{"reply to the former department's plain address", nil, steps{
			referred, movedToArchives, answersEmailTo(jon, email{to: []string{theDesk}, text: "Thanks."}),
			pageShows("Thanks.", without(noTicket)),
		}},
		{"two patrons use one form", nil, steps{
			throughForm(jon), throughForm(kim), ticketsIn(department, department), throughForm(kim), ticketsIn(department, department),
		}},
		{"sent again with a Cc", nil, steps{
			asks(email{}), asks(email{cc: []string{ruth, kim}}), ticketsIn(department, department),
			asks(email{cc: []string{kim, "Ruth@uni.example"}}), ticketsIn(department, department),
		}},
	})
}

func TestExchangeIntake(t *testing.T) {
	const (
		unreadable = "signed or encrypted"
		smime      = "Content-Type: application/x-pkcs7-mime; smime-type=signed-data; name=smime.p7m\n" +
			"Content-Transfer-Encoding: base64\n\nMIIFxgYJKoZIhvcNAQcC\n"
	)
	pgp := multipartOf("encrypted",
		"Content-Type: application/pgp-encrypted\n\nVersion: 1",
		"Content-Type: application/octet-stream; name=encrypted.asc\n\n-----BEGIN PGP MESSAGE-----")
	signedFile := multipartOf("mixed", "Content-Type: text/plain\n\nMy form is attached.", smime)

	rows := []exchange{
		{"S/MIME", nil, steps{asks(email{content: smime}), pageShows(unreadable), botShows(unreadable), assignedToAna, gets(ana, unreadable)}},
		{"S/MIME reply", nil, steps{alone, answersEmailTo(jon, email{content: smime}), gets(ana, unreadable)}},
		{"S/MIME answer", nil, steps{alone, anaEmails(email{content: smime}), sentTo(), gets(ana, unreadable)}},
		{"PGP", nil, steps{asks(email{content: pgp}), pageShows(unreadable)}},
		{"signed attachment", nil, steps{asks(email{content: signedFile}), pageShows(without(unreadable))}},
		{"not spam", nil, steps{
			asks(email{header: "X-Spam-Flag: NO\nX-Spam-Status: No, tests=BAYES_00\nX-MS-Exchange-Organization-SCL: -1"}), gets(jon),
		}},
	}
	for _, verdict := range []string{"X-Spam-Flag: YES", "X-Spam-Status: Yes, score=14", "X-Spam: Yes", "X-MS-Exchange-Organization-SCL: 5"} {
		rows = append(rows, exchange{verdict, nil, steps{asks(email{header: verdict}), getsNothing(jon), ticketsIn(department)}})
	}
	runExchanges(t, rows)
}
