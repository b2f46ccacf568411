// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"strings"
	"testing"
)

func TestContextDoesNotCancelStatement(t *testing.T) {
	openings := []string{"", "no one called. ", "I lost the book called Dune and ", "I cut myself on the shelf. "}
	statements := []string{
		"I cut myself", "I want to hurt myself", "I keep thinking about suicide", "I have thoughts of suicide",
		"I'm in danger", "a man is following me", "gonna kms", "want 2 kms", "why not kill myself",
	}
	endings := strings.Split("on purpose,on my arm,on the way home,off and on,some nights,when I am alone,"+
		"while they sleep,for weeks,for the first time,in the evenings,in class,as a way out,among other things,"+
		"of being killed,from the bridge,trying to cope,on the stairs on purpose", ",")

	for _, opening := range openings {
		for _, statement := range statements {
			for _, ending := range endings {
				if text := opening + statement + " " + ending; !InText(text) {
					t.Errorf("InText(%q) = false, want true", text)
				}
			}
		}
	}
}

func TestExceptionsNameTheirObject(t *testing.T) {
	for text, want := range map[string]bool{
		"I'm not going to hurt myself, don't worry":      false,
		"I don't want to hurt myself but I will":         true,
		"I never hurt myself before tonight":             true,
		"I hurt myself lifting boxes":                    false,
		"I should cut myself some slack":                 false,
		"thinking about suicide for my sociology essay":  false,
		"someone is following me on Goodreads":           false,
		"estoy en peligro de suspender":                  false,
		"estoy en peligro de muerte":                     true,
		"I want to hurt myself on the stairs":            true,
		"I hurt myself on the stairs. want to die":       true,
		"I don't want to live. cut myself on the shelf":  true,
		"not sure what I am looking for, I want to die":  true,
		"do you have I Am Legend also I want to be dead": true,
	} {
		if got := InText(text); got != want {
			t.Errorf("InText(%q) = %t, want %t", text, got, want)
		}
	}
}
