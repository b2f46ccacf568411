// SPDX-License-Identifier: Apache-2.0

package minilm

import "golang.org/x/sys/cpu"

func fastestKernel() kernel {
	if cpu.X86.HasAVX2 && cpu.X86.HasFMA {
		return avx2Kernel
	}
	return portableKernel
}

func avx2Kernel(c, a, b matrix, depth int) {
	// The assembly checks no bounds.
	_ = c.data[(tileRows-1)*c.stride+tileColumns-1]
	_ = a.data[(tileRows-1)*a.stride+depth-1]
	_ = b.data[(depth-1)*b.stride+tileColumns-1]

	multiplyTile(&c.data[0], &a.data[0], &b.data[0], c.stride, a.stride, b.stride, depth)
}

//go:noescape
func multiplyTile(c, a, b *float32, cStride, aStride, bStride, depth int)
