// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// The settings that people choose. Settings describes them.
const (
	NameSetting           = "desk.name"
	AddressSetting        = "desk.url"
	DeadlineSetting       = ClockPrefix + "claim_deadline"
	UrgentContactsSetting = "urgent.contacts"
	GroupSetting          = "libraries.group"
	HelplineSetting       = "pages.helpline"
	ColorSetting          = "pages.color"
	ParametersSetting     = "pages.parameters"
	CampusSetting         = "campus.networks"
	PushSetting           = "push"
	StaffMailSetting      = "staff.mail"
	StaffDomainSetting    = "staff.xmpp-domain"
	SecondFactorSetting   = "sign-in.second-factor"
	IdleDaysSetting       = "sign-in.idle-days"
	TextYearsSetting      = "texts.years"
	BackupWatchSetting    = "backup.watch"
)

// What else is stored as a setting: secrets, the desk's own notes, and lists that have commands of their own. No door lists them.
const (
	idSetting           = "desk.id"
	FiguresSetting      = "figures.address" // the hash of the secret in the address from which programs read the figures
	sitesSetting        = "sites"           // the websites that may show the chat button, one per line
	SynonymsSetting     = "search.synonyms"
	ClockPrefix         = "clock."         // and the name of a clock
	SpecialHoursSetting = "special_hours." // and a department: its special days
	FieldsSetting       = "chat_fields."   // and a department: what patrons fill in, as a JSON list of {name, label, choices?, required?}
	MailboxSetting      = "mail.box."      // and a mailbox: how far it has been read
)

// SettingKind says what a setting's values look like.
type SettingKind string

// The kinds of setting.
const (
	SwitchKind  SettingKind = "switch"  // SettingOn, or nothing
	ChoiceKind  SettingKind = "choice"  // one of Choices
	NumberKind  SettingKind = "number"  // from Least to Most
	SecondsKind SettingKind = "seconds" // likewise, stored as a duration
	TextKind    SettingKind = "text"    // one line of at most Most bytes
)

// The words for a switch. SettingOff is stored as nothing.
const (
	SettingOn  = "on"
	SettingOff = "off"
)

// SettingInfo is one row of the table of settings.
type SettingInfo struct {
	Name  string
	Does  string // what it is for, as a clause
	Usual string // what holds without it; "" = it is off
	May   Action // who may change it; 0 = ManageDesk

	Kind        SettingKind
	Least, Most int
	Choices     []SettingChoice
	Example     string                      // of a text
	Words       bool                        // the text is people's own words, which the audit log leaves out
	Form        string                      // what such a text looks like, as a clause
	tidy        func(string) (string, bool) // returns a text as it is stored, if it has that form

	Guards     bool   // it decides who gets in, so its page asks for proof of who changes it
	Page       string // path of the staff page with its form; "" = only the command line has it
	Label      string // of its field there
	Hint       string
	Set, Unset string // what people read afterwards; $value stands for the value
}

// SettingChoice is one of the values of a setting, and its name on a page.
type SettingChoice struct{ Value, Name string }

const maxSetting = 1000 // bytes

// Settings returns the table of the settings that people choose. `refdesk settings`, the forms on the staff pages and the table in the
// manual are made from it.
func Settings() []SettingInfo {
	return []SettingInfo{
		{
			Name: NameSetting, Does: "the library's name, on patrons' pages and in e-mails",
			Kind: TextKind, Most: 200, Example: "Harbour Library", Words: true,
		},
		{
			Name: AddressSetting, Does: "the address that leads to all nodes; links in e-mails and the chat button's code use it",
			Kind: TextKind, Most: 300, Example: "https://desk.example", Form: "an address with a host name and nothing behind it",
			tidy: func(s string) (string, bool) { return CleanAddress(s), ValidAddress(CleanAddress(s)) },
			Page: "/nodes", Label: "Address",
			Hint: "A name that leads to all nodes, by a load balancer or a floating address. Links in e-mails and the chat button’s code use it. Leave it empty if there is none.",
			Set:  "Every node answers at this address within seconds.", Unset: "People reach each node at its own address.",
		},
		{
			Name: DeadlineSetting, Does: "seconds after which a chat that nobody has taken rings for everybody, and raises an alarm",
			Usual: "60", Kind: SecondsKind, Least: minDeadline, Most: maxDeadline,
			Page: "/departments", Label: "Deadline in seconds",
			Hint: "A chat that nobody has taken by then rings for everybody, and an alarm is raised. A department can have a deadline of its own; 60 is usual.",
			Set:  "The deadline for taking a chat is set.", Unset: "The deadline for taking a chat is the usual one.",
		},
		{
			Name: UrgentContactsSetting, Does: "the accounts that are called to urgent chats; without any, the admins are",
			Kind: TextKind, Most: maxSetting, Example: "ana ben", Form: "a few accounts", tidy: tidyAccounts,
			Page: "/urgent", Set: "The people you chose are called to urgent chats.", Unset: "The admins are called to urgent chats.",
		},
		{
			Name: GroupSetting, Does: "the departments whose libraries all help each other, in the order in which they are rung",
			Kind: TextKind, Most: maxSetting, Example: "north south east", Form: "the short names of departments", tidy: tidyAccounts,
			Page: "/libraries", Label: "Departments, in the order in which they are rung",
			Hint: "Their short names, one department of each library. Each of these libraries is a partner of all the others, and its privacy page says so.",
			Set:  "These libraries help each other from now on.", Unset: "Each library relies only on its departments’ own helpers.",
		},
		{
			Name: HelplineSetting, Does: "one line that tells patrons in danger where to turn",
			Kind: TextKind, Most: maxSetting, Example: "In danger? Call 112.", Form: "a sentence or two", Words: true,
			Page: "/urgent", Set: "Patrons read your helpline from now on.", Unset: "The desk has no helpline.",
		},
		{
			Name: ColorSetting, Does: "the colour of the chat and the FAQ pages",
			Kind: TextKind, Most: 100, Example: "#7a1f3d", Form: "a colour as six digits", tidy: tidyColor,
			Page: "/widget", Set: "The chat and the FAQ pages have your colour.", Unset: "The chat and the FAQ pages have refdesk’s own colour.",
		},
		{
			Name: ParametersSetting, Does: "the parameters that stay in the address of the page on which a chat started",
			Kind: TextKind, Most: 410, Example: "docid vid", tidy: tidyParameters,
			Page: "/widget", Label: "Keep these parameters",
			Hint: "Each chat links to the page that the patron was looking at. What follows the “?” in its address is left out, as it can be private. " +
				"If your catalogue needs a part of it to find a record, name that part here: “docid” for …/fulldisplay?docid=alma99.",
			Set: "Chats say on which page they started, with these parameters: $value.", Unset: "Chats say on which page they started, without parameters.",
		},
		{
			Name: CampusSetting, Does: "the networks that many people share, beside those in http.campus_networks: no ban reaches their addresses, and their limits are higher",
			Kind: TextKind, Most: maxSetting, Example: "192.0.2.0/24 2001:db8::/32", Form: "addresses or networks", tidy: tidyNetworks,
			Page: "/bans#campus", Label: "Addresses and networks",
			Hint: "Those from which your campus, its wifi and your public computers reach the internet, such as 192.0.2.0/24 2001:db8::/32. Your IT department knows them.",
			Set:  "Bans leave these networks alone: $value.", Unset: "No campus networks are listed here.",
		},
		{
			Name: PushSetting, Does: "staff can have chats ring in closed browsers; the browsers' makers pass the rings on", Kind: SwitchKind,
			Page: "/devices#alerts",
			Set:  "Staff can now have chats ring in closed browsers. Each of them decides for themselves, on this page.", Unset: "Closed browsers don’t ring any more.",
		},
		{
			Name: StaffMailSetting, Does: "staff can get their tickets by e-mail, and answer from their own mail program", Kind: SwitchKind,
			Page: "/mail-accounts", Label: "Staff may answer by e-mail",
			Set: "Everybody can switch it on for themselves, on the page “Your account”.", Unset: "Tickets are answered on these pages and in chat programs only.",
		},
		{
			Name: StaffDomainSetting, Does: "everybody's account at this domain, on the library's own XMPP server, has the same name as at the desk",
			Kind: TextKind, Most: 253, Example: "library.example", Form: "a domain", tidy: tidyDomain,
			Guards: true, Page: "/people", Set: "Everybody is connected with the account of the same name.", Unset: "You connect new people one by one. Nobody was disconnected.",
		},
		{
			Name: SecondFactorSetting, Does: "who has to have a second step at sign-in",
			Kind: ChoiceKind, Choices: []SettingChoice{{"", "Anybody who wants one"}, {FactorOfAdmins, "All admins"}, {FactorOfEveryone, "Everybody"}},
			Guards: true, Page: "/people", Label: "Who needs it",
			Set: "People who need a second step set it up when they next open a page.", Unset: "Nobody has to have a second step.",
		},
		{
			Name: IdleDaysSetting, Does: "days without a sign-in at the provider after which an account of its people is disabled; a new desk has " + strconv.Itoa(DefaultIdleDays),
			Kind: NumberKind, Least: 1, Most: MaxIdleDays,
			Guards: true, Page: "/people", Label: "Days without a sign-in", Hint: "Leave it empty for never.",
			Set: "Anybody who hasn’t signed in there for $value days is disabled.", Unset: "Accounts stay active without a sign-in there.",
		},
		{
			Name: TextYearsSetting, Does: "years for which the text of chats and tickets is kept after names and addresses are gone",
			Usual: strconv.Itoa(DefaultTextYears), Kind: NumberKind, Least: 1, Most: MaxTextYears,
		},
		{Name: BackupWatchSetting, Does: "your own timer makes a backup every night, and the desk tells you if one is missing", Kind: SwitchKind},
	}
}

// SettingNamed returns the row of a setting that people choose.
func SettingNamed(name string) (SettingInfo, bool) {
	all := Settings()
	if i := slices.IndexFunc(all, func(s SettingInfo) bool { return s.Name == name }); i >= 0 {
		return all[i], true
	}
	return SettingInfo{}, false
}

// Parse returns what somebody has typed as it is stored, if it is within the setting's bounds. Nothing typed brings back the usual.
func (s SettingInfo) Parse(typed string) (value string, ok bool) {
	typed = strings.Join(strings.Fields(typed), " ")
	word := strings.ToLower(typed)
	switch {
	case word == "" || s.Usual == "" && (word == SettingOff || word == "0" && s.Kind == NumberKind):
		return "", true
	case s.Kind == SwitchKind:
		return word, word == SettingOn
	case s.Kind == ChoiceKind:
		return word, slices.ContainsFunc(s.Choices, func(c SettingChoice) bool { return c.Value == word })
	case s.Kind == TextKind:
		if ok = true; s.tidy != nil {
			typed, ok = s.tidy(typed)
		}
		return typed, ok && checkShort(typed, "", s.Most) == nil && !strings.EqualFold(typed, SettingOff)
	}
	n, err := strconv.Atoi(cmp.Or(s.seconds(word), word))
	if value = strconv.Itoa(n); s.Kind == SecondsKind {
		value = (time.Duration(n) * time.Second).String()
	}
	return value, err == nil && n >= s.Least && n <= s.Most
}

// seconds returns a duration such as "1m30s" in seconds, or "" if it is none or the setting isn't of that kind.
func (s SettingInfo) seconds(value string) string {
	d, err := time.ParseDuration(value)
	if err != nil || s.Kind != SecondsKind {
		return ""
	}
	return strconv.FormatInt(int64(d/time.Second), 10)
}

// Seconds reads a time in another field as the settings do: 90, 90s or 1m30s; "" is 0. Anything else gives more than the desk takes.
func Seconds(typed string) uint64 {
	n, err := strconv.ParseUint(SettingInfo{Kind: SecondsKind, Usual: "0"}.Format(strings.ToLower(strings.TrimSpace(typed))), 10, 31)
	if err != nil {
		return 1 << 31
	}
	return n
}

// Format returns a stored value as people type it: "" if the setting is off.
func (s SettingInfo) Format(value string) string { return cmp.Or(s.seconds(value), value, s.Usual) }

// Bounds says what the setting takes, as a clause.
func (s SettingInfo) Bounds() string {
	var takes []string
	switch s.Kind {
	case SwitchKind:
		return SettingOn + " or " + SettingOff
	case ChoiceKind:
		for _, c := range s.Choices[1:] {
			takes = append(takes, c.Value)
		}
	case TextKind:
		takes = []string{cmp.Or(s.Form, "a line of text"), "such as “" + s.Example + "”"}
	default:
		takes = []string{fmt.Sprintf("a number from %d to %d", s.Least, s.Most)}
	}
	if s.Usual == "" {
		takes = append(takes, "or "+SettingOff)
	}
	return strings.Join(takes, ", ")
}

// listed returns the first few different words of a list, whichever way people have separated them.
func listed(typed string, most int, word func(string) string) string {
	var out []string
	for w := range strings.FieldsFuncSeq(typed, func(r rune) bool { return strings.ContainsRune(" ,;?&", r) }) {
		if w = word(w); w != "" && len(out) < most && !slices.Contains(out, w) {
			out = append(out, w)
		}
	}
	return strings.Join(out, " ")
}

func tidyAccounts(typed string) (string, bool) {
	return listed(typed, maxSetting, strings.ToLower), true
}

// tidyParameters returns the first ten names of parameters in a text that people have typed, or copied out of an address.
func tidyParameters(typed string) (string, bool) {
	return listed(typed, 10, func(w string) string {
		name, _, _ := strings.Cut(w, "=")
		if name = strings.Trim(name, "\"'`“”‘’"); len(name) > 40 {
			return ""
		}
		return name
	}), true
}

func tidyColor(typed string) (string, bool) {
	color := "#" + strings.TrimPrefix(strings.ToLower(typed), "#")
	return color, validColor(color)
}

func tidyDomain(typed string) (string, bool) {
	domain := strings.TrimSuffix(strings.ToLower(typed), ".")
	return domain, !slices.ContainsFunc(strings.Split(domain, "."), func(label string) bool {
		return label == "" || strings.ContainsFunc(label, func(r rune) bool { return r != '-' && !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	})
}

// tidyNetworks returns a list of networks and single addresses, if each word is one.
func tidyNetworks(typed string) (string, bool) {
	ok := true
	list := listed(typed, maxSetting, func(w string) string {
		if p, err := netip.ParsePrefix(w); err == nil {
			ok = ok && p.Bits() >= 8 // no campus is larger: that is a slip
			return p.Masked().String()
		}
		a, err := netip.ParseAddr(w)
		ok = ok && err == nil
		return a.WithZone("").Unmap().String()
	})
	return list, ok
}
