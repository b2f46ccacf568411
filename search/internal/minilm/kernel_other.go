// SPDX-License-Identifier: Apache-2.0

//go:build !amd64

package minilm

func fastestKernel() kernel { return portableKernel }
