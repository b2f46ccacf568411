// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/disk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/ctl"
)

// ownCertificateLook is the interval at which a node checks the certificate that refdesk itself has made.
const ownCertificateLook = time.Hour

// keepOwnCertificate renews the certificate of web and XMPP if the desk's own authority has signed it: nobody else can. One from elsewhere
// is left to whoever renews it.
func (n *Node) keepOwnCertificate(ctx context.Context) error {
	for {
		if err := n.renewOwnCertificate(ctx, time.Now()); err != nil && ctx.Err() == nil {
			n.log.Warn("the desk's own certificate for web and XMPP can't be renewed", "err", err)
		}
		if !lifetime.Sleep(ctx, ownCertificateLook) {
			return nil
		}
	}
}

// renewOwnCertificate writes a new certificate for the same key if the old one ends soon or lacks a name.
func (n *Node) renewOwnCertificate(ctx context.Context, now time.Time) error {
	if n.certificate == nil {
		return nil
	}
	old, trouble := n.certificate.ofFiles(now)
	if trouble == "" {
		return nil
	}
	a, _, err := n.authority(ctx)
	if ctl.Code(err) == noAuthority {
		return nil // the desk has no authority
	}
	if err != nil {
		return err
	}
	cert, err := a.Renew(old.Leaf, ServerHosts(n.cfg, ""), now)
	if cert == nil || err != nil {
		return err
	}
	file := n.file().TLS.Cert
	if err := disk.WriteFile(file, cert, 0o644); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}
