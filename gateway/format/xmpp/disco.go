// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"crypto/sha1" // required by XEP-0115 §5.1; not used for secrets
	"slices"

	"mellium.im/xmpp/crypto"
	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/disco/info"
	"mellium.im/xmpp/disco/items"

	"refdesk/gateway/format/xmpp/element"
)

// NewInfo describes an entity that has one identity and the given features (XEP-0030 §3.1).
func NewInfo(identity info.Identity, name string, features ...string) disco.Info {
	identity.Name = name
	i := disco.Info{Identity: []info.Identity{identity}}
	for _, feature := range features {
		i.Features = append(i.Features, info.Feature{Var: feature})
	}
	return i
}

// InfoResult returns the payload of a disco#info result; node echoes the request. It marshals the
// parts separately because disco.Info omits its forms (XEP-0128) and puts identities last.
func InfoResult(node string, i disco.Info) *element.Element {
	query := Marshal(disco.InfoQuery{Node: node})
	for _, identity := range i.Identity {
		query.Add(Marshal(identity))
	}

	for _, feature := range i.Features {
		query.Add(Marshal(feature))
	}

	for _, data := range i.Form {
		query.Add(Marshal(&data))
	}
	return query
}

// Caps returns the entity capabilities element (XEP-0115) for i; node identifies the software.
func Caps(node string, i disco.Info) *element.Element {
	// Hash sorts these slices in place.
	i.Identity = slices.Clone(i.Identity)
	i.Features = slices.Clone(i.Features)

	return Marshal(disco.Caps{Hash: crypto.SHA1, Node: node, Ver: i.Hash(sha1.New())})
}

// NewItem returns a disco#items entry. address must be a valid JID.
func NewItem(address, name string) items.Item {
	return items.Item{JID: trustedJID(address), Name: name}
}

// ItemsResult returns the payload of a disco#items result; node echoes the request.
func ItemsResult(node string, list []items.Item) *element.Element {
	query := Marshal(disco.ItemsQuery{Node: node})
	for _, item := range list {
		query.Add(Marshal(item))
	}
	return query
}
