// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// task is a step in setting up a new desk.
type task struct {
	Name  string
	Done  bool
	Text  string // the state, or what to do
	Path  string // the page for it; "" = the configuration file
	Page  string // name of that page
	Lines string // lines to add to the configuration file; "" = none
	Later bool   // it can wait
	Topic Topic  // of the problems that keep it from being done
	Start bool   // the lines take effect at the next start, not at once
}

// setupData is the data of the page that leads a new desk to its first answered chat.
type setupData struct {
	Needed, Later []task   // before the first chat, and when there is time
	Problems      []string // those that belong to no task
	Left          int      // number of needed ones still to do
	Ready         bool     // chats can be answered
	Answered      bool     // one has been answered
	Serves        bool     // the reader can answer chats, too
	Chat          string   // URL of the patrons' page
}

// SetupPage handles GET /setup: what is set up, what is missing, and how to try the desk.
func (p *Pages) SetupPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	standing, err := p.deps.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}
	data := setupData{Problems: standing.about(""), Serves: len(who.Departments) > 0}
	return p.Show(w, r, who, "setup", session.Page{Title: "Set up the desk", Section: "/setup", Data: &data}, func(rd desk.Reader) error {
		mail := p.mailTask(rd)
		departments := rd.DepartmentNames()
		people := slices.DeleteFunc(rd.StaffList(), func(x *desk.Staff) bool { return x.Disabled || x.Role < desk.RoleTrainee || len(x.Departments) == 0 })
		data.Ready = len(departments) > 0 && len(people) > 0
		data.Chat = strings.TrimSuffix(p.Frame.PatronURL(p.deps.ChatURL), "/") + "/chat/" + arrivalDepartment(departments)
		data.Needed, data.Later = p.neededTasks(rd, len(departments), len(people), mail, standing), p.laterTasks(rd, standing)
		for i := range data.Needed {
			t := &data.Needed[i]
			if wrong := standing.about(t.Topic); t.Topic != "" && len(wrong) > 0 {
				t.Done, t.Text, t.Lines = false, strings.Join(wrong, " "), ""
			}
			if !t.Done {
				data.Left++
			}
		}
		data.Answered = rd.HasAnswered()
		return nil
	})
}

// neededTasks lists what a desk needs before patrons come.
func (p *Pages) neededTasks(rd desk.Reader, departments, people int, mail task, standing ClusterStatus) []task {
	return []task{
		p.nameTask(rd.Setting(desk.NameSetting)),
		{
			Name: "A department with hours", Path: "/departments", Page: "Departments", Done: departments > 0,
			Text: either(departments > 0, wording.CountPlain(departments, "department")+".", "Patrons ask a department. Make the first one, and say when it is open."),
		},
		{
			Name: "People who answer", Path: "/people", Page: "People", Done: people > 0,
			Text: either(people > 0, wording.CountPlain(people, "colleague")+" can answer.",
				"Nobody can take a chat yet. Add people and put them into a department, yourself too if you answer. They get a link by e-mail, or you hand it over."),
		},
		p.encryptionTask(standing),
		mail,
		p.buttonTask(),
		{
			Name: "A backup every night", Topic: TopicBackup, Path: "/nodes", Page: "Nodes", Done: standing.BackedUp,
			Text:  cmp.Or(standing.Backup, "Nothing is saved yet. Name a directory on another disk, where the service may write."),
			Lines: either(standing.Backup == "", "[backup]\ndir = \"/var/backups/refdesk\"", ""),
		},
	}
}

// laterTasks lists what improves a desk but can wait.
func (p *Pages) laterTasks(rd desk.Reader, standing ClusterStatus) []task {
	helpline, campus := rd.Setting(desk.HelplineSetting), p.campus()
	faqs, voters := len(rd.FAQs()), 0
	for _, n := range standing.Nodes {
		if n.Voter {
			voters++
		}
	}
	return []task{
		{
			Name: "A helpline for patrons in danger", Later: true, Path: "/urgent#helpline", Page: "Urgent chats", Done: helpline != "",
			Text: cmp.Or(helpline, "Somebody may write in despair while the chat is closed. Tell them where to turn, for example: “"+proposedHelpline+"”"),
		},
		{
			Name: "Your campus’s networks", Later: true, Path: "/bans#campus", Page: "Bans", Done: campus != "",
			Text: either(campus != "", "Bans leave these alone: "+campus+".",
				"Which addresses do your campus and your public computers share? List them, or banning one patron there will block the others too."),
		},
		{
			Name: "FAQs", Later: true, Path: "/faqs", Page: "FAQs", Done: faqs > 0,
			Text: either(faqs > 0, wording.CountPlain(faqs, "answer")+".", "Patrons are shown answers before they ask. Write some, or import those that you have."),
		},
		{
			Name: "More than one node", Later: true, Path: "/nodes", Page: "Nodes", Done: voters >= 3,
			Text: either(voters >= 3, wording.CountPlain(voters, "node")+" vote.",
				"When the only node fails, chat is down. Three nodes carry on when one fails: refdesk token here, refdesk join there."),
		},
	}
}

// either returns yes if ok is true, otherwise no.
func either(ok bool, yes, no string) string {
	if ok {
		return yes
	}
	return no
}

// nameTask is done if patrons see the library's own name, at a URL that they can reach.
func (p *Pages) nameTask(name string) task {
	t := task{Name: "The library’s name and address", Topic: TopicAddress}
	address := p.Frame.PatronURL(p.deps.ChatURL)
	u, err := url.Parse(address)
	switch {
	case name == "" || name == "Library":
		t.Text, t.Lines = "Patrons read only “Library”. Write your library’s name.", "[desk]\nname = \"Willowmere Library\""
	case err != nil || web.IsLocalhost(u.Host):
		t.Text = "Patrons can’t reach " + address + " from other machines. Write the addresses that lead here."
		t.Lines = "[http]\npublic_url = \"https://desk.library.example\"\nstaff_host = \"staff.desk.library.example\"\nfiles_host = \"files.desk.library.example\""
		t.Start = true
	default:
		t.Done, t.Text = true, name+", at "+address+"."
	}
	return t
}

// encryptionTask is done if people reach the desk over HTTPS, and their browsers trust its certificate.
func (p *Pages) encryptionTask(standing ClusterStatus) task {
	t := task{Name: "A certificate", Topic: TopicCertificate}
	const order = "[tls.acme]\nemail = \"it@library.example\""
	switch {
	case !strings.HasPrefix(p.URL(), "https://"):
		t.Text, t.Lines = "What people write isn’t encrypted on its way. The desk gets a certificate by itself if port 443 leads here. Write your own e-mail address, and https:// into public_url.", "[http]\ntls_listen = \":443\"\n\n"+order
		t.Start = true
	case standing.Untrusted:
		t.Text, t.Lines = "Browsers show a warning because the certificate is self-signed. The desk gets one that they trust if port 443 leads here. Write your own e-mail address.", order
	default:
		t.Done, t.Text = true, "Patrons and staff reach the desk by https."
	}
	return t
}

// buttonTask is done if the library's website may show the chat button.
func (p *Pages) buttonTask() task {
	t := task{Name: "The chat button on your site", Path: "/widget", Page: "Chat button"}
	if sites := p.Frame.Sites(); len(sites) > 0 {
		t.Done, t.Text = true, "These sites may show it: "+strings.Join(sites, ", ")+"."
		return t
	}
	t.Text = "List the library’s site, then copy the button’s code into its pages."
	if asked := p.Frame.RefusedSites(); len(asked) > 0 {
		t.Text = asked[0].Origin + " has the button’s code and may not show it yet. Add it if it is yours."
	}
	return t
}

// mailProofAge is how recent a sent and a received mail must be to prove that mail works.
const mailProofAge = 30 * 24 * time.Hour

// mailTask is done if mail was sent and received recently. The name of a server in the configuration proves nothing.
func (p *Pages) mailTask(r desk.Reader) task {
	t := task{Name: "Mail", Topic: TopicMail, Path: "/mail-accounts", Page: "Mail accounts"}
	accounts := slices.DeleteFunc(p.deps.Accounts.Accounts(r), func(a *desk.MailAccount) bool { return a.Off })
	if p.deps.Mailer == nil || p.deps.Captured() && len(accounts) == 0 {
		t.Text = "Tickets are answered by e-mail, and the desk can't send any yet. Connect the library's mailbox."
		return t
	}
	pulse := r.MailActivity()
	left, came := p.Now().Sub(pulse.Out) < mailProofAge, p.Now().Sub(pulse.In) < mailProofAge
	switch {
	case left && came:
		t.Done, t.Text = true, "E-mails leave the desk, and answers come in."
	case left:
		t.Text = "E-mails leave the desk, but none has come in lately. Answer one of its e-mails, and see whether your answer arrives."
	default:
		t.Text = "No e-mail has left the desk lately. Open a ticket with your own address, and answer the e-mail that you get."
	}
	return t
}
