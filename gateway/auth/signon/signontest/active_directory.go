// SPDX-License-Identifier: Apache-2.0

package signontest

import (
	"fmt"
	"io"
	"net"
	"regexp"
	"strings"
	"sync"
	"testing"

	ber "github.com/go-asn1-ber/asn1-ber"
	"github.com/go-ldap/ldap/v3"
)

// activeDirectorySchema has the attributes and classes of Active Directory that matter for signing in.
var activeDirectorySchema = []string{
	"attributetype ( 1.2.840.113556.1.4.221 NAME 'sAMAccountName' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )",
	"attributetype ( 1.2.840.113556.1.4.656 NAME 'userPrincipalName' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 SINGLE-VALUE )",
	"attributetype ( 1.2.840.113556.1.4.8 NAME 'userAccountControl' EQUALITY integerMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )",
	"attributetype ( 1.2.840.113556.1.4.159 NAME 'accountExpires' EQUALITY integerMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 SINGLE-VALUE )",
	"attributetype ( 1.2.840.113556.1.4.2 NAME 'objectGUID' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 SINGLE-VALUE )",
	"objectclass ( 1.2.840.113556.1.5.9 NAME 'user' SUP organizationalPerson STRUCTURAL" +
		" MAY ( sAMAccountName $ userPrincipalName $ userAccountControl $ accountExpires $ objectGUID $ displayName $ mail ) )",
	"objectclass ( 1.2.840.113556.1.5.8 NAME 'group' SUP top STRUCTURAL MUST cn MAY ( member $ sAMAccountName ) )",
}

// Service is the service account's DN in StartActiveDirectory. Unlike Admin, it is subject to size
// limits.
const Service = "cn=refdesk," + Suffix

// StartActiveDirectory starts an OpenLDAP server that emulates Active Directory's schema, its page
// limit of 1,000 entries and its matching rule for nested groups ([MS-ADTS] 3.1.1.3.4.4). The
// returned URL doesn't use TLS.
func StartActiveDirectory(t testing.TB) *Directory {
	t.Helper()
	d := startDirectory(t, activeDirectorySchema, "dbnosync", "limits * size=1000 size.pr=1000 size.prtotal=unlimited",
		"overlay memberof", "memberof-group-oc group")
	d.Add(Service, "objectClass", "applicationProcess simpleSecurityObject", "cn", "refdesk", "userPassword", AdminPassword)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	d.URL = "ldap://" + listener.Addr().String()
	c := &inChainProxy{groups: d.Conn, upstream: d.plainAddr}
	var wg sync.WaitGroup
	t.Cleanup(wg.Wait)
	t.Cleanup(func() { _ = listener.Close() })

	wg.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			wg.Go(func() { c.serve(client) })
		}
	})

	return d
}

// inChainProxy is an LDAP proxy that emulates the matching rule for nested groups, which OpenLDAP
// lacks, by rewriting search filters.
type inChainProxy struct {
	upstream string
	mu       sync.Mutex
	groups   *ldap.Conn // for resolving nested groups
}

var inChainRE = regexp.MustCompile(`\(memberOf:1\.2\.840\.113556\.1\.4\.1941:=([^)]*)\)`)

func (p *inChainProxy) serve(client net.Conn) {
	defer func() { _ = client.Close() }()
	server, err := net.Dial("tcp", p.upstream)
	if err != nil {
		return
	}

	var wg sync.WaitGroup
	defer wg.Wait()
	defer func() { _ = server.Close() }()

	wg.Go(func() { // until the server has closed its end
		_, _ = io.Copy(client, server)
		_ = client.Close()
	})

	for {
		request, err := ber.ReadPacket(client)
		if err != nil {
			return
		}

		request, err = p.translate(request)
		if err != nil {
			return
		}
		if _, err := server.Write(request.Bytes()); err != nil {
			return
		}
	}
}

// translate expands the matching rule in a search request. Other messages are unchanged.
func (p *inChainProxy) translate(message *ber.Packet) (*ber.Packet, error) {
	const op, filter = 1, 6 // child indexes in LDAPMessage and SearchRequest (RFC 4511 §4.1.1, §4.5.1)
	if len(message.Children) <= op || message.Children[op].Tag != ldap.ApplicationSearchRequest {
		return message, nil
	}

	search := message.Children[op]
	text, err := ldap.DecompileFilter(search.Children[filter])
	if err != nil || !inChainRE.MatchString(text) {
		return message, err
	}

	p.mu.Lock()
	text = inChainRE.ReplaceAllStringFunc(text, func(found string) string {
		return "(|" + strings.Join(p.memberFilters(inChainRE.FindStringSubmatch(found)[1], map[string]bool{}), "") + ")"
	})
	p.mu.Unlock()
	translated, err := ldap.CompileFilter(text)
	if err != nil {
		return nil, fmt.Errorf("translate %s: %w", text, err)
	}

	return replaceChild(message, op, replaceChild(search, filter, translated)), nil
}

// memberFilters returns a memberOf filter for group and for each group nested in it.
func (p *inChainProxy) memberFilters(group string, seen map[string]bool) (filters []string) {
	if seen[strings.ToLower(group)] { // groups can contain each other
		return nil
	}

	seen[strings.ToLower(group)] = true
	filters = []string{"(memberOf=" + group + ")"}
	found, err := p.groups.Search(ldap.NewSearchRequest(Suffix, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 0, 0, false,
		"(&(objectClass=group)(memberOf="+group+"))", []string{"1.1"}, nil))
	if err != nil {
		return filters
	}

	for _, g := range found.Entries {
		filters = append(filters, p.memberFilters(ldap.EscapeFilter(g.DN), seen)...)
	}
	return filters
}

func replaceChild(p *ber.Packet, at int, child *ber.Packet) *ber.Packet {
	out := ber.Encode(p.ClassType, p.TagType, p.Tag, nil, p.Description)
	for i, c := range p.Children {
		if i == at {
			c = child
		}
		out.AppendChild(c)
	}
	return out
}
