// SPDX-License-Identifier: Apache-2.0

package wording

// ProposedHelpline is a suggestion that works in any country. Local numbers are preferable.
const ProposedHelpline = "In danger, or thinking of ending your life? Call your emergency number now, or find someone to talk to at https://findahelpline.com"
