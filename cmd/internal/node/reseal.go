// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/base64"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// resealInterval is how often a node looks for secrets under an old key after its first pass. A
// command that was sealed just before a key change ended can be committed after that pass.
const resealInterval = 10 * time.Minute

// keepSecretsResealed moves stored secrets to the newest key as soon as all nodes can open them.
// Because it runs on every node from each start, it also completes a key change that was
// interrupted or made by an earlier release.
func (n *Node) keepSecretsResealed(ctx context.Context) error {
	for {
		done, err := n.resealSecrets(ctx)
		if err != nil && ctx.Err() == nil {
			n.log.Warn("re-encrypt stored secrets with the newest desk key", "err", err)
		}

		wait := keyRetry
		if done {
			wait = resealInterval
		}
		if !lifetime.Sleep(ctx, wait) {
			return nil
		}
	}
}

// resealSecrets re-encrypts every secret that is sealed with an old key. It returns false if that
// has to wait for the end of a key change or for a higher feature level.
func (n *Node) resealSecrets(ctx context.Context) (done bool, err error) {
	if len(n.sealing.keys) == 1 {
		return true, nil
	}

	n.resealMu.Lock()
	defer n.resealMu.Unlock()

	if err := n.store.View(ctx, n.actor(), n.sealing.refresh); err != nil {
		return false, err
	}
	if !n.sealing.usesNewest() {
		return false, nil
	}

	secrets, err := desk.Get(ctx, n.store, n.actor(), desk.Reader.SealedSecrets)
	if err != nil {
		return false, err
	}

	count := 0
	for _, secret := range secrets {
		resealed := n.sealing.reseal(secret)
		if resealed == nil {
			continue
		}

		swap := &desk.ResealSecret{Kind: secret.Kind, ID: secret.ID, Old: secret.Sealed, New: resealed}
		if _, err := n.do(ctx, swap); err != nil {
			return false, fmt.Errorf("reseal a %s secret: %w", secret.Kind, err)
		}
		count++
	}

	if count > 0 {
		n.log.Info("re-encrypted stored secrets with the newest desk key", "count", count)
	}
	return true, nil
}

// reseal returns a secret's stored form under the newest key, or nil if no older key opens it. A
// damaged secret is left for the service that uses it to report.
func (s *sealing) reseal(secret desk.SealedSecret) []byte {
	box := s.box(secret.Kind)
	additionalData := []byte(secret.Kind.AdditionalData(secret.ID))
	if secret.Kind != desk.SecretSecondFactor {
		return box.reseal(secret.Sealed, additionalData)
	}

	// Second factors are stored in base64, as the enrolment form carried them.
	ciphertext, err := base64.RawURLEncoding.AppendDecode(nil, secret.Sealed)
	if err != nil {
		return nil
	}
	resealed := box.reseal(ciphertext, additionalData)
	if resealed == nil {
		return nil
	}
	return base64.RawURLEncoding.AppendEncode(nil, resealed)
}
