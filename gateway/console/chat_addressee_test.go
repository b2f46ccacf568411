// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestAddressesByName(t *testing.T) {
	for _, text := range []string{
		"Hi Mia", "Hi Mia, your book is here.", "hi mia your book is here", "Good morning Mia!", "Good morning, Mia. One moment", "Mia, I found it", "Mia: it is upstairs",
		"Mia – it is upstairs", "Thanks, Mia!", "You're welcome, Mia :)", "Dear Ms Mia Berger,", "Liebe Mia, gern", "¡Hola Mia!", "Mia?", "Mia",
		"Mia can you take this one?", "mia do we have it", "Mia please look", "Mia is this yours?", "Mia what’s the limit?", "Mia can’t you look",
	} {
		if !addressesByName(text, "mia") {
			t.Errorf("%q speaks to Mia", text)
		}
	}
	for _, text := range []string{
		"", "Mia Farrow wrote it", "The author is Mia Couto, a Mozambican", "It is by Mia Couto.", "Ask for Mia at the information desk", "Miami", "Hi", "mia_2.pdf is the file",
		"Have you read Mamma Mia already?",
		"Mia can help you with that", "Mia will call you, is that OK?", "Mia has you on her list", "Mia did it. Anything else?", "Mia is there until five.", "Mia can use it",
	} {
		if addressesByName(text, "mia") {
			t.Errorf("%q doesn't speak to Mia", text)
		}
	}
}
