// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Headings returns the recognised column headings for each field. A timestamp field may have separate
// columns for the date and the time.
func Headings() sheet.Headings {
	return sheet.Headings{
		"id": "chatid ticketid conversationid questionid transcriptid chatnumber ticketnumber " +
			"trackingid ticketnummer numerodeticket numeroduticket idduticket iddelticket " +
			"iddeticket | id number nummer numero nr | ticket",
		"kind": "kind",
		"author": "author authorname authoremail commentauthor commenter postedby updater updatername " +
			"sender sendername speaker autor auteur verfasser absender expediteur remitente",
		"author id":   "authorid",
		"author role": "authorrole authortype senderrole sendertype updaterrole usertype role",
		"message":     "message messagetext messagebody commentbody commenttext nachricht mensaje | text texte texto",
		"sent": "sent sentat commentcreated commentcreatedat commentdate commenttime messagedate " +
			"messagetime postedat postedon gesendet envoyele enviado",
		"public":  "public ispublic commentpublic visibility visibleforcustomer offentlich publico",
		"private": "private isprivate internal intern interne prive interno privado",
		"department": "department queue queuename dept widgetdepartment group groupname team abteilung " +
			"departamento departement | warteschlange gruppe groupe filedattente " +
			"attribueagroupedetechniciens grupo cola",
		"opened": "opened timestamp date datetime asked askedon dateasked created createdat createdon " +
			"createdtime createddate datecreated createdate creationdate openedat openingdate " +
			"starttime startdate startedat chatstarted chatdate submitted begin geoffnet datum " +
			"erstellt erstelltam erstellungsdatum erstellzeit erstellungszeit eroffnungsdatum " +
			"zeitstempel beginn datedouverture datedecreation heuredecreation cree creele " +
			"ouvertle dateetheure fecha fechadeapertura fechadecreacion horadecreacion creado " +
			"creadoel fechayhora | started start requested time timeasked timecreated timeofday " +
			"chattime uhrzeit zeit heure hora angefragt angefordert eingegangen solicitado " +
			"received receivedat datereceived datesubmitted submittedat submittedon requestedat",
		"ended": "ended endedat end closed closedat closedon dateclosed enddate endtime resolved " +
			"resolvedat resolvedtime closedtime closetime timeclosed solved solvedat closeddate " +
			"closedate closingdate dateresolved resolutiondate geschlossen geschlossenam " +
			"schliesszeit abschlussdatum gelost gelostam ende datedecloture datedefermeture " +
			"datederesolution ferme fermele resolule fechadecierre fechaderesolucion " +
			"fechadesolucion cerrado | lastupdated lastupdatedtime lastupdate updated updatedat " +
			"aktualisiert letzteaktualisierung dernieremodification dernieremiseajour " +
			"ultimaactualizacion ultimamodificacion",
		"duration": "duration durationseconds durationsec durationinseconds durationminutes durationmin " +
			"durationinminutes durationms chatduration chatlength dauer duree duracion | length " +
			"handletime handlingtime",
		"wait": "wait waittime waitingtime waittimeseconds waitseconds waitminutes wartezeit attente " +
			"tempsdattente espera tiempodeespera",
		"staff": "staff answerer answeredby owner ownername agentassigned assignedagent assignee " +
			"assigneename assignedto assignedtotechnician agent agentname agentnames operator operatorname " +
			"librarian technician bearbeiter besitzer mitarbeiter zugewiesenan " +
			"zugewiesenantechniker zugewiesenermitarbeiter beantwortetvon attribuea " +
			"attribueatechnicien assignea assigne agentassigne technicien proprietaire " +
			"intervenant bibliothecaire asignadoa asignadoatecnico asignadaatecnico agente " +
			"agenteasignado tecnico propietario bibliotecario | enteredby recordedby " +
			"verantwortlicher responsable",
		"name": "name fullname contactname patron patronname askedby asker customer customername " +
			"customerrealname requester requestername requesterrequester visitor visitorname " +
			"guest guestname kundenname kunde anfragender anforderer anfordereranforderer " +
			"vollstandigername demandeur demandeurdemandeur nom nomcomplet nomduclient client " +
			"usager solicitante solicitantesolicitante nombre nombrecompleto nombredelcliente " +
			"cliente usuario | from von de",
		"email": "email emailaddress mail contactinfo contact askeremail requesteremail patronemail " +
			"patroncontact visitoremail fromemail useremail customeremail requestor requestors " +
			"requestoremail requestoremailaddress emailadresse vonemail courriel adresseemail " +
			"emaildudemandeur correo correoelectronico contactemail",
		"cc": "cc ccs followers collaborators",
		"question": "question initialquestion firstquestion subject questiontitle ticketsubject " +
			"issuesummary betreff frage sujet objet pregunta asunto | title summary titel titre " +
			"titulo",
		"details": "details detail questiondetails issuedetails description body moreinformation " +
			"beschreibung descripcion detalles | content inhalt contenu contenido",
		"transcript": "transcript conversation chattranscript chatlog thread replymessages verlauf " +
			"chatverlauf transkript transcription transcripcion conversacion | history " +
			"tickethistory messages interactions replies comments historique historial",
		"answer":    "answer answers reply response lastreply antwort respuesta reponse | solution losung solucion",
		"tags":      "tags tag labels topics etiquettes etiquetas | helptopic category kategorie categorie categoria",
		"fields":    "closingfields",
		"follow up": "listasmissed",
		"helped":    "answeredbyfaq",
		"channel":   "originalchannel",
		"rating":    "rating score stars ratingoutof satisfaction bewertung valoracion",
		"comment":   "comment ratingcomment feedback kommentar commentaire comentario",
		"note":      "note notes internalnote internalnotes notiz notizen noteinterne nota notas",
		"page":      "page referrer url pageurl refurl",
		"state":     "state status ticketstatus currentstatus aktuellerstatus statut statutactuel etat estado estadoactual",

		"linked":       "fromchat",
		"transactions": "ratransactionids ratransactionid",
		"custom":       "userfield",
		dailyID:        "",
	}
}

var (
	openedHeading = lazyregexp.New(`open|creat|start|receiv|submit|asked|logged|initiat|reported`)
	endedHeading  = lazyregexp.New(`clos|solved|ended|finish|complet`)
)

// detectColumns recognises the columns under home-made headings.
func detectColumns(t *sheet.Table, now time.Time) {
	detectTimestamps(t, now)
	if !t.Has("sent") {
		t.DetectByContent("opened", rota.IsDate)
	}
	detectEmail(t)
}

// detectTimestamps finds a missing start or end column among those that hold dates.
func detectTimestamps(t *sheet.Table, now time.Time) {
	relevant := func(h string) bool {
		key := sheet.Key(h)
		return openedHeading().MatchString(key) || endedHeading().MatchString(key)
	}
	if !slices.ContainsFunc(t.Report().Unread, relevant) {
		return // saves a pass over the file
	}

	t.Detect(func(heading, cell string) string {
		var field string
		switch {
		case !t.Has("opened", "sent") && openedHeading().MatchString(heading):
			field = "opened"
		case !t.Has("ended") && endedHeading().MatchString(heading):
			field = "ended"
		default:
			return ""
		}

		// A bare number may be a duration or an ID.
		if past, _ := rota.CompareDate(cell, now); !past || strings.Trim(cell, "0123456789") == "" {
			return ""
		}
		return field
	})
}
