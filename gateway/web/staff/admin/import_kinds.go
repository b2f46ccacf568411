// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/importer"
)

// ImportKind describes the pages for one kind of import.
type ImportKind struct {
	Path  string    // route prefix
	Least desk.Role // minimum role

	Title, Lead    string
	Back, BackName string // path and label of the back link
	File, Hint     string // label and help text of the file input
	Then           string // advice shown after the import
	Link           string // URL prefix for linking an imported row by ID; "" for no links

	kind    desk.ImportKind
	section string   // navigation section
	columns []string // alternating keys and labels of the importable fields
}

// MaxForm returns the maximum size of the upload form, in bytes.
func (k ImportKind) MaxForm() int64 { return importer.KindOf(k.kind).MaxFile + 64<<10 }

// includes reports whether an import is of this kind.
func (k ImportKind) includes(i *desk.Import) bool {
	return i.Kind == k.kind || (i.Kind == desk.ImportedTickets && k.kind == desk.ImportedChats)
}

// ImportKinds lists the kinds of import.
func ImportKinds() []ImportKind {
	return []ImportKind{
		{
			Path:     "/import/faqs",
			Least:    desk.RoleLead,
			Title:    "Import FAQs",
			Back:     "/faqs",
			BackName: "FAQs",
			Lead:     "FAQs with the same short name are changed, and none is removed.",
			File:     "File with questions and answers",
			Hint:     "A table (.csv, .xlsx) with a question and an answer in each row, as LibAnswers, Zendesk and WordPress export it. Up to 16 MB.",
			Link:     "/faqs/",
			kind:     desk.ImportedFAQs,
			section:  "/faqs",
			columns: []string{
				"question", "Question", "answer", "Answer", "also", "Other wordings", "topics", "Topics",
				"state", "Published or not", "views", "How often it was read", "language", "Language",
				"library", "Library", "slug", "Short name",
			},
		},
		{
			Path:     "/import/people",
			Least:    desk.RoleAdmin,
			Title:    "Import people",
			Back:     "/people",
			BackName: "People",
			Lead:     "People who are here already stay as they are. A file can’t make anybody an admin.",
			File:     "File with people",
			Hint:     "A table (.csv, .xlsx) with a name and an e-mail address in each row, as LibAnswers, Google Workspace, Microsoft 365 and others export their users. Up to 2,000 people.",
			Then:     "Nobody has been invited yet. To invite people, open their pages.",
			Link:     "/people/",
			kind:     desk.ImportedStaff,
			section:  "/people",
			columns: []string{
				"name", "Whole name", "first", "First name", "last", "Last name", "email", "E-mail", "account", "Account",
				"nickname", "Name that patrons read", "role", "Role", "departments", "Departments",
				"blocked", "Blocked there or not", "status", "Active there or not",
			},
		},
		{
			Path:     "/import/replies",
			Least:    desk.RoleTrainee,
			Title:    "Import replies",
			Back:     "/replies",
			BackName: "Replies",
			Lead:     "Replies with the same name are changed, and none is removed.",
			File:     "File with replies",
			Hint:     "A table (.csv, .xlsx) with a name and a text in each row, as other chat systems export it. Up to 500 replies.",
			Link:     "/replies?edit=",
			kind:     desk.ImportedReplies,
			section:  "/replies",
			columns:  []string{"name", "Name", "text", "Text"},
		},
		{
			Path:     "/import/patrons",
			Least:    desk.RoleLead,
			Title:    "Patron directory",
			Back:     "/missed",
			BackName: "Missed chats",
			Lead:     "Your library system’s list of patrons. With it you can look up who left without an answer.",
			File:     "File from your library system",
			Hint:     "A table (.csv, .xlsx) with names, and e-mail addresses, phone numbers or library cards. Up to 500,000 people. It replaces everybody in the directory.",
			Then:     "To go back, import the earlier file again.",
			kind:     desk.ImportedPatrons,
			section:  "/missed",
			columns: []string{
				"name", "Whole name", "last", "Last name", "first", "First name", "email", "E-mail",
				"phone", "Phone", "card", "Library card", "id", "Other number", "group", "Group",
			},
		},
		{
			Path:     "/import/chats",
			Least:    desk.RoleLead,
			Title:    "Import chats and tickets",
			Back:     "/figures",
			BackName: "Figures",
			Lead:     "What your library has in another system. You find it with the search, and it helps with answers. Nobody is rung or e-mailed about it.",
			File:     "File from the other system",
			Hint:     "A table (.csv, .xlsx) with a chat, a ticket or one of its messages in each row, as LibAnswers, Zendesk, osTicket and others export them. Up to 100,000 of them, and 128 MB.",
			kind:     desk.ImportedChats,
			section:  "/figures",
			columns: []string{
				"opened", "When it began",
				"transcript", "What was said",
				"question", "Question or subject",
				"details", "More of the question",
				"answer", "Answer",
				"name", "Patron’s name",
				"email", "Patron’s e-mail",
				"staff", "Who answered",
				"department", "Department",
				"state", "Open or closed",
				"cc", "Who gets copies",
				"ended", "When it ended",
				"duration", "How long it took",
				"wait", "How long the patron waited",
				"tags", "Tags",
				"rating", "Rating",
				"comment", "Comment on the rating",
				"note", "Note for staff",
				"page", "Web page",
				"id", "Number",
				"kind", "Chat or ticket",
				"message", "One message",
				"author", "Who wrote it",
				"author id", "The writer’s number",
				"sent", "When it was written",
				"public", "For the patron or not",
				"private", "For staff only or not",
			},
		},
	}
}
