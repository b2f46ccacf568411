// SPDX-License-Identifier: Apache-2.0

package system

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// setupTask is an item on the checklist for a new desk.
type setupTask struct {
	Name  string
	Done  bool
	Text  string         // current status or instructions
	Path  string         // page for the task; "" if it is done in the configuration file
	Page  string         // name of that page
	Lines string         // lines to add to the configuration file; "" = none
	Later bool           // the task is optional
	Topic adminops.Topic // problems with this topic mark the task as not done
	Start bool           // Lines need a restart

	Setting string // a switch with which the admin confirms the task
}

// setupData is the template data for the setup checklist.
type setupData struct {
	Needed, Later []setupTask // required and optional tasks
	Problems      []string    // problems not related to a task
	Left          int         // number of unfinished required tasks
	Ready         bool        // chats can be answered
	Answered      bool        // at least one chat has been answered
	Serves        bool        // the user belongs to a department
	Chat          string      // URL of the patrons' page

	Closed *desk.DepartmentView // the department of Chat, if it is outside its opening hours
}

// SetupPage handles GET /setup, the setup checklist.
func (p *Pages) SetupPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	status, err := p.deps.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}

	data := setupData{Problems: status.ProblemTexts(""), Serves: len(who.Departments) > 0}
	page := session.Page{Title: "Set up the desk", Section: "/setup", Data: &data}
	return p.Show(w, r, who, "setup", page, func(rd desk.Reader) error {
		mail := p.mailTask(rd)
		departments := rd.DepartmentNames()
		people := slices.DeleteFunc(rd.StaffList(), func(x *desk.Staff) bool {
			return x.Disabled || x.Role < desk.RoleTrainee || len(x.Departments) == 0
		})

		data.Ready = len(departments) > 0 && len(people) > 0
		department := form.DefaultOrFirstDepartment(departments)
		data.Chat = strings.TrimSuffix(p.Server.PatronURL(p.deps.ChatURL), "/") + "/chat/" + department
		data.Closed = outsideHours(rd, department, p.Now())
		data.Needed = p.requiredTasks(rd, len(people), mail, status)
		data.Later = p.optionalTasks(rd, status)
		for _, t := range []setupTask{alertTask(status.Alerts), p.signInTask(rd)} {
			if t.Later {
				data.Later = slices.Insert(data.Later, 0, t)
			} else {
				data.Needed = append(data.Needed, t)
			}
		}
		data.Later = slices.Insert(data.Later, 0, xmppTask(p.deps.Connect, status))

		for i := range data.Needed {
			t := &data.Needed[i]
			if problems := status.ProblemTexts(t.Topic); t.Topic != "" && len(problems) > 0 {
				t.Done = false
				t.Text = strings.Join(problems, " ")
				t.Lines = ""
			}
			if !t.Done {
				data.Left++
			}
		}

		data.Answered = rd.HasAnswered()
		return nil
	})
}

// outsideHours returns a department as patrons see it if its opening hours keep its chat closed.
// Otherwise it returns nil.
func outsideHours(rd desk.Reader, id string, now desk.Time) *desk.DepartmentView {
	d := session.OrNil(rd.Department(id))
	calendar := session.OrNil(rd.Calendar(id))
	if d == nil || calendar == nil || d.TicketsOnly || calendar.OpenAt(now) {
		return nil
	}

	view := rd.DepartmentView(d, now)
	if view.State != desk.StateClosed {
		return nil // a partner covers it
	}
	return &view
}

// departmentTask is done when at least one department has opening hours.
func departmentTask(rd desk.Reader) setupTask {
	departments := rd.DepartmentNames()
	task := setupTask{Name: "A department with hours", Path: "/departments", Page: "Departments"}
	task.Done = slices.ContainsFunc(departments, func(v desk.DepartmentView) bool {
		d, err := rd.Department(v.ID)
		return err == nil && !d.Archived && (len(d.Hours) > 0 || (d.TicketsOnly && d.Default))
	})

	switch {
	case task.Done:
		task.Text = wording.CountPlain(len(departments), "department") + "."
	case len(departments) > 0:
		task.Text = "No department has opening hours yet."
	default:
		task.Text = "Create your first department and set its opening hours."
	}
	return task
}

// requiredTasks returns the tasks to finish before going live.
func (p *Pages) requiredTasks(
	rd desk.Reader, people int, mail setupTask, status adminops.ClusterStatus,
) []setupTask {
	return []setupTask{
		p.nameTask(rd.Setting(desk.NameSetting)),
		departmentTask(rd),
		{
			Name: "Staff to answer chats", Path: "/people", Page: "Staff", Done: people > 0,
			Text: wording.Either(people > 0, wording.CountPlain(people, "colleague")+" can answer.",
				"No staff can claim chats yet. Invite staff and add them to a department, including yourself if you answer chats."),
		},
		p.certificateTask(status),
		mail,
		p.widgetTask(),
		{
			Name:  "Nightly backups",
			Topic: adminops.TopicBackup,
			Path:  "/nodes",
			Page:  "Nodes",
			Done:  status.BackedUp,
			Text:  cmp.Or(status.Backup, "Backups are off. Choose a directory on another disk that the service can write to."),
			Lines: wording.Either(status.Backup == "", "[backup]\ndir = \"/var/backups/refdesk\"", ""),
		},
		deskKeyTask(rd),
	}
}

// deskKeyTask is done when an admin confirms it, because the desk can't see where the key is kept.
func deskKeyTask(rd desk.Reader) setupTask {
	saved := rd.Setting(desk.KeySavedSetting) != ""
	return setupTask{
		Name:    "A copy of the desk key",
		Done:    saved,
		Setting: desk.KeySavedSetting,
		Text: wording.Either(saved, "An admin has confirmed that the key is stored safely.",
			"No backup can be restored without the desk key. In the server’s data directory, run “base64 desk.key”, and store the result in your password manager."),
	}
}

// signInTask is required once single sign-on or LDAP is configured, and done when an admin has used it.
func (p *Pages) signInTask(rd desk.Reader) setupTask {
	t := setupTask{Name: "Campus sign-in", Path: "/people#campus-h", Page: "Staff"}
	if len(p.Issuers()) == 0 {
		t.Later = true
		t.Text = "Staff use local passwords. To let them use their university accounts, connect single sign-on or LDAP before you invite them."
		t.Path = "/help/operations/authentication"
		t.Page = "Single sign-on and LDAP"
		return t
	}

	campus := rd.CampusSignIn(p.Issuers())
	t.Done = campus.HasAdmin
	switch {
	case !campus.HasAdmin:
		t.Text = "No admin has signed in with a campus account yet. Link yours to check that it works."
		t.Path = "/devices#section-sign-in"
		t.Page = "Your account"
	case campus.On:
		t.Text = "Staff sign in only with their campus accounts."
	default:
		t.Text = "It works. So do local passwords, until you turn on “Campus sign-in only”."
	}
	return t
}

// optionalTasks returns the recommended tasks that can wait.
func (p *Pages) optionalTasks(rd desk.Reader, status adminops.ClusterStatus) []setupTask {
	helpline := rd.Setting(desk.HelplineSetting)
	campus := p.FormatCampusNetworks()
	faqs := len(rd.FAQs())
	voters := 0

	for _, n := range status.Nodes {
		if n.Voter {
			voters++
		}
	}

	return []setupTask{
		{
			Name:  "A helpline for patrons in danger",
			Later: true,
			Path:  "/urgent#helpline",
			Page:  "Calls for help",
			Done:  helpline != "",
			Text:  cmp.Or(helpline, "A patron in crisis may write while the chat is closed. Tell them where to turn, for example: “"+wording.ProposedHelpline+"”"),
		},
		{
			Name: "Campus networks", Later: true, Path: "/bans#campus", Page: "Bans", Done: campus != "",
			Text: wording.Either(campus != "", "Exempt from IP bans: "+campus+".",
				"Which IP addresses do your campus and your public computers share? List them, or blocking one patron’s IP address there will shut out the others too."),
		},
		{
			Name:  "FAQs",
			Later: true,
			Path:  "/faqs",
			Page:  "FAQs",
			Done:  faqs > 0,
			Text:  wording.Either(faqs > 0, wording.CountPlain(faqs, "answer")+".", "Patrons are shown answers before they ask. Write some, or import those that you have."),
		},
		{
			Name: "Failover", Later: true, Path: "/nodes", Page: "Nodes", Done: voters >= 3,
			Text: wording.Either(voters >= 3, wording.CountPlain(voters, "node")+" vote.",
				"When the only node fails, chat is down. Three nodes carry on when one fails: refdesk token here, refdesk join there."),
		},
	}
}

// nameTask checks that the desk has a library name and a public URL.
func (p *Pages) nameTask(name string) setupTask {
	t := setupTask{Name: "Library name and URL", Topic: adminops.TopicAddress, Path: detailsPath, Page: "Library details"}
	address := p.Server.PatronURL(p.deps.ChatURL)
	u, err := url.Parse(address)
	switch {
	case name == "" || name == "Library":
		t.Text = "Patrons only see “Library”. Set your library’s name."
	case err != nil || web.IsLocalhost(u.Host):
		t.Text = "Patrons can’t reach " + address + " from other machines. Set this server’s public URL and host names, as shown below."
		t.Lines = "[http]\npublic_url = \"https://desk.library.example\"\nstaff_host = \"staff.desk.library.example\"\nfiles_host = \"files.desk.library.example\""
		t.Start = true
	default:
		t.Done = true
		t.Text = name + ", at " + address + "."
	}

	return t
}

// certificateTask checks that the desk uses HTTPS with a trusted certificate.
func (p *Pages) certificateTask(status adminops.ClusterStatus) setupTask {
	t := setupTask{Name: "TLS certificate", Topic: adminops.TopicCertificate}
	const acmeConfig = "[tls.acme]\nemail = \"it@library.example\""
	switch {
	case !strings.HasPrefix(p.URL(), "https://"):
		t.Text = "Traffic isn’t encrypted. The desk obtains a certificate automatically if it is reachable on port 443. Set your email address, and use https:// in public_url."
		t.Lines = "[http]\ntls_listen = \":443\"\n\n" + acmeConfig
		t.Start = true
	case status.Untrusted:
		t.Text = "Browsers show a warning because the certificate is self-signed. The desk obtains a trusted one if it is reachable on port 443. Set your email address."
		t.Lines = acmeConfig
	default:
		t.Done = true
		t.Text = "Patrons and staff reach the desk over HTTPS."
	}

	return t
}

// widgetTask checks that at least one site may embed the widget.
func (p *Pages) widgetTask() setupTask {
	t := setupTask{Name: "The widget on your website", Path: "/widget", Page: "Widget"}
	if sites := p.Server.Sites(); len(sites) > 0 {
		t.Done = true
		t.Text = "These sites may show it: " + strings.Join(sites, ", ") + "."
		return t
	}

	t.Text = "Add the library’s website, then copy the embed code into its pages."
	if refused := p.Server.RefusedSites(); len(refused) > 0 {
		t.Text = refused[0].Origin + " has the embed code but isn’t an allowed website yet. Add it if it is yours."
	}
	return t
}

// mailActivityWindow is how recently email must have been sent and received to count as working.
const mailActivityWindow = 30 * 24 * time.Hour

// mailTask checks that email was recently sent and received. A configured server is not enough.
func (p *Pages) mailTask(r desk.Reader) setupTask {
	t := setupTask{Name: "Mail", Topic: adminops.TopicMail, Path: "/mail-accounts", Page: "Mail accounts"}
	accounts := slices.DeleteFunc(p.deps.Accounts.Accounts(r), func(a *desk.MailAccount) bool { return a.Off })
	if p.Mailer == nil || (p.deps.Captured() && len(accounts) == 0) {
		t.Text = "Tickets are answered by email, and the desk can't send any yet. Connect the library's mailbox."
		return t
	}

	activity := r.MailActivity()
	sent := p.Now().Sub(activity.Out) < mailActivityWindow
	received := p.Now().Sub(activity.In) < mailActivityWindow
	switch {
	case sent && received:
		t.Done = true
		t.Text = "Email is being sent and received."
	case sent:
		t.Text = "Email is being sent, but none has arrived recently. Reply to an email from the desk to check."
	default:
		t.Text = "No email has been sent recently. To test it, create a ticket with your own email address and reply to the message you receive."
	}

	return t
}
