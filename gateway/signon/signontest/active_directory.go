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

// Service is the account that searches in StartActiveDirectory. The limits apply to it.
const Service = "cn=refdesk," + Suffix

// StartActiveDirectory starts an OpenLDAP server that answers as Active Directory does: it has its attributes and groups, lists at most
// 1,000 people at a time, and knows the matching rule that follows groups within groups ([MS-ADTS] 3.1.1.3.4.4). Its URL has no TLS.
func StartActiveDirectory(t testing.TB) *Directory {
	t.Helper()
	d := startDirectory(t, activeDirectorySchema, "dbnosync", "limits * size=1000 size.pr=1000 size.prtotal=unlimited", "overlay memberof", "memberof-group-oc group")
	d.Add(Service, "objectClass", "applicationProcess simpleSecurityObject", "cn", "refdesk", "userPassword", AdminPassword)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	d.URL = "ldap://" + listener.Addr().String()
	c := &chain{groups: d.Conn, to: d.plain}
	var open sync.WaitGroup
	t.Cleanup(open.Wait)
	t.Cleanup(func() { _ = listener.Close() })
	open.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			open.Go(func() { c.serve(client) })
		}
	})
	return d
}

// chain stands between a client and an OpenLDAP server, and replaces the matching rule that the server doesn't know by the groups that
// it would find.
type chain struct {
	to     string
	mu     sync.Mutex
	groups *ldap.Conn // for finding groups within groups
}

var inChain = regexp.MustCompile(`\(memberOf:1\.2\.840\.113556\.1\.4\.1941:=([^)]*)\)`)

func (c *chain) serve(client net.Conn) {
	defer func() { _ = client.Close() }()
	server, err := net.Dial("tcp", c.to)
	if err != nil {
		return
	}
	var answers sync.WaitGroup
	defer answers.Wait()
	defer func() { _ = server.Close() }()
	answers.Go(func() { // until the server has closed its end
		_, _ = io.Copy(client, server)
		_ = client.Close()
	})
	for {
		asked, err := ber.ReadPacket(client)
		if err != nil {
			return
		}
		if asked, err = c.translate(asked); err != nil {
			return
		}
		if _, err := server.Write(asked.Bytes()); err != nil {
			return
		}
	}
}

// translate replaces the rule in the filter of a search.
func (c *chain) translate(message *ber.Packet) (*ber.Packet, error) {
	const op, filter = 1, 6 // their places in a message and in a search (RFC 4511 §4.1.1, §4.5.1)
	if len(message.Children) <= op || message.Children[op].Tag != ldap.ApplicationSearchRequest {
		return message, nil
	}
	search := message.Children[op]
	text, err := ldap.DecompileFilter(search.Children[filter])
	if err != nil || !inChain.MatchString(text) {
		return message, err
	}
	c.mu.Lock()
	text = inChain.ReplaceAllStringFunc(text, func(found string) string {
		return "(|" + strings.Join(c.within(inChain.FindStringSubmatch(found)[1], map[string]bool{}), "") + ")"
	})
	c.mu.Unlock()
	translated, err := ldap.CompileFilter(text)
	if err != nil {
		return nil, fmt.Errorf("translate %s: %w", text, err)
	}
	return replaceChild(message, op, replaceChild(search, filter, translated)), nil
}

// within returns a filter for the members of a group, and one for those of each group within it.
func (c *chain) within(group string, seen map[string]bool) (filters []string) {
	if seen[strings.ToLower(group)] { // groups can contain each other
		return nil
	}
	seen[strings.ToLower(group)] = true
	filters = []string{"(memberOf=" + group + ")"}
	found, err := c.groups.Search(ldap.NewSearchRequest(Suffix, ldap.ScopeWholeSubtree, ldap.NeverDerefAliases, 0, 0, false,
		"(&(objectClass=group)(memberOf="+group+"))", []string{"1.1"}, nil))
	if err != nil {
		return filters
	}
	for _, g := range found.Entries {
		filters = append(filters, c.within(ldap.EscapeFilter(g.DN), seen)...)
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
