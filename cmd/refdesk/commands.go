// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"strings"
)

// command is an entry in the table that drives dispatch, help, the man page and shell completion.
type command struct {
	name    string // "status", or "staff add" for a subcommand
	usage   string // arguments and required flags
	summary string
	example string // example arguments
	// A command with subcommands has no declare, usage or example.
	declare declareFunc
}

// declareFunc declares a command's flags and arguments, and returns its action. It must do nothing
// else, because it is called for every command, even during help and completion.
type declareFunc func(in *invocation) action

// action runs a command, after its flags have been assigned and its arguments counted.
type action func(ctx context.Context) error

// group is a section of the help.
type group struct {
	title    string
	commands []command
}

func groups() []group {
	return []group{
		{"Getting started", []command{
			{"demo", "", "try refdesk on this machine, with a fictional library", "--nodes 3", runDemo},
			{"init", "[DIR]", "create a single-node desk", `desk --name "Willowmere Library" --access local`, runInit},
			{"serve", "[DIR]", "start and run a node", "-c desk/refdesk.toml", withDir(runServe)},
			{"status", "", "check the health of the desk and its nodes", "--json", withDir(runStatus)},
		}},
		{"Staff and departments", []command{
			{name: "staff", summary: "manage staff accounts"},
			{"staff add", "ACCOUNT", "add a staff member", `eli --name "Eli Marsh" --email eli@library.example`, withDir(staffAdd)},
			{"staff set", "ACCOUNT", "edit a staff member's name, role, email address or departments", "eli --role lead", withDir(staffSet)},
			{"staff import", "FILE", "add staff from a spreadsheet; existing accounts are not changed", "staff.csv --dry-run", withDir(staffImport().run)},
			{"staff undo", "", "undo the last staff import (within 24 hours)", "", withDir(plain(staffImport().undo))},
			{"staff invite", "ACCOUNT", "send a one-time link for setting a password", "eli", withDir(staffInvite)},
			{"staff list", "", "list staff with their roles, departments and devices", "", withDir(staffList)},
			{"staff disable", "ACCOUNT", "disable an account, end its sessions and return its chats to the queue", "eli", withName(nameArg, staffDisable)},
			{"staff device", "ACCOUNT", "create or revoke a device password for an XMPP client", "eli --name phone", withDir(staffDevice)},
			{"staff address", "[ACCOUNT]", "show or set a staff member's JID on your own XMPP server", "eli --usual", withDir(staffAddress)},
			{"staff conflicts", "", "list LDAP and single sign-on users who conflict with an existing account", "", withDir(staffUsernameConflicts)},
			{"staff link", "ACCOUNT...", "resolve a conflict by linking the user to the account", "eli", withDir(staffLink)},
			{"staff unlink", "ACCOUNT...", "resolve a conflict by marking the user as a different person, or unlink a linked user", "eli", withDir(staffUnlink)},

			{name: "push", summary: "check push notifications for XMPP clients"},
			{"push test", "[ACCOUNT]", "connect to the push services, or notify a staff member's devices", "eli", withDir(pushTest)},

			{name: "dept", summary: "manage departments"},
			{"dept add", "ID", "add a department", `maps --name "Map Room" --hours "mon-fri 9:00-17:00"`, withDir(deptSet)},
			{"dept set", "ID", "edit a department's name, hours, tags or fallback staff", "maps --answered-by reference", withDir(deptSet)},
			{"dept field", "ID [FIELD]", "add, edit or remove a custom field or pre-chat question", `maps "Patron type" --options "Student, Staff, Visitor"`, withDir(deptField)},
			{"dept fields", "ID", "list a department's custom fields and pre-chat questions", "maps", withDir(deptFields)},
			{"dept list", "", "list departments with their hours and queue lengths", "", withDir(deptList)},
			{"dept archive", "ID", "close a department and hide it from patrons, keeping its history", "maps", withName(nameArg, deptLifecycle)},
			{"dept unarchive", "ID", "make an archived department active again", "maps", withName(nameArg, deptLifecycle)},
			{"dept delete", "ID", "delete a department that has never been used", "maps", withName(nameArg, deptLifecycle)},

			{name: "rota", summary: "manage shifts"},
			{"rota import", "FILE", "replace a department's shifts from a calendar or spreadsheet", "rota.ics --department maps --dry-run", withDir(rotaImport().run)},
			{"rota list", "", "list a department's shifts", "--department maps", withDir(rotaList)},
			{"rota clear", "", "remove a department's shifts, so that all its staff are on duty while it is open", "--department maps", withDir(rotaClear)},

			{name: "library", summary: "manage the libraries that share the desk"},
			{"library set", "ID", "add or edit a library", `north --name "North Library" --departments maps`, withDir(librarySet)},
			{"library list", "", "list the libraries, with their departments", "", withDir(libraryList)},
			{"library adopt", "ID", "assign unowned FAQs, saved replies and the patron directory to a library", "north", withName(nameArg, libraryAdopt)},
			{"library export", "ID FILE", "export a library's chats, tickets, FAQs, saved replies, staff and files", "north north.zip", withDir(libraryExport)},
			{"library remove", "ID", "remove a library, and keep its data private or transfer it to another library", "north --dry-run", withDir(libraryRemove)},
		}},
		{"Importing and exporting", []command{
			{name: "faq", summary: "import or export FAQs"},
			{"faq import", "FILE", "add or update FAQs from a spreadsheet or text file", "faqs.csv --dry-run", withDir(faqImport().run)},
			{"faq export", "[FILE]", "export all FAQs as text, or as CSV if FILE ends in .csv", "faqs.txt", withName(fileArg, faqExport)},
			{"faq redirects", "[FILE]", "export the old and new URLs of imported FAQs as CSV", "redirects.csv", withName(fileArg, faqRedirects)},
			{"faq undo", "", "undo the last FAQ import (within 24 hours)", "", withDir(plain(faqImport().undo))},

			{name: "replies", summary: "import or export saved replies"},
			{"replies import", "FILE", "add or update shared saved replies from a spreadsheet", "replies.csv --dry-run", withDir(savedReplyImport().run)},
			{"replies export", "[FILE]", "export shared saved replies as CSV", "replies.csv", withName(fileArg, savedReplyExport)},
			{"replies undo", "", "undo the last import of saved replies (within 24 hours)", "", withDir(plain(savedReplyImport().undo))},

			{name: "chats", summary: "import chats and tickets from another system"},
			{"chats import", "FILE", "import chats or tickets from a spreadsheet", "chats.csv --dry-run", withDir(chatsImport().run)},
			{"chats undo", "", "undo the last chat or ticket import (within 24 hours)", "", withDir(plain(chatsImport().undo))},

			{name: "questions", summary: "import desk and phone questions from another system"},
			{"questions import", "FILE", "import a LibAnswers Reference Analytics export or a similar table", "transactions.csv --dry-run", withDir(questionsImport().run)},
			{"questions undo", "", "undo the last import of questions (within 24 hours)", "", withDir(plain(questionsImport().undo))},

			{name: "patrons", summary: "manage the patron directory"},
			{"patrons import", "FILE", "replace the patron directory from a spreadsheet", "patrons.csv --dry-run", withDir(patronsImport().run)},
			{"patrons list", "[NAME]", "show the size of the directory, or look up a patron", "Ada Quill", withDir(patronsList)},
			{"patrons remove", "PERSON", "remove a patron by email address, library ID or full name", "ada@example.org", withDir(patronsRemove)},
			{"patrons clear", "", "empty the directory", "", withDir(patronsClear)},
		}},
		{"Email and integrations", []command{
			{name: "mail", summary: "manage mail accounts and inspect how messages are parsed"},
			{"mail list", "", "list mail accounts and their status", "", withDir(mailList)},
			{"mail add", "ADDRESS", "add a mail account for sending and receiving", "help@library.example --provider google --password-file password", withDir(mailAdd)},
			{"mail set", "ID", "change an account's password, servers or departments", "help@library.example --password-file password", withDir(mailSet)},
			{"mail sign-in", "ID", "sign in to the account's provider with OAuth", "help", withDir(mailSignIn)},
			{"mail confirm", "ID", "show a mailbox's latest emails and confirm that it belongs to the library", "help", withMailAccount(mailConfirm)},
			{"mail test", "ID", "test sending and receiving with an email from the account to itself", "help", withDir(mailTest)},
			{"mail import", "ID", "import the emails that status reports as skipped", "help", withMailAccount(mailImport)},
			{"mail dismiss", "ID", "clear the warning about skipped emails without importing them", "help", withMailAccount(mailDismiss)},
			{"mail remove", "ID", "remove a mail account without changing the mailbox", "help", withMailAccount(mailRemove)},
			{"mail parse", "", "parse a message from standard input and show the result", "< message.eml", withDir(mailParse)},

			{name: "sms", summary: "let patrons text the library"},
			{
				"sms add", "NUMBER", "connect a Twilio or Kannel number",
				"+12025550100 --gateway kannel --department reference --secret-file pw", withDir(smsAdd),
			},
			{"sms list", "", "list the numbers and their use today", "", withDir(smsList)},
			{"sms set", "NUMBER", "change a number and show its gateway configuration", "+12025550100 --daily-cap 1000", withDir(smsSet)},
			{"sms test", "NUMBER", "check the gateway, and optionally send a text", "+12025550100 --to +12025550143", withDir(smsTest)},
			{"sms remove", "NUMBER", "disconnect a number", "+12025550100", withName(phoneArg, smsRemove)},
			{name: "webhook", summary: "send events to other applications and chat channels"},
			{"webhook add", "URL", "add a webhook", "https://ntfy.example/desk --kind ntfy --id phone", withDir(webhookAdd)},
			{"webhook list", "", "list webhooks with their latest responses", "", withDir(webhookList)},
			{"webhook test", "ID", "send a test message", "phone", withName(idArg, webhookTest)},
			{"webhook remove", "ID", "remove a webhook", "phone", withName(idArg, webhookRemove)},
			{name: "api-key", summary: "let other systems create and read tickets"},
			{"api-key add", "NAME", "create an API key and print it once", "catalogue --scopes tickets:create --json", withDir(apiKeyAdd)},
			{"api-key list", "", "list API keys with their expiry and last use", "", withDir(apiKeyList)},
			{"api-key revoke", "NAME", "revoke an API key", "catalogue", withName(apiKeyName, apiKeyRevoke)},
		}},
		{"Settings and configuration", []command{
			{"settings", "[NAME [VALUE]]", `list, describe or change desk-wide settings; "" restores the default`, "clock.claim_deadline 90", withDir(runSettings)},
			{"config", "", "print every configuration key with its default and description", "| less", plain(runConfig)},
			{"check", "", "validate a configuration file", "-c desk/refdesk.toml", withDir(runCheck)},
			{"reload", "", "reload the running node's configuration", "", withDir(plain(runReload))},
		}},
		{"Backups and privacy", []command{
			{"backup", "TARGET", "write an encrypted backup of the running desk to a new directory", "/backups --keep 14", withDir(runBackup)},
			{"restore", "BACKUP DIR", "create a new desk from a backup", "/backups/2026-11-25 desk/data --key desk.key", runRestore},
			{"verify", "[BACKUP]", "check the integrity of a running desk or a backup", "/backups/2026-11-25 --key desk.key", withDir(runVerify)},
			{"export", "--person ADDRESS FILE", "export all data about a person", "--person ada@example.org ada.zip", withDir(runExport)},
			{"erase", "--chat NUMBER|--ticket NUMBER|--person ADDRESS|--list", "permanently erase a chat, a ticket or a person's data", "--person ada@example.org", withDir(runErase)},
			{"audit", "", "print or follow the audit log as JSON lines, or verify an exported copy", "--follow --after 1200", withDir(runAudit)},
			{"rekey", "", "rotate the desk key, for example after a compromise", "", withDir(runRekey)},

			{name: "clock", summary: "recover from a wrong system clock"},
			{"clock confirm", "", "confirm the system clock, to resume deletion or set the desk's time back", "", withDir(clockConfirm)},
		}},
		{"Cluster", []command{
			{"token", "", "print a one-time token for joining the cluster", "", withDir(plain(runToken))},
			{"join", "TOKEN DIR --id NODE --cluster ADDRESS", "add this machine to the cluster", "TOKEN desk --id n1 --cluster :7400 --address n1.desk.example:7400", runJoin},
			{"leave", "", "remove a node from the cluster", "--node n2", withDir(runLeave)},
			{"recover", "", "restart from a single node after a permanent loss of quorum", "-c desk/refdesk.toml", withDir(runRecover)},
		}},
		{"Other commands", []command{
			{name: "search", summary: "evaluate the FAQ search, or install its model"},
			{"search eval", "DIR", "score the search against the queries and relevance judgments in a directory", "questions --json", runSearchEval},
			{"search model", "install|remove", "install or remove the optional model that improves FAQ suggestions", "install", withDir(runSearchModel)},
			{"completion", "bash|zsh|fish", "print the completion script for a shell", "bash > /etc/bash_completion.d/refdesk", runCompletion},
			{"man", "", "print the manual page", "| man -l -", plain(runMan)},
			{"version", "", "print the versions of refdesk, Go and dependencies", "--licences", runVersion},
		}},
	}
}

// plain declares a command that has no flags or arguments of its own.
func plain(run func(ctx context.Context, in *invocation) error) declareFunc {
	return func(in *invocation) action {
		return func(ctx context.Context) error { return run(ctx, in) }
	}
}

// withDir adds the flags --dir and -c to a command that talks to the node on this machine.
func withDir(declare declareFunc) declareFunc {
	return func(in *invocation) action {
		in.nodeFlags()
		run := declare(in)

		return func(ctx context.Context) error {
			in.selectNode(in.given("dir"), in.given("c"))
			return run(ctx)
		}
	}
}

// namedFunc runs a command that has no flags of its own, with its one argument.
type namedFunc func(ctx context.Context, in *invocation, name string) error

// withName is withDir for a namedFunc. declareArg declares the argument.
func withName(declareArg func(*invocation), run namedFunc) declareFunc {
	return withDir(func(in *invocation) action {
		declareArg(in)
		return func(ctx context.Context) error { return run(ctx, in, in.arg()) }
	})
}

// subcommands returns the children of a command, or the top-level commands if parent is "".
func subcommands(parent string) (children []command) {
	for _, g := range groups() {
		for _, c := range g.commands {
			if c.parent() == parent {
				children = append(children, c)
			}
		}
	}
	return children
}

// parent returns "staff" for "staff add", and "" for "staff".
func (c command) parent() string { return strings.TrimSpace(strings.TrimSuffix(c.name, c.lastWord())) }

// lastWord returns the last word of the name.
func (c command) lastWord() string { return c.name[strings.LastIndex(c.name, " ")+1:] }

// lastWords returns the last words of the commands' names.
func lastWords(commands []command) (all []string) {
	for _, c := range commands {
		all = append(all, c.lastWord())
	}
	return all
}
