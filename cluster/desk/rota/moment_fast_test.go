// SPDX-License-Identifier: Apache-2.0

package rota_test

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk/rota"
)

func TestParseTimestampFastPath(t *testing.T) {
	zone, err := time.LoadLocation("America/Chicago")
	if err != nil {
		t.Fatal(err)
	}

	for _, day := range []string{"2026-03-08", "2026-11-01", "2026-02-29", "1970-01-02", "0026-01-02", "2201-01-02"} {
		for hour := range 25 {
			text := fmt.Sprintf("%s %02d:30:09", day, hour)
			got, gotErr := rota.ParseTimestamp(text, rota.DayFirst, zone)
			want, wantErr := rota.ParseTimestamp(text+" ", rota.DayFirst, zone) // the general path
			if !got.Equal(want) || (gotErr == nil) != (wantErr == nil) {
				t.Errorf("%s: got %v, %v, want %v, %v", text, got, gotErr, want, wantErr)
			}
		}
	}
}
