// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"slices"
	"strings"
)

// command is an entry in the table that drives dispatch, help, the man page and shell completion.
type command struct {
	name    string // "status", or "staff add" for a subcommand
	usage   string // arguments and required flags
	summary string
	example string // example arguments
	// run must define and parse its flags before it has any side effect. A command with subcommands
	// has no run, usage or example.
	run runFunc
}

type runFunc func(ctx context.Context, in *invocation) error

// group is a section of the help.
type group struct {
	title    string
	commands []command
}

func groups() []group {
	return []group{
		{"Getting started", []command{
			{"demo", "", "try refdesk on this machine, with a made-up library", "--nodes 3", runDemo},
			{"init", "[DIR]", "create a desk with one node", `desk --name "Willowmere Library" --access local`, runInit},
			{"serve", "", "run a node", "-c desk/refdesk.toml", runServe},
			{"status", "", "check the health of the desk and its nodes", "--json", withDir(runStatus)},
		}},
		{"People and departments", []command{
			{name: "staff", summary: "manage staff accounts"},
			{"staff add", "ACCOUNT", "add a person", `eli --name "Eli Marsh" --email eli@library.example`, withDir(staffAdd)},
			{"staff set", "ACCOUNT", "change a person's name, role, address or departments", "eli --role lead", withDir(staffSet)},
			{"staff import", "FILE", "add or change the people in a table", "staff.csv --try", withDir(staffImport().run)},
			{"staff undo", "", "undo the last import of staff, within a day", "", withDir(staffImport().undo)},
			{"staff invite", "ACCOUNT", "send a one-time link with which a person chooses a password", "eli", withDir(staffInvite)},
			{"staff list", "", "list everybody, with their roles, departments and devices", "", withDir(staffList)},
			{"staff disable", "ACCOUNT", "sign a person out and keep them out; their chats wait again", "eli", withName(nameArg, staffDisable)},
			{"staff device", "ACCOUNT", "make or revoke the password of a chat program", "eli --name phone", withDir(staffDevice)},
			{"staff address", "[ACCOUNT]", "show or set a person's address on your own XMPP server", "eli --usual", withDir(staffAddress)},
			{"staff namesakes", "", "list the people in the directory who have the name of an account", "", withDir(staffNamesakes)},
			{"staff confirm", "ACCOUNT...", "say that a namesake is the account's owner, and let them in", "eli", withDir(staffDecide(true))},
			{"staff separate", "ACCOUNT...", "say that a namesake is somebody else, and keep them out", "eli", withDir(staffDecide(false))},

			{name: "dept", summary: "manage departments"},
			{"dept add", "ID", "add a department", `maps --name "Map Room" --hours "mon-fri 9:00-17:00"`, withDir(deptSet)},
			{"dept set", "ID", "change a department's name, hours, tags or helpers", "maps --answered-by reference", withDir(deptSet)},
			{"dept list", "", "list the departments, with their hours and how many patrons wait", "", withDir(deptList)},

			{name: "rota", summary: "manage who is on duty when"},
			{"rota import", "FILE", "replace a department's shifts with those of a calendar or a table", "rota.ics --department maps --try", withDir(rotaImport)},
			{"rota list", "", "list a department's shifts", "--department maps", withDir(rotaList)},
			{"rota clear", "", "remove a department's shifts, so that everybody is on duty while it is open", "--department maps", withDir(rotaClear)},

			{name: "library", summary: "manage the libraries, if several share the desk"},
			{"library set", "ID", "add a library, or change one", `north --name "North Library" --departments maps`, withDir(librarySet)},
			{"library list", "", "list the libraries, with their departments", "", withDir(libraryList)},
			{"library adopt", "ID", "give a library the FAQs, replies and patron directory that belong to none", "north", withName(nameArg, libraryAdopt)},
			{"library export", "ID FILE", "write a library's chats, tickets, FAQs, replies, people and files to an archive", "north north.zip", withDir(libraryExport)},
			{"library remove", "ID", "remove a library; its data stays closed to the others, or goes to one of them", "north --try", withDir(libraryRemove)},
		}},
		{"Importing and exporting", []command{
			{name: "faq", summary: "import or export FAQs"},
			{"faq import", "FILE", "add or change the FAQs in a table or a text file", "faqs.csv --try", withDir(faqImport().run)},
			{"faq export", "[FILE]", "write all FAQs as text, or as a table if FILE ends in .csv", "faqs.txt", withName(fileArg, faqExport)},
			{"faq undo", "", "undo the last import of FAQs, within a day", "", withDir(faqImport().undo)},

			{name: "replies", summary: "import or export saved replies"},
			{"replies import", "FILE", "add or change the shared replies in a table", "replies.csv --try", withDir(cannedImport().run)},
			{"replies export", "[FILE]", "write the shared replies as a table", "replies.csv", withName(fileArg, cannedExport)},
			{"replies undo", "", "undo the last import of replies, within a day", "", withDir(cannedImport().undo)},

			{name: "chats", summary: "import chats and tickets from another system"},
			{"chats import", "FILE", "add the chats or tickets in a table", "chats.csv --try", withDir(chatsImport().run)},
			{"chats undo", "", "undo the last import of chats or tickets, within a day", "", withDir(chatsImport().undo)},

			{name: "patrons", summary: "manage the patron directory, in which staff look people up"},
			{"patrons import", "FILE", "replace the directory with the people in a table", "patrons.csv --try", withDir(patronsImport().run)},
			{"patrons list", "[NAME]", "say how large the directory is, or look somebody up", "Ada Quill", withDir(patronsList)},
			{"patrons remove", "PERSON", "remove somebody, by e-mail address, library ID or full name", "ada@example.org", withDir(patronsRemove)},
			{"patrons clear", "", "empty the directory", "", withDir(patronsClear)},
		}},
		{"Mail and other programs", []command{
			{name: "mail", summary: "manage the desk's mailboxes; show how it reads a message"},
			{"mail list", "", "list the mail accounts, and say whether they work", "", withDir(mailList)},
			{"mail add", "ADDRESS", "add a mailbox that the desk reads and sends from", "help@library.example --provider google --password-file password", withDir(mailAdd)},
			{"mail set", "ID", "change an account's password, servers or departments", "help --password-file password", withDir(mailSet)},
			{"mail sign-in", "ID", "sign in at the account's provider, in a browser", "help", withDir(mailSignIn)},
			{"mail confirm", "ID", "show a mailbox's newest e-mails, and confirm that it is the library's", "help", withName(idArg, mailConfirm)},
			{"mail test", "ID", "have an account write to itself, to see whether mail goes out and comes back", "help", withName(idArg, mailTest)},
			{"mail import", "ID", "import the emails that status reports as skipped", "help", withName(idArg, mailImport)},
			{"mail dismiss", "ID", "clear the warning about skipped emails without importing them", "help", withName(idArg, mailDismiss)},
			{"mail remove", "ID", "remove an account; the mailbox itself stays as it is", "help", withName(idArg, mailRemove)},
			{"mail parse", "", "show how the desk reads the message on standard input", "< message.eml", withDir(mailParse)},

			{name: "webhook", summary: "tell other programs and channels what happens at the desk"},
			{"webhook add", "URL", "add an address that is told what happens", "https://ntfy.example/desk --kind ntfy --id phone", withDir(webhookAdd)},
			{"webhook list", "", "list the webhooks, with their last answers", "", withDir(webhookList)},
			{"webhook test", "ID", "send a test message", "phone", withName(idArg, webhookTest)},
			{"webhook remove", "ID", "remove a webhook", "phone", withName(idArg, webhookRemove)},
		}},
		{"Settings and configuration", []command{
			{"settings", "[NAME [VALUE]]", `list, explain or change the settings of the whole desk; "" is the default`, "clock.claim_deadline 90", withDir(runSettings)},
			{"config", "", "print every configuration key, with its default and what it does", "| less", runConfig},
			{"check", "", "check a configuration for mistakes", "-c desk/refdesk.toml", runCheck},
			{"reload", "", "have the running node read its configuration again", "", withDir(runReload)},
		}},
		{"Backups and privacy", []command{
			{"backup", "TARGET", "save the running desk to a new directory, encrypted", "/backups --keep 14", withDir(runBackup)},
			{"restore", "BACKUP DIR", "create a new desk from a backup", "/backups/2026-11-25 desk/data --key desk.key", runRestore},
			{"verify", "[BACKUP]", "check that nothing in a running desk or a backup is damaged or missing", "/backups/2026-11-25 --key desk.key", withDir(runVerify)},
			{"export", "--person ADDRESS FILE", "export everything the desk has about a person", "--person ada@example.org ada.zip", withDir(runExport)},
			{"erase", "--chat NUMBER|--ticket NUMBER|--person ADDRESS|--list", "erase a chat, a ticket or a person for good", "--person ada@example.org", withDir(runErase)},
			{"audit", "", "print the audit log as JSON lines, follow it, or check a copy", "--follow --after 1200", withDir(runAudit)},
			{"rekey", "", "replace the desk's key, in case somebody has got hold of it", "", withDir(runRekey)},
		}},
		{"Several nodes", []command{
			{"token", "", "print a token that lets one machine join the desk", "", withDir(runToken)},
			{"join", "TOKEN DIR --id NODE --cluster ADDRESS", "add this machine to the desk as a node", "TOKEN desk --id n1 --cluster :7400 --address n1.desk.example:7400", runJoin},
			{"leave", "", "remove a node from the desk", "--node n2", withDir(runLeave)},
			{"recover", "", "carry on with one node after losing a majority for good", "-c desk/refdesk.toml", runRecover},
		}},
		{"The program itself", []command{
			{name: "search", summary: "measure the FAQ search"},
			{"search eval", "DIR", "measure the search against the judged questions in a folder", "questions --json", runSearchEval},
			{"completion", "bash|zsh|fish", "print the completion script for a shell", "bash > /etc/bash_completion.d/refdesk", runCompletion},
			{"man", "", "print the manual page", "| man -l -", runMan},
			{"version", "", "print the versions of refdesk, Go and the modules", "--licences", runVersion},
		}},
	}
}

// Aliases map command and flag names of earlier releases to the current ones. They keep scripts
// working and are hidden from the help.
var (
	commandAliases = map[string]string{"canned": "replies"}
	flagAliases    = map[string]string{"backups": "helpers", "ring-backup": "ring-helpers"}
)

// withDir adds the flag --dir to a command that talks to the node on this machine.
func withDir(run runFunc) runFunc {
	return func(ctx context.Context, in *invocation) error {
		in.dirFlag()
		return run(ctx, in)
	}
}

// namedFunc runs a command that has no flags of its own, with its one argument.
type namedFunc func(ctx context.Context, in *invocation, name string) error

// withName is withDir for a namedFunc. read parses the command line and returns the argument.
func withName(read func(*invocation) (string, error), run namedFunc) runFunc {
	return withDir(func(ctx context.Context, in *invocation) error {
		name, err := read(in)
		if err != nil {
			return err
		}
		return run(ctx, in, name)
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

// findCommand returns the command that args select, and the remaining arguments. Flags may precede
// a subcommand. If the subcommand is missing or unknown, it returns the parent, whose run is nil.
func findCommand(args []string) (c command, rest []string) {
	if len(args) > 0 && commandAliases[args[0]] != "" {
		args = slices.Concat([]string{commandAliases[args[0]]}, args[1:])
	}

	for c.run == nil && len(args) > 0 {
		children := subcommands(c.name)
		names := lastWords(children)
		i := slices.IndexFunc(args, func(a string) bool { return slices.Contains(names, a) })
		leadingFlag := c.name != "" && strings.HasPrefix(args[0], "-")
		if i < 0 || (i > 0 && !leadingFlag) {
			break
		}

		c = children[slices.Index(names, args[i])]
		args = slices.Concat(args[:i], args[i+1:])
	}

	return c, args
}
