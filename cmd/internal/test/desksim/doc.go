// SPDX-License-Identifier: Apache-2.0

// Package desksim simulates a whole desk, and checks the product's promises against an independent
// model. Its command generators also supply the logs of the determinism and compatibility tests.
//
// README.md explains how to run it and how to extend it.
package desksim
