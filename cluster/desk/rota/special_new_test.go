// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestMovingClosureNeedsYear(t *testing.T) {
	for _, line := range []string{
		"Fri 12 Mar Staff training", "Friday, March 12 Staff training", "12 Mar Friday closed", "12 Mar (Fri) Staff training",
		"12 Mar Staff training (Friday)", "Fr. 12.3. Schulung", "Mon 15 Mar - Fri 19 Mar Spring break", "26 Nov Black Friday",
		"18 Jan MLK Day", "Jan 18 Martin Luther King Jr. Day", "15 Feb Presidents’ Day", "15 Feb Family Day", "3 May May Day",
		"1 May Early May bank holiday", "24 May Victoria Day", "31 May Memorial Day", "29-31 May Memorial Day weekend",
		"31 May Spring bank holiday", "2 Aug Civic Holiday", "30 Aug Bank Holiday", "6 Sep Labor Day", "6 Sep 10-14 Labour Day",
		"11 Oct Columbus Day", "11 Oct Indigenous Peoples' Day", "5 Jul Independence Day (observed)",
		"Feb 6 Lunar New Year", "Mar 15-19 Spring Break",
	} {
		if err := CheckSpecialHours(desk.Department{}, "", line, dayIn2027(1, 4)); err == nil || !strings.Contains(err.Error(), "add the year") {
			t.Errorf("%q: got error %v, want the advice to add the year", line, err)
		}
		if err := CheckSpecialHours(desk.Department{}, line, line+"\n25 Dec", dayIn2027(1, 4)); err != nil {
			t.Errorf("%q, already stored: got error %v, want none", line, err)
		}
	}
}

func TestFixedClosureRepeats(t *testing.T) {
	for _, line := range []string{
		"25 Dec Christmas Day", "12 Mar Founders' Day", "Mar 12", "1 May Labour Day", "1 May May Day", "1 May Bank holiday",
		"26 Dec Bank holiday", "1 Jul Memorial Day", "21 Jun National Indigenous Peoples Day", "12 Oct Columbus Day",
		"12 Nov Birthday of Sun Yat-sen", "Fri 12 Mar 2027 Staff training", "31 May 2027 Memorial Day",
	} {
		if err := CheckSpecialHours(desk.Department{}, "", line, dayIn2027(1, 4)); err != nil {
			t.Errorf("%q: got error %v, want none", line, err)
		}
	}
}
