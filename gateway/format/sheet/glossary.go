// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// glossary translates the words of French, German and Spanish headings.
var glossary = Headings{
	"account":   "compte cuenta konto kontos",
	"address":   "adresse direccion",
	"agent":     "agente agenten technicien tecnico mitarbeiters bearbeiters",
	"card":      "carte tarjeta carne carnet ausweis",
	"closed":    "cloture fermeture ferme cierre cerrado geschlossen",
	"created":   "creation cree ouverture creacion creado apertura erstellt erstellung eingangs",
	"date":      "fecha datum",
	"duration":  "duree duracion dauer",
	"email":     "mail courriel mel electronique correo",
	"end":       "fin finalizacion ende",
	"expiry":    "expiration caducidad vencimiento expiracion",
	"group":     "groupe grupo gruppe",
	"mobile":    "portable movil celular mobil",
	"name":      "nom nombre",
	"number":    "n no nr num numero nummer",
	"phone":     "tel telephone telefono telefon",
	"requester": "demandeur client usager solicitante cliente anfragenden anfragers anforderers kunden",
	"resolved":  "resolution resolu resolucion resuelto gelost",
	"start":     "debut inicio comienzo beginn",
	"status":    "etat statut estado",
	"subject":   "sujet objet asunto betreff",
	"time":      "heure hora zeit uhrzeit zeitpunkt",
	"visitor":   "visiteur visitante besuchers",
}.index()

// headingFillers carry no meaning in a heading. They include the rest of "e-mail" and "correo
// electrónico".
var headingFillers = NewVocabulary("of the de du des d le la l del el der am um e electronico")

// germanCompound splits headings such as "Startdatum".
var germanCompound = lazyregexp.New(`^(\pL{3,}?)(datum|uhrzeit|zeitpunkt|zeit|dauer|nummer)\b`)

// lookupTranslated matches a heading word by word, so that "Nom du demandeur" needs no entry besides
// "requestername". The words may be in English order or reversed.
func (x headingIndex) lookupTranslated(heading string) match {
	if len(heading) > maxLabel {
		return match{}
	}
	original := Words(germanCompound().ReplaceAllString(heading, "$1 $2"))
	if len(original) < 2 {
		return match{}
	}

	var words []string
	for _, word := range original {
		if english, ok := glossary[word]; ok {
			words = append(words, english.field)
		} else if !headingFillers[word] {
			words = append(words, word)
		}
	}
	if slices.Equal(words, original) {
		return match{}
	}
	if slices.Contains(words, "email") {
		words = slices.DeleteFunc(words, func(word string) bool { return word == "address" })
	}

	m, ok := x[strings.Join(words, "")]
	if !ok {
		slices.Reverse(words)
		m = x[strings.Join(words, "")]
	}
	return m
}

// TranslateToEnglish translates a folded word if the glossary has it, and otherwise returns it unchanged.
func TranslateToEnglish(word string) string {
	if m, ok := glossary[word]; ok {
		return m.field
	}
	return word
}
