// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"net/mail"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/net/idna"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

// initQuestions fills in the options of "refdesk init" interactively.
type initQuestions struct {
	*prompter
	*setup.InitOptions
	given   []string             // names of the flags that were set
	host    string               // this machine's fully qualified name, if known
	tryPort func(port int) error // checks that a local port can be bound
	proxyIP string               // IP address of the reverse proxy, if it is remote
}

// The ports at which a new desk listens.
const (
	portHTTPS = 443
	portHTTP  = 8080 // behind a reverse proxy, unless it is in use
	portXMPP  = 5222
)

// ask prompts for every option that was not given as a flag.
func (q *initQuestions) ask(ctx context.Context) error {
	fmt.Fprintf(q.out, "This creates a desk in %s. Press Enter to accept the default in [brackets]. Ctrl-C cancels without creating anything.\n\n", q.Dir)
	if !slices.Contains(q.given, "name") {
		if err := q.askName(ctx); err != nil {
			return err
		}
	}

	if !slices.Contains(q.given, "admin-name") {
		if err := q.askAdminName(ctx); err != nil {
			return err
		}
	}

	if err := q.askAccess(ctx); err != nil {
		return err
	}

	var rest []func(context.Context) error
	switch q.Access {
	case setup.Direct:
		rest = append(rest, q.askHost, q.askEmail)
	case setup.Proxy:
		rest = append(rest, q.askHost, q.askProxy, q.askAlertEmail)
	}

	for _, ask := range rest {
		if err := ask(ctx); err != nil {
			return err
		}
	}
	return q.askXMPP(ctx)
}

// settings returns the default configuration with the XMPP options so far and the --set values.
func (q *initQuestions) settings() config.Config {
	c := config.Default()
	c.Desk.Domain = q.Domain
	c.XMPP.Listen = q.XMPP
	for _, override := range q.Set {
		_ = config.Set(&c, override) // setup.Init reports invalid ones
	}
	return c
}

func (q *initQuestions) askName(ctx context.Context) (err error) {
	q.Name, err = q.prompter.ask(ctx, "What is your library called?", q.Name, func(s string) (string, string) {
		if len(s) > config.MaxName {
			return "", "That is too long. Type the name by which patrons know it."
		}
		return s, ""
	})
	return err
}

func (q *initQuestions) askAdminName(ctx context.Context) (err error) {
	fmt.Fprintf(q.out, "\nYour account will be %s. Patrons see your first name when you answer a chat.\n", q.Admin)
	q.Person, err = q.prompter.ask(ctx, "What is your name?", q.Admin, func(s string) (string, string) {
		if len(s) > maxAdminName {
			return "", "That is too long. Type your first and last name."
		}
		return s, ""
	})
	return err
}

// maxAdminName is a length in bytes that the desk always accepts for a name.
const maxAdminName = 60

func (q *initQuestions) askAccess(ctx context.Context) (err error) {
	fmt.Fprint(q.out, `
How will browsers reach the desk?
  1  directly, at port 443 of this machine, with a certificate from Let's Encrypt
  2  through a reverse proxy, such as nginx, Caddy, Apache or HAProxy
  3  only from this machine, to try it out
`)

	modes := []string{setup.Direct, setup.Proxy, setup.Local}
	defaultAnswer := "1"
	if q.httpsPortProblem() != "" {
		defaultAnswer = "2"
	}

	q.Access, err = q.prompter.ask(ctx, "Type 1, 2 or 3:", defaultAnswer, func(s string) (string, string) {
		i := slices.Index([]string{"1", "2", "3"}, strings.TrimRight(s, ".)"))
		if i < 0 {
			return "", fmt.Sprintf("%q isn't one of the options.", s)
		}
		if problem := q.httpsPortProblem(); modes[i] == setup.Direct && problem != "" {
			return "", problem
		}
		return modes[i], ""
	})

	return err
}

// httpsPortProblem explains why port 443 cannot be bound, or returns "".
func (q *initQuestions) httpsPortProblem() string {
	switch err := q.tryPort(portHTTPS); {
	case errors.Is(err, syscall.EADDRINUSE):
		return "Port 443 is in use. If a web server is using it, choose 2. Otherwise stop that process and choose 1 again."
	case errors.Is(err, fs.ErrPermission):
		return "You don't have permission to open port 443. Press Ctrl-C and rerun the command with sudo, or choose 2 or 3."
	}
	return ""
}

func (q *initQuestions) askHost(ctx context.Context) error {
	fmt.Fprintln(q.out, "\nThe desk needs a host name, such as desk.library.example. It doesn't have to exist in DNS yet.")
	defaultHost := q.host
	if q.Access == setup.Proxy {
		// The machine's own name is often its website's.
		defaultHost = ""
		fmt.Fprintln(q.out, "It must not be a name that the reverse proxy already serves, or the desk would replace that site.")
	}

	host, err := q.prompter.ask(ctx, "Which name?", defaultHost, func(s string) (string, string) {
		host, problem := parseHost(s)
		if problem == "" && q.Access == setup.Direct && !q.hasCustomCA() && !config.IsPublicHost(host) {
			problem = "Let's Encrypt won't issue a certificate for " + host + ", because the name can't be reached from the Internet. Type another one."
		}
		return host, problem
	})

	q.URL = "https://" + host
	if !slices.Contains(q.given, "domain") {
		q.Domain = host
	}
	return err
}

// hasCustomCA reports whether --set selects an ACME directory instead of Let's Encrypt.
func (q *initQuestions) hasCustomCA() bool { return q.settings().TLS.ACME.Directory != "" }

// parseHost extracts an ASCII host name from user input, which may be a URL, mixed-case or
// internationalized. It returns a message if the input is invalid.
func parseHost(s string) (host, problem string) {
	if s == "" {
		return "", "Type a host name. If you only want to try the desk, press Ctrl-C, start again and choose 3."
	}
	if !strings.Contains(s, "://") {
		s = "https://" + s
	}

	u, err := url.Parse(s)
	if err != nil || u.Port() != "" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.User != nil {
		return "", "Type only the host name, such as desk.library.example."
	}

	name := strings.TrimSuffix(u.Hostname(), ".")
	if _, err := netip.ParseAddr(name); err == nil {
		return "", "That is an IP address. The desk needs a host name, because staff pages and files are served from subdomains."
	}

	host, err = idna.Lookup.ToASCII(name)
	if err != nil || !strings.Contains(host, ".") || !config.IsHost(host) {
		return "", fmt.Sprintf("%q isn't a fully qualified host name. Type one such as desk.library.example.", name)
	}
	return host, ""
}

func (q *initQuestions) askProxy(ctx context.Context) (err error) {
	const here = "this machine"
	fmt.Fprintln(q.out, "\nWhere does the reverse proxy run? If it is on another machine, type that machine's IP address.")
	q.proxyIP, err = q.prompter.ask(ctx, "Where?", here, func(s string) (string, string) {
		ip, err := netip.ParseAddr(s)
		switch {
		case s == here || (err == nil && ip.IsLoopback()):
			return "", ""
		case err != nil || ip.IsUnspecified() || ip.Zone() != "":
			return "", fmt.Sprintf("%q isn't an IP address. Type one such as 192.0.2.10, or press Enter.", s)
		}
		return ip.String(), ""
	})

	port := q.freeHTTPPort()
	q.HTTP = fmt.Sprintf("127.0.0.1:%d", port)
	if q.proxyIP != "" {
		q.HTTP = fmt.Sprintf(":%d", port)
		q.Set = append(q.Set, "http.allow_plain_text_off_loopback=true", "http.trusted_proxies="+q.proxyIP)
	}

	return err
}

// freeHTTPPort returns the first port from portHTTP upwards that no other program listens on. The
// reverse proxy would otherwise publish that program under the desk's names.
func (q *initQuestions) freeHTTPPort() int {
	port := portHTTP
	for port < math.MaxUint16 && errors.Is(q.tryPort(port), syscall.EADDRINUSE) {
		port++
	}
	return port
}

func (q *initQuestions) askEmail(ctx context.Context) (err error) {
	caName := "Let's Encrypt"
	if q.hasCustomCA() {
		caName = "The certificate authority"
	}

	fmt.Fprintf(q.out, "\n%s requires an email address. By providing yours, you agree to its terms.\n", caName)
	q.Email, err = q.prompter.ask(ctx, emailQuestion, q.Email, parseEmail)
	return err
}

const emailQuestion = "Your email address:"

// askAlertEmail asks for the admin's email address where no CA requires one.
func (q *initQuestions) askAlertEmail(ctx context.Context) (err error) {
	if q.Email != "" {
		return nil
	}

	q.explain("The desk can email you when a backup or anything else fails. Press Enter to skip this.")
	q.Email, err = q.askOptional(ctx, emailQuestion, "", func(s string) (string, string) {
		if s == "" {
			return "", ""
		}
		return parseEmail(s)
	})
	return err
}

// parseEmail extracts an email address from user input. It returns a message if the input is invalid.
func parseEmail(s string) (address, problem string) {
	a, err := mail.ParseAddress(s)
	if err == nil {
		_, host, _ := strings.Cut(a.Address, "@")
		if config.IsHost(strings.ToLower(host)) && strings.Contains(host, ".") {
			return a.Address, ""
		}
	}
	return "", "Type one email address, such as it@library.example."
}
