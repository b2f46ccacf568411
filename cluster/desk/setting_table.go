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

// Names of the user-facing settings. Settings describes them.
const (
	NameSetting             = "desk.name"
	WebsiteSetting          = "desk.website"
	PrivacySetting          = "desk.privacy-statement"
	AddressSetting          = "desk.url"
	DeadlineSetting         = TimeoutPrefix + "claim_deadline"
	UrgentContactsSetting   = "urgent.contacts"
	GroupSetting            = "libraries.group"
	HelplineSetting         = "pages.helpline"
	ColorSetting            = "pages.color"
	ParametersSetting       = "pages.parameters"
	CampusSetting           = "campus.networks"
	PushSetting             = "push"
	StaffMailSetting        = "staff.mail"
	TrustInternalSetting    = "mail.trust-internal"
	StaffDomainSetting      = "staff.xmpp-domain"
	SecondFactorSetting     = "sign-in.second-factor"
	CampusOnlySetting       = "sign-in.campus-only"
	IdleDaysSetting         = "sign-in.idle-days"
	TextYearsSetting        = "texts.years"
	KeepPaymentCardsSetting = "texts.keep-card-numbers"
	StaffStatsSetting       = "statistics.per-person"
	KeySavedSetting         = "backup.key-saved"
	BackupWatchSetting      = "backup.watch"
	NoAdminEmailSetting     = "alerts.no-admin-email"
)

// Names of internal settings: secrets, internal state, and lists with their own commands. Neither
// the CLI nor the web UI lists them.
const (
	idSetting           = "desk.id"
	StatsSetting        = "figures.address" // hash of the secret in the statistics URL
	sitesSetting        = "sites"           // websites that may embed the widget, one per line
	SynonymsSetting     = "search.synonyms"
	TimeoutPrefix       = "clock."         // + timeout name
	SpecialHoursSetting = "special_hours." // + department: special opening hours
	FieldsSetting       = "chat_fields."   // + department: patron form, a JSON list of {name, label, choices?, required?}
	MailboxSetting      = "mail.box."      // + mailbox: its read cursor
	HealthPrefix        = "health."        // + name: state that the nodes' health checks share
)

// SettingKind is the type of a setting's value.
type SettingKind string

// The kinds of setting.
const (
	SwitchKind  SettingKind = "switch"  // SettingOn or empty
	ChoiceKind  SettingKind = "choice"  // one of Choices
	NumberKind  SettingKind = "number"  // from Min to Max
	SecondsKind SettingKind = "seconds" // from Min to Max seconds, stored as a duration
	TextKind    SettingKind = "text"    // one line of at most Max bytes
)

// The values of a switch. SettingOff is stored as the empty string.
const (
	SettingOn  = "on"
	SettingOff = "off"
)

// SettingInfo is one row of the table of settings.
type SettingInfo struct {
	Name        string
	Description string // description, as a clause
	Default     string // default value; "" = off
	Permission  Action // permission needed to change it; 0 = ManageDesk

	Kind      SettingKind
	Min, Max  int
	Choices   []SettingChoice
	Example   string                      // example value, for TextKind
	FreeText  bool                        // the value is free text, which the audit log omits
	Form      string                      // description of the expected format, as a clause
	normalize func(string) (string, bool) // validates text and returns its stored form

	NeedsReauth bool   // it controls access, so its page requires re-authentication
	Page        string // path of the staff page with its form; "" = CLI only
	Label       string // label of the form field
	Hint        string
	Set, Unset  string // confirmation messages; $value is replaced by the value
}

// SettingChoice is a possible value of a setting, with its label.
type SettingChoice struct{ Value, Name string }

const maxSettingLen = 1000 // bytes

// Settings returns the user-facing settings. `refdesk settings`, the forms on the staff pages and
// the table in the manual are generated from it.
func Settings() []SettingInfo {
	return slices.Concat(patronSettings(), adminSettings(), alertSettings())
}

// patronSettings returns the settings for patron pages and the routing of chats.
func patronSettings() []SettingInfo {
	return []SettingInfo{
		{
			Name: NameSetting, Description: "the library's name, on patrons' pages and in emails",
			Kind: TextKind, Max: 200, Example: "Harbour Library", FreeText: true,
			Page: "/details", Label: "Library name", Hint: "Patrons see it in the chat, the help centre and emails.",
			Set: "The library is now called $value.", Unset: "Patrons see no library name.",
		},
		{
			Name:        WebsiteSetting,
			Description: "the library's home page, which patrons' pages link to (default: the shortest allowed website)",
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "https://library.example",
			Form:        "a URL",
			FreeText:    true, // as for StaffStatsSetting
			normalize:   normalizeLink,
			Page:        "/details",
			Label:       "Library website",
			Hint:        "The help centre and the question form link to it. If it is empty, they link to the allowed website with the shortest name.",
			Set:         "Patrons’ pages now link to $value.",
			Unset:       "Patrons’ pages link to the allowed website with the shortest name.",
		},
		{
			Name:        PrivacySetting,
			Description: "the library's privacy statement, linked before a chat and on the question form",
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "https://library.example/privacy",
			Form:        "a URL",
			FreeText:    true, // as for StaffStatsSetting
			normalize:   normalizeLink,
			Page:        "/details",
			Label:       "Privacy statement",
			Hint:        "Its URL. Patrons get a link beside “What we keep”, before a chat and on the question form.",
			Set:         "Patrons now get a link to your privacy statement.",
			Unset:       "Patrons get no link to a privacy statement.",
		},
		{
			Name: AddressSetting, Description: "the address that leads to all nodes; links in emails and the embed code use it",
			Kind: TextKind, Max: 300, Example: "https://desk.example", Form: "a URL with a host name and no path",
			normalize: func(s string) (string, bool) { return CleanAddress(s), ValidAddress(CleanAddress(s)) },
			Page:      "/nodes", Label: "Address",
			Hint: "A name that leads to all nodes, by a load balancer or a floating address. Links in emails and the embed code use it. Leave it empty if there is none.",
			Set:  "Every node will answer at this URL within seconds.", Unset: "People reach each node at its own URL.",
		},
		{
			Name:        DeadlineSetting,
			Description: "seconds after which an unclaimed chat rings for all staff and raises an alert",
			Default:     "60",
			Kind:        SecondsKind,
			Min:         minDeadline,
			Max:         maxDeadline,
			Page:        "/departments",
			Label:       "Deadline in seconds",
			Hint:        "A chat that is still unclaimed by then rings for all staff and raises an alert. The default is 60, and each department can set its own.",
			Set:         "The deadline for claiming a chat is set.",
			Unset:       "The deadline for claiming a chat is back to the default.",
		},
		{
			Name:        AutoOfflineSetting,
			Description: "connected staff go offline after two unclaimed chats, if they did nothing on the desk meanwhile (on for new desks)",
			Kind:        SwitchKind,
			FreeText:    true, // as for TrustInternalSetting
			Page:        "/departments",
			Label:       "Set staff offline when they stop responding",
			Set:         "Staff who stop responding now go offline.",
			Unset:       "Connected staff now stay online, even if they miss chats.",
		},
		{
			Name:        UrgentContactsSetting,
			Description: "the accounts that are called to urgent chats (default: the admins)",
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "ana ben",
			Form:        "a list of usernames",
			normalize:   normalizeAccounts,
			Page:        "/urgent",
			Set:         "The people you chose are called to urgent chats.",
			Unset:       "The admins are called to urgent chats.",
		},
		{
			Name:        GroupSetting,
			Description: "the departments whose libraries all help each other, in ring order",
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "north south east",
			Form:        "the short names of departments",
			normalize:   normalizeAccounts,
			Page:        "/libraries",
			Label:       "Departments, in ring order",
			Hint:        "Enter the short name of one department per library. Each of these libraries is a partner of all the others, and its privacy page says so.",
			Set:         "These libraries help each other from now on.",
			Unset:       "Each library relies only on its departments’ own fallback staff.",
		},
		{
			Name: HelplineSetting, Description: "one line that tells patrons in danger where to turn",
			Kind: TextKind, Max: maxSettingLen, Example: "In danger? Call 112.", Form: "a sentence or two", FreeText: true,
			Page: "/urgent", Set: "Patrons read your helpline from now on.", Unset: "The desk has no helpline.",
		},
		{
			Name:        ColorSetting,
			Description: "the colour of the chat and the FAQ pages",
			Kind:        TextKind,
			Max:         100,
			Example:     "#7a1f3d",
			Form:        "a six-digit hex colour",
			normalize:   normalizeColor,
			Page:        "/widget",
			Set:         "The chat and the FAQ pages now use your colour.",
			Unset:       "The chat and the FAQ pages now use the default colour.",
		},
		{
			Name:        ParametersSetting,
			Description: "the query parameters to keep in the URL of the page where a chat started",
			Kind:        TextKind,
			Max:         410,
			Example:     "docid vid",
			normalize:   normalizeParameters,
			Page:        "/widget",
			Label:       "Keep these parameters",
			Hint: "Each chat links to the page that the patron was looking at. Everything after the “?” in its URL is removed, as it can be " +
				"private. If your catalogue needs a parameter to find a record, enter it here: “docid” for …/fulldisplay?docid=alma99.",
			Set:   "Chats show the page they started on, with these parameters: $value.",
			Unset: "Chats show the page they started on, without parameters.",
		},
		{
			Name:        CampusSetting,
			Description: "shared networks, in addition to http.campus_networks: they are exempt from IP bans and have higher rate limits",
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "192.0.2.0/24 2001:db8::/32",
			Form:        "IP addresses or networks",
			normalize:   normalizeNetworks,
			Page:        "/bans#campus",
			Label:       "IP addresses and networks",
			Hint:        "The public IP ranges of your campus, Wi-Fi and public computers, such as 192.0.2.0/24 2001:db8::/32. Ask your IT department.",
			Set:         "These networks are exempt from IP bans: $value.",
			Unset:       "No campus networks are listed here.",
		},
	}
}

// adminSettings returns the settings for staff accounts, retention and backups.
func adminSettings() []SettingInfo {
	return []SettingInfo{
		{
			Name:        PushSetting,
			Description: "staff can turn on push notifications, which pass through the browser vendors' servers",
			Kind:        SwitchKind,
			Page:        "/devices#alerts",
			Set:         "Staff can now turn on push notifications on this page.",
			Unset:       "Push notifications are off.",
		},
		{
			Name:        XMPPPushSetting,
			Description: "XMPP clients on phones are woken through their vendors' push services",
			Kind:        SwitchKind,
			FreeText:    true, // as for StaffStatsSetting
		},
		{
			Name:        PushDomainsSetting,
			Description: "the push services that XMPP clients may use",
			Default:     defaultPushDomains,
			Kind:        TextKind,
			Max:         maxSettingLen,
			Example:     "push.example.org",
			Form:        "a list of domains",
			FreeText:    true,
			normalize:   normalizeDomains,
		},
		{
			Name:        SubjectNumberSetting,
			Description: "replies to email have the ticket number in their subject, as in `[#57]`",
			Kind:        SwitchKind,
			Page:        "/mail-accounts",
			Label:       "Add the ticket number to the subject of replies",
			Set:         "Replies to new emails will have the ticket number in their subject.",
			Unset:       "Replies to new emails will keep the patron’s subject.",
		},
		{
			Name:        StaffMailSetting,
			Description: "staff can get their tickets by email, and answer from their own email client",
			Kind:        SwitchKind,
			Page:        "/mail-accounts",
			Label:       "Staff may answer by email",
			Set:         "Staff can turn it on under “Your account”.",
			Unset:       "Tickets are answered on these pages and in XMPP clients only.",
		},
		{
			Name:        TrustInternalSetting,
			Description: "email from a mailbox in the library's own Microsoft 365 tenant counts as authenticated",
			Kind:        SwitchKind,
			FreeText:    true, // earlier releases audit no value for it, and replicas must agree
			NeedsReauth: true,
			Page:        "/mail-accounts",
			Label:       "Trust senders in our Microsoft 365 organisation",
			Set:         "Email from your own organisation now counts as authenticated.",
			Unset:       "Email from your own organisation now counts as unchecked.",
		},
		{
			Name:        StaffDomainSetting,
			Description: "the domain on the library's own XMPP server where all staff have the same username as on the desk",
			Kind:        TextKind,
			Max:         253,
			Example:     "library.example",
			Form:        "a domain",
			normalize:   normalizeDomain,
			NeedsReauth: true,
			Page:        "/people",
			Set:         "All staff are linked to the XMPP account with the same username.",
			Unset:       "New staff must now be linked individually. Existing links are unchanged.",
		},
		{
			Name:        SecondFactorSetting,
			Description: "who must use two-factor authentication",
			Kind:        ChoiceKind,
			Choices:     []SettingChoice{{"", "Nobody (optional)"}, {TwoFactorForAdmins, "All admins"}, {TwoFactorForEveryone, "Everybody"}},
			NeedsReauth: true,
			Page:        "/people",
			Label:       "Required for",
			Set:         "Staff who need two-factor authentication will set it up when they next open a page.",
			Unset:       "Two-factor authentication is optional.",
		},
		{
			Name:        CampusOnlySetting,
			Description: "staff sign in only through single sign-on or LDAP; device passwords keep working",
			Kind:        SwitchKind,
			FreeText:    true, // earlier releases audit no value for it, and replicas must agree
			NeedsReauth: true,
			Page:        "/people",
			Label:       "Campus sign-in only",
			Set:         "Local passwords no longer sign staff in.",
			Unset:       "Staff can also sign in with a local password.",
		},
		{
			Name:        IdleDaysSetting,
			Description: "days without a sign-in after which a single sign-on account is disabled; a new desk has " + strconv.Itoa(DefaultIdleDays),
			Kind:        NumberKind,
			Min:         1,
			Max:         maxIdleDays,
			NeedsReauth: true,
			Page:        "/people",
			Label:       "Days without a sign-in",
			Hint:        "Leave empty to never disable accounts.",
			Set:         "Single sign-on accounts are disabled after $value days without a sign-in.",
			Unset:       "Inactive single sign-on accounts stay enabled.",
		},
		{
			Name:        KeySavedSetting,
			Description: "an admin has stored the desk key outside the server; rotating the key turns this off",
			Kind:        SwitchKind,
			FreeText:    true, // earlier releases audit no value for it, and replicas must agree
			Page:        "/setup",
			Set:         "Store the desk key again whenever you rotate it.",
			Unset:       "The checklist will ask you to save the desk key.",
		},
		{
			Name:        StaffStatsSetting,
			Description: "leads can see their departments' statistics for each staff member",
			Kind:        SwitchKind,
			FreeText:    true, // older nodes omit unknown settings' values from the audit log, and replicas must agree
			Page:        "/figures",
			Label:       "Show leads statistics for each staff member",
			Set:         "Leads can now see statistics for each staff member in their departments.",
			Unset:       "Per-person statistics are off.",
		},
		{
			Name:        TextYearsSetting,
			Description: "years to keep the text of anonymised chats and tickets, counted from when they ended",
			Default:     strconv.Itoa(DefaultTextYears),
			Kind:        NumberKind,
			Min:         1,
			Max:         maxTextYears,
			Page:        "/details",
			Label:       "Years to keep transcripts",
			Hint: "After this, the text of chats and tickets is deleted for good, and only their statistics remain. The default is " +
				strconv.Itoa(DefaultTextYears) + ".",
			Set:   "Years to keep transcripts: $value.",
			Unset: "Transcripts are kept for " + strconv.Itoa(DefaultTextYears) + " years.",
		},
		{
			Name:        KeepPaymentCardsSetting,
			Description: "numbers that look like payment cards stay in new messages, instead of being masked",
			Kind:        SwitchKind,
			FreeText:    true, // as for StaffStatsSetting
			Page:        "/erase",
			Label:       "Keep numbers that look like payment cards",
			Set:         "New messages keep numbers that look like payment cards.",
			Unset:       "Payment card numbers are removed from new messages.",
		},
	}
}

// alertSettings returns the settings for reporting problems.
func alertSettings() []SettingInfo {
	return []SettingInfo{
		{
			Name:        BackupWatchSetting,
			Description: "your own scheduled job makes the nightly backup, and the desk alerts you if one is missing",
			Kind:        SwitchKind,
		},
		{
			Name:        NoAdminEmailSetting,
			Description: "admins are not emailed about lasting problems, even if no alert target receives them",
			Kind:        SwitchKind,
			FreeText:    true, // as for StaffStatsSetting
			Page:        "/nodes",
			Label:       "Don’t email admins about problems",
			Set:         "Admins are no longer emailed about problems.",
			Unset:       "Admins are emailed about lasting problems, unless an alert target receives them.",
		},
	}
}

// SettingNamed looks up a user-facing setting.
func SettingNamed(name string) (SettingInfo, bool) {
	all := Settings()
	if i := slices.IndexFunc(all, func(s SettingInfo) bool { return s.Name == name }); i >= 0 {
		return all[i], true
	}
	return SettingInfo{}, false
}

// Parse validates user input and returns the value to store. Empty input resets the setting to its
// default.
func (s SettingInfo) Parse(input string) (value string, ok bool) {
	input = strings.Join(strings.Fields(input), " ")
	word := strings.ToLower(input)
	meansOff := word == SettingOff || (word == "0" && s.Kind == NumberKind)

	switch {
	case word == "" || (s.Default == "" && meansOff):
		return "", true
	case s.Kind == SwitchKind:
		return word, word == SettingOn
	case s.Kind == ChoiceKind:
		return word, slices.ContainsFunc(s.Choices, func(c SettingChoice) bool { return c.Value == word })
	case s.Kind == TextKind:
		ok = true
		if s.normalize != nil {
			input, ok = s.normalize(input)
		}
		return input, ok && checkShort(input, "", s.Max) == nil && !strings.EqualFold(input, SettingOff)
	}

	n, err := strconv.Atoi(cmp.Or(s.seconds(word), word))
	value = strconv.Itoa(n)
	if s.Kind == SecondsKind {
		value = (time.Duration(n) * time.Second).String()
	}
	return value, err == nil && n >= s.Min && n <= s.Max
}

// seconds converts a duration such as "1m30s" to seconds. It returns "" if value is not a duration
// or the setting is not of SecondsKind.
func (s SettingInfo) seconds(value string) string {
	d, err := time.ParseDuration(value)
	if err != nil || s.Kind != SecondsKind {
		return ""
	}
	return strconv.FormatInt(int64(d/time.Second), 10)
}

// Seconds parses a duration in the format of settings ("90", "90s" or "1m30s"). Empty input is 0.
// Invalid input returns 1<<31, so that the caller's range check rejects it.
func Seconds(input string) uint64 {
	setting := SettingInfo{Kind: SecondsKind, Default: "0"}
	n, err := strconv.ParseUint(setting.Format(strings.ToLower(strings.TrimSpace(input))), 10, 31)
	if err != nil {
		return 1 << 31
	}
	return n
}

// Format converts a stored value to its input form. It returns "" if the setting is off.
func (s SettingInfo) Format(value string) string { return cmp.Or(s.seconds(value), value, s.Default) }

// Bounds describes the accepted values, as a clause.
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
		takes = []string{fmt.Sprintf("a number from %d to %d", s.Min, s.Max)}
	}

	if s.Default == "" {
		takes = append(takes, "or "+SettingOff)
	}
	return strings.Join(takes, ", ")
}

// normalizeList splits input at common separators, maps each item through word, and joins the first limit
// distinct results with spaces.
func normalizeList(input string, limit int, word func(string) string) string {
	var out []string
	for w := range strings.FieldsFuncSeq(input, func(r rune) bool { return strings.ContainsRune(" ,;?&", r) }) {
		w = word(w)
		if w != "" && len(out) < limit && !slices.Contains(out, w) {
			out = append(out, w)
		}
	}
	return strings.Join(out, " ")
}

func normalizeAccounts(input string) (string, bool) {
	return normalizeList(input, maxSettingLen, strings.ToLower), true
}

// normalizeParameters returns the first ten query parameter names in input, which may be a list or part
// of a URL.
func normalizeParameters(input string) (string, bool) {
	return normalizeList(input, 10, func(w string) string {
		name, _, _ := strings.Cut(w, "=")
		name = strings.Trim(name, "\"'`“”‘’")
		if len(name) > 40 {
			return ""
		}
		return name
	}), true
}

func normalizeColor(input string) (string, bool) {
	color := "#" + strings.TrimPrefix(strings.ToLower(input), "#")
	return color, validColor(color)
}

func normalizeDomain(input string) (string, bool) {
	domain := strings.TrimSuffix(strings.ToLower(input), ".")
	invalid := func(r rune) bool { return r != '-' && !unicode.In(r, unicode.L, unicode.M, unicode.N) }
	return domain, !slices.ContainsFunc(strings.Split(domain, "."), func(label string) bool {
		return label == "" || strings.ContainsFunc(label, invalid)
	})
}

// normalizeNetworks validates and normalises a list of CIDR prefixes and IP addresses.
func normalizeNetworks(input string) (string, bool) {
	ok := true
	list := normalizeList(input, maxSettingLen, func(w string) string {
		if p, err := netip.ParsePrefix(w); err == nil {
			ok = ok && p.Bits() >= 8 // no campus is larger than a /8, so that must be a typo
			return p.Masked().String()
		}
		a, err := netip.ParseAddr(w)
		ok = ok && err == nil
		return a.WithZone("").Unmap().String()
	})

	return list, ok
}
