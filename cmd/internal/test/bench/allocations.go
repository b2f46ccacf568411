// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
)

// allocations returns how many heap objects a desk's nodes have allocated so far, or NaN for another
// server. Unlike CPU time, this count hardly depends on what else the machine is doing.
func allocations(s server) (float64, error) {
	d, ok := s.(*desk)
	if !ok {
		return math.NaN(), nil
	}

	var total float64
	for _, n := range d.demo.Nodes {
		count, err := readMetric(n.HTTP, "go_memstats_mallocs_total")
		if err != nil {
			return 0, err
		}
		total += count
	}
	return total, nil
}

// readMetric returns the value of a Prometheus metric without labels.
func readMetric(baseURL, name string) (float64, error) {
	client := http.Client{Timeout: stepTimeout}
	resp, err := client.Get(baseURL + "/metrics")
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()

	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() {
		if value, ok := strings.CutPrefix(lines.Text(), name+" "); ok {
			return strconv.ParseFloat(value, 64)
		}
	}
	return 0, errors.Join(fmt.Errorf("%s/metrics (%s) lacks %s", baseURL, resp.Status, name), lines.Err())
}
