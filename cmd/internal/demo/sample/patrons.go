// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// featuredPatrons returns the patrons of the tickets and missed chats that the demo opens with.
func featuredPatrons() []string {
	return []string{
		"Tomasz Wolski", "Beatriz Lima", "Grace Mensah", "Margaret Ellis", "Sam Whitfield", "Daniel Osei",
		"Mia Okafor", "Peter Lindqvist", "Hannah Reid", "Noor Rahman", "Owen Pritchard", "Ruth Adler",
	}
}

// patronNames returns the names of all patrons, by the language they chat in. English is "", and
// starts with featuredPatrons.
func patronNames() map[string][]string {
	english := featuredPatrons()
	first := strings.Fields(`Aisha Alex Amara Arjun Callum Chloe Dev Eleanor Emeka Farah Finn George Imogen Isaac
		Jade Kenji Leo Maya Niamh Oliver Rosa Sofia Tariq Victor Zoe Harriet Kofi Elif Martin`)
	last := strings.Fields(`Abbott Ahmed Baker Campbell Clarke Costa Doyle Evans Fraser Gill Hughes Ito Jensen Kaur Kim
		Kowalski Lewis Marsh Murphy Nguyen Novak Owusu Patel Quinn Rossi Shah Silva Turner Ward Wood Young`)

	// The lengths of the two lists are coprime, so no pair repeats.
	for i := range 300 {
		english = append(english, first[i%len(first)]+" "+last[i%len(last)])
	}

	return map[string][]string{
		"":   english,
		"ar": {"Leila Haddad", "Karim Mansour", "Salma Nasser"},
		"de": {"Jonas Brandt", "Katrin Seidel", "Felix Hartmann"},
		"es": {"Lucía Herrera", "Mateo Vargas", "Carmen Ortega", "Diego Salas"},
		"fr": {"Camille Laurent", "Hugo Marchand", "Awa Diallo"},
		"pt": {"Tiago Ferreira", "Mariana Sousa", "Rui Matos"},
		"uk": {"Olena Bondar", "Taras Melnyk", "Iryna Koval"},
		"zh": {"Wei Zhang", "Xinyi Chen", "Hao Liu"},
	}
}

// emailOf returns a patron's email address, in a domain that is reserved for examples.
func emailOf(name string) string {
	return strings.NewReplacer(" ", ".", "í", "i").Replace(strings.ToLower(name)) + "@mail.example"
}

// Patrons returns the patron directory as CSV. It lists every patron of the other sample data.
func Patrons() ([]byte, error) {
	groups := []string{"Postgraduate", "Undergraduate", "Faculty", "Community", "Undergraduate"}
	names := patronNames()

	rows := [][]string{{"first name", "last name", "email", "phone", "card number", "group"}}
	for _, language := range slices.Sorted(maps.Keys(names)) {
		for _, name := range names[language] {
			n := len(rows) - 1
			first, last, _ := strings.Cut(name, " ")
			phone := fmt.Sprintf("07700 900%03d", (n*37+112)%1000) // a range reserved for fiction
			card := fmt.Sprintf("W%d", 204117+n*53)
			rows = append(rows, []string{first, last, emailOf(name), phone, card, groups[n%len(groups)]})
		}
	}
	return encodeCSV(rows)
}
