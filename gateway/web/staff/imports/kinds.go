// SPDX-License-Identifier: Apache-2.0

package imports

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
)

// ImportKind describes the pages for one kind of import.
type ImportKind struct {
	Path    string    // route prefix
	MinRole desk.Role // minimum role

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
	if i.Kind == desk.ImportedTickets || i.Kind == desk.UndetectedConversations {
		return k.kind == desk.ImportedChats
	}
	return i.Kind == k.kind
}

// labelColumns returns the recognised columns, with each field replaced by its label.
func (k ImportKind) labelColumns(all []sheet.Column) (out []sheet.Column) {
	for _, c := range all {
		if i := slices.Index(k.columns, c.Holds); i >= 0 {
			out = append(out, sheet.Column{Heading: c.Heading, Holds: k.columns[i+1]})
		}
	}
	return out
}

// ImportKinds lists the kinds of import.
func ImportKinds() []ImportKind {
	return []ImportKind{
		{
			Path:     "/import/faqs",
			MinRole:  desk.RoleLead,
			Title:    "Import FAQs",
			Back:     "/faqs",
			BackName: "FAQs",
			Lead:     "Existing FAQs are updated only from the columns that the file has. Nothing is deleted.",
			File:     "File with questions and answers",
			Hint:     "A spreadsheet (.csv, .xlsx) with a question and an answer in each row, as LibAnswers, Zendesk and WordPress export it. Up to 16 MB.",
			Link:     "/faqs/",
			kind:     desk.ImportedFAQs,
			section:  "/faqs",
			columns: []string{
				"question", "Question", "answer", "Answer", "also", "Alternative phrasings", "topics", "Topics",
				"state", "Visibility", "group", "Visibility by group", "owner", "Owner", "review due", "Review date",
				"views", "Views", "language", "Language",
				"library", "Library", "slug", "Short name", "url", "Original URL", "id", "Original ID",
				"public", "Public", "draft", "Draft or restricted", "label", "Label, such as Internal",
				"short answer", "Short answer", "visible from", "Visible from", "visible until", "Visible until",
			},
		},
		{
			Path:     "/import/people",
			MinRole:  desk.RoleAdmin,
			Title:    "Import staff",
			Back:     "/people",
			BackName: "Staff",
			Lead:     "Existing accounts are not changed. An import can’t create admins.",
			File:     "Staff list",
			Hint:     "A spreadsheet (.csv, .xlsx) with a name and an email address in each row, as LibAnswers, Google Workspace, Microsoft 365 and others export their users. Up to 2,000 people.",
			Then:     "No invitations have been sent. Invite each person from their page.",
			Link:     "/people/",
			kind:     desk.ImportedStaff,
			section:  "/people",
			columns: []string{
				"name", "Full name", "first", "First name", "last", "Last name", "email", "Email", "account", "Username",
				"nickname", "Name for patrons", "role", "Role", "departments", "Departments",
				"blocked", "Disabled", "active", "Active", "status", "Account status", "group", "Status by group", "expires", "Expiry date",
				"unit", "Organisational unit", "label", "Label, such as Retired",
			},
		},
		{
			Path:     "/import/replies",
			MinRole:  desk.RoleTrainee,
			Title:    "Import saved replies",
			Back:     "/replies",
			BackName: "Saved replies",
			Lead:     "Replies with the same name are updated. Nothing is deleted.",
			File:     "File with replies",
			Hint:     "A spreadsheet (.csv, .xlsx) with a name and a text in each row, as other chat systems export it. Up to 500 replies.",
			Link:     "/replies?edit=",
			kind:     desk.ImportedSavedReplies,
			section:  "/replies",
			columns:  []string{"name", "Name", "text", "Text"},
		},
		{
			Path:     "/import/patrons",
			MinRole:  desk.RoleLead,
			Title:    "Patron directory",
			Back:     "/missed",
			BackName: "Missed chats",
			Lead:     "Your library system’s list of patrons. Use it to look up patrons who left without an answer.",
			File:     "File from your library system",
			Hint:     "A spreadsheet (.csv, .xlsx) with names, and email addresses, phone numbers or library cards. Up to 500,000 people. It replaces the whole directory.",
			Then:     "To undo this, import the earlier file again.",
			kind:     desk.ImportedPatrons,
			section:  "/missed",
			columns: []string{
				"name", "Full name", "last", "Last name", "first", "First name", "email", "Email",
				"phone", "Phone", "card", "Library card", "id", "Other number", "group", "Group",
				"preferred", "Preferred name", "login", "Primary ID", "identifier", "Identifier", "identifier type", "Identifier type",
			},
		},
		{
			Path:     "/import/questions",
			MinRole:  desk.RoleLead,
			Title:    "Import recorded questions",
			Back:     "/record",
			BackName: "Record a question",
			Lead:     "Add past desk and phone questions to your statistics. Question texts, answers and notes are not imported.",
			File:     "File with transactions",
			Hint:     "A spreadsheet (.csv, .xlsx) with one question in each row, such as a LibAnswers Reference Analytics export, or a tally sheet. Up to 100,000 questions.",
			kind:     desk.ImportedQuestions,
			section:  "/figures",
			columns: []string{
				"date", "Date", "time", "Time", "channel", "Channel", "topic", "Topic", "location", "Location",
				"spent", "Time spent", "read", "READ score", "consultation", "Consultation", "staff", "Recorded by",
				"custom", "Custom field with this label", "fields", "All custom fields", "id", "Number or ID",
				"linked", "Chat or ticket number", "count", "Count of questions",
				sheet.TopicHeading, "Topic heading", sheet.ChannelHeading, "Channel heading",
				sheet.TimeHeading, "Time heading", sheet.DayHeading, "Day heading",
			},
		},
		{
			Path:     "/import/chats",
			MinRole:  desk.RoleLead,
			Title:    "Import chats and tickets",
			Back:     "/figures",
			BackName: "Statistics",
			Lead:     "Import history from another system to make it searchable. No notifications or emails are sent.",
			File:     "File from the other system",
			Hint:     "A spreadsheet (.csv, .xlsx) with a chat, a ticket or one of its messages in each row, as LibAnswers, Zendesk, osTicket and others export them. Up to 100,000 of them, and 128 MB.",
			kind:     desk.ImportedChats,
			section:  "/figures",
			columns: []string{
				"opened", "Start date or time",
				"transcript", "Transcript",
				"question", "Question or subject",
				"details", "Question details",
				"answer", "Answer",
				"name", "Patron’s name",
				"email", "Patron’s email",
				"staff", "Answered by",
				"department", "Department",
				"state", "Status",
				"cc", "Cc",
				"ended", "End date or time",
				"duration", "Duration",
				"wait", "Wait time",
				"tags", "Tags",
				"fields", "Custom fields",
				"custom", "One custom field or pre-chat answer",
				"linked", "Number of its ticket or chat",
				"transactions", "Numbers of its transactions",
				"follow up", "List as missed",
				"helped", "Answered by FAQ",
				"channel", "Original channel",
				"rating", "Rating",
				"comment", "Rating comment",
				"note", "Internal note",
				"page", "Web page",
				"id", "Number or ID",
				"daily id", "Daily ID (numbers restart)",
				"kind", "Chat or ticket",
				"message", "Message",
				"author", "Author",
				"author id", "Author ID",
				"author role", "Author’s role",
				"sent", "Message time",
				"public", "Public",
				"private", "Internal",
			},
		},
	}
}
