// SPDX-License-Identifier: Apache-2.0

package wording

// AuditLogKept belongs in the result of an erasure that leaves the person's name in the audit log.
const AuditLogKept = "An entry in the audit log may name the person. Entries can't be changed, and are deleted after two years."
